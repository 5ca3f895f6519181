import type { IniEntry, IniFile } from '@bcos-ts/protocol/ini'

/** A database server that contains the data of one group of one node. */
export interface DatabaseConfig {
  readonly system: 'mysql' | 'postgres'
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly name: string
  /** Seconds for the server to become ready when the group starts. */
  readonly startSeconds: number
}

export interface StorageConfig {
  readonly cacheBytes: number
  /** Folder with the old blocks, see `bcos-ts archive`. */
  readonly archive?: string | undefined
  /** Absent for the database inside the node. */
  readonly database?: DatabaseConfig
}

const MEGABYTE = 1024 * 1024
const MEGABYTES = { min: 1, max: Number.MAX_SAFE_INTEGER / MEGABYTE }
const PORTS = { mysql: 3306, postgres: 5432 } as const
const RETRIES_DEFAULT = 60

/** RocksDB is the default in 2.x files and means an embedded store. */
export function readStorage(ini: IniFile): StorageConfig {
  const types = ['rocksdb', 'leveldb', 'mysql', 'postgres'] as const
  const type = ini.oneOf('storage.type', 'rocksdb', types)
  const cacheBytes = MEGABYTE * ini.integer('storage.max_capacity', 32, MEGABYTES)
  const archive = ini.text('storage.archive', '') || undefined
  if (type !== 'mysql' && type !== 'postgres') return { cacheBytes, archive }
  return { cacheBytes, database: readDatabase(ini, type) }
}

function readDatabase(ini: IniFile, system: DatabaseConfig['system']): DatabaseConfig {
  const retries = ini.integer('storage.max_retry', RETRIES_DEFAULT, { min: 0, max: 1_000_000 })
  return {
    system,
    host: ini.text('storage.db_ip', '') || '127.0.0.1',
    port: ini.integer('storage.db_port', PORTS[system], { min: 1, max: 65_535 }),
    user: ini.required('storage.db_username', 'a user of the database server').value,
    password: readPassword(ini, ini.entry('storage.db_passwd')),
    name: ini.required('storage.db_name', 'a database for this group of this node').value,
    // As in 2.x.
    startSeconds: retries <= 1 ? RETRIES_DEFAULT : retries,
  }
}

/** Encoded as in an URI. The value must not appear in an error. */
function readPassword(ini: IniFile, entry: IniEntry | undefined): string {
  try {
    return decodeURIComponent(entry?.value ?? '')
  } catch {
    const hidden = { section: 'storage', key: 'db_passwd', value: '***', line: entry?.line ?? 0 }
    throw ini.invalid(hidden, 'a password encoded as in an URI: %25 for %')
  }
}
