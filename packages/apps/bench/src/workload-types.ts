import type { CryptoSuite } from '@bcos-ts/crypto'
import type { Address, OptionalExtension } from '@bcos-ts/protocol/internal'
import type { Account, Client } from '@bcos-ts/sdk'

/** One unsigned transaction. */
export interface BenchCall {
  readonly to: Address
  readonly data: Uint8Array
  /** @default the next one of the accounts of the run */
  readonly account?: Account
}

export interface WorkloadSetup {
  readonly client: Client
  /** Signers; call `i` is signed by account `i % accounts.length`. */
  readonly accounts: readonly Account[]
  readonly suite: CryptoSuite
  /** Share of conflicting calls, 0 to 1. */
  readonly conflicts: number
  /** Distinguishes tables of different runs on the same chain. */
  readonly label: string
  /** The number of holders or rows, for a workload that has `hasStateSize`. @default 1000 */
  readonly stateSize?: number | undefined
  /** The number of calls that the run will ask for. */
  readonly callCount?: number
  readonly onProgress?: (text: string) => void
  /** Sends transactions and waits until they are in blocks. */
  readonly sendAll: (calls: readonly BenchCall[]) => Promise<void>
}

/** One kind of transaction. */
export interface Workload {
  readonly name: string
  readonly description: string
  /** Whether it fills a state of `stateSize` first. @default false */
  readonly hasStateSize?: boolean
  /** The extensions that a new chain needs for it. */
  readonly extensions?: readonly OptionalExtension[]
  /** The default number of transactions, if preparing them is slow. */
  readonly transactions?: number
  /** Prepares the chain and returns the function that creates call `i`. */
  readonly prepare: (setup: WorkloadSetup) => Promise<(index: number) => BenchCall>
}
