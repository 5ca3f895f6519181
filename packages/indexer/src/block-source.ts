import type { Address, HashText, Receipt, Transaction } from '@bcos-ts/protocol'
import type { ChangedRow } from '@bcos-ts/protocol/ports'

/** What the index needs of a block. The lists have one item for each transaction. */
export interface SourceBlock {
  readonly number: number
  readonly hash: HashText
  /** With it, the index notices when its source has become another chain. */
  readonly parentHash?: HashText
  /** Milliseconds since 1970. */
  readonly time: number
  readonly transactions: readonly Pick<Transaction, 'hashText' | 'to' | 'data' | 'extraData'>[]
  readonly senders: readonly Address[]
  readonly receipts: readonly Pick<Receipt, 'status' | 'output' | 'contractAddress' | 'logs'>[]
  /** `undefined` when they are not known. */
  readonly rows: readonly ChangedRow[] | undefined
}

/** The chain that an index follows. A method that throws is called again later. */
export interface BlockSource {
  /** Whether its blocks can have the changes of rows. @default true */
  readonly hasRows?: boolean
  height(): number | Promise<number>
  /** Whether the block of this number has this hash. */
  has(number: number, hash: HashText): Promise<boolean>
  block(number: number): Promise<SourceBlock>
  /** Registers a listener for new blocks, and returns its removal. Without it, the height is polled. */
  onBlock?(listener: () => void): () => void
}
