import { concatBytes, isBcosError, toHex } from '@bcos-ts/common'
import { type Address, InvalidAbiError } from '@bcos-ts/protocol/internal'
import {
  type Abi,
  type AbiArgument,
  type LooseAbi,
  type ArgumentsAnd,
  encodeArguments,
  type EventArguments,
  type EventName,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  type GivenArguments,
} from '@bcos-ts/protocol/internal/abi'
import { EvmCallFailedError } from '../errors.ts'
import { type AbiIndex, type KnownFunction, resultOf } from './abi-index.ts'
import { assertNames, refuse } from './arguments.ts'
import {
  CALL_OPTIONS,
  type CallOptions,
  type EvmEvent,
  type EvmLog,
  type EvmSuccess,
} from './calls.ts'
import type { Request, Runner } from './runner.ts'

/** What a function has returned and emitted. */
export interface SendResult<TValue = unknown, TEvent = EvmEvent> extends EvmSuccess {
  /** What the function has returned: nothing, the only return value, or the values in the form of a struct. */
  readonly result: TValue
  /** The logs that a known ABI declares, also those of other contracts. Each is read with the ABI of its emitter. */
  readonly events: readonly TEvent[]
}

type CallArguments<TAbi extends LooseAbi, TName extends string, TArgs> =
  readonly [] extends FunctionArguments<TAbi, TName>
    ? [args?: GivenArguments<TAbi, TName, TArgs>, options?: CallOptions]
    : [args: GivenArguments<TAbi, TName, TArgs>, options?: CallOptions]

/** A contract in an EVM. With an ABI declared `as const`, the compiler checks names, arguments and results. `TEvent` is what its calls can emit. */
export class EvmContract<const TAbi extends LooseAbi = Abi, TEvent = EvmEvent> {
  /** The address of the contract, as `0x` and 40 lower-case digits. */
  readonly address: `0x${string}`
  /** The logs, events and gas of the constructor. Only `evm.deploy` sets it. */
  readonly deployment: SendResult<undefined> | undefined
  readonly #to: Address
  readonly #abi: AbiIndex
  readonly #runner: Runner

  /** Use `evm.deploy` or `evm.at`. */
  constructor(to: Address, abi: AbiIndex, runner: Runner, creation?: EvmSuccess) {
    this.address = `0x${to}`
    this.#to = to
    this.#abi = abi
    this.#runner = runner
    this.deployment = creation && this.#decoded(creation, undefined)
  }

  /** Calls a function, by name or signature, and keeps its writes. Throws `EVM_CALL_FAILED`. */
  send<
    TName extends FunctionName<TAbi>,
    const TArgs extends FunctionArguments<TAbi, TName> = FunctionArguments<TAbi, TName>,
  >(
    name: TName,
    ...rest: CallArguments<TAbi, TName, TArgs>
  ): SendResult<FunctionResult<TAbi, TName, TArgs>, TEvent>
  send(name: string, args: unknown = [], options: CallOptions = {}): SendResult<unknown, unknown> {
    const { success, result } = this.#run(name, args, options, true)
    return this.#decoded(success, result)
  }

  /** Calls a function, discards its writes, and returns its result. Throws `EVM_CALL_FAILED`. */
  read<
    TName extends FunctionName<TAbi>,
    const TArgs extends FunctionArguments<TAbi, TName> = FunctionArguments<TAbi, TName>,
  >(name: TName, ...rest: CallArguments<TAbi, TName, TArgs>): FunctionResult<TAbi, TName, TArgs>
  read(name: string, args: unknown = [], options: CallOptions = {}): unknown {
    return this.#run(name, args, options, false).result
  }

  /** The lowest `gas` with which `send` does the same as with all gas. Throws `EVM_CALL_FAILED`. */
  estimateGas<TName extends FunctionName<TAbi>>(
    name: TName,
    ...rest: ArgumentsAnd<FunctionArguments<TAbi, TName>, CallOptions>
  ): number
  estimateGas(name: string, args: unknown = [], options: CallOptions = {}): number {
    const known = this.#functionFor(name, args, options)
    return this.#runner.estimateGas(known.signature, this.#requestOf(known, args, false), options)
  }

  /** The `data` of a call, for `evm.send`. */
  encode<TName extends FunctionName<TAbi>>(
    name: TName,
    ...rest: ArgumentsAnd<FunctionArguments<TAbi, TName>, never>
  ): Uint8Array {
    const list = toList(rest[0] ?? [])
    return dataOf(this.#abi.functionNamed(name, list), list)
  }

  /** The events of a name or a signature that this very contract has emitted in a call. Throws `PROTOCOL_INVALID_ABI` for a log of them that the ABI cannot decode. */
  events<TName extends EventName<TAbi>>(
    name: TName,
    result: { readonly logs: readonly EvmLog[] },
  ): EvmEvent<EventArguments<TAbi, TName>>[]
  events(name: string, result: { readonly logs: readonly EvmLog[] }): EvmEvent<unknown>[] {
    const wanted = this.#abi.topicsOf(name)
    if (wanted.length === 0)
      throw new InvalidAbiError('event', `the ABI has no ${name}, or it is anonymous`)
    if (!Array.isArray(result?.logs)) refuse('result', 'the result of a call', result)
    const own = result.logs.filter(
      ({ address, topics: [first] }) =>
        address === this.address && first && wanted.includes(toHex(first)),
    )
    if (own.some((log) => this.#abi.event(log) === undefined)) {
      const reason = `a log of ${name} fits no form of it in the ABI, or several; use the ABI of the code at ${this.address}`
      throw new InvalidAbiError('event', reason)
    }
    return this.#runner.events(own, this.address, this.#abi)
  }

  #run(name: string, args: unknown, options: CallOptions, isKept: boolean) {
    const known = this.#functionFor(name, args, options)
    const success = this.#runner.run(this.#requestOf(known, args, isKept), options)
    if (success.status !== 'success') throw new EvmCallFailedError(known.signature, success)
    return { success, result: this.#resultOf(known, success.output) }
  }

  #requestOf(known: KnownFunction, args: unknown, isKept: boolean): Request {
    return { to: this.#to, data: dataOf(known, toList(args)), isKept, abi: this.#abi }
  }

  #functionFor(name: string, args: unknown, options: CallOptions): KnownFunction {
    assertNames('the options of a call', options, CALL_OPTIONS)
    const known = this.#abi.functionNamed(name, toList(args))
    const { accounts, world } = this.#runner.parts
    // Under the rules of Osaka a call to an empty address succeeds, and a function without results would seem to have run.
    if (
      !accounts.hasCode(this.#to) &&
      !world.ethereum.has(this.#to) &&
      !world.native.isNative(this.#to)
    ) {
      const reason = `${this.address} has no code; deploy the contract, or load a state that has it`
      const ended = { error: undefined, output: new Uint8Array(), gasUsed: 0, logs: [] }
      throw new EvmCallFailedError(known.signature, { status: 'noContract', reason, ...ended })
    }
    return known
  }

  #resultOf(known: KnownFunction, output: Uint8Array): unknown {
    try {
      return resultOf(known, output)
    } catch (error) {
      if (isBcosError(error, 'PROTOCOL_INVALID_ABI'))
        error.message = `${known.item.name} has run, but its result does not fit: ${error.message}; is the contract of this ABI at ${this.address}?`
      throw error
    }
  }

  #decoded<TValue>(success: EvmSuccess, result: TValue): SendResult<TValue> {
    const { status, output, gasUsed, logs, trace } = success
    const events = this.#runner.events(logs, this.address, this.#abi)
    const decoded = { status, result, events, gasUsed, output, logs }
    return trace === undefined ? decoded : { ...decoded, trace }
  }
}

export function toList(args: unknown): readonly AbiArgument[] {
  return Array.isArray(args) ? args : refuse('args', 'a list, such as [to, amount]', args)
}

const dataOf = ({ item, selector }: KnownFunction, args: readonly AbiArgument[]): Uint8Array =>
  concatBytes(selector, encodeArguments(item, args))
