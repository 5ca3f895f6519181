/**
 * Finds the blocks whose signatures prove who sealed a chain, from the headers alone.
 *
 * The hash of a block covers all blocks before it, so only the last block of each sealer list needs a quorum of
 * signatures. A new list is accepted when an honest sealer of the previous list has signed a block that contains it,
 * because honest sealers sign a block only after they have executed its parent.
 * @module
 */
import type { Block, BlockSignature, CryptoSuite, NodeId } from '@bcos-ts/protocol'
import {
  boundedSignatures,
  bySearch,
  countSigners,
  maxFaulty,
  quorumOf,
} from '@bcos-ts/protocol/internal/quorum'
import { CorruptChainError } from './errors.ts'

/** A block that at least `needed` of the sealers in `by` must have signed. */
export interface SealedBlock {
  readonly number: number
  readonly hash: Uint8Array
  readonly by: readonly NodeId[]
  readonly needed: number
}

/** Follows the sealer lists of a chain from block 1 on, and collects the blocks whose signatures must be checked. */
export class SealerCheck {
  readonly #blocks: SealedBlock[] = []
  #sealers: readonly NodeId[]
  #last: Pick<SealedBlock, 'number' | 'hash'> = { number: 0, hash: new Uint8Array() }

  /** `first` lists the sealers that vote on block 1, according to this node's genesis file. */
  constructor(first: readonly NodeId[]) {
    this.#sealers = first
  }

  /**
   * Adds the next block. `sealers` is the list in its header, or `undefined` when it is that of the block before. Throws
   * `LEDGER_CORRUPT` when the first block has other sealers than the genesis file.
   */
  add(hash: Uint8Array, sealers: readonly NodeId[] | undefined): void {
    const number = this.#last.number + 1
    if (sealers !== undefined && sealers.join() !== this.#sealers.join()) {
      if (number === 1) {
        throw new CorruptChainError('block 1 has other sealers than the genesis block')
      }
      const by = this.#sealers
      this.#blocks.push({ ...this.#last, by, needed: quorumOf(by.length) })
      this.#blocks.push({ number, hash, by, needed: maxFaulty(by.length) + 1 })
      this.#sealers = sealers
    }
    this.#last = { number, hash }
  }

  /** The sealers of the last block. */
  get sealers(): readonly NodeId[] {
    return this.#sealers
  }

  /** The blocks whose signatures prove the current sealer list. The last entry is the latest block. */
  blocks(): readonly SealedBlock[] {
    const by = this.#sealers
    return [...this.#blocks, { ...this.#last, by, needed: quorumOf(by.length) }]
  }
}

/** Throws `LEDGER_CORRUPT` unless a quorum of the sealers in the header has signed. The hash of a block does not cover its signatures. */
export function assertSealed(
  { header: { number, sealerList: by }, signatures }: Block,
  hash: Uint8Array,
  suite: Pick<CryptoSuite, 'verify'>,
): void {
  const first = boundedSignatures(signatures, by.length)
  assertSigned({ number, hash, by, needed: quorumOf(by.length) }, first, suite)
}

/** Throws `LEDGER_CORRUPT` unless at least `needed` of the sealers in `by` have signed the block. */
export function assertSigned(
  { number, hash, by, needed }: SealedBlock,
  signatures: readonly BlockSignature[],
  suite: Pick<CryptoSuite, 'verify'>,
): void {
  const { signers, isEnough } = countSigners(hash, signatures, bySearch(by, needed, suite))
  if (!isEnough) {
    const found = `${signers.size} of ${by.length} sealers have signed it, ${needed} are needed`
    throw new CorruptChainError(`block ${number}: ${found}`)
  }
}
