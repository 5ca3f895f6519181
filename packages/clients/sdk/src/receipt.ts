/** A log of a receipt. */
export interface ReceiptLog {
  /** The contract that has emitted the log, as `0x` text. */
  readonly address: string
  readonly topics: readonly Uint8Array[]
  readonly data: Uint8Array
}

/**
 * Common fields of single receipts and receipts of a batch (protocol/json-rpc §11, §13). Hashes and addresses are `0x` text.
 */
export interface ReceiptSummary {
  readonly transactionHash: string
  readonly transactionIndex: number
  readonly from: string
  /** The receiver; all zero for a creation. */
  readonly to: string
  /** The address of the created contract; all zero unless a contract was created. */
  readonly contractAddress: string
  readonly gasUsed: bigint
  /** The status of the transaction. 0 is success; see `TransactionStatus` of `@bcos-ts/protocol`. */
  readonly status: number
  readonly output: Uint8Array
  readonly logs: readonly ReceiptLog[]
}

/** A receipt with its position in the chain. */
export interface TransactionReceipt extends ReceiptSummary {
  readonly blockNumber: number
  readonly blockHash: string
  readonly input: Uint8Array
  /** State root after the block. */
  readonly root: string
  readonly logsBloom: Uint8Array
  /** Name of the status. */
  readonly statusMessage: string
  /** Remaining gas of the sender, on chains with gas charging. */
  readonly remainGas: bigint
}
