/**
 * What the author of a contract writes, and what its functions get.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { ExtensionName } from '@bcos-ts/protocol'
import type { NativeContract } from '../framework/declaration.ts'
import type { AbiOf, Hex, InputsOf, IsView, NameIn, OutputOf, VariableOf } from './types.ts'

/** The state variables of a contract: for each name a type of the ABI, or `mapping(KEY => VALUE)`. */
export type StateTypes = Readonly<Record<string, string>>

/** The first parameter of a `view` or `pure` function. */
export interface ViewCall<TState = StateTypes, TIsView = true> {
  readonly state: { readonly [Name in keyof TState]: VariableOf<TState[Name], TIsView> }
  /** The immediate caller: an account or a contract. Check rights against this address. */
  readonly sender: Hex
  /** The signer of the transaction, who may only have called another contract. */
  readonly origin: Hex
  /** Time of the block, ms since 1970. */
  readonly timestamp: bigint
  readonly blockNumber: bigint
  /** Whether the call is a DELEGATECALL or CALLCODE. In a DELEGATECALL, `sender` is the caller's caller. */
  readonly isDelegated: boolean
  /** Whether the caller expects no change, as in a STATICCALL. */
  readonly isStatic: boolean
  /** The hash and the signatures of the chain. */
  readonly suite: CryptoSuite
  /** Charges gas for a computation. Call it before computing: it fails the call if the transaction has done too much work. */
  readonly charge: (gas: number | bigint) => void
}

/** The first parameter of a function that may write. */
export interface ContractCall<TState = StateTypes, TEvent = never> extends ViewCall<TState, false> {
  /** Adds an event to the receipt, unless the call fails. */
  readonly emit: <TName extends NameIn<TEvent>>(
    name: TName,
    ...values: InputsOf<Extract<TEvent, `${TName}(${string}`>, 'to encode'>
  ) => void
}

type Run<S, TState, TEvent> = (
  call: IsView<S> extends true ? ViewCall<TState> : ContractCall<TState, TEvent>,
  ...args: InputsOf<S, 'decoded'>
) => OutputOf<S, 'to encode'>

/** A function with options. */
export interface FunctionDefinition<S, TState, TEvent> {
  readonly run: Run<S, TState, TEvent>
  /** The conflict keys of a call. Calls without a common key may run in parallel. Wrong keys cost time, and change no result. */
  readonly criticalFields?: (...args: InputsOf<S, 'decoded'>) => readonly (string | bigint)[]
  /** Accepts DELEGATECALL and CALLCODE. Any contract can then act as its caller. @default false */
  readonly allowsDelegatedCalls?: boolean
  /** Writes in a static call too, as contracts of 2.x do. The extension `ethereum` still forbids it. @default false */
  readonly allowsStaticWrites?: boolean
}

/** The argument of `defineContract`. */
export interface ContractDefinition<
  TState,
  TEvent extends string,
  TSignature extends string,
  TName extends string = string,
> {
  /** The name in Solidity and in the messages of receipts. */
  readonly name: TName
  /** The address of the contract, from 0x5001 to 0xffff. The state belongs to the address. */
  readonly address: number
  /** One sentence for the Solidity interface. */
  readonly summary?: string
  /** The contract exists only in groups with this extension. @default in all groups */
  readonly extension?: ExtensionName
  /** The first block with this contract. It replaces an earlier version at its address, and takes over the state. @default 0 */
  readonly since?: number
  /** The fingerprint of earlier code, if this code gives the same result for every call. Nodes then take one for the other. */
  readonly sameResultsAs?: string
  readonly state?: TState
  /** The events of the contract, declared as in Solidity: `Sent(address indexed to, uint256 amount)`. */
  readonly events?: readonly TEvent[]
  /** The functions by their signatures, such as `total(string name) view returns (uint256)`. */
  readonly functions: {
    readonly [S in TSignature]:
      | Run<S, NoInfer<TState>, NoInfer<TEvent>>
      | FunctionDefinition<S, NoInfer<TState>, NoInfer<TEvent>>
  }
}

/** A native contract whose type knows its functions and events. */
export interface DefinedContract<
  TSignature extends string = string,
  TEvent extends string = string,
  TName extends string = string,
> extends NativeContract {
  readonly name: TName
  /** The ABI, from whose type `Contract.native` of the SDK derives arguments, results and events. */
  readonly abi: Readonly<AbiOf<TSignature, TEvent>>
  readonly signatures: readonly TSignature[]
  readonly events: readonly TEvent[]
}
