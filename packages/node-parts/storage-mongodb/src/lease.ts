import { hostname } from 'node:os'
import { pid } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { DatabaseInUseError, LeaseLostError, OtherOwnerError } from '@bcos-ts/storage-crud/internal'
import { BEAT_MS, DatabaseBehindError, TERM_MS } from '@bcos-ts/storage-crud/internal/server'
import type { Collection } from 'mongodb'
import type { Connection } from './connection.ts'
import { idsIn, NODE, type State } from './state.ts'

export interface LeaseDocument {
  readonly _id: 'lease'
  readonly token: number
  /** Empty when the database is free. */
  readonly holder: string
  readonly owner: string
  /** By the clock of the server. */
  readonly beat: Date
  /** The session of the holder's transactions, in hexadecimal digits. */
  readonly session: string
}

/** A little longer than the term, so that a process can replace one that has failed. */
const WAIT_MS = TERM_MS + BEAT_MS
const POLL_MS = 250
const COMMAND_MS = 5000

/** The lease, and the time since its last beat. */
export async function readLease({
  db,
}: Connection): Promise<(LeaseDocument & { readonly ageMs: number }) | undefined> {
  const pipeline = [
    { $match: { _id: 'lease' } },
    { $set: { ageMs: { $subtract: ['$$NOW', '$beat'] } } },
  ]
  const [lease] = await db
    .collection(NODE)
    .aggregate<LeaseDocument & { ageMs: number }>(pipeline)
    .toArray()
  return lease
}

/**
 * The right to write to a database. Every holder gets a higher number and writes it into the state and the records.
 * Every write compares this number, so a process that was replaced cannot write, even if it was only paused.
 *
 * The lease is another document than the state, so that a long transaction does not delay its beats.
 */
export class Lease {
  readonly #connection: Connection
  readonly #leases: Collection<LeaseDocument>
  readonly #owner: string
  readonly #session: string
  #token = -1

  constructor(connection: Connection, owner: string, session: string) {
    this.#connection = connection
    this.#leases = connection.db.collection(NODE)
    this.#owner = owner
    this.#session = session
  }

  /** The number of this holder. */
  get token(): number {
    return this.#token
  }

  /** Throws `STORAGE_IN_USE` and `STORAGE_OTHER_OWNER`. It can be repeated after a failure. */
  async take(onWait: (holder: string) => void, clock: Clock = monotonicClock): Promise<void> {
    const free = { token: 0, holder: '', owner: this.#owner, beat: new Date(0), session: '' }
    await this.#leases.updateOne({ _id: 'lease' }, { $setOnInsert: free }, { upsert: true })
    const endMs = clock.nowMs() + WAIT_MS
    for (let isFirst = true; ; isFirst = false) {
      const holder = await this.#tryTake()
      if (holder === undefined) break
      if (clock.nowMs() > endMs) throw new DatabaseInUseError(this.#connection.name, holder)
      if (isFirst) onWait(holder)
      await sleep(POLL_MS)
    }
    const { matchedCount } = await this.#connection.db
      .collection<State>(NODE)
      .updateOne(
        { _id: 'state', token: { $lte: this.#token } },
        { $set: { token: this.#token, job: 0 } },
        { maxTimeMS: COMMAND_MS },
      )
    if (matchedCount === 0) throw await this.#lost()
    await this.#connection.db
      .collection<{ _id: string; token?: number; job?: number }>(NODE)
      .updateMany(
        { _id: idsIn('record'), token: { $not: { $gte: this.#token } } },
        { $set: { token: this.#token, job: 0 } },
        { maxTimeMS: COMMAND_MS },
      )
  }

  /** Returns the present holder, if it is another one. */
  async #tryTake(): Promise<string | undefined> {
    const { name, client, driver } = this.#connection
    const lease = await readLease(this.#connection)
    if (lease === undefined) throw new DatabaseBehindError(name, 'without a lease')
    const { token, holder, owner, beat, session, ageMs } = lease
    if (owner !== this.#owner) throw new OtherOwnerError(name, owner)
    if (session === this.#session) {
      this.#token = token
      return undefined
    }
    if (holder !== '' && ageMs < TERM_MS) return holder
    if (session !== '') {
      // The open transaction of the former holder would lock the state for a minute. The command goes to every member of
      // every shard, so it takes effect although it hangs or fails while one of them is down.
      client
        .db('admin')
        .command({ killSessions: [{ id: new driver.UUID(session) }] })
        .catch(() => {})
    }
    const $set = {
      token: token + 1,
      holder: `process ${pid} on ${hostname()}`,
      session: this.#session,
    }
    const { matchedCount } = await this.#leases.updateOne(
      { _id: 'lease', token, beat },
      { $set, $currentDate: { beat: true } },
    )
    if (matchedCount === 0) return holder || 'another process'
    this.#token = token + 1
    return undefined
  }

  /** Throws `STORAGE_LEASE_LOST` and {@link DatabaseBehindError} unless the number is that of this holder. */
  async verify(token: number | undefined): Promise<void> {
    if (token === this.#token) return
    if (token !== undefined && token > this.#token) throw await this.#lost()
    throw new DatabaseBehindError(this.#connection.name, 'before this process opened it')
  }

  async #lost(): Promise<LeaseLostError> {
    const lease = await readLease(this.#connection).catch(() => undefined)
    return new LeaseLostError(this.#connection.name, lease?.holder || 'another process')
  }

  /** Extends the term. Throws as {@link verify}. */
  async beat(): Promise<void> {
    const filter = { _id: 'lease', token: this.#token } as const
    const { matchedCount } = await this.#leases.updateOne(
      filter,
      { $currentDate: { beat: true } },
      { maxTimeMS: COMMAND_MS },
    )
    if (matchedCount === 0) await this.verify((await readLease(this.#connection))?.token)
  }

  /** Lets the next process start without waiting. */
  async release(): Promise<void> {
    if (this.#token < 0) return
    await this.#leases.updateOne(
      { _id: 'lease', token: this.#token },
      { $set: { holder: '' } },
      { maxTimeMS: COMMAND_MS },
    )
  }
}
