import { type ByteText, bytesToText } from '@bcos-ts/common'
import { encodeInteger, encodeList, type RlpList } from '@bcos-ts/protocol/internal'
import { encodeRecords, encodeText, recordsIn, rowsOf } from './rows.ts'
import { KEEP_MS_MAX } from './timeouts.ts'

/** The memory limit for the kept calls of one member. */
export const RESULTS_BYTES_MAX: number = 256 << 20
/** The memory that a call needs beside its key and its record. */
const CALL_BYTES = 160
/**
 * The fraction of a member's memory limit that stays filled when old results are dropped. Many go at once, because a `Map` is slow to find
 * its first entry after many deletions.
 */
const PART_KEPT = 15 / 16

export const sizeOf = (key: ByteText, record: ByteText): number =>
  CALL_BYTES + key.length + record.length

/** The calls that one member has submitted. */
interface Author {
  keepMs: number
  bytes: number
  /** The number of this member's calls, also of the dropped ones. */
  count: number
  /** The number of calls at the end of each round that has added some, with the elapsed time then. Oldest first. */
  rounds: { readonly count: number; readonly elapsedMs: number }[]
  /** The records of the calls by idempotency key, oldest first. */
  readonly records: Map<ByteText, ByteText>
}

/** The records of recent calls, from which a retry gets its result. Dropping a record does not free its key. */
export class KeptResults {
  readonly #bytesMax: number
  /** The calls of each member, by public key. */
  readonly #authors = new Map<ByteText, Author>()

  /** Starts empty, or with the records in `table`, which is a result of {@link encode}. */
  constructor(bytesMax: number, table?: RlpList) {
    this.#bytesMax = bytesMax
    for (const row of table === undefined ? [] : rowsOf(table)) {
      const name = bytesToText(row.bytes(0))
      for (const [key, record] of recordsIn(row.bytes(4))) this.add(name, key, record)
      const author = this.#authorOf(name)
      author.keepMs = row.number(1)
      author.count = row.number(2)
      author.rounds = rowsOf(row.list(3)).map((one) => ({
        count: one.number(0),
        elapsedMs: one.number(1),
      }))
    }
  }

  recordOf(key: ByteText): ByteText | undefined {
    for (const { records } of this.#authors.values()) if (records.has(key)) return records.get(key)
    return undefined
  }

  /** Sets how long the records of an author are kept. The time applies to all of them. */
  keepFor(author: ByteText, keepMs: number): void {
    this.#authorOf(author).keepMs = Math.min(keepMs, KEEP_MS_MAX)
  }

  /** Keeps the record of a call. If it exceeds the memory limit of its author, it displaces the oldest ones of that author. */
  add(name: ByteText, key: ByteText, record: ByteText): void {
    const author = this.#authorOf(name)
    author.records.set(key, record)
    author.bytes += sizeOf(key, record)
    author.count++
    if (author.bytes > this.#bytesMax)
      dropWhile(author, () => author.bytes > PART_KEPT * this.#bytesMax)
  }

  /** Drops the expired records. A record ages from the end of its round, so no time before its call counts. */
  endRound(elapsedMs: number): void {
    for (const [name, author] of this.#authors) {
      const { count, rounds, records, keepMs } = author
      const expired = rounds.findLast((round) => elapsedMs - round.elapsedMs >= keepMs)?.count ?? 0
      dropWhile(author, () => count - records.size < expired)
      if (count > (rounds.at(-1)?.count ?? 0)) rounds.push({ count, elapsedMs })
      author.rounds = rounds.filter((round) => round.count > count - records.size)
      if (records.size === 0) this.#authors.delete(name)
    }
  }

  /** Encodes the records as `[[public key, time to keep, number of calls, [[number of calls, elapsed time], …], calls], …]`. */
  encode(): Uint8Array {
    const rows = [...this.#authors].map(([name, { keepMs, count, rounds, records }]) => {
      const ends = rounds.map((one) => encodeList([one.count, one.elapsedMs].map(encodeInteger)))
      const numbers = [keepMs, count].map(encodeInteger)
      return encodeList([encodeText(name), ...numbers, encodeList(ends), encodeRecords(records)])
    })
    return encodeList(rows)
  }

  #authorOf(name: ByteText): Author {
    const known = this.#authors.get(name)
    if (known !== undefined) return known
    const author = { keepMs: KEEP_MS_MAX, bytes: 0, count: 0, rounds: [], records: new Map() }
    this.#authors.set(name, author)
    return author
  }
}

function dropWhile(author: Author, isTrue: () => boolean): void {
  for (const [key, record] of author.records) {
    if (!isTrue()) return
    author.records.delete(key)
    author.bytes -= sizeOf(key, record)
  }
}
