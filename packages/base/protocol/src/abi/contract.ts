import type { CryptoSuite } from '@bcos-ts/common/crypto'
import {
  bytesArgument,
  concatBytes,
  equalBytes,
  parseJsonText,
  toHex,
  utf8,
  LruMap,
} from '@bcos-ts/common/internal'
import { InvalidAbiError } from '../errors.ts'
import type { LogEntry } from '../receipt.ts'
import { decodeAbi, type DecodedAbiValue, decodeOutputs } from './decode.ts'
import { type AbiValue, encodeAbi } from './encode.ts'
import { type AbiParameter, canonicalType, isDynamic, parseAbiType } from './type.ts'

/** An entry of a contract's ABI file. */
export interface AbiItem {
  readonly type: 'function' | 'event' | 'constructor' | 'fallback' | 'receive'
  readonly name?: string
  readonly inputs?: readonly AbiParameter[]
  readonly outputs?: readonly AbiParameter[]
  readonly stateMutability?: string
  readonly constant?: boolean
  readonly anonymous?: boolean
}

/** `transfer(address,uint256)`. */
export function signatureOf(item: AbiItem): string {
  return `${item.name ?? ''}(${(item.inputs ?? []).map(canonicalType).join(',')})`
}

/** First four bytes of the suite hash of a signature (protocol/cryptography §1). */
export function selectorOf(signature: string, suite: CryptoSuite): Uint8Array {
  return hashOfSignature(signature, suite).slice(0, 4)
}

const hashes = /* @__PURE__ */ new WeakMap<CryptoSuite, LruMap<string, Uint8Array>>()
/** Longer signatures are not kept, because an ABI can come from a stranger. */
const KEPT_LENGTH_MAX = 512

function hashOfSignature(signature: string, suite: CryptoSuite): Uint8Array {
  let known = hashes.get(suite)
  if (known === undefined) hashes.set(suite, (known = new LruMap(1024)))
  let hash = known.get(signature)
  if (hash === undefined) {
    hash = Uint8Array.from(suite.hash(utf8(signature)))
    if (signature.length <= KEPT_LENGTH_MAX) known.set(signature, hash)
  }
  return hash
}

/** The input of a call: selector and arguments. The selector depends on the suite's hash. */
export function encodeCall(
  item: AbiItem,
  values: readonly AbiValue[],
  suite: CryptoSuite,
): Uint8Array {
  return concatBytes(selectorOf(signatureOf(item), suite), encodeAbi(item.inputs ?? [], values))
}

/** Reads the output of a call as the function's `outputs`. Throws `PROTOCOL_INVALID_ABI` if it was encoded for other types. */
export function decodeResult(item: AbiItem, output: Uint8Array): DecodedAbiValue[] {
  return decodeOutputs(item.outputs ?? [], output)
}

/** A log entry read with its ABI: the event's name and its arguments. */
export interface DecodedEvent {
  readonly name: string
  readonly values: readonly { readonly name: string; readonly value: DecodedAbiValue }[]
}

/** The event of a log, or `undefined` when the ABI does not contain it. */
export function decodeEvent(
  abi: readonly AbiItem[],
  log: Pick<LogEntry, 'topics' | 'data'>,
  suite: CryptoSuite,
): DecodedEvent | undefined {
  const item = eventItemOf(abi, log, suite)
  return item && decodeEventAs(item, log)
}

/** The declaration of a log's event. ERC-20 and ERC-721 have events with one signature, so the number of topics chooses. */
export function eventItemOf(
  abi: readonly AbiItem[],
  { topics }: Pick<LogEntry, 'topics'>,
  suite: CryptoSuite,
): AbiItem | undefined {
  const [first] = topics
  if (first === undefined) return undefined
  const hasTopic = (one: AbiItem): boolean =>
    one.type === 'event' &&
    one.anonymous !== true &&
    equalBytes(hashOfSignature(signatureOf(one), suite), first)
  return abi.find((one) => topicsOf(one) === topics.length && hasTopic(one)) ?? abi.find(hasTopic)
}

const topicsOf = ({ inputs = [] }: AbiItem): number =>
  inputs.reduce((count, { indexed }) => count + Number(indexed === true), 1)

/** Reads a log as a known event. Throws `PROTOCOL_INVALID_ABI` for a log that does not fit. */
export function decodeEventAs(
  item: AbiItem,
  log: Pick<LogEntry, 'topics' | 'data'>,
  decode: typeof decodeAbi = decodeAbi,
): DecodedEvent {
  const inputs = item.inputs ?? []
  const plain = decode(
    inputs.filter(({ indexed }) => indexed !== true),
    log.data,
  )
  let topic = 1
  let at = 0
  const values = inputs.map((input) => {
    const value =
      input.indexed === true ? decodeTopic(input, log.topics[topic++], decode) : plain[at++]
    if (value === undefined) throw new InvalidAbiError(input.type, 'the log has too few topics')
    return { name: input.name ?? '', value }
  })
  if (topic < log.topics.length) throw new InvalidAbiError('event', 'the log has too many topics')
  return { name: item.name ?? '', values }
}

/** For dynamic values a topic contains only the hash. */
function decodeTopic(
  input: AbiParameter,
  topic: Uint8Array | undefined,
  decode: typeof decodeAbi,
): DecodedAbiValue | undefined {
  if (topic === undefined) return undefined
  const type = parseAbiType(input)
  const isHashed = isDynamic(type) || type.kind === 'array' || type.kind === 'tuple'
  return isHashed ? `0x${toHex(topic)}` : decode([input], topic)[0]
}

const ERROR_SIGNATURE = 'Error(string)'

/** Encodes an error message: `Error(string)` with the suite's selector (protocol/receipts §2). */
export function encodeErrorText(text: Uint8Array, suite: CryptoSuite): Uint8Array {
  return concatBytes(selectorOf(ERROR_SIGNATURE, suite), encodeAbi(['string'], [text]))
}

/** The error message in an output, or `undefined` when there is none. */
export function decodeErrorText(output: Uint8Array, suite: CryptoSuite): string | undefined {
  output = bytesArgument(output, 'output')
  if (!equalBytes(output.subarray(0, 4), selectorOf(ERROR_SIGNATURE, suite))) return undefined
  try {
    const [text] = decodeAbi(['string'], output.subarray(4))
    return typeof text === 'string' ? text : undefined
  } catch {
    // Output with this selector but invalid content has no message and is shown as bytes.
    return undefined
  }
}

/** Parses an ABI file. Throws `PROTOCOL_INVALID_ABI`. */
export function parseAbi(json: string): readonly AbiItem[] {
  let items: unknown
  try {
    items = parseJsonText(json)
  } catch (error) {
    throw new InvalidAbiError('file', String(error))
  }
  if (!Array.isArray(items)) throw new InvalidAbiError('file', 'an ABI is a JSON array')
  if (!items.every(isItem)) {
    throw new InvalidAbiError('file', 'an entry of it has parameters without types')
  }
  return items.map(withType)
}

const ITEM_TYPES = ['function', 'event', 'error', 'constructor', 'fallback', 'receive']

/** Old compilers leave out the type of a function. An entry of an unknown type would be overlooked. */
function withType(item: AbiItem, index: number): AbiItem {
  if (ITEM_TYPES.includes(item.type)) return item
  const { type, name }: Partial<AbiItem> = item
  if (type === undefined && name !== undefined && 'outputs' in item) {
    return { ...item, type: 'function' }
  }
  const entry = `entry ${index + 1}${name === undefined ? '' : ` (${name})`}`
  const found = type === undefined ? 'no type' : `the type ${JSON.stringify(type)}`
  throw new InvalidAbiError('file', `${entry} has ${found}; expected ${ITEM_TYPES.join(', ')}`)
}

function isItem(value: unknown): value is AbiItem {
  if (!isRecord(value)) return false
  const { name, inputs, outputs } = value
  return isTextOrNothing(name) && [inputs, outputs].every(areParameters)
}

function areParameters(value: unknown): boolean {
  return value === undefined || (Array.isArray(value) && value.every(isParameter))
}

function isParameter(value: unknown): value is AbiParameter {
  if (!isRecord(value)) return false
  return typeof value['type'] === 'string' && areParameters(value['components'])
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}

function isTextOrNothing(value: unknown): boolean {
  return value === undefined || typeof value === 'string'
}
