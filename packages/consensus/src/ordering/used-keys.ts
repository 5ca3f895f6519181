/**
 * The fingerprints of the idempotency keys that have taken effect. A key without a deadline stays for good. A key with one
 * is forgotten only when {@link UsedKeys.isExpired} holds for it, which never ends. So no clock can free a key.
 * @module
 */
import { type ByteText, bytesToText, textToBytes } from '@bcos-ts/common'
import { encodeBytes, encodeInteger, encodeList, type RlpList } from '@bcos-ts/protocol/internal'
import { FINGERPRINT_BYTES, FingerprintSet } from './fingerprint-set.ts'
import { encodeText, rowsOf } from './rows.ts'

/** The most idempotency keys of one member without a deadline, and also the most with one. */
export const KEYS_MAX = 16_000_000
export const DEADLINE_PREFIX = 'valid-until:'
const WITH_DEADLINE = new RegExp(`^${DEADLINE_PREFIX}([1-9]\\d{0,13}):`)
/** The length of a period of deadlines. Idempotency keys whose deadlines lie in one period are forgotten together. */
const PERIOD_MS = 600_000
/** The most periods of deadlines for one author. A key that needs a further period is kept for good. */
const PERIODS_MAX = 8192
/** Stands in place of the end of a period for the keys that are kept for good. */
const NEVER = 0

/** The deadline that a key names, in milliseconds since 1970. */
export function deadlineOf(key: ByteText): number | undefined {
  const digits = WITH_DEADLINE.exec(key)?.[1]
  return digits === undefined ? undefined : Number(digits)
}

export interface Key {
  readonly fingerprint: DataView
  readonly deadlineMs: number | undefined
}

export function keyOf(text: ByteText, hash: (bytes: Uint8Array) => Uint8Array): Key {
  const { buffer, byteOffset } = hash(textToBytes(text))
  const fingerprint = new DataView(buffer, byteOffset, FINGERPRINT_BYTES)
  return { fingerprint, deadlineMs: deadlineOf(text) }
}

const endOf = ({ deadlineMs = NEVER }: Key): number => Math.ceil(deadlineMs / PERIOD_MS) * PERIOD_MS

/** The used idempotency keys of the calls that one member has submitted. */
interface Author {
  /** The fingerprints of the keys, by the end of their period. */
  readonly sets: Map<number, FingerprintSet>
  /** The number of keys with a deadline, which are forgotten after it. */
  passing: number
}

export interface UsedKeysInit {
  readonly salt: number
  readonly keysMax: number
}

export class UsedKeys {
  readonly #init: UsedKeysInit
  /** The keys of each member, by its public key. */
  readonly #authors = new Map<ByteText, Author>()
  /** The latest deadline that counts as passed. It never falls. */
  #passedMs = 0

  /** Starts empty, or with the keys in `table`, which is a result of {@link encode}. */
  constructor(init: UsedKeysInit, table?: RlpList) {
    this.#init = init
    if (table === undefined) return
    this.#passedMs = table.number(0)
    for (const row of rowsOf(table.list(1))) {
      const author = this.#authorOf(bytesToText(row.bytes(0)))
      for (const period of rowsOf(row.list(1))) {
        const [endMs, set] = [period.number(0), new FingerprintSet(init.salt, period.bytes(1))]
        author.sets.set(endMs, set)
        if (endMs !== NEVER) author.passing += set.size
      }
    }
  }

  has(key: Key): boolean {
    const endMs = endOf(key)
    for (const { sets } of this.#authors.values()) {
      if (sets.get(NEVER)?.has(key.fingerprint) === true) return true
      if (endMs !== NEVER && sets.get(endMs)?.has(key.fingerprint) === true) return true
    }
    return false
  }

  isExpired({ deadlineMs = Infinity }: Key): boolean {
    return deadlineMs <= this.#passedMs
  }

  /** Makes all keys up to this deadline expire for good, also if the clocks are set back later. */
  pass(deadlineMs: number): void {
    this.#passedMs = Math.max(this.#passedMs, deadlineMs)
  }

  /** The fraction of an author's limit that is filled by its keys that are kept for good. */
  fillOf(author: ByteText): number {
    return (this.#authors.get(author)?.sets.get(NEVER)?.size ?? 0) / this.#init.keysMax
  }

  hasRoom(name: ByteText, key: Key): boolean {
    if (this.#periodOf(name, key) === NEVER) return this.fillOf(name) < 1
    return (this.#authors.get(name)?.passing ?? 0) < this.#init.keysMax
  }

  add(name: ByteText, key: Key): void {
    const endMs = this.#periodOf(name, key)
    const author = this.#authorOf(name)
    const set = author.sets.get(endMs) ?? new FingerprintSet(this.#init.salt)
    author.sets.set(endMs, set)
    set.add(key.fingerprint)
    if (endMs !== NEVER) author.passing++
  }

  /** Forgets the keys whose period has ended at this time of day. */
  forget(nowMs: number): void {
    for (const [name, author] of this.#authors) {
      for (const [endMs, { size }] of author.sets) {
        if (endMs === NEVER || endMs > nowMs) continue
        this.pass(endMs)
        author.sets.delete(endMs)
        author.passing -= size
      }
      if (author.sets.size === 0) this.#authors.delete(name)
    }
  }

  /** Encodes the used keys as `[passed deadline, [[public key, [[end of the period or 0, fingerprints], …]], …]]`. */
  encode(): Uint8Array {
    const rows = [...this.#authors].map(([name, { sets }]) => {
      const periods = [...sets].map(([endMs, set]) =>
        encodeList([encodeInteger(endMs), encodeBytes(set.encode())]),
      )
      return encodeList([encodeText(name), encodeList(periods)])
    })
    return encodeList([encodeInteger(this.#passedMs), encodeList(rows)])
  }

  #periodOf(name: ByteText, key: Key): number {
    const sets = this.#authors.get(name)?.sets
    const endMs = endOf(key)
    return sets === undefined || sets.size < PERIODS_MAX || sets.has(endMs) ? endMs : NEVER
  }

  #authorOf(name: ByteText): Author {
    const author = this.#authors.get(name) ?? { sets: new Map(), passing: 0 }
    this.#authors.set(name, author)
    return author
  }
}
