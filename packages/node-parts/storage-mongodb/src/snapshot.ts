import { DatabaseUnavailableError } from '@bcos-ts/storage-crud/internal'
import type { ClientSession, ClusterTime, Timestamp } from 'mongodb'
import { codeOf, type Connection } from './connection.ts'
import { assertKnownFormat, NODE, type State } from './state.ts'

/** SnapshotTooOld, SnapshotUnavailable, StaleChunkHistory, MigrationConflict, and a deleted range. */
const EXPIRED: ReadonlySet<unknown> = new Set([239, 246, 250, 272, 175])

export interface Query {
  readonly filter: object
  readonly sort?: object
  readonly projection?: object
  /** Returns fewer documents when they exceed 16 MB. */
  readonly limit?: number
}

/** A time of the cluster, as a session has it. */
export interface Time {
  readonly operationTime?: Timestamp | undefined
  /** Signed by the cluster. Without it, a router whose clock is behind refuses the time. */
  readonly clusterTime?: ClusterTime | undefined
}

interface Moment extends Time {
  readonly state: State | undefined
}

/** The whole database at one time of its cluster. It has only what a majority has stored. */
export class Snapshot {
  readonly #connection: Connection
  #moment: Moment

  private constructor(connection: Connection, moment: Moment) {
    this.#connection = connection
    this.#moment = moment
  }

  /** The present, and no time before `after`, also when a former primary answers. */
  static async take(connection: Connection, after: Time = {}): Promise<Snapshot> {
    return new Snapshot(connection, await momentOf(connection, after))
  }

  get name(): string {
    return this.#connection.name
  }

  get time(): Time {
    return this.#moment
  }

  /** `undefined` in an empty database. */
  get state(): State | undefined {
    return this.#moment.state
  }

  async find<T>(collection: string, query: Query): Promise<T[]> {
    // With a very short history, the present can expire too before it is read.
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        if (attempt > 0 && !(await this.#renew())) break
        return await this.#find<T>(collection, query)
      } catch (error) {
        if (!EXPIRED.has(codeOf(error))) throw error
      }
    }
    const reason = `it no longer has the state after block ${this.state?.block}; for a long read, stop the node or raise minSnapshotHistoryWindowInSeconds on all shards`
    throw new DatabaseUnavailableError(this.name, reason)
  }

  /** The server keeps old versions for minutes only. Without a later block, the present has the same rows. */
  async #renew(): Promise<boolean> {
    const now = await momentOf(this.#connection, this.time)
    if (now.state?.block !== this.state?.block || isPartial(now.state)) return false
    this.#moment = now
    return true
  }

  #find<T>(find: string, query: Query): Promise<T[]> {
    const { limit } = query
    const command = {
      find,
      ...query,
      ...(limit === undefined ? { batchSize: 100_000 } : { batchSize: limit, singleBatch: true }),
      readConcern: { level: 'snapshot', atClusterTime: this.time.operationTime },
      maxTimeMS: READ_MS,
    }
    return inSession(this.#connection, this.time, (session) =>
      this.#connection.db.runCursorCommand(command, { promoteBuffers: true, session }).toArray(),
    )
  }
}

const READ_MS = 20_000
const ATTEMPTS = 5

/** Whether the rows are those of no block. */
export const isPartial = (state: State | undefined): boolean => Boolean(state?.journal)

function inSession<T>(
  { client }: Connection,
  { clusterTime }: Time,
  work: (session: ClientSession) => Promise<T>,
): Promise<T> {
  return client.withSession({ causalConsistency: false }, (session) => {
    if (clusterTime !== undefined) session.advanceClusterTime(clusterTime)
    return work(session)
  })
}

function momentOf(connection: Connection, after: Time): Promise<Moment> {
  const { operationTime: afterClusterTime } = after
  const readConcern = { level: 'snapshot', ...(afterClusterTime && { afterClusterTime }) }
  const command = { find: NODE, filter: { _id: 'state' }, readConcern, maxTimeMS: READ_MS }
  return inSession(connection, after, async (session) => {
    const { cursor } = await connection.db.command(command, { session })
    const state: State | undefined = cursor.firstBatch[0]
    assertKnownFormat(connection, state)
    return { operationTime: cursor.atClusterTime, clusterTime: session.clusterTime, state }
  })
}
