import type { Address } from './primitives.ts'

/** An event as a contract emitted it, not decoded. */
export interface LogEntry {
  readonly address: Address
  /** Each 32 bytes. */
  readonly topics: readonly Uint8Array[]
  readonly data: Uint8Array
}

/** Result of a transaction (protocol/receipts). */
export interface Receipt {
  /** State root of the block, the same in all of its receipts. */
  readonly stateRoot: Uint8Array
  /**
   * Gas of this transaction. Before 2.9: accumulated gas of the block. Modulo 2^256, because large refunds can make it
   * negative (protocol/execution §11).
   */
  readonly gasUsed: bigint
  /** Address of the created contract, otherwise `ZERO_ADDRESS`. */
  readonly contractAddress: Address
  /** 256 bytes. */
  readonly logBloom: Uint8Array
  /** See `status.ts`. */
  readonly status: number
  readonly output: Uint8Array
  /** Remaining account gas of the sender; 0 without gas charging, and always before 2.9. */
  readonly remainGas: bigint
  readonly logs: readonly LogEntry[]
}
