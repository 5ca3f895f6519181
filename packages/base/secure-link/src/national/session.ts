/**
 * Sessions that a later link resumes, without certificates and keys in its handshake.
 * @module
 */
import {
  type Clock,
  concatBytes,
  copyOfArgument,
  InvalidArgumentError,
  isBcosError,
  LruMap,
  systemClock,
} from '@bcos-ts/common/internal'
import { TlsReader, uint, vector } from './wire.ts'

/** Contains the secret of the session. */
export interface LinkSession {
  readonly id: Uint8Array
  /** Version of the protocol. */
  readonly version: number
  /** Code of the suite. */
  readonly suite: number
  readonly master: Uint8Array
  /** What the peer has sent, in DER. They are checked again when the session is resumed. */
  readonly certificates: readonly Uint8Array[]
}

/** Checks a session of the caller, who may wipe it afterwards. Throws `COMMON_INVALID_ARGUMENT`. */
export function copyOfSession(session: LinkSession): LinkSession {
  const [id, master] = [
    copyOfArgument(session.id, 'session.id'),
    copyOfArgument(session.master, 'session.master'),
  ]
  if (id.length > 255 || master.length > 255)
    throw new InvalidArgumentError('session', 'has an id or a secret of more than 255 bytes')
  return {
    ...session,
    id,
    master,
    certificates: session.certificates.map((der) => copyOfArgument(der, 'session.certificates')),
  }
}

/** Sessions of a server, by their id in hexadecimal. */
export interface SessionStore {
  get(id: string): LinkSession | undefined
  set(id: string, session: LinkSession): void
  delete(id: string): void
}

/** How many sessions a server keeps for resumption, and for how long. */
export interface SessionCacheOptions {
  /** Maximum number of sessions. @default 10_000 */
  readonly limit?: number
  /** How long a session can be resumed, ms. @default 300_000 */
  readonly lifetimeMs?: number
  /** @default systemClock */
  readonly clock?: Clock
}

/** Sessions in memory. Drops those that were not used recently. */
export class SessionCache implements SessionStore {
  readonly #sessions: LruMap<string, { readonly session: LinkSession; readonly endMs: number }>
  readonly #lifetimeMs: number
  readonly #clock: Clock

  constructor({
    limit = 10_000,
    lifetimeMs = 300_000,
    clock = systemClock,
  }: SessionCacheOptions = {}) {
    this.#sessions = new LruMap(limit)
    this.#lifetimeMs = lifetimeMs
    this.#clock = clock
  }

  get(id: string): LinkSession | undefined {
    const kept = this.#sessions.get(id)
    if (kept === undefined) return undefined
    if (this.#clock.nowMs() < kept.endMs) return kept.session
    this.#sessions.delete(id)
    return undefined
  }

  set(id: string, session: LinkSession): void {
    this.#sessions.set(id, {
      session: copyOfSession(session),
      endMs: this.#clock.nowMs() + this.#lifetimeMs,
    })
  }

  delete(id: string): void {
    this.#sessions.delete(id)
  }
}

/** For resumption later. The bytes contain the master secret: keep them like a key. */
export function encodeSession(session: LinkSession): Uint8Array {
  const { id, version, suite, master, certificates } = copyOfSession(session)
  const list = certificates.map((der) => vector(3, der))
  const numbers = concatBytes(uint(version, 2), uint(suite, 2))
  return concatBytes(numbers, vector(1, id), vector(1, master), vector(3, ...list))
}

/** `undefined` for other bytes. */
export function decodeSession(bytes: Uint8Array): LinkSession | undefined {
  bytes = copyOfArgument(bytes, 'session')
  try {
    const reader = new TlsReader(bytes)
    const [version, suite] = [reader.uint(2), reader.uint(2)]
    const [id, master] = [reader.vector(1), reader.vector(1)]
    const list = reader.inner(3)
    reader.end()
    const certificates: Uint8Array[] = []
    while (!list.isAtEnd) certificates.push(list.vector(3))
    return { id, version, suite, master, certificates }
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}
