import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import {
  CorruptStorageError,
  DatabaseUnavailableError,
  StorageNotOpenError,
} from '@bcos-ts/storage-crud/internal'
import { isAscending } from '@bcos-ts/storage-crud/internal/driver'
import {
  BEAT_MS,
  type DatabaseEvents,
  type DatabaseHead,
  persistently,
  type ScanPage,
  type ServerDatabase,
  type ServerWrite,
  type ThreadData,
} from '@bcos-ts/storage-crud/internal/server'
import { type Connection, withRefusalNamed } from './connection.ts'
import { headIdOf, isLong } from './documents.ts'
import { readRows, scanRows } from './read-rows.ts'
import { documentsOfRecord, readRecord } from './records.ts'
import { RowWriter } from './row-writer.ts'
import { setUp } from './set-up.ts'
import type { Snapshot } from './snapshot.ts'
import { idsIn, NODE } from './state.ts'
import { Transactions } from './transactions.ts'
import { isProbablyNew, planWrites, type Portion } from './write-plan.ts'

/** Waiting for a read blocks the node, so it is short. */
const READ_RETRY_FOR_MS = 4000
/** Every block changes this document. */
const HEIGHT = headIdOf({ table: SystemTableName.currentState, key: 'current_number' })

/** The data of one group in MongoDB, and the right to write them. */
export class MongoDatabase implements ServerDatabase<string> {
  readonly #connection: Connection
  readonly #data: ThreadData
  readonly #events: DatabaseEvents
  readonly #transactions: Transactions
  readonly #writer: RowWriter
  /** What reads show. */
  #shown: Snapshot | undefined
  /** The state after the last write; `undefined` when that has failed, and may have taken effect. */
  #present: Snapshot | undefined
  /** Tables with keys whose rows cannot be found by their ids. They get no deltas. */
  readonly #oddTables = new Set<string>()
  #isClosed = false

  constructor(connection: Connection, data: ThreadData, events: DatabaseEvents) {
    this.#connection = connection
    this.#data = data
    this.#events = events
    const retry = <T>(operate: () => Promise<T>): Promise<T> => this.#retry(operate)
    this.#transactions = new Transactions(connection, data.owner, retry)
    this.#writer = new RowWriter(connection, this.#transactions, retry)
  }

  /** A running group waits for lost rights too, because an administrator can grant them again. */
  #retry<T>(operate: () => Promise<T>, retryMs = this.#data.retryMs): Promise<T> {
    const database = this.#connection.name
    const isOpening = this.#shown === undefined
    return persistently(isOpening ? () => withRefusalNamed(this.#connection, operate()) : operate, {
      database,
      retryMs: isOpening ? this.#data.startTimeoutMs : retryMs,
      isOver: () => this.#isClosed,
      onTrouble: (reason) =>
        this.#events.log('warn', 'The database does not answer or refuses a write; trying again', {
          database,
          reason,
        }),
      onEnd: (ms) =>
        this.#events.log('info', 'The database answers again', { database, ms: Math.round(ms) }),
    })
  }

  get #open(): Snapshot {
    if (this.#shown === undefined) throw new StorageNotOpenError(this.#connection.name)
    return this.#shown
  }

  #headOf({ state }: Snapshot): DatabaseHead {
    return { block: state?.block ?? -1, oddTables: [...this.#oddTables] }
  }

  async open(): Promise<DatabaseHead> {
    const onWait = (holder: string): void =>
      this.#events.log('info', 'Waiting for the lease of the database to end', { holder })
    await this.#retry(async () => {
      await setUp(this.#connection, (message) => this.#events.log('warn', message))
      await this.#transactions.lease.take(onWait)
    })
    // Completing a large write can take longer than the term.
    const beats = setInterval(() => void this.#transactions.lease.beat().catch(() => {}), BEAT_MS)
    try {
      const present = await this.#writer.recover()
      const odd = await this.#retry(() =>
        present.find<{ _id: string }>(NODE, { filter: { _id: idsIn('odd') } }),
      )
      for (const { _id } of odd) this.#oddTables.add(_id.slice('odd/'.length))
      if (present.state?.isLoading !== true) return this.#show(present)
      this.#events.log('warn', 'Removing the rows of a restore that has not ended')
      await this.#writer.removeAll()
      return await this.endLoad(-1)
    } finally {
      clearInterval(beats)
    }
  }

  #show(present: Snapshot): DatabaseHead {
    this.#present = present
    this.#shown = present
    return this.#headOf(present)
  }

  async read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]> {
    const shown = this.#open
    try {
      const rows = await this.#retry(() => readRows(shown, places), READ_RETRY_FOR_MS)
      this.#events.onReadable(true)
      return rows
    } catch (error) {
      this.#events.onReadable(false)
      throw error
    }
  }

  scan(after: string | undefined): Promise<ScanPage<string>> {
    return this.#retry(() => scanRows(this.#open, after))
  }

  async commit(blockNumber: number, writes: readonly ServerWrite[]): Promise<DatabaseHead> {
    const present = await this.#recovered()
    const stored = this.#headOf(present).block
    // An attempt that has failed for its caller has written it.
    if (stored === blockNumber) return this.#headOf(present)
    if (stored !== blockNumber - 1) {
      throw new DatabaseUnavailableError(
        this.#connection.name,
        `it has block ${stored} instead of ${blockNumber - 1}`,
      )
    }
    return this.#headOf(await this.#write(present, blockNumber, writes))
  }

  async settle(): Promise<void> {
    this.#shown = this.#present ?? this.#shown
  }

  async rewrite(rows: readonly RowsOfKey[]): Promise<DatabaseHead> {
    const present = await this.#recovered()
    const writes = rows.map((one) => ({ ...one, isRaised: undefined }))
    return this.#show(await this.#write(present, this.#headOf(present).block, writes))
  }

  async #recovered(): Promise<Snapshot> {
    return (this.#present ??= await this.#writer.recover())
  }

  async #write(
    present: Snapshot,
    block: number,
    writes: readonly ServerWrite[],
  ): Promise<Snapshot> {
    const isNext = block > 0 && block !== this.#headOf(present).block
    const plan = async (isNew?: typeof isProbablyNew): Promise<readonly Portion[]> => {
      const portions = await this.#retry(() => planWrites(present, block, writes, isNew))
      if (isNext && portions.some(({ inserted }) => inserted.some(({ _id }) => _id === HEIGHT))) {
        throw new CorruptStorageError(this.#connection.name, 'its rows were deleted or dropped')
      }
      return portions
    }
    await this.#markOddTables(writes)
    this.#present = undefined
    const isWritten =
      isNext &&
      writes.length <= this.#writer.changesAtOnce &&
      (await this.#writer.tryWrite(block, await plan(isProbablyNew)))
    if (!isWritten) await this.#writer.write(block, await plan())
    return (this.#present = await this.#writer.present())
  }

  async #markOddTables(writes: readonly ServerWrite[]): Promise<void> {
    const isOdd = (write: ServerWrite): boolean =>
      !this.#oddTables.has(write.table) &&
      (isLong(write) || (write.isRaised === undefined && !isAscending(write.rows)))
    const tables = [...new Set(writes.filter(isOdd).map(({ table }) => table))]
    if (tables.length === 0) return
    const marks = tables.map((table) => ({
      replaceOne: { filter: { _id: `odd/${table}` }, replacement: {}, upsert: true },
    }))
    const node = this.#connection.db.collection<{ _id: string }>(NODE)
    await this.#transactions.run({}, (session) => node.bulkWrite(marks, { session }))
    for (const table of tables) this.#oddTables.add(table)
  }

  async beginLoad(): Promise<void> {
    await this.#recovered()
    await this.#transactions.run({ block: -1, isLoading: true })
    await this.#writer.removeAll()
    this.#show(await this.#writer.present())
  }

  async endLoad(block: number): Promise<DatabaseHead> {
    await this.#transactions.run({ block, isLoading: false })
    return this.#show(await this.#writer.present())
  }

  async beat(): Promise<void> {
    await this.#transactions.lease.beat()
    this.#events.onReadable(true)
  }

  writeRecord(name: string, bytes: Uint8Array): Promise<void> {
    return this.#transactions.put(documentsOfRecord(name, bytes))
  }

  async readRecord(name: string): Promise<Uint8Array | undefined> {
    const present = await this.#writer.present()
    return this.#retry(() => readRecord(present, name), READ_RETRY_FOR_MS)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    // The next holder ends the open transaction of a process that cannot.
    await this.#transactions
      .close()
      .then(() => this.#transactions.lease.release())
      .catch(() => {})
    await this.#connection.client.close()
  }
}
