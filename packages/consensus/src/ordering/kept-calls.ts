/**
 * The idempotency keys of recent calls, with their results. All members have the same ones after the same values, and a
 * snapshot contains them.
 * @module
 */
import { type ByteText, bytesToText, EMPTY_BYTES, textToBytes } from '@bcos-ts/common'
import { decodeList, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol'
import type { Extension } from './bundle.ts'
import type { Keyring } from './keyring.ts'
import { encodeResult } from './results.ts'
import { KEEP_MS_MAX } from './timeouts.ts'

/** The limit for the calls of one member. Further calls are refused, because no key may be forgotten early. */
const AUTHOR_BYTES_MAX: number = 256 << 20
/** The memory that a call needs beside its key and its record. */
const CALL_BYTES = 160
const TIME_BYTES = 6
const TIME_MAX = 2 ** (8 * TIME_BYTES) - 1
const HASH_BYTES = 16
const LENGTH_BYTES = 3

/** The calls that one member has submitted. They age by its clock, so the clocks of the members need not agree. */
interface Author {
  /** Its clock in its last bundle with keys. */
  clockMs: number
  /** The sum of the forward steps of that clock. */
  elapsedMs: number
  bytes: number
  /** By key, oldest first. A record is the time of expiry, the hash of the value, and the result. */
  readonly records: Map<ByteText, ByteText>
}

/** What is known of an earlier call with a key. `result` is empty if it could not be kept. */
export interface KeptCall {
  readonly hasSameValue: boolean
  readonly result: Uint8Array
}

/** Keeps the result of a call, and returns it. */
type KeepResult = (result: unknown) => unknown

export class KeptCalls {
  readonly #keyring: Keyring
  readonly #bytesMax: number
  /** By public key, which also names a member of the log that a backup is from. */
  #authors = new Map<ByteText, Author>()

  constructor(keyring: Keyring, bytesMax: number = AUTHOR_BYTES_MAX) {
    this.#keyring = keyring
    this.#bytesMax = bytesMax
  }

  find(key: Uint8Array, value: Uint8Array): KeptCall | undefined {
    const record = this.#recordOf(bytesToText(key))
    if (record === undefined) return undefined
    const hasSameValue = record.startsWith(this.#hashOf(value), TIME_BYTES)
    return { hasSameValue, result: textToBytes(record.slice(TIME_BYTES + HASH_BYTES)) }
  }

  /** Forgets the keys that have expired at the time of this bundle. Call it before {@link admit}. */
  advance(publicKey: Uint8Array, { clockMs }: Extension, voters: readonly Uint8Array[]): void {
    const name = bytesToText(publicKey)
    const author = this.#authors.get(name) ?? {
      clockMs,
      elapsedMs: 0,
      bytes: 0,
      records: new Map(),
    }
    const stepMs = Math.max(0, clockMs - author.clockMs)
    author.clockMs = clockMs
    this.#authors.set(name, author)
    age(author, stepMs)
    const present = new Set(voters.map(bytesToText))
    // A former voter has no clock any more. Together, the clocks of the voters age its calls no faster than time.
    for (const [other, former] of this.#authors) {
      if (present.has(other)) continue
      age(former, Math.floor(stepMs / voters.length))
      if (former.records.size === 0) this.#authors.delete(other)
    }
  }

  /** Decides whether a value with a key is delivered. If it is, the caller passes its result to the returned function. */
  admit(
    publicKey: Uint8Array,
    { key, value, keepMs }: { key: Uint8Array; value: Uint8Array; keepMs: number },
  ): KeepResult | 'repeated' | 'full' {
    const name = bytesToText(key)
    if (this.#recordOf(name) !== undefined) return 'repeated'
    const author = this.#authors.get(bytesToText(publicKey))!
    if (author.bytes >= this.#bytesMax) return 'full'
    const expiry = textOfNumber(
      Math.min(author.elapsedMs + Math.min(keepMs, KEEP_MS_MAX), TIME_MAX),
      TIME_BYTES,
    )
    return (result) => {
      add(author, name, [expiry, this.#hashOf(value), bytesToText(encodeResult(result))].join(''))
      return result
    }
  }

  /** `[[public key, clock, elapsed time, calls], …]`. The calls are keys and records, each after its length. */
  encode(): Uint8Array {
    if (this.#authors.size === 0) return EMPTY_BYTES
    const rows = [...this.#authors].map(([name, { clockMs, elapsedMs, records }]) => {
      const texts: ByteText[] = []
      for (const pair of records)
        for (const text of pair) texts.push(textOfNumber(text.length, LENGTH_BYTES), text)
      const times = [clockMs, elapsedMs].map(encodeInteger)
      const [key, calls] = [name, texts.join('')].map((text) => encodeBytes(textToBytes(text)))
      return encodeList([key!, ...times, calls!])
    })
    return encodeList(rows)
  }

  /** Replaces all calls by a result of {@link encode}. */
  load(bytes: Uint8Array): void {
    this.#authors = new Map()
    if (bytes.length === 0) return
    const rows = decodeList(bytes)
    for (const row of rows.items.map((_, i) => rows.list(i))) {
      const author = {
        clockMs: row.number(1),
        elapsedMs: row.number(2),
        bytes: 0,
        records: new Map(),
      }
      const calls = bytesToText(row.bytes(3))
      let at = 0
      const next = (): ByteText => {
        const start = at + LENGTH_BYTES
        at = start + numberAt(calls, at, LENGTH_BYTES)
        return calls.slice(start, at)
      }
      while (at < calls.length) add(author, next(), next())
      this.#authors.set(bytesToText(row.bytes(0)), author)
    }
  }

  #recordOf(key: ByteText): ByteText | undefined {
    for (const { records } of this.#authors.values()) if (records.has(key)) return records.get(key)
    return undefined
  }

  #hashOf(value: Uint8Array): ByteText {
    return bytesToText(this.#keyring.suite.hash(value).subarray(0, HASH_BYTES))
  }
}

const sizeOf = (key: ByteText, record: ByteText): number => CALL_BYTES + key.length + record.length

function add(author: Author, key: ByteText, record: ByteText): void {
  author.records.set(key, record)
  author.bytes += sizeOf(key, record)
}

function age(author: Author, stepMs: number): void {
  author.elapsedMs = Math.min(author.elapsedMs + stepMs, TIME_MAX)
  for (const [key, record] of author.records) {
    if (numberAt(record, 0, TIME_BYTES) >= author.elapsedMs) return
    author.records.delete(key)
    author.bytes -= sizeOf(key, record)
  }
}

function textOfNumber(number: number, length: number): ByteText {
  let text = ''
  for (let rest = number; text.length < length; rest = Math.floor(rest / 256))
    text = String.fromCharCode(rest % 256) + text
  return text
}

function numberAt(text: ByteText, start: number, length: number): number {
  let number = 0
  for (let at = start; at < start + length; at++) number = 256 * number + text.charCodeAt(at)
  return number
}
