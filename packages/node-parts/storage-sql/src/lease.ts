/**
 * The *lease* is the right of one process to write to a database. It is one row with a fencing token, the name of its holder,
 * and the time of the last heartbeat. Another process may take the lease when its *term* has passed without a heartbeat.
 * It need not wait for that if it gets the session lock of the holder, which the server frees when that process ends.
 *
 * Invariants:
 * - Each new holder raises the token.
 * - Every transaction that writes first locks the row and compares the token. A replaced process therefore cannot write,
 *   even if it was only suspended.
 * - A free session lock proves the end of a holder only if that holder had the lock. The name of a holder says if it had not.
 * @module
 */
import { hostname } from 'node:os'
import { pid } from 'node:process'
import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { DatabaseInUseError, LeaseLostError, OtherOwnerError } from '@bcos-ts/storage-crud/internal'
import { DatabaseBehindError, TERM_MS } from '@bcos-ts/storage-crud/internal/server'
import type { ResultRows, SqlConnection, SqlDialect } from './dialect.ts'
import type { Link } from './link.ts'
import { OWN } from './names.ts'

/** `take` waits a little longer than the term, so that a node can replace one whose machine has failed. */
const WAIT_MS = TERM_MS + 3000
const POLL_MS = 500

const TABLE = `${OWN}state_`
/**
 * The name of a holder without the session lock has one of these endings. A pooler offers no session locks. After a
 * takeover, the silent former holder keeps the lock until the server ends its session.
 */
const POOLED = ' through a pooler'
const SUCCESSOR = ' after a takeover'

/** The lease of one database, as one process sees it. */
export class Lease {
  readonly #dialect: SqlDialect
  readonly #database: string
  readonly #owner: string
  /** The token that this process has written, or -1 before it has the lease. */
  #token = -1
  #lockedIn: SqlConnection | undefined
  /** The SQL that follows `BEGIN` in a transaction that writes. The rows of its first query are the argument of {@link verify}. */
  readonly guard: string
  /** The SQL that ends a transaction that writes. */
  readonly commit: string
  /** The SQL that limits how long a transaction may be idle. A process that is cut off would otherwise keep the row locked against its successor. */
  readonly #idleLimit: string

  constructor(dialect: SqlDialect, database: string, owner: string) {
    this.#dialect = dialect
    this.#database = database
    this.#owner = owner
    const { set, commit } = dialect.idleLimit(TERM_MS)
    this.#idleLimit = set
    this.guard = `SELECT token, holder, block FROM ${TABLE} WHERE id = 1 FOR UPDATE; ${set}`
    this.commit = commit
  }

  /** Throws `STORAGE_IN_USE` and `STORAGE_OTHER_OWNER`. */
  async take(link: Link, clock: Clock = monotonicClock): Promise<void> {
    const endMs = clock.nowMs() + WAIT_MS
    for (;;) {
      const holder = await link.use((connection) => this.#tryTake(connection))
      if (holder === undefined) return
      if (clock.nowMs() > endMs) throw new DatabaseInUseError(this.#database, holder)
      await new Promise((resolve) => void setTimeout(resolve, POLL_MS))
    }
  }

  /** Takes the lease and resolves with `undefined`, or resolves with the name of the process that holds it. */
  async #tryTake(connection: SqlConnection): Promise<string | undefined> {
    const { nowMs } = this.#dialect
    const { tryLock } = connection
    const [, rows, locks] = await connection.run(
      `BEGIN; SELECT token, holder, owner, ${nowMs} - beat FROM ${TABLE} WHERE id = 1 FOR UPDATE; ${tryLock ?? 'SELECT 0'}; ${this.#idleLimit}`,
    )
    const [token, holder, owner, ageMs] = rows?.[0] ?? []
    if (owner !== '' && owner !== this.#owner) {
      throw new OtherOwnerError(this.#database, owner ?? '')
    }
    const hasEnded = isLocked(locks) && ![POOLED, SUCCESSOR].some((end) => holder?.endsWith(end))
    if (!hasEnded && holder !== '' && Number(ageMs) < TERM_MS) {
      await connection.run('ROLLBACK')
      return holder ?? ''
    }
    const why = tryLock === undefined ? POOLED : SUCCESSOR
    const next = Number(token) + 1
    const name = this.#dialect.text(`process ${pid} on ${hostname()}${isLocked(locks) ? '' : why}`)
    await connection.run(
      `UPDATE ${TABLE} SET token = ${next}, holder = ${name}, owner = ${this.#dialect.text(this.#owner)}, beat = ${nowMs}; ${this.commit}`,
    )
    this.#token = next
    if (isLocked(locks)) this.#lockedIn = connection
    return undefined
  }

  /** Checks that this process still holds the lease, and returns the last stored block. Throws `STORAGE_LEASE_LOST` and {@link DatabaseBehindError}. */
  verify(rows: ResultRows | undefined): number {
    const [token, holder, block] = rows?.[0] ?? []
    if (Number(token) < this.#token) {
      throw new DatabaseBehindError(this.#database, 'before this process opened it')
    }
    if (Number(token) !== this.#token) {
      throw new LeaseLostError(this.#database, holder === '' ? 'no process' : (holder ?? 'another'))
    }
    return Number(block)
  }

  /** The SQL of a heartbeat, which starts the term again. */
  get beat(): string {
    return `UPDATE ${TABLE} SET beat = ${this.#dialect.nowMs}`
  }

  /**
   * Takes the session lock on this connection. Without it, the holder would look dead. Call it after each new connection,
   * and with each heartbeat, because an earlier session may still have the lock.
   */
  async lockSession(connection: SqlConnection): Promise<void> {
    if (this.#token < 0 || connection.tryLock === undefined || connection === this.#lockedIn) return
    const [rows] = await connection.run(connection.tryLock)
    if (isLocked(rows)) this.#lockedIn = connection
  }

  /** The SQL that gives up the lease, so that the next process starts without waiting. */
  get release(): string {
    return `UPDATE ${TABLE} SET holder = '', beat = 0`
  }
}

function isLocked(rows: ResultRows | undefined): boolean {
  const value = rows?.[0]?.[0]
  return value === '1' || value === 't' || value === 'true'
}
