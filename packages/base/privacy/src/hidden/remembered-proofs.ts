import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { createPointSums } from '../curve/engine.ts'
import { ownGenerators } from './generators.ts'
import { Verdicts } from './verdicts.ts'
import { areValidTransfers } from './verify-batch.ts'
import { isValidTransfer, type TransferClaim } from './verify.ts'

/** Verifies transfers, and answers from memory for those that were verified ahead. Both ways give the same verdict. */
export class RememberedProofs {
  #verdicts: Verdicts | undefined
  #ofProofs: PointSums | undefined

  constructor(shared?: SharedArrayBuffer) {
    this.#verdicts = shared && new Verdicts(shared)
  }

  /** It remembers nothing, so that read-only calls cannot displace the verdicts of transactions. */
  verify(claim: TransferClaim): boolean {
    const verdicts = this.#verdicts
    return verdicts?.get(verdicts.keyOf(claim)) ?? isValidTransfer(ownGenerators(), claim)
  }

  /** Returns `false` if it has found a new invalid transfer. Then it has verified each transfer alone. */
  verifyAhead(claims: readonly TransferClaim[]): boolean {
    const verdicts = (this.#verdicts ??= new Verdicts())
    const unknown = claims
      .map((claim) => ({ claim, key: verdicts.keyOf(claim) }))
      .filter(({ key }) => verdicts.get(key) === undefined)
    const isBatchValid = unknown.length > 1 && this.#areValid(unknown.map(({ claim }) => claim))
    let areAllValid = true
    for (const { claim, key } of unknown) {
      const isValid = isBatchValid || isValidTransfer(ownGenerators(), claim)
      verdicts.set(key, isValid)
      areAllValid &&= isValid
    }
    return areAllValid
  }

  share(): SharedArrayBuffer {
    return (this.#verdicts ??= new Verdicts()).memory
  }

  #areValid(claims: readonly TransferClaim[]): boolean {
    this.#ofProofs ??= createPointSums()
    return areValidTransfers({ generators: ownGenerators(), proofs: this.#ofProofs }, claims)
  }
}
