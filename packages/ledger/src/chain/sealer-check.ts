/**
 * Finds the signatures that prove who sealed a chain, from its headers alone.
 *
 * The hash of a block covers all blocks before it, so a quorum must sign only the last block of each list of sealers. A
 * new list counts when an honest member of the former one has signed a block with it: honest sealers sign a block only
 * when they have executed the one before it.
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

/** A block that enough of these sealers must have signed. */
export interface SealedBlock {
  readonly number: number
  readonly hash: Uint8Array
  readonly by: readonly NodeId[]
  readonly needed: number
}

/** Follows the lists of sealers from block 1 on. */
export class SealerCheck {
  readonly #blocks: SealedBlock[] = []
  #sealers: readonly NodeId[]
  #last: Pick<SealedBlock, 'number' | 'hash'> = { number: 0, hash: new Uint8Array() }

  /** `first`: working sealers of block 1, from the own genesis file. */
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

  /** The blocks whose signatures prove these sealers. The last one is the latest block. */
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

/** Throws `LEDGER_CORRUPT` when signatures are missing. */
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
