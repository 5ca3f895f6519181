import { DatabaseBehindError } from '@bcos-ts/storage-crud/internal/server'
import type { ClientSession, Collection } from 'mongodb'
import type { Connection } from './connection.ts'
import { Lease } from './lease.ts'
import type { Time } from './snapshot.ts'
import { NODE, type State } from './state.ts'

export type StateChange = Partial<Pick<State, 'block' | 'isLoading' | 'journal'>>
export type Work = (session: ClientSession) => Promise<unknown>
export interface NodeDocument {
  readonly _id: string
}
type SignedDocument = NodeDocument & Pick<State, 'token' | 'job'>
/** Repeats an operation until the database accepts it. */
export type Retry = <T>(operate: () => Promise<T>) => Promise<T>

/** Conflicts with a moving range of documents are usual, and need no warning. */
const QUIET_ATTEMPTS = 3
const COMMIT_MS = 20_000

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
  readonly #node: Collection<SignedDocument & { writes?: number }>
  readonly #retry: Retry
  #tail: Promise<unknown> = Promise.resolve()
  #jobs = 0
  /** The last job that is known to be durable. */
  #done = 0

  constructor(connection: Connection, owner: string, retry: Retry) {
    this.#connection = connection
    this.#session = connection.client.startSession()
    this.lease = new Lease(connection, owner, this.#session.id?.id.toString('hex') ?? '')
    this.#node = connection.db.collection(NODE)
    this.#retry = retry
  }

  /** A snapshot after this time shows all transactions that have ended. */
  get time(): Time {
    return this.#session
  }

  /** Resolves when a majority has it on disk. Throws `STORAGE_UNAVAILABLE`; it may have taken effect then. */
  run(change: StateChange, work?: Work): Promise<void> {
    return this.#enqueue((job) =>
      this.#attempts(async () => {
        if (await this.#claim({ ...change, job })) await work?.(this.#session)
      }),
    )
  }

  /** The same for the documents of a record. To replace a single one takes one round trip. */
  put(documents: readonly NodeDocument[]): Promise<void> {
    return this.#enqueue(async (job) => {
      const signed = documents.map((one) => ({ ...one, token: this.lease.token, job }))
      if (signed.length === 1 && (await this.#replace(signed[0]!))) return
      const writes = signed.map(({ _id, ...replacement }) => ({
        replaceOne: { filter: { _id }, replacement, upsert: true },
      }))
      await this.#attempts(async () => {
        await this.#claim({ job })
        await this.#node.bulkWrite(writes, { session: this.#session })
      })
    })
  }

  /**
   * Needs no transaction. The document changes only while it has this holder's number, and never back to an earlier
   * job. The state is compared after that, so if both succeed, every successor reads the new document.
   */
  async #replace({ _id, ...replacement }: SignedDocument): Promise<boolean> {
    const { token, job } = replacement
    const state = { _id: 'state', token, job: { $gte: this.#done, $lte: job } }
    const { matchedCount } = await this.#node.bulkWrite(
      [
        { replaceOne: { filter: { _id, token, job: { $lte: job } }, replacement } },
        { updateOne: { filter: state, update: { $set: { job }, $inc: { writes: 1 } } } },
      ],
      { session: this.#session, ordered: true, maxTimeMS: COMMIT_MS },
    )
    return matchedCount === 2
  }

  #enqueue(write: (job: number) => Promise<void>): Promise<void> {
    const result = this.#tail.then(() => {
      const job = (this.#jobs += 1)
      return this.#retry(async () => {
        await write(job)
        this.#done = job
      })
    })
    this.#tail = result.catch(() => {})
    return result
  }

  async #attempts(write: () => Promise<void>): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        this.#session.startTransaction({
          readConcern: { level: 'local' },
          maxCommitTimeMS: COMMIT_MS,
        })
        await write()
        await this.#session.commitTransaction()
        return
      } catch (error) {
        await this.#session.abortTransaction().catch(() => {})
        const isConflict =
          error instanceof this.#connection.driver.MongoServerError &&
          error.hasErrorLabel('TransientTransactionError')
        if (!isConflict || attempt === QUIET_ATTEMPTS) throw error
      }
    }
  }

  /** Changes the state, if this holder may. `false` when an earlier attempt of the job has succeeded. */
  async #claim($set: StateChange & Pick<State, 'job'>): Promise<boolean> {
    const { db, name } = this.#connection
    const session = this.#session
    // `writes` makes it a real write in every attempt, which waits for a majority.
    const before = await db
      .collection<State & { writes: number }>(NODE)
      .findOneAndUpdate({ _id: 'state' }, { $set, $inc: { writes: 1 } }, { session })
    await this.lease.verify(before?.token)
    if (before === null || before.job < this.#done) {
      throw new DatabaseBehindError(name, `block ${before?.block}, without the last write`)
    }
    return before.job !== $set.job
  }

  /** Ends an open transaction. */
  async close(): Promise<void> {
    await this.#session.endSession()
  }
}
