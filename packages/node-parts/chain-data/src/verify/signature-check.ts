/**
 * Checks the stored signatures of blocks against the sealers in their headers.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { BlockHeader, BlockSignature, GenesisParameters, NodeId } from '@bcos-ts/protocol'
import { countSigners, quorumOf, toleratingCpp } from '@bcos-ts/protocol/internal/quorum'

/** Raft signs nothing, and an own engine has its own rules. */
export const signsBlocks = ({ consensusType, engine }: GenesisParameters): boolean =>
  consensusType !== 'raft' && engine === undefined

/** Checks the signatures of blocks, one block after the other. */
export class SignatureCheck {
  readonly #suite: CryptoSuite
  readonly #hints = new Map<number, NodeId>()

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /** Why the signatures are too few, if they are. */
  refusal(
    { number, sealerList }: BlockHeader,
    hash: Uint8Array,
    signatures: readonly BlockSignature[],
  ): string | undefined {
    const policy = toleratingCpp(sealerList, this.#suite, this.#hints)
    const { signers, isEnough } = countSigners(hash, signatures, policy)
    if (isEnough) return undefined
    return `block ${number} has valid signatures of ${signers.size} of its ${sealerList.length} sealers, and needs ${quorumOf(sealerList.length)}`
  }
}
