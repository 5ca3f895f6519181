import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import {
  type ByteText,
  EMPTY_BYTES,
  fromUtf8,
  type Logger,
  messageOf,
  silentLogger,
  utf8,
} from '@bcos-ts/common/internal'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import { packedBatch, packedOf } from '@bcos-ts/protocol/internal/cells'
import type {
  CarriedVotes,
  EngineStorage,
  KeyWrite,
  RowsOfKey,
  StorageSnapshot,
  StoredRow,
  TableKey,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/internal/ports'
import { isAscending } from '../drivers/delta.ts'
import { HeadFile } from '../drivers/head-file.ts'
import { placeOf } from '../drivers/place.ts'
import { WriteQueue } from '../drivers/write-queue.ts'
import { BlockGapError, StorageNotOpenError } from '../errors.ts'
import { assertWrites, isStorablePlace } from '../tables/byte-text.ts'
import { addressIn, type DatabaseAddress } from './address.ts'
import { batchesOf, definitionsFirst } from './batches.ts'
import { DatabaseClient } from './database-client.ts'
import type { BatchPacket } from './messages.ts'
import { packRows, unpackRows } from './packets.ts'
import type { DatabaseHead } from './server-database.ts'
import { rowsOfPages, rowsOfTable, serverSnapshot } from './server-snapshot.ts'

/** One kind of database server. */
export interface ServerKind {
  readonly system: string
  /** A module that calls `serveDatabase`. */
  readonly threadFile: URL
  /** Whether a read may overlap with other reads and with the end of a commit. @default false */
  readonly readsConcurrently?: boolean
}

/** A database for one group of one node. */
export interface ServerStorageInit extends DatabaseAddress {
  /**
   * Who the data belong to, such as a node id and a group. The database refuses every other owner, because it contains
   * votes.
   */
  readonly owner: string
  /** Rules of the chain's format version, which determine the types of new columns. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  readonly logger?: Logger
  /** Time for the server to become ready at the start. @default 60_000 */
  readonly startTimeoutMs?: number
  /** Time during which a write is repeated, before it fails with `STORAGE_UNAVAILABLE`. @default 15_000 */
  readonly retryMs?: number
  /** Called when a block cannot be written, another process has taken over the database, or it has lost blocks. */
  readonly onWriteFailure?: (error: Error) => void
  /** A local file that notes the height, so that a database that has lost blocks is noticed after a restart too. */
  readonly headFile?: string
  /** Module of the thread with the connections. @default the one of the system's package */
  readonly threadFile?: URL
}

/** Tables in a database server, and the votes of the node beside them. */
export interface ServerStorage extends TableStorage, Pick<EngineStorage, 'movedBy'> {
  prefetch(keys: readonly TableKey[]): void
  /** The highest block that was ever committed, as far as `headFile` knows. */
  knownBlock?(): number | undefined
  /** The store of the node's votes, in the form of `VoteStore` of `@bcos-ts/consensus`. */
  readonly votes: {
    persist(record: Uint8Array): Promise<void>
    restore(): readonly Uint8Array[]
    /** Why the node may have votes that are not stored here; `undefined` when it has none. */
    loss?(): string | undefined
    /** Replaces the stored votes, for commands that fill the database with the data of another one. */
    replace?(votes: CarriedVotes): Promise<void>
  }
}

const START_TIMEOUT_MS = 60_000
const RETRY_FOR_MS = 15_000
const VOTES = 'votes'
/** The record with the last block that the node had when its votes were lost. Empty without a loss. */
const LOST = 'lost votes'
const MOVED_BY = 'moved by'

/** Creates the storage for the tables in a database on this kind of server. */
export function createServerStorage(
  { system, threadFile: ownThreadFile, readsConcurrently = false }: ServerKind,
  { rules = DEFAULT_RULES, logger = silentLogger, ...init }: ServerStorageInit,
): ServerStorage {
  const { owner, threadFile = ownThreadFile } = init
  const data = {
    system,
    address: addressIn(init),
    version: rules.supported,
    owner,
    startTimeoutMs: init.startTimeoutMs ?? START_TIMEOUT_MS,
    retryMs: init.retryMs ?? RETRY_FOR_MS,
  }
  const onLost = init.onWriteFailure ?? (() => {})
  const dataFolder = init.headFile === undefined ? undefined : dirname(init.headFile)
  const connect = (): DatabaseClient =>
    new DatabaseClient({ data, threadFile, logger, onLost, folder: dataFolder })
  const head = init.headFile === undefined ? undefined : new HeadFile(init.headFile)
  const folder = dataFolder ?? tmpdir()
  return new ServerTables(connect, {
    onWriteFailure: onLost,
    head,
    logger,
    folder,
    readsConcurrently,
  })
}

interface ServerTablesParts {
  readonly onWriteFailure: (error: Error) => void
  readonly head: HeadFile | undefined
  readonly logger: Logger
  /** The folder for rows that must wait during a load. */
  readonly folder: string
  readonly readsConcurrently: boolean
}

class ServerTables implements ServerStorage {
  readonly takesDeltas = true
  readonly prefetchAsync?: (keys: readonly TableKey[]) => Promise<void>
  readonly #connect: () => DatabaseClient
  readonly #parts: ServerTablesParts
  #client: DatabaseClient | undefined
  #committed = -1
  readonly #writes = new WriteQueue()
  /** Orders starts and stops, apart from the writes. A stop does not queue behind writes, because it ends a long load. */
  readonly #startsAndStops = new WriteQueue()
  /** The last block that the node had when its votes were lost. See {@link LOST}. */
  #lostAt: number | undefined
  /** The stored votes, from their first reading until they change. The start of consensus then needs no server. */
  #votesRecord: Uint8Array | undefined
  /** Tables whose writes must be complete. */
  #oddTables: ReadonlySet<string> = new Set()
  /** Rows that were read in advance, by place, until the next block. */
  #fetched = new Map<string, readonly StoredRow[]>()

  constructor(connect: () => DatabaseClient, parts: ServerTablesParts) {
    this.#connect = connect
    this.#parts = parts
    if (parts.readsConcurrently) this.prefetchAsync = (keys) => this.#fetch(keys)
  }

  start(): Promise<void> {
    return this.#startsAndStops.run(() => this.#start())
  }

  stop(): Promise<void> {
    return this.#startsAndStops.run(() => this.#stop())
  }

  async #start(): Promise<void> {
    if (this.#client !== undefined) return
    const client = this.#connect()
    try {
      this.#take(await client.call('open'))
      const lost = fromUtf8((await client.call('readRecord', LOST)) ?? EMPTY_BYTES)
      this.#lostAt = lost === '' ? undefined : Number(lost)
      this.#startHead()
      this.#client = client
    } catch (error) {
      await client.close()
      throw error
    }
  }

  #startHead(): void {
    const { head, logger } = this.#parts
    if (head === undefined) return
    head.read()
    head.start(this.#committed)
    if (head.block <= this.#committed) return
    logger.error('The database has lost the newest blocks; they are fetched from peers', {
      lastBlock: this.#committed,
      lostTo: head.block,
    })
  }

  knownBlock(): number | undefined {
    const block = Math.max(this.#committed, this.#parts.head?.block ?? -1, this.#lostAt ?? -1)
    return block < 0 ? undefined : block
  }

  async #stop(): Promise<void> {
    this.#parts.head?.stop()
    const client = this.#client
    this.#client = this.#votesRecord = undefined
    this.#fetched.clear()
    await client?.close()
  }

  get #open(): DatabaseClient {
    if (this.#client === undefined) throw new StorageNotOpenError('database')
    return this.#client
  }

  #take(answer: DatabaseHead): void {
    this.#committed = answer.block
    this.#votesRecord = undefined
    this.#oddTables = new Set(answer.oddTables)
    this.#fetched = new Map()
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    if (!isStorablePlace(table, key)) return []
    const fetched = this.#fetched.get(placeOf(table, key))
    if (fetched !== undefined) return fetched
    const [found] = this.#read([{ table, key }])
    return found?.rows ?? []
  }

  prefetch(keys: readonly TableKey[]): void {
    const missing = keys.filter(({ table, key }) => !this.#fetched.has(placeOf(table, key)))
    if (missing.length === 0) return
    for (const { table, key, rows } of this.#read(missing)) {
      this.#fetched.set(placeOf(table, key), rows)
    }
  }

  async #fetch(keys: readonly TableKey[]): Promise<void> {
    // Keeps the current map. A write during the wait replaces `#fetched`, so an outdated answer goes into a map that nobody reads.
    const fetched = this.#fetched
    for (const { table, key, rows } of unpackRows(await this.#open.call('read', keys))) {
      fetched.set(placeOf(table, key), rows)
    }
  }

  #read(places: readonly TableKey[]): Iterable<RowsOfKey> {
    return unpackRows(this.#open.callNow('read', places))
  }

  commit(batch: WriteBatch): Promise<void> {
    return this.#writes.run(() => this.#commit(batch))
  }

  async #commit(batch: WriteBatch): Promise<void> {
    const client = this.#open
    const expected = this.#committed + 1
    if (batch.blockNumber !== expected) throw new BlockGapError(expected, batch.blockNumber)
    // The other thread makes the rows of the cells.
    const { cells, ...others } = packedOf(batch)
    const rest = packedBatch(batch, others)
    assertWrites(rest.writes)
    try {
      this.#take(await client.call('commit', { ...this.#packetOf(rest), cells }))
      // A failure is ignored here, because the next request reports it.
      client.call('settle').catch(() => {})
    } catch (error) {
      if (error instanceof Error) this.#parts.onWriteFailure(error)
      throw error
    }
    try {
      this.#parts.head?.committed(batch.blockNumber)
    } catch (error) {
      // A warning is enough, because the block itself is durable.
      this.#parts.logger.warn('The height cannot be noted', { reason: messageOf(error) })
    }
  }

  #packetOf({ blockNumber, writes }: WriteBatch): BatchPacket {
    const deltas = new Map<number, boolean>()
    const rows = packRows(
      writes.map((write, index) => {
        const changes = this.#changesOf(write)
        if (changes === undefined) return write
        deltas.set(index, (write.delta?.changed.size ?? 0) > 0)
        return { table: write.table, key: write.key, rows: changes }
      }),
    )
    return { blockNumber, rows, deltas }
  }

  #changesOf({ table, delta }: KeyWrite): readonly StoredRow[] | undefined {
    if (delta === undefined || this.#oddTables.has(table) || !isAscending(delta.added)) {
      return undefined
    }
    return [...delta.changed.values(), ...delta.added]
  }

  committedBlock(): number | undefined {
    if (this.#client === undefined) throw new StorageNotOpenError('database')
    return this.#committed < 0 ? undefined : this.#committed
  }

  scan(): AsyncIterable<RowsOfKey> {
    return rowsOfPages((after) => this.#open.call('scan', after))
  }

  snapshot(): StorageSnapshot {
    return serverSnapshot(this.#open)
  }

  rowsOf(table: string, from: ByteText): AsyncIterable<RowsOfKey> {
    return rowsOfTable(this.#open, { table, from })
  }

  rewrite(writes: readonly RowsOfKey[]): Promise<void> {
    return this.#writes.run(() => this.#rewrite(writes))
  }

  async #rewrite(writes: readonly RowsOfKey[]): Promise<void> {
    assertWrites(writes)
    try {
      await this.#write(writes)
    } catch (error) {
      if (error instanceof Error) this.#parts.onWriteFailure(error)
      throw error
    }
  }

  load(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void> {
    return this.#writes.run(() => this.#load(rows, blockNumber))
  }

  async #load(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void> {
    if (this.#committed > 0) throw new BlockGapError(this.#committed + 1, blockNumber)
    await this.#open.call('beginLoad')
    this.#take({ block: -1, oddTables: [] })
    await this.#write(definitionsFirst(rows, this.#parts.folder))
    this.#take(await this.#open.call('endLoad', blockNumber))
    this.#parts.head?.committed(blockNumber)
  }

  async #write(rows: AsyncIterable<RowsOfKey> | Iterable<RowsOfKey>): Promise<void> {
    for await (const batch of batchesOf(rows)) {
      assertWrites(batch)
      this.#take(await this.#open.call('rewrite', packRows(batch)))
    }
  }

  readonly movedBy = {
    read: (): string => fromUtf8(this.#open.callNow('readRecord', MOVED_BY) ?? EMPTY_BYTES),
    write: (place: string): Promise<void> => this.#open.call('writeRecord', MOVED_BY, utf8(place)),
  }

  async #writeVotes(record: Uint8Array): Promise<void> {
    try {
      await this.#open.call('writeRecord', VOTES, record)
    } finally {
      this.#votesRecord = undefined
    }
  }

  readonly votes: ServerStorage['votes'] = {
    persist: (record) => this.#writeVotes(record),
    restore: () => {
      this.#votesRecord ??= this.#open.callNow('readRecord', VOTES) ?? EMPTY_BYTES
      return this.#votesRecord.length === 0 ? [] : [new Uint8Array(this.#votesRecord)]
    },
    loss: () =>
      this.#lostAt !== undefined && this.#lostAt >= this.#committed
        ? 'the database was restored, and a backup has no votes'
        : undefined,
    replace: async ({ record = EMPTY_BYTES, knownBlock, isLost }) => {
      this.#parts.head?.replace(knownBlock)
      await this.#writeVotes(record)
      await this.#open.call('writeRecord', LOST, utf8(isLost ? String(knownBlock) : ''))
      this.#lostAt = isLost ? knownBlock : undefined
    },
  }
}
