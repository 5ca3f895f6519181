import { hostname } from 'node:os'
import { pid } from 'node:process'
import { type Clock, monotonicClock } from '@bcos-ts/common'
import { DatabaseInUseError, LeaseLostError, OtherOwnerError } from '../index.ts'
import { DatabaseBehindError, TERM_MS } from '../server/index.ts'
import type { ResultRows, SqlConnection, SqlDialect } from './dialect.ts'
import type { Link } from './link.ts'
import { OWN } from './names.ts'

/** A little longer than the term, so that a node can replace one whose machine has failed. */
const WAIT_MS = TERM_MS + 3000
const POLL_MS = 500

const TABLE = `${OWN}state_`
/** These end the name of a holder without a lock. A silent predecessor keeps the lock until its session ends. */
const POOLED = ' through a pooler'
const SUCCESSOR = ' after a takeover'

/**
 * The right to write to a database. Every holder gets a higher number, and every transaction that writes first locks
 * and compares this number. A process that was replaced can therefore not write, even if it was only paused.
 *
 * A lock of the session shows at once that a process has ended. After a failure of its machine, and behind a pooler, the
 * term does.
 */
export class Lease {
  readonly #dialect: SqlDialect
  readonly #database: string
  readonly #owner: string
  #token = -1
  #lockedIn: SqlConnection | undefined
  /** Follows `BEGIN` in a transaction that writes. The rows of its first query are the argument of {@link verify}. */
  readonly guard: string
  /** Ends such a transaction. */
  readonly commit: string
  /** A process that is cut off inside a transaction would otherwise keep the row locked against its successor. */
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

  /** Returns the present holder, if there is one. */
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

  /** Returns the last block. Throws `STORAGE_LEASE_LOST` and {@link DatabaseBehindError}. */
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

  /** Extends the term. */
  get beat(): string {
    return `UPDATE ${TABLE} SET beat = ${this.#dialect.nowMs}`
  }

  /** After a new connection, and with each beat until an earlier session has let go. Without the lock the holder would look dead. */
  async lockSession(connection: SqlConnection): Promise<void> {
    if (this.#token < 0 || connection.tryLock === undefined || connection === this.#lockedIn) return
    const [rows] = await connection.run(connection.tryLock)
    if (isLocked(rows)) this.#lockedIn = connection
  }

  /** Lets the next process start without waiting. */
  get release(): string {
    return `UPDATE ${TABLE} SET holder = '', beat = 0`
  }
}

function isLocked(rows: ResultRows | undefined): boolean {
  const value = rows?.[0]?.[0]
  return value === '1' || value === 't' || value === 'true'
}
