import { type Clock, errorOf, type Logger, monotonicClock } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { noteDamage, ROWS } from '../damage/damage-notes.ts'
import { CorruptStorageError } from '../errors.ts'
import { databaseNameOf } from './address.ts'
import { storageErrorOf } from './errors.ts'
import type { DatabaseOwner, DatabaseThread, ThreadData } from './messages.ts'
import { DatabaseUnavailableError } from './server-errors.ts'

/** Time limit for a blocking read. The database thread answers after 4 s at the latest, unless the server does not answer at all. */
const WAIT_MS = 8000
/** Time limit for the reads of snapshots, which no block waits for. */
const SNAPSHOT_WAIT_MS = 120_000
/** The pause after a failure, as a multiple of the time that it has cost. A client that fails fast refuses reads during the pause. */
const PAUSE_FACTOR = 3
const CLOSE_MS = 5000

export interface DatabaseClientInit {
  readonly data: Omit<ThreadData, 'isReadable'>
  readonly threadFile: URL
  readonly logger: Logger
  /** Called when another process has taken over the database, or the database has lost commits. */
  readonly onLost: (error: Error) => void
  /** Whether the process stays alive for an idle thread. @default true */
  readonly keepsAlive?: boolean
  /** See `StoragePlace.failsFast`. @default false */
  readonly failsFast?: boolean
  /** The data folder of the group, in which damaged rows are noted. */
  readonly folder?: string | undefined
  /** Measures the pause after a failure. */
  readonly clock?: Clock
}

type Result<TName extends keyof DatabaseThread> = Awaited<ReturnType<DatabaseThread[TName]>>

/** Asks the thread that owns the connections, and waits for it either asynchronously or not. */
export class DatabaseClient {
  readonly #isReadable = new Int32Array(new SharedArrayBuffer(4)).fill(1)
  readonly #thread: Thread<DatabaseThread>
  readonly #name: string
  readonly #clock: Clock
  readonly #failsFast: boolean
  readonly #folder: string | undefined
  #pausedUntilMs = 0

  constructor({
    data,
    threadFile,
    logger,
    onLost,
    keepsAlive = true,
    failsFast = false,
    folder,
    clock = monotonicClock,
  }: DatabaseClientInit) {
    this.#folder = folder
    this.#clock = clock
    this.#failsFast = failsFast
    this.#name = databaseNameOf(data.system, data.address)
    this.#thread = new Thread({
      entry: threadFile,
      name: 'database',
      data: { ...data, isReadable: this.#isReadable } satisfies ThreadData,
      offers: {
        log: (level, message, fields) => logger.log(level, message, fields),
        lost: (error) => onLost(storageErrorOf(errorOf(error), this.#name)),
      } satisfies DatabaseOwner,
      keepsAlive,
      // The thread needs no flags of the process. Some of them would load uncompiled sources.
      execArgv: [],
    })
  }

  /** Resolves when the thread has loaded its driver, so that the deadline of the first read counts only the server. */
  async opened(): Promise<void> {
    try {
      await this.#thread.opened()
    } catch (error) {
      throw this.#errorOf(error)
    }
  }

  async call<TName extends keyof DatabaseThread>(
    name: TName,
    ...args: Parameters<DatabaseThread[TName]>
  ): Promise<Result<TName>> {
    try {
      return await this.#thread.call(name, ...args)
    } catch (error) {
      throw this.#errorOf(error)
    }
  }

  /** Blocks this thread until the answer arrives. Throws `STORAGE_UNAVAILABLE` at once during an outage. */
  callNow<TName extends keyof DatabaseThread>(
    name: TName,
    ...args: Parameters<DatabaseThread[TName]>
  ): Result<TName> {
    if (Atomics.load(this.#isReadable, 0) === 0) {
      throw new DatabaseUnavailableError(this.#name, 'it does not answer')
    }
    try {
      const answer = this.#thread.begin(name, ...args).wait(WAIT_MS)
      if (answer !== undefined) return answer.result
    } catch (error) {
      throw this.#errorOf(error)
    }
    Atomics.store(this.#isReadable, 0, 0)
    throw new DatabaseUnavailableError(this.#name, `no answer in ${WAIT_MS / 1000} s`)
  }

  /** Blocks this thread until the answer arrives, with a longer time limit than {@link callNow}, which it does not affect. */
  waitFor<TName extends keyof DatabaseThread>(
    name: TName,
    ...args: Parameters<DatabaseThread[TName]>
  ): Result<TName> {
    const startMs = this.#clock.nowMs()
    if (startMs < this.#pausedUntilMs)
      throw new DatabaseUnavailableError(this.#name, 'it does not answer')
    const waitMs = this.#failsFast ? WAIT_MS : SNAPSHOT_WAIT_MS
    try {
      const answer = this.#thread.begin(name, ...args).wait(waitMs)
      if (answer !== undefined) return answer.result
      throw new DatabaseUnavailableError(this.#name, `no answer in ${waitMs / 1000} s`)
    } catch (error) {
      const nowMs = this.#clock.nowMs()
      if (this.#failsFast) this.#pausedUntilMs = nowMs + PAUSE_FACTOR * (nowMs - startMs)
      throw this.#errorOf(error)
    }
  }

  #errorOf(error: unknown): Error {
    const known = storageErrorOf(error, this.#name)
    if (known instanceof CorruptStorageError && this.#folder !== undefined) {
      const { table, reason } = known.details
      noteDamage(this.#folder, { subject: ROWS, reason: `${table}: ${reason}` })
    }
    return known
  }

  /** Releases the database for the next process. */
  close(): Promise<void> {
    return this.#thread.stop(CLOSE_MS)
  }
}
