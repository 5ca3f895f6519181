import { dirname, resolve } from 'node:path'
import { configuredPath } from '@bcos-ts/chain-data/internal'
import type { IniEntry, IniFile } from '@bcos-ts/protocol/internal/ini'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'

/** A database server that contains the data of one group of one node. */
export interface DatabaseConfig extends Omit<DatabaseAddress, 'database'> {
  readonly system: 'mysql' | 'postgres' | 'mongodb'
  readonly name: string
  /** Seconds for the server to become ready when the group starts. */
  readonly startSeconds: number
}

export interface StorageConfig {
  readonly cacheBytes: number
  /** Folder with the old blocks, see `bcos-ts archive`. */
  readonly archive?: string | undefined
  /** The recent blocks that stay in the database. The running group moves older ones to `archive`. @default all */
  readonly keptBlocks?: number
  /** Whether the group writes the binary log of 2.x. @default false */
  readonly hasBinaryLog?: boolean
  /** Whether an encrypted node may write the binary log, which is never encrypted. @default false */
  readonly allowsPlainLog?: boolean
  /** Blocks before the latest whose state is kept; `Infinity` for all. @default those of the last day, within `keptBlocks` */
  readonly historyBlocks?: number | undefined
  /** The engine of the database inside the node. @default that of the present database, else `leveldb` */
  readonly engine?: 'leveldb' | 'rocksdb'
  /** The database server of the group. Absent for the database inside the node. */
  readonly database?: DatabaseConfig
}

const MEGABYTE = 1024 * 1024
const MEGABYTES = { min: 1, max: Number.MAX_SAFE_INTEGER / MEGABYTE }
const PORTS = { mysql: 3306, postgres: 5432, mongodb: 27_017 } as const
const RETRIES_DEFAULT = 60

/** Reads `[storage]`. The type RocksDB is the default in 2.x files and means an embedded store, as does `scalable`. */
export function readStorage(ini: IniFile): StorageConfig {
  const types = ['rocksdb', 'leveldb', 'mysql', 'postgres', 'mongodb', 'scalable'] as const
  const type = ini.oneOf('storage.type', 'rocksdb', types)
  const cacheBytes = MEGABYTE * ini.integer('storage.max_capacity', 32, MEGABYTES)
  const archive =
    ini.text('storage.archive', '') === ''
      ? undefined
      : configuredPath(ini, ini.entry('storage.archive'))
  const log = ini.boolean('storage.binary_log', false) && {
    hasBinaryLog: true,
  }
  const plainLog = ini.boolean('storage.plain_binary_log', false) && { allowsPlainLog: true }
  const shared = { cacheBytes, archive, ...log, ...plainLog, ...readRetention(ini, archive) }
  const engine = ini.entry('storage.engine')
  if (type === 'rocksdb' || type === 'leveldb' || type === 'scalable') {
    if (!engine?.value) return shared
    return { ...shared, engine: ini.oneOf('storage.engine', 'leveldb', ['leveldb', 'rocksdb']) }
  }
  if (engine?.value)
    throw ini.invalid(engine, 'no value while storage.type names a database server')
  return { ...shared, database: readDatabase(ini, type) }
}

/** Reads how many blocks, and how much history of state, a group keeps. The history ends where the blocks of the database do. */
function readRetention(
  ini: IniFile,
  archive: string | undefined,
): Pick<StorageConfig, 'keptBlocks' | 'historyBlocks'> {
  const historyBlocks = ini.countOrAll('storage.history')
  const entry = ini.entry('storage.keep_blocks')
  if (entry === undefined || /^(?:all)?$/i.test(entry.value)) return { historyBlocks }
  const keptBlocks = /^\+?\d+$/.test(entry.value) ? Number(entry.value) : 0
  if (keptBlocks < 1) throw ini.invalid(entry, 'an integer from 1 on, or all')
  if (archive === undefined)
    throw ini.invalid(
      entry,
      'all, until storage.archive names the folder or bucket for older blocks',
    )
  return {
    keptBlocks,
    historyBlocks: historyBlocks && Math.min(historyBlocks, keptBlocks),
  }
}

function readDatabase(ini: IniFile, system: DatabaseConfig['system']): DatabaseConfig {
  const host = ini.entry('storage.db_ip')
  if (host !== undefined && /[@/]/.test(host.value.replace(/^\/[^@]*$/, ''))) {
    throw ini.invalid({ ...host, value: '***' }, 'host names or addresses, not an URL')
  }
  const retries = ini.integer('storage.max_retry', RETRIES_DEFAULT, { min: 0, max: 1_000_000 })
  return {
    system,
    host: ini.text('storage.db_ip', '') || '127.0.0.1',
    port: ini.integer('storage.db_port', PORTS[system], { min: 1, max: 65_535 }),
    ...(system === 'mongodb'
      ? {
          user: ini.text('storage.db_username', ''),
          authSource: ini.text('storage.db_auth_source', '') || 'admin',
        }
      : { user: ini.required('storage.db_username', 'a user of the database server').value }),
    password: readPassword(ini, ini.entry('storage.db_passwd')),
    ...readSecrets(ini),
    name: ini.required('storage.db_name', 'a database for this group of this node').value,
    // As in 2.x, a value of 1 or less means the default.
    startSeconds: retries <= 1 ? RETRIES_DEFAULT : retries,
  }
}

/** Reads where the password and the TLS files of a database server are. A relative path starts at the folder of `group.N.ini`. */
function readSecrets(
  ini: IniFile,
): Pick<DatabaseAddress, 'passwordFile' | 'passwordVariable' | 'tls'> {
  const given = (...keys: readonly string[]): IniEntry[] =>
    keys.flatMap((key) => ini.entry(`storage.${key}`) ?? []).filter(({ value }) => value !== '')
  const fileOf = (key: string): string | undefined =>
    given(key).map((entry) => resolve(dirname(ini.file), configuredPath(ini, entry) ?? ''))[0]
  const [, second] = given('db_passwd', 'db_passwd_file', 'db_passwd_env')
  if (second !== undefined) {
    throw ini.invalid(second, 'only one of db_passwd, db_passwd_file and db_passwd_env')
  }
  const [half, otherHalf] = given('db_cert', 'db_key')
  if (half !== undefined && otherHalf === undefined)
    throw ini.invalid(half, 'db_cert and db_key together')
  const [certificate] = given('db_ca', 'db_cert')
  const hasTls = ini.boolean('storage.db_tls', certificate !== undefined)
  if (!hasTls && certificate !== undefined)
    throw ini.invalid(certificate, 'no file while db_tls is false')
  const passwordFile = fileOf('db_passwd_file')
  const passwordVariable = given('db_passwd_env')[0]?.value
  return {
    ...(passwordFile !== undefined && { passwordFile }),
    ...(passwordVariable !== undefined && { passwordVariable }),
    ...(!hasTls && given('db_tls').length > 0 && { tls: false }),
    ...(hasTls && {
      tls: { caFile: fileOf('db_ca'), certFile: fileOf('db_cert'), keyFile: fileOf('db_key') },
    }),
  }
}

/** Reads the password of the database, which is encoded as in a URI. The value must not appear in an error. */
function readPassword(ini: IniFile, entry: IniEntry | undefined): string {
  try {
    return decodeURIComponent(entry?.value ?? '')
  } catch {
    const hidden = { section: 'storage', key: 'db_passwd', value: '***', line: entry?.line ?? 0 }
    throw ini.invalid(hidden, 'a password encoded as in an URI: %25 for %')
  }
}
