import type { Block, BlockHeader, BlockSignature } from '../block.ts'
import type { BlockParts } from '../codec/block-parts.ts'
import type { Address, HashText, NodeId } from '../primitives.ts'
import type { Receipt } from '../receipt.ts'
import type { Transaction } from '../transaction.ts'
import type { ChainHead, ExecutedBlock } from './executor.ts'
import type { AccountTotals } from './state-inspector.ts'
import type { RowsOfKey } from './table-storage.ts'

/** Sealers vote, observers only follow the chain, and free nodes are not in the group. */
export type NodeRole = 'sealer' | 'observer' | 'free'

/** Members of a group for the next block, from the rows of `_sys_consensus_`. */
export interface Membership {
  /** Ascending. Consensus uses the index in this list. rPBFT: working and pending sealers. */
  readonly sealers: readonly NodeId[]
  /** rPBFT: the working sealers, ascending. Otherwise the same as {@link sealers}. */
  readonly workingSealers: readonly NodeId[]
  /** Position in {@link workingSealers} at which leader rotation starts; 0 except in rPBFT before 2.6. */
  readonly firstTurn?: number
  readonly observers: readonly NodeId[]
  /** Sealers in the order of the table's rows, for JSON-RPC (protocol/json-rpc §6). */
  readonly sealersInRowOrder: readonly NodeId[]
}

/** A setting on the chain, and the number of the first block that it applies to. */
export interface SystemConfigValue {
  readonly value: string
  readonly enableNumber: number
}

/** A transaction with its position. */
export interface MinedTransaction {
  readonly transaction: Transaction
  readonly blockNumber: number
  readonly blockHash: Uint8Array
  readonly index: number
}

/** A transaction in the chain, with its result and its signer. */
export interface MinedReceipt extends MinedTransaction {
  readonly receipt: Receipt
  readonly sender: Address
}

/** Totals of the whole chain up to `blockNumber`. `total` includes the failed ones. */
export interface TransactionCount {
  readonly blockNumber: number
  readonly total: number
  readonly failed: number
}

/** What listeners receive once a block is stored. */
export interface BlockCommitted {
  readonly block: Block
  readonly hash: Uint8Array
}

/** A checked block of a peer, which is older than the blocks of the store. */
export interface OlderBlock {
  readonly number: number
  readonly hash: Uint8Array
  readonly parentHash: Uint8Array
  /** The block, and the indexes that lead to it. */
  readonly rows: readonly RowsOfKey[]
}

/**
 * The committed chain of one group. Reads are synchronous and return the latest committed state. Hash parameters are 64
 * hex digits.
 */
export interface BlockStore extends ChainHead {
  height(): number
  headHash(): Uint8Array
  genesisHash(): Uint8Array
  header(number: number): BlockHeader | undefined
  /** Stored signatures of a block; empty for genesis. */
  signatures(number: number): readonly BlockSignature[]
  numberOf(hash: HashText): number | undefined
  /** With transactions and receipts. */
  block(number: number): Block | undefined
  /** Single transactions and receipts of a block, at a cost that does not grow with the block. Use the result at once. */
  parts(number: number): BlockParts | undefined
  /** The encoded block, as stored and as sent to synchronising nodes. */
  encodedBlock(number: number): Uint8Array | undefined
  transaction(hash: HashText): MinedTransaction | undefined
  receipt(hash: HashText): MinedReceipt | undefined
  /** Nonces of a block's transactions, as minimal big-endian bytes in hex. */
  nonces(number: number): readonly string[]
  membership(): Membership
  /** Value that applies to the next block. */
  systemConfig(key: string): SystemConfigValue | undefined
  transactionCount(): TransactionCount
  codeOf(address: Address): Uint8Array
  /** Nonce and balance after the latest block. */
  accountOf(address: Address): AccountTotals
  /**
   * Writes the next block in one batch. Resolves when it is durable. `proof` is stored with it and replaces the proof
   * of the previous block. Throws `LEDGER_NOT_NEXT_BLOCK` for another number or parent, without any change.
   */
  commit(
    executed: ExecutedBlock,
    signatures: readonly BlockSignature[],
    proof?: Uint8Array,
  ): Promise<void>
  /**
   * The lowest block from which on all are present. After a snapshot, the blocks between block 0 and this one arrive in
   * the background, and reading them throws `LEDGER_BLOCK_PENDING`.
   */
  firstBlock(): number
  /** Adds the blocks before the first one, in descending order. Throws `LEDGER_CORRUPT` for a block without a child. */
  addOlder(blocks: readonly OlderBlock[]): Promise<void>
  /** Proof for peers of this implementation that the last block was committed, if there is one. */
  commitProof(): Uint8Array | undefined
  /** Registers a listener for commits, in block order. The returned function removes it. */
  onCommit(listener: (event: BlockCommitted) => void): () => void
}
