import type { NodeId } from './primitives.ts'
import type { Receipt } from './receipt.ts'
import type { Transaction } from './transaction.ts'

/** The 13 fields of a header. Their hash is the block hash (protocol/blocks §1). Hashes have 32 bytes. */
export interface BlockHeader {
  readonly parentHash: Uint8Array
  readonly stateRoot: Uint8Array
  readonly transactionsRoot: Uint8Array
  readonly receiptsRoot: Uint8Array
  readonly dbHash: Uint8Array
  /** 256 bytes, always zero. */
  readonly logBloom: Uint8Array
  readonly number: number
  readonly gasLimit: bigint
  readonly gasUsed: bigint
  /** Milliseconds since the Unix epoch; 2^63 - 1 in a genesis block without a timestamp, hence a bigint. */
  readonly timestamp: bigint
  /** Contains the genesis mark in block 0 and is empty in other blocks. */
  readonly extraData: readonly Uint8Array[]
  /** Index of the proposing node in {@link sealerList}. */
  readonly sealer: bigint
  /** Ascending (rPBFT: the working sealers). */
  readonly sealerList: readonly NodeId[]
}

/**
 * The field `sealer` of a header that names no leader (protocol/blocks §1). A C++ node under load can commit such a
 * block.
 */
export const NO_SEALER: bigint = 2n ** 256n - 1n

/** The signature of a sealer over the block hash. */
export interface BlockSignature {
  readonly index: number
  readonly signature: Uint8Array
}

/** A block at any stage: a proposal has neither receipts nor signatures. */
export interface Block {
  readonly header: BlockHeader
  readonly transactions: readonly Transaction[]
  readonly receipts: readonly Receipt[]
  readonly signatures: readonly BlockSignature[]
}
