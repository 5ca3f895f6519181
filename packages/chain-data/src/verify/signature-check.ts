/**
 * Checks the stored signatures of blocks against the sealers in their headers.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import { maxFaulty, quorumOf } from '@bcos-ts/consensus'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { BlockHeader, BlockSignature, GenesisParameters, NodeId } from '@bcos-ts/protocol'

/** Raft signs nothing, and an own engine has its own rules. */
export const signsBlocks = ({ consensusType, engine }: GenesisParameters): boolean =>
  consensusType !== 'raft' && engine === undefined

export class SignatureCheck {
  readonly #suite: CryptoSuite
  /** Who signed last with an index. In rPBFT it belongs to the list of all sealers, which headers do not contain. */
  readonly #signers = new Map<number, NodeId>()

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /**
   * Why the signatures are too few, if they are. A C++ node stores unchecked votes beside a quorum, and counts a sealer
   * twice whose SM2 signatures differ. So invalid ones are ignored, and only one signer must be certainly honest.
   */
  refusal(
    { number, sealerList }: BlockHeader,
    hash: Uint8Array,
    signatures: readonly BlockSignature[],
  ): string | undefined {
    const [needed, faulty] = [quorumOf(sealerList.length), maxFaulty(sealerList.length)]
    const [valid, signers] = [new Set<string>(), new Set<NodeId>()]
    for (const { index, signature } of signatures) {
      const likely = this.#signers.get(index) ?? sealerList[index]
      const order = sealerList.toSorted((a, b) => Number(b === likely) - Number(a === likely))
      const signer = order.find((id) => this.#suite.verify(signature, hash, fromHex(id)))
      if (signer === undefined) continue
      this.#signers.set(index, signer)
      valid.add(toHex(signature))
      signers.add(signer)
      if (valid.size >= needed && signers.size > faulty) return undefined
    }
    return `block ${number} has valid signatures of ${signers.size} of its ${sealerList.length} sealers, and needs ${needed}`
  }
}
