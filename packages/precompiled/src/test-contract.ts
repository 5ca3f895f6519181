import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * Runs a contract without a node, through the same session, checks and tables as a node.
 * @module
 */
import {
  bareHex,
  concatBytes,
  equalBytes,
  InvalidArgumentError,
  textToUtf8,
} from '@bcos-ts/common/internal'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { type Address, type LogEntry, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { StateTables, TableStorage } from '@bcos-ts/protocol/ports'
import { exceptionText } from './custom/mistake.ts'
import { Codec } from './define/codec.ts'
import type { DefinedContract } from './define/definition.ts'
import { EventCodec } from './define/events.ts'
import { parseFunction } from './define/parse.ts'
import type { InputsOf, LoggedEvent, NameIn, OutputOf } from './define/types.ts'
import { CallRefusedError } from './errors.ts'
import { nativeAddress } from './framework/address.ts'
import { abiOf } from './framework/describe.ts'
import { aloneInGroup } from './standalone/for-evm.ts'

/** The parts of a chain that a test needs from other packages. */
export interface ContractTestInit {
  /** `standardSuite` or `guomiSuite` of `@bcos-ts/crypto`. */
  readonly suite: CryptoSuite
  /** `createBlockTables` of `@bcos-ts/storage-crud`. */
  readonly createBlockTables: (init: {
    readonly storage: Pick<TableStorage, 'select'>
    readonly parentNumber: number
    readonly hash: (message: Uint8Array) => Uint8Array
  }) => StateTables
}

/** Who calls, how, and when. */
export interface CallOptions {
  /** @default 0x1111…1111 */
  readonly sender?: string
  /** @default the sender */
  readonly origin?: string
  /** The time of the block, in ms since 1970. @default 0 */
  readonly timestamp?: bigint | number
  /** @default 1 */
  readonly blockNumber?: bigint | number
  /** @default false */
  readonly isStatic?: boolean
  /** @default false */
  readonly isDelegated?: boolean
}

type Named<TSignature, TName> = Extract<TSignature, TName | `${TName & string}(${string}`>

/** A contract with a state of its own. */
export interface ContractTest<TSignature extends string, TEvent extends string> {
  /**
   * Runs one transaction. A refused one is rolled back, and throws `PRECOMPILED_CALL_REFUSED`. Name an overloaded function
   * by its whole signature.
   */
  call<TName extends NameIn<TSignature> | TSignature>(
    name: TName,
    ...args: InputsOf<Named<TSignature, TName>, 'to encode'>
  ): {
    readonly result: OutputOf<Named<TSignature, TName>, 'decoded'>
    readonly events: readonly LoggedEvent<TEvent>[]
    /** The gas of the contract, without that of the transaction. */
    readonly gas: number
  }
  /** The same contract and state, for calls with these options. */
  with(options: CallOptions): ContractTest<TSignature, TEvent>
}

const DEFAULTS = {
  sender: '11'.repeat(20),
  origin: undefined,
  timestamp: 0,
  blockNumber: 1,
  isStatic: false,
  isDelegated: false,
}

/** Starts a contract with an empty state in memory. */
export function testContract<TSignature extends string, TEvent extends string>(
  contract: DefinedContract<TSignature, TEvent>,
  init: ContractTestInit,
): ContractTest<TSignature, TEvent> {
  const contracts = aloneInGroup(contract)
  assertParts(init)
  const { suite } = init
  const abi = abiOf(contract)
  const events = abi.filter(({ type }) => type === 'event').map((item) => new EventCodec(item))
  const storage = { select: () => [] }
  const tables = init.createBlockTables({
    storage,
    parentNumber: 0,
    hash: (one) => suite.hash(one),
  })

  function eventOf(log: LogEntry): object {
    const event = events.find((one) => equalBytes(one.firstTopic(suite), log.topics[0]!))!
    return { name: event.name, args: event.decode(log) }
  }

  function call(options: CallOptions, name: string, args: readonly unknown[]): object {
    const item = functionIn(abi, name)
    const inputs = new Codec(item.inputs ?? [])
    const data = inputs.encode(args)
    if (data === undefined)
      throw new InvalidArgumentError(`the arguments of ${name}`, `must fit ${inputs.text}`)
    const sender = addressOf(options.sender ?? DEFAULTS.sender, 'sender')
    let cause: unknown
    const session = contracts.open({
      tables: inBlock(tables, Number(wholeNumber(options, 'blockNumber'))),
      suite,
      parentHash: ZERO_HASH,
      timestamp: wholeNumber(options, 'timestamp'),
      isFreeStorage: false,
      onFailure: (error) => void (cause = error),
    })
    const logs: LogEntry[] = []
    const savepoint = tables.savepoint()
    const outcome = session.call({
      address: nativeAddress(contract.address),
      input: concatBytes(selectorOf(signatureOf(item), suite), data),
      sender,
      origin: addressOf(options.origin ?? sender, 'origin'),
      isStatic: options.isStatic,
      isDelegated: options.isDelegated,
      emitLog: (log) => void logs.push(log),
    })
    if (outcome.type === 'failed') tables.rollback(savepoint)
    tables.endTransaction()
    if (outcome.type === 'failed') throw refusedError(textToUtf8(outcome.text), cause)
    const values = new Codec(item.outputs ?? []).decode(outcome.output)!
    const result = values.length > 1 ? values : values[0]
    return { result, events: logs.map(eventOf), gas: outcome.gas }
  }

  const testWith = (options: CallOptions): ContractTest<TSignature, TEvent> => ({
    // The cast is safe: the codecs and the types are derived from the same signature.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    call: (name, ...args) => call(options, name, args) as never,
    with: (more) => testWith({ ...options, ...checkedOptions(more) }),
  })
  return testWith({})
}

function refusedError(reason: string, cause: unknown): CallRefusedError {
  const exception = exceptionText(cause)
  const text = exception === undefined ? reason : `${reason}: ${exception}`
  return new CallRefusedError(reason, { text, cause })
}

function assertParts(init: ContractTestInit): void {
  if (typeof init?.suite?.hash !== 'function' || typeof init.createBlockTables !== 'function') {
    throw new InvalidArgumentError(
      'the second argument',
      'must be { suite, createBlockTables }, with a suite of @bcos-ts/crypto and that function of @bcos-ts/storage-crud',
    )
  }
}

function checkedOptions(options: CallOptions): CallOptions {
  if (typeof options !== 'object' || options === null)
    throw new InvalidArgumentError('options', 'must be an object, such as { sender }')
  for (const [key, value] of Object.entries(options)) {
    if (!Object.hasOwn(DEFAULTS, key))
      throw new InvalidArgumentError(key, `is none of ${Object.keys(DEFAULTS).join(', ')}`)
    if (key.startsWith('is') && typeof (value ?? false) !== 'boolean')
      throw new InvalidArgumentError(key, 'must be true or false')
  }
  return options
}

function functionIn(abi: readonly AbiItem[], name: string): AbiItem {
  const functions = abi.filter(({ type }) => type === 'function')
  const signature =
    typeof name === 'string' && name.includes('(') ? signatureOf(parseFunction(name)) : undefined
  const found = functions.filter((one) => one.name === name || signatureOf(one) === signature)
  if (found.length === 1) return found[0]!
  const choices = (found.length > 0 ? found : functions).map(signatureOf).join(', ')
  throw new InvalidArgumentError(`the function ${name}`, `must be exactly one of ${choices}`)
}

function addressOf(text: string, name: string): Address {
  if (typeof text === 'string' && /^(?:0x)?[\da-f]{40}$/i.test(text)) return bareHex(text)
  throw new InvalidArgumentError(name, 'must be an address of 40 hexadecimal digits')
}

function wholeNumber(options: CallOptions, name: 'timestamp' | 'blockNumber'): bigint {
  const value = options[name] ?? DEFAULTS[name]
  if (Number.isSafeInteger(Number(value)) && value >= 0) return BigInt(value)
  throw new InvalidArgumentError(name, 'must be a whole number from 0')
}

/** All calls of a test use the tables of one block. This view gives them another number. */
function inBlock(tables: StateTables, blockNumber: number): StateTables {
  return new Proxy(tables, {
    get(target, name) {
      const member: unknown = name === 'parentNumber' ? blockNumber - 1 : Reflect.get(target, name)
      return typeof member === 'function' ? member.bind(target) : member
    },
  })
}
