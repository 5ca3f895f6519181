/**
 * Decides whether a call with an idempotency key is delivered, and what its retry gets. All members decide alike after the
 * same values, and a snapshot contains all that they need for it.
 * @module
 */
import { type ByteText, bytesToText, textToBytes } from '@bcos-ts/common'
import { decodeList, encodeInteger, encodeList, type RlpList } from '@bcos-ts/protocol/internal'
import { NO_RESULT, Refusal } from './awaited-values.ts'
import type { Metadata } from './bundle.ts'
import type { Context } from './context.ts'
import { ExpiringKeys } from './expiring-keys.ts'
import { GroupTime } from './group-time.ts'
import { KeptResults, RESULTS_BYTES_MAX } from './kept-results.ts'
import { LogFormat } from './log-state.ts'
import { encodeResult } from './results.ts'
import { DEADLINE_PREFIX, type Key, keyOf, KEYS_MAX, UsedKeys } from './used-keys.ts'

/** The record of a call begins with this many bytes of the hash of its value, which its result follows. */
const HASH_BYTES = 16

const FULL_IN_FORMAT_2 = new Refusal(
  'the idempotency keys of this member fill 256 MiB, while other members may run release 0.5.0; upgrade and start them',
)
const FULL = new Refusal(
  `this member keeps too many idempotency keys; use another member, and begin new keys with ${DEADLINE_PREFIX} and a near deadline`,
)
const LATE = new Refusal(
  'the deadline of its key has passed by the clock of this member; repeat the call to learn its outcome',
)

/** What is known of an earlier call with a key. `result` is empty if it could not be kept. */
export interface KeptCall {
  readonly hasSameValue: boolean
  readonly result: Uint8Array
}

/**
 * What is known of an idempotency key. `used`: a call with the key has taken effect, and its record is gone. `expired`: none takes effect
 * any more.
 */
export type Finding = KeptCall | 'used' | 'expired'

/** Calls `deliver` unless the key forbids that. Returns its result, `NO_RESULT` or a `Refusal`. */
export type Admit = (key: Uint8Array, value: Uint8Array, deliver: () => unknown) => unknown

/** The limits for the idempotency keys and the kept results of each member. */
export interface Room {
  readonly keysMax: number
  readonly resultBytesMax: number
}

/** Stores the record of a delivered call, or tells why the call is not delivered. */
type Verdict = ((record: ByteText) => void) | Refusal | typeof NO_RESULT

/** The tables of a log of format 3. */
interface Tables {
  readonly time: GroupTime
  readonly used: UsedKeys
  readonly results: KeptResults
}

export class KeptCalls {
  /** The numbers of keys, and of keys with a deadline, that delivery has checked in this process. */
  readonly checked = { keys: 0, deadlines: 0 }
  readonly #context: Pick<Context, 'keyring' | 'protocol' | 'random'>
  readonly #room: Room
  #tables: Tables | ExpiringKeys = new ExpiringKeys()

  constructor(
    context: Pick<Context, 'keyring' | 'protocol' | 'random'>,
    room: Room = { keysMax: KEYS_MAX, resultBytesMax: RESULTS_BYTES_MAX },
  ) {
    this.#context = context
    this.#room = room
  }

  /** The time on which the members agree, or `undefined` until the log has format 3. */
  get time(): GroupTime | undefined {
    return this.#tables instanceof ExpiringKeys ? undefined : this.#tables.time
  }

  /** The clock by which the keys of this author age in a log of format 2. */
  agingClockOf(publicKey: Uint8Array): number | undefined {
    const tables = this.#tables
    return tables instanceof ExpiringKeys ? tables.clockOf(bytesToText(publicKey)) : undefined
  }

  /** The fraction of an author's limit that its idempotency keys fill, without those that have a deadline. */
  fillOf(publicKey: Uint8Array): number {
    const tables = this.#tables
    return (tables instanceof ExpiringKeys ? tables : tables.used).fillOf(bytesToText(publicKey))
  }

  find(key: Uint8Array, value: Uint8Array): Finding | undefined {
    const [tables, text] = [this.#tables, bytesToText(key)]
    const record = (tables instanceof ExpiringKeys ? tables : tables.results).recordOf(text)
    if (record !== undefined) {
      const hasSameValue = record.startsWith(this.#hashOf(value))
      return { hasSameValue, result: textToBytes(record.slice(HASH_BYTES)) }
    }
    return tables instanceof ExpiringKeys ? undefined : findIn(tables.used, this.#keyOf(text))
  }

  /** Goes on to the rules of format 3, with all keys and results that the log has. */
  upgrade(): void {
    const earlier = this.#tables
    if (!(earlier instanceof ExpiringKeys)) return
    const { used, results } = (this.#tables = this.#tablesOf(undefined))
    for (const { author, key, record } of earlier.calls()) {
      used.add(author, this.#keyOf(key))
      results.add(author, key, record)
    }
  }

  /** Takes the times in a bundle with metadata, and returns the check for its calls. */
  openBundle(publicKey: Uint8Array, metadata: Metadata, voterKeys: readonly Uint8Array[]): Admit {
    const tables = this.#tables
    const bundle = { author: bytesToText(publicKey), voters: voterKeys.map(bytesToText), metadata }
    const judge =
      tables instanceof ExpiringKeys ? judgeInFormat2(tables, bundle) : this.#judge(tables, bundle)
    return (key, value, deliver) => {
      const verdict = judge(bytesToText(key))
      if (typeof verdict !== 'function') return verdict
      const keep = (result: unknown): unknown => {
        verdict([this.#hashOf(value), bytesToText(encodeResult(result))].join(''))
        return result
      }
      const result = deliver()
      return result instanceof Promise ? result.then(keep) : keep(result)
    }
  }

  /** Encodes all kept calls. Format 3 is `[3, time, used keys, results]`. */
  encode(): Uint8Array {
    const tables = this.#tables
    if (tables instanceof ExpiringKeys) return tables.encode()
    const parts = [tables.time, tables.used, tables.results].map((table) => table.encode())
    return encodeList([encodeInteger(LogFormat.lastingKeys), ...parts])
  }

  /** Replaces all calls by a result of {@link encode}. */
  load(bytes: Uint8Array): void {
    const items = bytes.length === 0 ? undefined : decodeList(bytes)
    this.#tables = items?.isList(0) === false ? this.#tablesOf(items) : new ExpiringKeys(items)
  }

  #judge({ time, used, results }: Tables, bundle: BundleTerms): (key: ByteText) => Verdict {
    const { author, voters, metadata } = bundle
    const { clockMs, keepMs, report } = metadata
    if (report !== undefined) time.note(author, clockMs, report)
    const nowMs = time.timeOfDay(voters)
    if (time.endRound(voters, this.#context.protocol.quorum(voters.length))) {
      results.endRound(time.elapsedMs)
      used.forget(nowMs)
    }
    if (report !== undefined) results.keepFor(author, keepMs)
    return (text) => {
      const key = this.#keyOf(text)
      const { deadlineMs = Infinity } = key
      this.checked.keys++
      if (deadlineMs < Infinity) this.checked.deadlines++
      if (deadlineMs <= nowMs) used.pass(deadlineMs)
      if (findIn(used, key) !== undefined) return NO_RESULT
      // The author's clock alone can refuse that author's call as late. It cannot make the key expire for the other members.
      if (deadlineMs <= clockMs) return LATE
      if (!used.hasRoom(author, key)) return FULL
      return (record) => {
        used.add(author, key)
        results.add(author, text, record)
      }
    }
  }

  #tablesOf(items: RlpList | undefined): Tables {
    const { keysMax, resultBytesMax } = this.#room
    const salt = this.#context.random.bytes(4).reduce((sum, byte) => 256 * sum + byte, 0)
    return {
      time: new GroupTime(items?.list(1)),
      used: new UsedKeys({ salt, keysMax }, items?.list(2)),
      results: new KeptResults(resultBytesMax, items?.list(3)),
    }
  }

  #keyOf(text: ByteText): Key {
    return keyOf(text, this.#context.keyring.suite.hash)
  }

  #hashOf(value: Uint8Array): ByteText {
    return bytesToText(this.#context.keyring.suite.hash(value).subarray(0, HASH_BYTES))
  }
}

/** The author, the voters and the metadata of a bundle. Members are named by their public keys. */
interface BundleTerms {
  readonly author: ByteText
  readonly voters: readonly ByteText[]
  readonly metadata: Metadata
}

function findIn(used: UsedKeys, key: Key): Finding | undefined {
  if (used.has(key)) return 'used'
  return used.isExpired(key) ? 'expired' : undefined
}

function judgeInFormat2(table: ExpiringKeys, bundle: BundleTerms): (key: ByteText) => Verdict {
  const { author, voters, metadata } = bundle
  const { clockMs, keepMs, keys } = metadata
  if (keys.length > 0) table.advance(author, clockMs, voters)
  return (key) => {
    if (table.recordOf(key) !== undefined) return NO_RESULT
    if (table.fillOf(author) >= 1) return FULL_IN_FORMAT_2
    return (record) => table.add(author, { key, record, keepMs })
  }
}
