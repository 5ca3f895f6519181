/** Changes what one side sends to the other, knowing where records and messages begin. */
import { concatBytes } from '@bcos-ts/common'

/** Numbers from 0 up to, not including, `limit`. */
export type Dice = (limit: number) => number

/** The same numbers for the same seed (mulberry32). */
export function diceOf(seed: number): Dice {
  let state = seed >>> 0
  return (limit) => {
    state = (state + 0x6d2b79f5) >>> 0
    let x = Math.imul(state ^ (state >>> 15), state | 1)
    x ^= x + Math.imul(x ^ (x >>> 7), x | 61)
    return ((x ^ (x >>> 14)) >>> 0) % limit
  }
}

const HEADER_BYTES = 5
const HANDSHAKE = 22

export function splitRecords(bytes: Uint8Array): Uint8Array[] {
  const records: Uint8Array[] = []
  for (let at = 0; at < bytes.length;) {
    const end = at + HEADER_BYTES + (bytes[at + 3] ?? 0) * 256 + (bytes[at + 4] ?? 0)
    records.push(bytes.slice(at, end))
    at = end
  }
  return records
}

function recordOf(like: Uint8Array, body: Uint8Array): Uint8Array {
  const head = Uint8Array.of(like[0]!, like[1]!, like[2]!, body.length >> 8, body.length)
  return concatBytes(head, body)
}

/** Inserts, removes or replaces bytes of a message, and corrects the lengths around them. */
function reshaped(record: Uint8Array, dice: Dice): Uint8Array {
  const body = record.slice(HEADER_BYTES)
  const at = dice(body.length + 1)
  const removed = dice(3) === 0 ? 0 : dice(Math.min(40, body.length - at + 1))
  const added = new Uint8Array(dice(3) === 0 ? 0 : dice(40)).map(() => dice(256))
  const changed = concatBytes(body.subarray(0, at), added, body.subarray(at + removed))
  if (record[0] === HANDSHAKE && changed.length >= 4 && dice(4) > 0) {
    const length = changed.length - 4
    changed.set([length >> 16, length >> 8, length], 1)
  }
  return recordOf(record, changed)
}

const EDGES = [0, 1, 0x7f, 0x80, 0xff]

type Damage = (records: Uint8Array[], dice: Dice, earlier: readonly Uint8Array[]) => void

/** Each changes one place. `records` is never empty. */
const DAMAGES: readonly Damage[] = [
  // Another byte, often at an edge.
  (records, dice) => {
    const record = records[dice(records.length)]!
    record[dice(record.length)] = dice(2) === 0 ? dice(256) : EDGES[dice(EDGES.length)]!
  },
  // Another byte near the start of a message, where versions and lengths are.
  (records, dice) => {
    const record = records[dice(records.length)]!
    record[dice(Math.min(60, record.length))] = EDGES[dice(EDGES.length)]!
  },
  // Truncated.
  (records, dice) => {
    const at = dice(records.length)
    records[at] = records[at]!.slice(0, dice(records[at]!.length))
  },
  // Lost, repeated or interchanged.
  (records, dice) => void records.splice(dice(records.length), 1),
  (records, dice) => records.splice(dice(records.length), 0, records[dice(records.length)]!),
  (records, dice) => {
    const [a, b] = [dice(records.length), dice(records.length)]
    ;[records[a], records[b]] = [records[b]!, records[a]!]
  },
  // A record of before, of either side.
  (records, dice, earlier) => {
    const old = earlier[dice(Math.max(1, earlier.length))]
    if (old !== undefined) records.splice(dice(records.length + 1), 0, old)
  },
  (records, dice) => {
    const at = dice(records.length)
    records[at] = reshaped(records[at]!, dice)
  },
  // Two records as one, and one as two: both are allowed between messages.
  (records, dice) => {
    const at = dice(records.length)
    const [first, second] = [records[at]!, records[at + 1]]
    if (second === undefined) return
    const body = concatBytes(first.subarray(HEADER_BYTES), second.subarray(HEADER_BYTES))
    records.splice(at, 2, recordOf(first, body))
  },
  (records, dice) => {
    const at = dice(records.length)
    const record = records[at]!
    const body = record.subarray(HEADER_BYTES)
    const cut = dice(body.length + 1)
    records.splice(at, 1, recordOf(record, body.slice(0, cut)), recordOf(record, body.slice(cut)))
  },
  // A record of chance.
  (records, dice) => {
    const body = new Uint8Array(dice(300)).map(() => dice(256))
    const like = records[dice(records.length)]!.slice()
    like[0] = 19 + dice(6)
    records.splice(dice(records.length + 1), 0, recordOf(like, body))
  },
]

/** Changes one to three places of what one side sends at once. */
export function damaged(bytes: Uint8Array, dice: Dice, earlier: readonly Uint8Array[]): Uint8Array {
  const records = splitRecords(bytes)
  for (let left = 1 + dice(3); left > 0 && records.length > 0; left--) {
    DAMAGES[dice(DAMAGES.length)]!(records, dice, earlier)
  }
  return concatBytes(...records)
}
