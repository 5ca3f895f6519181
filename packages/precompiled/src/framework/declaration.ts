// @own-chunk
/**
 * Declares a native contract as data. Dispatch, conflict keys, ABI and Solidity text follow from it.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { Address, ExtensionName, VersionRules } from '@bcos-ts/protocol'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { NativeCall, NativeContext, StateTables } from '@bcos-ts/protocol/internal/ports'
import { withSource } from '../versions/source.ts'
import type { GasMeter, Operation } from './gas-meter.ts'
import {
  type ArgumentsOf,
  type ArgumentValue,
  type InputParameter,
  type Mutability,
  type OutputParameter,
  parseSignature,
  type ResultOf,
  type ResultValue,
} from './signature.ts'

/** The environment of a native function. */
export interface NativeFrame<TSelf = undefined> {
  /** The called object; `undefined` in a contract. */
  readonly self: TSelf
  readonly tables: StateTables
  readonly suite: NativeContext['suite']
  /** Rules of the chain's format version. */
  readonly rules: VersionRules
  /**
   * The current block. Settings that become effective with it contain this number as `enable_num`. In a read-only call,
   * built-in contracts get the number of the next block, as in 2.x, and custom ones get `seenBlockNumber`.
   */
  readonly blockNumber: number
  /** The number that Solidity sees as `block.number`. */
  readonly seenBlockNumber?: number
  /** Hash of the previous block, 32 bytes. */
  readonly parentHash: Uint8Array
  /** Time of the block, ms since 1970. */
  readonly timestamp?: bigint | undefined
  /** Signer of the transaction. Access lists refer to it. */
  readonly origin: Address
  /** Immediate caller: a contract, or the origin itself. */
  readonly sender: Address
  /** Whether the call is delegated. See `NativeCall` for this field, `isStatic` and `emitLog`. */
  readonly isDelegated?: NativeCall['isDelegated']
  readonly isStatic?: NativeCall['isStatic']
  readonly emitLog?: NativeCall['emitLog']
  /** Whether the group has the extension `ethereum`. Only then are there `balances`. */
  readonly hasEthereum?: boolean | undefined
  readonly balances?: NativeCall['balances']
  /** See `NativeCall.path`. */
  readonly path?: NativeCall['path']
  /** Whether the sealers of a closed group have voted for this call. It then has every permission. */
  readonly isDecided?: boolean
  readonly gas: GasMeter
  /** Whether the transaction may do this much further work. See `NativeCall.mayWork`. */
  readonly mayWork: (ms: number) => boolean
  /** See `NativeCall.noteWork`. */
  readonly noteWork?: NativeCall['noteWork']
  /** See `NativeCall.noteCppCrash`. */
  readonly noteCppCrash?: NativeCall['noteCppCrash']
  /** See `NativeCall.noteForeignRow`. */
  readonly noteForeignRow?: NativeCall['noteForeignRow']
  readonly objects: NativeObjects
}

/** Objects that contracts return as addresses, such as open tables. */
export interface NativeObjects {
  add<TSelf>(kind: NativeObject<TSelf>, self: TSelf): Address
  /** The object of this kind at an address. Fails when there is none. */
  get<TSelf>(kind: NativeObject<TSelf>, address: Address): TSelf
}

/** Returns one int256 word instead of the declared types. Queries return error codes this way. */
export class CodeWord {
  readonly code: number

  constructor(code: number) {
    this.code = code
  }

  /** Recognises a code word by its `code`, which no other result has. A module of parts may use another copy of this package than its node. */
  static [Symbol.hasInstance](value: unknown): boolean {
    return typeof value === 'object' && value !== null && 'code' in value
  }
}

/** Properties of a function in addition to its signature. */
export interface FunctionDetails<TSelf, S extends string> {
  /** Who may call the function successfully, for documentation. */
  readonly permission?: string
  /** Operations charged for every successful call. Charge variable costs in `run`. */
  readonly charges?: readonly Operation[]
  /**
   * Conflict keys: calls without a common key may run in parallel. Without this function, a call conflicts with
   * everything (protocol/parallel-execution §1).
   */
  readonly criticalFields?: (...args: ArgumentsOf<S>) => readonly ByteText[]
  /** Whether chains of a format have the function. @default all do */
  readonly existsIn?: (rules: VersionRules, tables?: StateTables) => boolean
  /** The text to hash for the selector, if it is not the canonical signature. The function is then not in the ABI. */
  readonly selectorText?: string
  run(call: NativeFrame<TSelf>, ...args: ArgumentsOf<S>): ResultOf<S> | CodeWord
}

/** How a built-in function uses the rights of its signer to change settings, roles or permissions. */
export interface Administration {
  /** What a closed group does with a call (protocol/closed-groups §4). */
  readonly inClosedGroup: 'vote' | 'refuse' | 'direct' | 'run'
  /**
   * How many of the first arguments say what a vote is about. A member has one vote on each subject, so that its vote for
   * `unfreeze` replaces that for `freeze`. @default all
   */
  readonly subjectArguments?: number
  /** With `run`: whether the function counts votes that people cast, so that their inboxes show them. */
  readonly isVotedByPeople?: true
  /** Whether the first argument is a contract, which the transaction that has created it may manage in an open group. */
  readonly managesContract?: true
  /** With `safe_rules`: the system table whose access list may call the function, beside the committee. */
  readonly grantedWith?: string
  /** With `safe_rules`: whether the function is not for the committee, and decides by itself who may call it. */
  readonly checksCaller?: true
  /** Whether the function administers in this state. @default always */
  readonly appliesIf?: (context: NativeContext) => boolean
  /**
   * Whether sealers, and not the execution, keep contracts from calling this function. Chains with `direct_calls` have committed such
   * calls, and their receipts must stay. So without the extension `ownership`, the execution does not fail such a call, and sealers refuse
   * its transaction instead (protocol/execution §20).
   */
  readonly isGuardedBySealers?: true
}

/** A function with its parsed signature. */
export interface NativeFunction<TSelf = undefined> {
  readonly name: string
  /**
   * The parameters of a function that decodes and encodes by itself, as those of `defineContract` do. `inputs` and
   * `outputs` are then empty. The only argument is the call data after the selector, and the result is the output.
   */
  readonly abi?: AbiItem
  readonly inputs: readonly InputParameter[]
  readonly outputs: readonly OutputParameter[]
  readonly mutability: Mutability
  readonly selectorText: string
  /** Whether the selector is canonical, so that Solidity code can call it. */
  readonly isCallable: boolean
  readonly permission: string | undefined
  readonly charges: readonly Operation[]
  readonly existsIn?: ((rules: VersionRules, tables?: StateTables) => boolean) | undefined
  /** How the function administers the group. Only built-in functions have this field. */
  readonly administration?: Administration
  readonly criticalFields: ((args: readonly ArgumentValue[]) => readonly ByteText[]) | undefined
  run(call: NativeFrame<TSelf>, args: readonly ArgumentValue[]): NativeResult
}

/** What a function of a native contract may return; the framework encodes it. */
export type NativeResult = ResultValue | readonly ResultValue[] | CodeWord | void

/**
 * Result for an unknown selector and for too short call data: no output, one word, or a function that always runs.
 * Never a failure (protocol/native-contracts §6).
 */
export type UnknownFunction<TSelf> =
  | 'empty'
  | number
  | ((call: NativeFrame<TSelf>) => number)
  | ((call: NativeFrame<TSelf>) => bigint)

/** Common properties of contracts and objects. */
export interface FunctionTable<TSelf> {
  readonly name: string
  /** One sentence for documentation. */
  readonly summary: string
  /** Whether call data count as memory for gas. Output always does (protocol/native-contracts §10). */
  readonly memory: 'calldata' | 'output'
  readonly unknown: UnknownFunction<TSelf>
  readonly functions: readonly NativeFunction<TSelf>[]
  /** The events that the contract emits, as in Solidity: `Sent(address indexed to, uint256 amount)`. */
  readonly events?: readonly string[]
  /** The entries of `events` as `defineContract` has parsed them. */
  readonly eventAbi?: readonly AbiItem[]
}

/** A contract at a fixed address. */
export interface NativeContract extends FunctionTable<undefined> {
  /** The address of the contract, such as `0x1000`. Custom contracts use 0x5001 to 0xffff. */
  readonly address: number
  /** The contract exists only in groups with this extension, or all of a list, from the block after the vote. @default in all groups */
  readonly extension?: ExtensionName | readonly ExtensionName[]
  /** The first block with this contract. It replaces an earlier version at its address, and takes over the state. @default 0 */
  readonly since?: number
  /** The fingerprint of earlier code, if this code gives the same result for every call. Nodes then take one for the other. */
  readonly sameResultsAs?: string
  /** The type of each state variable of `defineContract`, in one spelling. */
  readonly stateTypes?: Readonly<Record<string, string>>
}

/** A type of object that contracts return, such as an open table. Addresses start at 0x10001. */
export type NativeObject<TSelf> = FunctionTable<TSelf>

/** Declares a function. The types of `run` follow from the signature. */
export type DeclareFunction<TSelf> = <const S extends string>(
  signature: S,
  details: FunctionDetails<TSelf, S>,
) => NativeFunction<TSelf>

/** Declares functions of an object, which is available as `call.self`. */
export function functionsOf<TSelf>(): DeclareFunction<TSelf> {
  return (signature, details) => {
    const { name, inputs, outputs, mutability, canonical } = parseSignature(signature)
    // `decodeArguments` returns the types that `parseSignature` found. The types of `run` follow from the same text.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    const { run, criticalFields } = details as unknown as ErasedDetails<TSelf>
    return {
      name,
      inputs,
      outputs,
      mutability,
      selectorText: details.selectorText ?? canonical,
      isCallable: details.selectorText === undefined,
      permission: details.permission,
      charges: details.charges ?? [],
      existsIn: details.existsIn,
      criticalFields: criticalFields && ((args) => criticalFields(...args)),
      run: withSource([signature, run], (call, args) => spread(run, call, args)),
    }
  }
}

/** Calls `run` with the arguments. Most functions of tables have up to two, and the JavaScript engine calls them faster without `...`. */
function spread<TSelf>(
  run: ErasedDetails<TSelf>['run'],
  call: NativeFrame<TSelf>,
  args: readonly ArgumentValue[],
): NativeResult {
  if (args.length === 0) return run(call)
  if (args.length === 1) return run(call, args[0]!)
  return args.length === 2 ? run(call, args[0]!, args[1]!) : run(call, ...args)
}

interface ErasedDetails<TSelf> {
  readonly run: (call: NativeFrame<TSelf>, ...args: readonly ArgumentValue[]) => NativeResult
  readonly criticalFields?: (...args: readonly ArgumentValue[]) => readonly ByteText[]
}

/** Declares a function of a contract. */
export const native: DeclareFunction<undefined> = functionsOf<undefined>()
