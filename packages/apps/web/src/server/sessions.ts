import { createHash, timingSafeEqual } from 'node:crypto'
import { type Clock, LruMap, type RandomSource, toHex, utf8 } from '@bcos-ts/common/internal'
import type { Identity } from './password-file.ts'
import type { WebUser } from './roles.ts'

const SECRET_BYTES = 32
const IDLE_MS = 12 * 3_600_000
/** The most sessions at a time. Beyond that, those that were not used for the longest time end. */
const SESSIONS_MAX = 2000
const FAILURES_MAX = 10
const FAILURES_MS = 60_000
const ADDRESSES_MAX = 10_000

interface Session {
  readonly user: Identity | WebUser
  readonly endsAtMs: number
  usedAtMs: number
}

/** Users that have logged in, by the secret in their cookie. */
export class Sessions {
  readonly #clock: Clock
  readonly #random: RandomSource
  readonly #sessions = new LruMap<string, Session>(SESSIONS_MAX)

  constructor(clock: Clock, random: RandomSource) {
    this.#clock = clock
    this.#random = random
  }

  /** The secret of a new session. It ends after `lifeMs`, also while it is used. */
  open(user: Identity | WebUser, lifeMs: number = Infinity): string {
    const secret = toHex(this.#random.bytes(SECRET_BYTES))
    const nowMs = this.#clock.nowMs()
    this.#sessions.set(secret, { user, usedAtMs: nowMs, endsAtMs: nowMs + lifeMs })
    return secret
  }

  userOf(secret: string): Identity | WebUser | undefined {
    const session = this.#sessions.get(secret)
    const nowMs = this.#clock.nowMs()
    if (session === undefined) return undefined
    if (nowMs - session.usedAtMs > IDLE_MS || nowMs >= session.endsAtMs) {
      this.close(secret)
      return undefined
    }
    session.usedAtMs = nowMs
    return session.user
  }

  close(secret: string): void {
    this.#sessions.delete(secret)
  }
}

interface Failures {
  readonly sinceMs: number
  count: number
}

/** Limits the failed logins of an address. */
export class LoginRateLimit {
  readonly #clock: Clock
  readonly #failures = new LruMap<string, Failures>(ADDRESSES_MAX)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  mayTry(address: string): boolean {
    return this.#recent(address).count < FAILURES_MAX
  }

  noteFailure(address: string): void {
    const failures = this.#recent(address)
    failures.count += 1
    this.#failures.set(address, failures)
  }

  #recent(address: string): Failures {
    const nowMs = this.#clock.nowMs()
    const known = this.#failures.get(address)
    if (known !== undefined && nowMs - known.sinceMs < FAILURES_MS) return known
    return { sinceMs: nowMs, count: 0 }
  }
}

/** Compares secrets in the same time, whatever their content and length. */
export function isSameSecret(a: string, b: string): boolean {
  const [first, second] = [a, b].map((one) => createHash('sha256').update(utf8(one)).digest())
  return first !== undefined && second !== undefined && timingSafeEqual(first, second)
}
