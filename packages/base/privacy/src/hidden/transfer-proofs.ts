import { type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { ownGenerators, readGenerators } from './generators.ts'
import { proveTransfer, type TransferOrder } from './prove.ts'
import { isValidTransfer, type TransferClaim } from './verify.ts'

/**
 * Makes and verifies hidden transfers.
 *
 * On the main thread of a browser, pass `await loadWasmPointSums()` of `@bcos-ts/crypto/wasm`. Some browsers refuse to
 * compile it synchronously there, and a proof then takes two seconds instead of a tenth of one.
 */
export class TransferProofs {
  readonly #engine: PointSums | undefined
  #ready: PointSums | undefined

  constructor(engine?: PointSums) {
    this.#engine = engine
  }

  /** Throws `PRIVACY_INVALID_INPUT` when the balance does not cover the amount, or a key is unusable. */
  prove(order: TransferOrder, random: RandomSource = systemRandom): TransferClaim {
    return proveTransfer(this.#sums(), checked(order), random)
  }

  /** `false` for any other bytes. */
  verify(claim: TransferClaim): boolean {
    return isValidTransfer(this.#sums(), claim)
  }

  #sums(): PointSums {
    if (this.#engine === undefined) return ownGenerators()
    if (this.#ready === undefined) readGenerators((this.#ready = this.#engine))
    return this.#ready
  }
}

/** Proves as {@link TransferProofs} does by default. A bundle that uses only this needs no verifier. */
export const DEFAULT_PROVER: Pick<TransferProofs, 'prove'> = {
  prove: (order) => proveTransfer(ownGenerators(), checked(order), systemRandom),
}

function checked(order: TransferOrder): TransferOrder {
  const { blinding } = order
  if (blinding !== undefined) bytesArgument(blinding, 'blinding', 32)
  if (typeof order.amount !== 'bigint' || typeof order.balanceAmount !== 'bigint')
    throw new InvalidArgumentError('amount and balanceAmount', 'must be bigints, such as 5n')
  return {
    ...order,
    context: copyOfArgument(order.context, 'context'),
    receiver: bytesArgument(order.receiver, 'receiver'),
    auditor: bytesArgument(order.auditor, 'auditor'),
    balance: bytesArgument(order.balance, 'balance'),
  }
}
