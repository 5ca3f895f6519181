/**
 * What goes into a call of the EVM, and what comes out.
 * @module
 */
import type { ContractError, NamedAbiValue } from '@bcos-ts/protocol/internal/abi'
import type { VmStatus } from '@bcos-ts/protocol/ports'

/** Who calls, and in which block. Nothing comes from a clock. */
export interface CallOptions {
  /** `msg.sender` and `tx.origin`. No signature is checked. @default `evm.defaultSender` */
  readonly from?: string
  /** `msg.value`. @default 0 */
  readonly value?: bigint | number | undefined
  /** The gas limit, which includes the base gas of a transaction. @default `gas` of the EVM */
  readonly gas?: bigint | number | undefined
  /** `block.number` in this call alone. @default that of `evm.setBlock`, or 0 */
  readonly blockNumber?: bigint | number | undefined
  /** `block.timestamp` in this call alone, exactly as contracts see it. @default that of `evm.setBlock`, or 0 */
  readonly timestamp?: bigint | number | undefined
  /** Whether the result has the tree of inner calls as `trace`. @default false */
  readonly trace?: boolean | undefined
}

export const CALL_OPTIONS: readonly string[] = [
  'from',
  'value',
  'gas',
  'blockNumber',
  'timestamp',
  'trace',
]

/** A call with encoded data. */
export interface EvmCall extends CallOptions {
  /** The address of the called contract. Without it, `data` is the code of a constructor. */
  readonly to?: string
  /** The call data, as bytes or hexadecimal text. @default none */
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
export interface EvmEvent<TArguments = Readonly<Record<string, NamedAbiValue>>> {
  readonly address: `0x${string}`
  readonly name: string
  readonly args: TArguments
  /**
   * Only if the emitting code has no known ABI, and those of other contracts leave a doubt: the log as each of them reads it.
   * `args` then lacks the values that could be swapped. Pass the right ABI to `evm.at`.
   */
  readonly candidates?: readonly TArguments[]
}

/** A call or creation, with all that it has called. Decoded members are `undefined` if no known ABI fits. */
export interface EvmTrace {
  readonly kind:
    | 'call'
    | 'staticcall'
    | 'delegatecall'
    | 'callcode'
    | 'create'
    | 'create2'
    | 'selfdestruct'
  readonly from: `0x${string}`
  /** The address of the code, or the beneficiary of a `selfdestruct`. A failed creation has none. */
  readonly to: `0x${string}` | undefined
  readonly contractName: string | undefined
  /** The signature of the called function, such as `transfer(address,uint256)`. */
  readonly signature: string | undefined
  /** The decoded arguments by name. They have their positions if only the ABI of another contract declares the function. */
  readonly args: Readonly<Record<string, NamedAbiValue>> | undefined
  /** The only return value, or the values in the form of a struct. */
  readonly result: NamedAbiValue | undefined
  readonly value: bigint
  readonly gas: number
  readonly gasUsed: number
  readonly input: Uint8Array
  readonly output: Uint8Array
  readonly status: EvmStatus
  /** The cause of a failure in words. `reason`, `error` and `cause` are as in {@link EvmFailure}. */
  readonly reason?: string
  readonly error?: ContractError | undefined
  readonly cause?: unknown
  /** The logs of this frame, also those that a failure has reverted. `position` is the number of `calls` before a log. */
  readonly logs: readonly (EvmLog & {
    readonly position: number
    readonly event: EvmEvent | undefined
  })[]
  readonly calls: readonly EvmTrace[]
}

interface Ended {
  /** Return data or revert data. */
  readonly output: Uint8Array
  /** The gas used, as in a receipt: with the base gas, and after refunds. */
  readonly gasUsed: number
  readonly logs: readonly EvmLog[]
  /** The tree of inner calls, if the call had the option `trace`. */
  readonly trace?: EvmTrace
}

/** A call that has succeeded. */
export interface EvmSuccess extends Ended {
  readonly status: 'success'
  readonly createdAddress?: `0x${string}`
  readonly reason?: undefined
  readonly error?: undefined
  readonly cause?: undefined
}

/** A call that has failed. It has no logs, and has changed at most the nonce of its sender. */
export interface EvmFailure extends Ended {
  readonly status: Exclude<EvmStatus, 'success'>
  readonly createdAddress?: undefined
  /** The cause in words. For code of other rules it also has the remedy. */
  readonly reason: string
  /** The decoded revert data: `Error(string)`, `Panic(uint256)`, or a custom error of a known ABI. */
  readonly error: ContractError | undefined
  /** The exception of a contract of `defineContract`, if the call has failed with it. */
  readonly cause?: unknown
}

/** The result of a call: a success or a failure. Tell them apart by `status`. */
export type EvmResult = EvmSuccess | EvmFailure
