import { equalBytes, toHex } from '@bcos-ts/common'
import { type CryptoSuite, type HashText, type NodeId, type VersionRules } from '@bcos-ts/protocol'
import { CorruptChainError } from '../../chain/errors.ts'
import { readOlderBlock } from '../../chain/older-blocks.ts'
import { assertSigned, type SealedBlock } from '../../chain/sealer-check.ts'
import type { SnapshotPoint } from '../packet.ts'
import type { StoredBlock } from './draft.ts'
import type { HeaderChain } from './header-chain.ts'

/**
 * The blocks whose signatures prove that the sealers of a snapshot's block descend from those of
 * the genesis block.
 */
export class ChainProof {
  readonly sealers: readonly NodeId[]
  readonly #rules: { readonly suite: CryptoSuite; readonly rules: VersionRules }
  readonly #blocks = new Map<number, readonly SealedBlock[]>()

  /** Finds the blocks to check from the headers. Throws `SYNC_FALSE_SNAPSHOT` when the headers do not lead to `target`. */
  constructor(
    headers: HeaderChain,
    target: SnapshotPoint,
    rules: { readonly suite: CryptoSuite; readonly rules: VersionRules },
  ) {
    const { sealers, proofs } = headers.finish(target)
    this.sealers = sealers
    this.#rules = rules
    for (const proof of proofs) {
      this.#blocks.set(proof.number, [...(this.#blocks.get(proof.number) ?? []), proof])
    }
  }

  /** Number of blocks whose signatures must be checked. */
  get size(): number {
    return this.#blocks.size
  }

  /** The hash of a block whose signatures must be checked; `undefined` for any other block. */
  hashOf(number: number): HashText | undefined {
    const [proof] = this.#blocks.get(number) ?? []
    return proof && toHex(proof.hash)
  }

  /** Checks a downloaded block. Throws `LEDGER_CORRUPT` if it is not block `number` of this chain, or lacks needed signatures. */
  read(bytes: Uint8Array, number: number): StoredBlock {
    const { suite } = this.#rules
    const read = readOlderBlock(bytes, this.#rules, ({ block, hash }) => {
      for (const proof of this.#blocks.get(number) ?? []) {
        if (!equalBytes(hash, proof.hash)) {
          throw new CorruptChainError(`block ${number} is not in the chain of the snapshot`)
        }
        assertSigned(proof, block.signatures, suite)
      }
    })
    return { hash: toHex(read.hash), bytes }
  }
}
