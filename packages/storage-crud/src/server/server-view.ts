import {
  type ByteText,
  type Logger,
  LruMap,
  silentLogger,
  type Startable,
} from '@bcos-ts/common/internal'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import type { StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { placeOf } from '../drivers/place.ts'
import { StorageNotOpenError } from '../errors.ts'
import { isStorablePlace } from '../tables/byte-text.ts'
import { addressIn, type DatabaseAddress } from './address.ts'
import { DatabaseClient } from './database-client.ts'
import { unpackRows } from './packets.ts'
import type { ServerKind } from './server-storage.ts'

/** A database that another process writes. */
export interface ServerViewInit extends DatabaseAddress {
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  readonly logger?: Logger
  /** Time for the server to become ready at the start. @default 60_000 */
  readonly startTimeoutMs?: number
  /** Number of keys whose rows are kept in memory until the next block. @default 100_000 */
  readonly keysMax?: number
  /** Module of the thread with the connection. @default the one of the system's package */
  readonly threadFile?: URL
}

/** The tables of a node's database for another process, which cannot change them. */
export interface ServerView extends Startable, Pick<TableStorage, 'select' | 'committedBlock'> {
  /** Moves the view to the latest block of the node. Resolves with `true` when the shown block has changed. */
  refresh(): Promise<boolean>
}

const START_TIMEOUT_MS = 60_000
const KEYS_MAX = 100_000

/** Creates a read-only view of a database on this kind of server. */
export function createServerView(
  { system, threadFile: ownThreadFile }: ServerKind,
  init: ServerViewInit,
): ServerView {
  const { rules = DEFAULT_RULES, logger = silentLogger } = init
  const data = {
    system,
    isView: true,
    address: addressIn(init),
    version: rules.supported,
    owner: '',
    startTimeoutMs: init.startTimeoutMs ?? START_TIMEOUT_MS,
    retryMs: 0,
  }
  const { threadFile = ownThreadFile } = init
  const connect = () => new DatabaseClient({ data, threadFile, logger, onLost: () => {} })
  return new TablesView(connect, init.keysMax ?? KEYS_MAX)
}

class TablesView implements ServerView {
  readonly #connect: () => DatabaseClient
  readonly #keysMax: number
  #rows: LruMap<string, readonly StoredRow[]>
  #client: DatabaseClient | undefined
  #block = -1

  constructor(connect: () => DatabaseClient, keysMax: number) {
    this.#connect = connect
    this.#keysMax = keysMax
    this.#rows = new LruMap(keysMax)
  }

  async start(): Promise<void> {
    this.#client = this.#connect()
    try {
      await this.refresh()
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  async stop(): Promise<void> {
    const client = this.#client
    this.#client = undefined
    await client?.close()
  }

  get #open(): DatabaseClient {
    if (this.#client === undefined) throw new StorageNotOpenError('database')
    return this.#client
  }

  async refresh(): Promise<boolean> {
    const answer = await this.#open.call('open')
    if (answer.block === this.#block) return false
    this.#block = answer.block
    this.#rows = new LruMap(this.#keysMax)
    return true
  }

  committedBlock(): number | undefined {
    return this.#block < 0 ? undefined : this.#block
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    if (!isStorablePlace(table, key)) return []
    const place = placeOf(table, key)
    const known = this.#rows.get(place)
    if (known !== undefined) return known
    const [found] = unpackRows(this.#open.callNow('read', [{ table, key }]))
    const rows = found?.rows ?? []
    this.#rows.set(place, rows)
    return rows
  }
}
