/**
 * What goes into a call of the EVM, and what comes out.
 * @module
 */
import type { DecodedAbiValue } from '@bcos-ts/protocol/abi'
import type { ContractError } from '@bcos-ts/protocol/internal/abi'
import type { VmStatus } from '@bcos-ts/protocol/ports'

/** Who calls, and in which block. Nothing comes from a clock. */
export interface CallOptions {
  /** `msg.sender` and `tx.origin`. No signature is checked. @default `evm.defaultSender` */
  readonly from?: string
  /** `msg.value`. @default 0 */
  readonly value?: bigint | number | undefined
  /** The limit, with the base gas of a transaction. @default `gas` of the EVM */
  readonly gas?: bigint | number | undefined
  /** `block.number`. @default 0 */
  readonly blockNumber?: bigint | number | undefined
  /** `block.timestamp`, exactly as contracts see it. @default 0 */
  readonly timestamp?: bigint | number | undefined
}

export const CALL_OPTIONS: readonly string[] = ['from', 'value', 'gas', 'blockNumber', 'timestamp']

/** A call with encoded data. */
export interface EvmCall extends CallOptions {
  /** Without it, `data` is the code of a constructor. */
  readonly to?: string
  /** Bytes or hexadecimal text. @default none */
  readonly data?: Uint8Array | string | undefined
}

/** How a call has ended. */
export type EvmStatus =
  | Exclude<VmStatus, 'permissionDenied'>
  | 'insufficientFunds'
  | 'noContract'
  | 'invalidInput'
  | 'addressTaken'

/** A log of any contract in a call. */
export interface EvmLog {
  readonly address: `0x${string}`
  readonly topics: readonly Uint8Array[]
  readonly data: Uint8Array
}

/** A decoded log. Arguments without a name have their position. */
export interface EvmEvent<TArguments = Readonly<Record<string, DecodedAbiValue>>> {
  readonly address: `0x${string}`
  readonly name: string
  readonly args: TArguments
}

interface Ended {
  /** Return data or revert data. */
  readonly output: Uint8Array
  /** As in a receipt: with the base gas, and after refunds. */
  readonly gasUsed: number
  readonly logs: readonly EvmLog[]
}

/** A call that has succeeded. */
export interface EvmSuccess extends Ended {
  readonly status: 'success'
  readonly createdAddress?: `0x${string}`
  readonly reason?: undefined
  readonly error?: undefined
}

/** A call that has failed. It has no logs, and has changed at most the nonce of its sender. */
export interface EvmFailure extends Ended {
  readonly status: Exclude<EvmStatus, 'success'>
  readonly createdAddress?: undefined
  /** The cause in words. For code of other rules it also has the remedy. */
  readonly reason: string
  /** `Error(string)`, `Panic(uint256)`, or a custom error of a known ABI. */
  readonly error: ContractError | undefined
}

/** Tell them apart by `status`. */
export type EvmResult = EvmSuccess | EvmFailure
