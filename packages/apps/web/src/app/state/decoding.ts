/**
 * Reads calls and events with the ABI of their contract, or else with those of the standards.
 * @module
 */
import { equalBytes, fromHex, to0x } from '@bcos-ts/common'
import { type CryptoSuite, ENABLE_EXTENSION } from '@bcos-ts/protocol/internal'
import {
  type AbiItem,
  type AbiParameter,
  decodeAbi,
  type DecodedAbiValue,
  decodeEvent,
  selectorOf,
  signatureOf,
  TOKEN_ABIS,
} from '@bcos-ts/protocol/internal/abi'
import type { ArgumentValue, IndexedEvent } from '@bcos-ts/protocol/internal/ports'
import type { AnyAbi, ReceiptLog } from '@bcos-ts/sdk'
import { orNothing } from './or-nothing.ts'

/** Values with their parameters. */
export interface Decoded {
  readonly parameters: readonly AbiParameter[]
  readonly values: readonly DecodedAbiValue[]
}

export interface DecodedItem extends Decoded {
  readonly item: AbiItem
  /** Whether the decoding rests only on the signature of a standard. The contract may mean something else by it. */
  readonly isGuess: boolean
}

const STANDARDS: AnyAbi = Object.values(TOKEN_ABIS).flat()
const SELECTOR_BYTES = 4

export function decodeValues(
  parameters: readonly AbiParameter[],
  data: Uint8Array,
): Decoded | undefined {
  return orNothing(() => ({ parameters, values: decodeAbi(parameters, data) }))
}

function firstOf(
  abi: AnyAbi,
  type: AbiItem['type'],
  decode: (item: AbiItem) => readonly DecodedAbiValue[] | undefined,
): DecodedItem | undefined {
  for (const [index, item] of [...abi, ...STANDARDS].entries()) {
    if (item.type === 'error' || item.type !== type) continue
    const values = orNothing(() => decode(item))
    if (values === undefined) continue
    return { item, parameters: item.inputs ?? [], values, isGuess: index >= abi.length }
  }
  return undefined
}

export function decodeCall(
  abi: AnyAbi | undefined,
  input: Uint8Array,
  suite: CryptoSuite,
): DecodedItem | undefined {
  const selector = input.subarray(0, SELECTOR_BYTES)
  return firstOf(abi ?? [], 'function', (item) =>
    equalBytes(selectorOf(signatureOf(item), suite), selector)
      ? decodeAbi(item.inputs ?? [], input.subarray(SELECTOR_BYTES))
      : undefined,
  )
}

export function decodeLog(
  abi: AnyAbi | undefined,
  log: Pick<ReceiptLog, 'topics' | 'data'>,
  suite: CryptoSuite,
): DecodedItem | undefined {
  const [, ...indexed] = log.topics
  return firstOf(abi ?? [], 'event', (item) => {
    // `Transfer` of ERC-20 and of ERC-721 differ only in the number of indexed parameters.
    const count = item.inputs?.filter((one) => one.indexed === true).length ?? 0
    if (count !== indexed.length) return undefined
    return decodeEvent([item], log, suite)?.values.map(({ value }) => value)
  })
}

export function functionName(
  abi: AnyAbi | undefined,
  selector: string | null,
  suite: CryptoSuite,
): string | undefined {
  // Nodes handle the call that enables an extension themselves, so no ABI has it.
  if (abi !== undefined && selector === to0x(selectorOf(ENABLE_EXTENSION, suite))) return 'enable'
  return abi?.find(
    (item) => item.type === 'function' && to0x(selectorOf(signatureOf(item), suite)) === selector,
  )?.name
}

const logOf = ({ topics, data }: IndexedEvent) => ({
  topics: topics.map((topic) => fromHex(topic)),
  data: fromHex(data),
})

/**
 * The ABI's parameters of an event that has a struct or a list among its arguments; `undefined` for other events. They are needed because
 * the index names neither the members of a struct nor their types.
 */
export function parametersOf(
  abi: AnyAbi | undefined,
  event: IndexedEvent,
  suite: CryptoSuite,
): readonly AbiParameter[] | undefined {
  if (event.arguments?.some(({ value }) => typeof value === 'object') !== true) return undefined
  return decodeLog(abi, logOf(event), suite)?.parameters
}

/** Decodes an event that the index could not, with the ABI of its native contract. */
export function withNativeNames(
  abi: AnyAbi | undefined,
  event: IndexedEvent,
  suite: CryptoSuite,
): IndexedEvent {
  if (abi === undefined || event.event !== null) return event
  const found = decodeLog(abi, logOf(event), suite)
  if (found === undefined) return event
  const values = found.parameters.map(({ name, type }, at) => ({
    name,
    type,
    value: argumentValueOf(found.values[at]!),
  }))
  return { ...event, event: found.item.name ?? null, arguments: values }
}

const argumentValueOf = (value: DecodedAbiValue): ArgumentValue =>
  typeof value === 'object' ? value.map(argumentValueOf) : String(value)
