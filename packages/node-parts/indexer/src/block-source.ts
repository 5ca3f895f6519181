import type { Address, HashText, Receipt, Transaction } from '@bcos-ts/protocol'
import type { BlockNotes } from '@bcos-ts/protocol/internal/contracts'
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
  /** The signed values. @default 0 */
  readonly values?: readonly bigint[]
  readonly senders: readonly Address[]
  readonly receipts: readonly Pick<Receipt, 'status' | 'output' | 'contractAddress' | 'logs'>[]
  /** `undefined` when they are not known. */
  readonly rows: readonly ChangedRow[] | undefined
  /** Whether the group had the extension `ethereum` in this block. */
  readonly hasCoin?: boolean
  /** What its execution has noted, or as much of that as the block itself shows. */
  readonly notes?: BlockNotes
  /** What `notes` may lack: payments inside calls, or the marks of undone writes. */
  readonly lacks?: readonly ('calls' | 'undone')[]
}

/** The coin with which a group began. */
export interface SourceGenesis {
  readonly time: number
  readonly balances: readonly (readonly [account: Address, balance: bigint])[]
}

/** The chain that an index follows. A method that throws is called again later. */
export interface BlockSource {
  /** Whether its blocks can have the changes of rows. @default true */
  readonly hasRows?: boolean
  height(): number | Promise<number>
  /** Whether the block of this number has this hash. */
  has(number: number, hash: HashText): Promise<boolean>
  block(number: number): Promise<SourceBlock>
  genesis?(): SourceGenesis | undefined | Promise<SourceGenesis | undefined>
  /** The latest code of an account. With it, the index recognises clones and wrapped coins. */
  codeOf?(address: Address): Uint8Array | Promise<Uint8Array>
  /** The latest value of a slot. With it, the index recognises proxies that have emitted no event. */
  storageOf?(address: Address, slot: bigint): bigint | Promise<bigint>
  /** Registers a listener for new blocks, and returns its removal. Without it, the height is polled. */
  onBlock?(listener: () => void): () => void
  /** The index stops. Ends a long `block`, and frees what it has used. */
  close?(): Promise<void>
}
