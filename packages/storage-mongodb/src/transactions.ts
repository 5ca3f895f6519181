import { DatabaseBehindError } from '@bcos-ts/storage-crud/server'
import type { ClientSession } from 'mongodb'
import type { Connection } from './connection.ts'
import { Lease } from './lease.ts'
import type { Time } from './snapshot.ts'
import { NODE, type State } from './state.ts'

export type StateChange = Partial<Pick<State, 'block' | 'isLoading' | 'journal'>>
export type Work = (session: ClientSession) => Promise<unknown>
/** Repeats an operation until the database accepts it. */
export type Retry = <T>(operate: () => Promise<T>) => Promise<T>

/** Conflicts with a moving range of documents are usual, and need no warning. */
const QUIET_ATTEMPTS = 3

/**
 * The transactions of a holder, one after the other. Each one takes effect once, however often it is repeated: it first
 * writes its number into the state, and there it sees whether an attempt with a lost answer has succeeded.
 *
 * All use one session, because a new transaction ends the former one of its session. Otherwise the transaction of a
 * failed router would lock its documents for a minute.
 */
export class Transactions {
  readonly lease: Lease
  readonly #connection: Connection
  readonly #session: ClientSession
  readonly #retry: Retry
  #tail: Promise<unknown> = Promise.resolve()
  #jobs = 0
  /** The last job that is known to be durable. */
  #done = 0

  constructor(connection: Connection, owner: string, retry: Retry) {
    this.#connection = connection
    this.#session = connection.client.startSession()
    this.lease = new Lease(connection, owner, this.#session.id?.id.toString('hex') ?? '')
    this.#retry = retry
  }

  /** A snapshot after this time shows all transactions that have ended. */
  get time(): Time {
    return this.#session
  }

  /** Resolves when a majority has it on disk. Throws `STORAGE_UNAVAILABLE`; it may have taken effect then. */
  run(change: StateChange, work?: Work): Promise<void> {
    const result = this.#tail.then(() => {
      const job = (this.#jobs += 1)
      return this.#retry(() => this.#attempts({ ...change, job }, work))
    })
    this.#tail = result.catch(() => {})
    return result
  }

  async #attempts(change: StateChange & Pick<State, 'job'>, work: Work | undefined): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#attempt(change, work)
      } catch (error) {
        await this.#session.abortTransaction().catch(() => {})
        const isConflict =
          error instanceof this.#connection.driver.MongoServerError &&
          error.hasErrorLabel('TransientTransactionError')
        if (!isConflict || attempt === QUIET_ATTEMPTS) throw error
      }
    }
  }

  async #attempt($set: StateChange & Pick<State, 'job'>, work: Work | undefined): Promise<void> {
    const { db, name } = this.#connection
    const session = this.#session
    session.startTransaction({ readConcern: { level: 'local' }, maxCommitTimeMS: 20_000 })
    // `writes` makes it a real write in every attempt, which waits for a majority.
    const before = await db
      .collection<State & { writes: number }>(NODE)
      .findOneAndUpdate({ _id: 'state' }, { $set, $inc: { writes: 1 } }, { session })
    await this.lease.verify(before?.token)
    if (before === null || before.job < this.#done) {
      throw new DatabaseBehindError(name, `block ${before?.block}, without the last write`)
    }
    if (before.job !== $set.job) await work?.(session)
    await session.commitTransaction()
    this.#done = $set.job
  }

  /** Ends an open transaction. */
  async close(): Promise<void> {
    await this.#session.endSession()
  }
}
