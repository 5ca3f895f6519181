import type { AccessListEntry, Authorization } from '../ethereum/transaction-fields.ts'
import type { JsonObject } from '../json.ts'
import type { Address } from '../primitives.ts'
import type { LogEntry } from '../receipt.ts'
import type { IndexedRowChange } from './chain-index.ts'

/** The counter and the money of an account. */
export interface AccountTotals {
  readonly nonce: bigint
  readonly balance: bigint
}

/** Replaces parts of an account, for one simulation or on a development chain. */
export interface AccountOverride {
  readonly address: Address
  readonly nonce?: bigint | undefined
  readonly balance?: bigint | undefined
  readonly code?: Uint8Array | undefined
  readonly storage?: ReadonlyMap<bigint, bigint> | undefined
  /** Whether all other slots are 0. Only for simulations. @default false */
  readonly replacesStorage?: boolean | undefined
}

/** Replaces what contracts see of their block. The last four need the extension `ethereum`. */
export interface BlockOverride {
  readonly number?: number | undefined
  /** Milliseconds. */
  readonly timestamp?: bigint | undefined
  /** At most `tx_gas_limit`. */
  readonly gasLimit?: bigint | undefined
  readonly coinbase?: Address | undefined
  readonly baseFee?: bigint | undefined
  readonly blobBaseFee?: bigint | undefined
  readonly prevRandao?: bigint | undefined
}

/** An unsigned transaction whose effects are discarded. Its nonce is not checked. */
export interface Simulation {
  /** The block after which it runs. */
  readonly block: number
  /** Whether the client has asked for the latest state. Without a history, it may then run after a later block. */
  readonly isAtHead?: boolean | undefined
  /** Contracts see the following block with this time, ms. @default they see `block` */
  readonly nextTimestamp?: bigint | undefined
  readonly from: Address
  /** `undefined` creates a contract. The output is its code. */
  readonly to: Address | undefined
  readonly value: bigint
  readonly data: Uint8Array
  /** @default `tx_gas_limit` */
  readonly gas?: bigint | undefined
  /** Without it, or with 0, no fee is paid. */
  readonly maxFeePerGas?: bigint | undefined
  readonly maxPriorityFeePerGas?: bigint | undefined
  readonly accessList?: readonly AccessListEntry[] | undefined
  readonly authorizations?: readonly Authorization[] | undefined
  readonly overrides?: readonly AccountOverride[] | undefined
  readonly blockOverride?: BlockOverride | undefined
}

/** Blocks of unsigned transactions, each of which sees the effects of those before. */
export interface BlockSimulation {
  /** The block that they follow, without a gap. */
  readonly block: number
  readonly blocks: readonly {
    readonly header: BlockOverride
    /** For BLOCKHASH in later blocks. */
    readonly hash: Uint8Array
    readonly overrides: readonly AccountOverride[]
    readonly calls: readonly Omit<
      Simulation,
      'block' | 'nextTimestamp' | 'overrides' | 'blockOverride'
    >[]
  }[]
  /** Whether payments in the coin appear among the logs, as transfers of the token 0xee…ee. */
  readonly logsPayments: boolean
  /** Whether a closed group checks the senders. */
  readonly checksSenders: boolean
}

/** The result of a transaction in a {@link BlockSimulation}. A failure without gas could not start. */
export interface SimulatedCall extends SimulationResult {
  /** The counter of its sender before it. */
  readonly nonce: bigint
  readonly gasLimit: bigint
  readonly logs: readonly LogEntry[]
}

/** `status` is that of a receipt. */
export interface SimulationResult {
  readonly status: number
  readonly output: Uint8Array
  readonly gas: bigint
}

/** What a transaction did to a row of an application's table. */
export type TracedRow = Omit<IndexedRowChange, 'blockNumber' | 'time'>

/** A tracer of geth, with its options. `withRows` is ours: it adds `rows`, a list of {@link TracedRow}. */
export type TracerChoice =
  | { readonly name: 'callTracer'; readonly onlyTopCall?: boolean; readonly withLog?: boolean }
  | {
      readonly name: 'callTracer'
      readonly onlyTopCall?: boolean
      readonly withLog?: boolean
      readonly withRows: true
    }
  | {
      readonly name: 'prestateTracer'
      readonly diffMode?: boolean
      /** Also lists accounts without balance, nonce and code. */
      readonly includeEmpty?: boolean
      readonly disableCode?: boolean
      readonly disableStorage?: boolean
    }
  | {
      /** The one that geth uses when none is named. */
      readonly name: 'stepTracer'
      readonly disableStack?: boolean
      readonly disableStorage?: boolean
      readonly enableMemory?: boolean
      readonly enableReturnData?: boolean
      /** Later steps are left out. @default 0, which means none is */
      readonly limit?: number
    }

/**
 * Reads and executes on the state after recent blocks. Every method throws `EXECUTOR_NO_HISTORY`, which names the oldest
 * block, for an older one. Long work runs outside of the consensus thread and ends with `EXECUTOR_CALL_TOO_LONG`.
 */
export interface StateInspector {
  /** The same for one client. Long work of different clients takes turns. */
  forClient(client: string): StateInspector
  /** The oldest block whose state is known. */
  oldestBlock(): number
  /** Native contracts have one byte of code. */
  account(address: Address, block: number): Promise<AccountTotals & { readonly code: Uint8Array }>
  storage(address: Address, slot: bigint, block: number): Promise<bigint>
  /** `gas` of the result is the gas used. */
  simulate(simulation: Simulation): Promise<SimulationResult>
  /** `gas` of the result is the lowest limit that succeeds. Without one, the result is the failure with the highest. */
  estimateGas(simulation: Simulation): Promise<SimulationResult>
  createAccessList(
    simulation: Simulation,
  ): Promise<SimulationResult & { readonly accessList: readonly AccessListEntry[] }>
  /** The results by block and position. */
  simulateBlocks(simulation: BlockSimulation): Promise<readonly (readonly SimulatedCall[])[]>
  /** The trace in geth's form. With `position`, the call runs within its block, before that transaction, and must not replace a whole storage. */
  traceCall(simulation: Simulation, tracer: TracerChoice, position?: number): Promise<JsonObject>
  /** Executes a block again. Returns the trace of each transaction by position, or only that of position `only`. */
  traceBlock(block: number, tracer: TracerChoice, only?: number): Promise<readonly JsonObject[]>
}
