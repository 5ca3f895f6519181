/**
 * The idempotency keys in a log of format 2. Each expires with its result, by the clock of its author. All members must
 * find the same state in a stored log, so no rule here may change.
 * @module
 */
import { type ByteText, bytesToText, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { encodeInteger, encodeList, type RlpList } from '@bcos-ts/protocol/internal'
import { RESULTS_BYTES_MAX, sizeOf } from './kept-results.ts'
import { encodeRecords, encodeText, numberAt, recordsIn, rowsOf, textOfNumber } from './rows.ts'
import { KEEP_MS_MAX } from './timeouts.ts'

const TIME_BYTES = 6
const TIME_MAX = 2 ** (8 * TIME_BYTES) - 1

/** The calls that one member has submitted. */
interface Author {
  /** The clock of this member in its last bundle with keys. */
  clockMs: number
  /** The sum of the forward steps of this member's clock. */
  elapsedMs: number
  bytes: number
  /** The calls by idempotency key, oldest first. Each value is the time of expiry, followed by the record of the call. */
  readonly records: Map<ByteText, ByteText>
}

export class ExpiringKeys {
  /** The authors of calls by public key, which also names a member of the log that a backup is from. */
  readonly #authors = new Map<ByteText, Author>()

  /** Starts empty, or with the keys in `table`, which is a result of {@link encode}. */
  constructor(table?: RlpList) {
    for (const row of table === undefined ? [] : rowsOf(table)) {
      const times = { clockMs: row.number(1), elapsedMs: row.number(2) }
      const author = { ...times, bytes: 0, records: new Map() }
      for (const [key, record] of recordsIn(row.bytes(3))) add(author, key, record)
      this.#authors.set(bytesToText(row.bytes(0)), author)
    }
  }

  recordOf(key: ByteText): ByteText | undefined {
    for (const { records } of this.#authors.values())
      if (records.has(key)) return records.get(key)!.slice(TIME_BYTES)
    return undefined
  }

  clockOf(author: ByteText): number | undefined {
    return this.#authors.get(author)?.clockMs
  }

  *calls(): Iterable<{ author: ByteText; key: ByteText; record: ByteText }> {
    for (const [author, { records }] of this.#authors)
      for (const [key, record] of records) yield { author, key, record: record.slice(TIME_BYTES) }
  }

  /** Forgets the keys that have expired at the time of a bundle. Call it before passing the bundle's author to any other method. */
  advance(name: ByteText, clockMs: number, voters: readonly ByteText[]): void {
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
    for (const [other, former] of this.#authors) {
      if (voters.includes(other)) continue
      age(former, Math.floor(stepMs / voters.length))
      if (former.records.size === 0) this.#authors.delete(other)
    }
  }

  /** The fraction of an author's memory limit that its calls fill. */
  fillOf(author: ByteText): number {
    return (this.#authors.get(author)?.bytes ?? 0) / RESULTS_BYTES_MAX
  }

  add(name: ByteText, call: { key: ByteText; record: ByteText; keepMs: number }): void {
    const author = this.#authors.get(name)!
    const expiryMs = Math.min(author.elapsedMs + Math.min(call.keepMs, KEEP_MS_MAX), TIME_MAX)
    add(author, call.key, [textOfNumber(expiryMs, TIME_BYTES), call.record].join(''))
  }

  /** Encodes the keys as `[[public key, clock, elapsed time, calls], …]`, or as no bytes without an author. */
  encode(): Uint8Array {
    if (this.#authors.size === 0) return EMPTY_BYTES
    const rows = [...this.#authors].map(([name, { clockMs, elapsedMs, records }]) => {
      const times = [clockMs, elapsedMs].map(encodeInteger)
      return encodeList([encodeText(name), ...times, encodeRecords(records)])
    })
    return encodeList(rows)
  }
}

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
