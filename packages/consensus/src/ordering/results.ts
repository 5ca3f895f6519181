/**
 * The results of `deliver` as bytes, so that a repeated call gets an equal one. Each value is `[kind, content]`.
 * @module
 */
import { EMPTY_BYTES, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'

const RESULT_BYTES_MAX = 1 << 16
/** The deepest nesting of a result. It ends the walk through a result that contains itself. */
const DEPTH_MAX = 32

const Kind = {
  absent: 0,
  json: 1,
  number: 2,
  bigint: 3,
  bytes: 4,
  array: 5,
  object: 6,
  buffer: 7,
} as const

const item = (kind: number, content: Uint8Array): Uint8Array =>
  encodeList([encodeInteger(kind), content])

/** Whether the bytes are a Buffer of Node.js. A kept Buffer stays one, because its `toString` differs. */
const isBuffer = (bytes: Uint8Array): boolean => Object(globalThis).Buffer?.isBuffer(bytes) === true

/** Encodes a result of `deliver`. The bytes are empty if it cannot be kept: it is too long, or is not made of plain data. */
export function encodeResult(result: unknown): Uint8Array {
  let room = RESULT_BYTES_MAX
  const leaf = (kind: number, bytes: Uint8Array): Uint8Array => {
    if ((room -= bytes.length + 4) < 0) throw new RangeError('the result is too long')
    return item(kind, encodeBytes(bytes))
  }
  const encode = (value: unknown, depth: number): Uint8Array => {
    if (value === undefined) return leaf(Kind.absent, EMPTY_BYTES)
    if (value === null || typeof value === 'string' || typeof value === 'boolean')
      return leaf(Kind.json, utf8(JSON.stringify(value)))
    if (typeof value === 'number') return leaf(Kind.number, utf8(String(value)))
    if (typeof value === 'bigint') return leaf(Kind.bigint, utf8(String(value)))
    if (value instanceof Uint8Array) return leaf(isBuffer(value) ? Kind.buffer : Kind.bytes, value)
    const isPlain = [Object.prototype, Array.prototype, null].includes(Object.getPrototypeOf(value))
    if (!isPlain || depth === DEPTH_MAX || (room -= 4) < 0) throw new TypeError('no plain data')
    const isArray = Array.isArray(value)
    const items: Iterable<unknown> = isArray ? value : Object.entries(value).flat()
    const content = encodeList(Array.from(items, (one) => encode(one, depth + 1)))
    return item(isArray ? Kind.array : Kind.object, content)
  }
  try {
    return encode(result, 0)
  } catch {
    return EMPTY_BYTES
  }
}

export const decodeResult = (bytes: Uint8Array): unknown => decode(decodeList(bytes))

function decode(pair: RlpList): unknown {
  const kind = pair.number(0)
  if (kind === Kind.absent) return undefined
  if (kind === Kind.json) return JSON.parse(fromUtf8(pair.bytes(1)))
  if (kind === Kind.number) return Number(fromUtf8(pair.bytes(1)))
  if (kind === Kind.bigint) return BigInt(fromUtf8(pair.bytes(1)))
  if (kind === Kind.bytes) return new Uint8Array(pair.bytes(1))
  if (kind === Kind.buffer) return Object(globalThis).Buffer.from(pair.bytes(1))
  const list = pair.list(1)
  const values = list.items.map((_, i) => decode(list.list(i)))
  if (kind === Kind.array) return values
  if (kind !== Kind.object) throw new InvalidPacketError('result', 'its kind is unknown')
  return Object.fromEntries(values.flatMap((one, i) => (i % 2 === 0 ? [[one, values[i + 1]]] : [])))
}
