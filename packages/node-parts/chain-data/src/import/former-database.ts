import {
  bytesToText,
  type ByteText,
  decodeSnappy,
  EMPTY_BYTES,
  fromHex,
  isBcosError,
  textToBytes,
} from '@bcos-ts/common/internal'
import type { DiskCipher } from '@bcos-ts/crypto/disk-encryption'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import {
  type DraftBatch,
  type FolderReader,
  readLevelFolder,
} from '@bcos-ts/storage-crud/internal/level'
import { ImportFailedError } from '../errors.ts'
import { ArchiveReader, isArchive } from './boost-archive.ts'
import { refuse } from './former-files.ts'

/** In the state of `scalable`: the folder of each block. */
export const FOLDER_TABLE = 's_block_to_dbname'

/** Where rows are copied to. */
export interface RowTarget extends Pick<DraftBatch, 'add' | 'addRow'> {
  /** Called for each block, with the hash that it is stored under. */
  onBlock(hash: ByteText, block: Uint8Array): void
  /** Rows of later blocks are left out. */
  readonly height: number
  isFull(): boolean
}

interface KnownTable {
  readonly name: string
  readonly prefix: string
  readonly keyField: string
  readonly keyFieldBytes: Uint8Array
}

const knownTable = (name: string, keyField: string): KnownTable => ({
  name,
  prefix: `${name}_`,
  keyField,
  keyFieldBytes: textToBytes(keyField),
})

const VALUE = textToBytes('value')

/** `undefined` for a folder without a database. Throws `STORAGE_UNKNOWN_DATA`. */
export function openFormerDatabase(
  path: string,
  cipher: DiskCipher | undefined,
): FormerDatabase | undefined {
  try {
    const files = readLevelFolder(path)
    return files && new FormerDatabase(path, files, cipher)
  } catch (error) {
    return refuse(path, error)
  }
}

/** The rows in one RocksDB of a C++ node. Methods throw `STORAGE_UNKNOWN_DATA`, and `NODE_IMPORT_FAILED` without the right key. */
export class FormerDatabase {
  readonly path: string
  readonly #files: FolderReader
  readonly #cipher: DiskCipher | undefined
  readonly #archive = new ArchiveReader()
  /** That of the previous row. Keys are sorted, so it rarely changes. */
  #table: KnownTable = knownTable(Name.tables, 'table_name')

  constructor(path: string, files: FolderReader, cipher: DiskCipher | undefined) {
    this.path = path
    this.#files = files
    this.#cipher = cipher
  }

  /** A field of the first row of a key that is not removed. */
  value(table: string, key: ByteText, field = 'value'): ByteText | undefined {
    try {
      const place = `${table}_${key}`
      const bytes = this.#files.get(place)
      const row = bytes && this.#rows(place, bytes).find(({ isRemoved }) => !isRemoved)
      return row && withBytes(table, row).fields.get(field)
    } catch (error) {
      return refuse(this.path, error)
    }
  }

  get isEmpty(): boolean {
    try {
      return this.#files.entries()[Symbol.iterator]().next().done === true
    } catch (error) {
      return refuse(this.path, error)
    }
  }

  /** Copies all rows from a key of the database on. Pauses whenever the target is full, with the next key. */
  *copy(from: ByteText, target: RowTarget): Iterable<ByteText> {
    try {
      for (const { key, value } of this.#files.entries(from)) {
        if (target.isFull()) yield key
        this.#copyKey(key, value, target)
      }
    } catch (error) {
      refuse(this.path, error)
    }
  }

  /** The share of the files with lower keys, 0 to 1. */
  shareBefore(key: ByteText): number {
    return this.#files.bytesBefore(key) / Math.max(1, this.#files.bytes)
  }

  #copyKey(place: ByteText, value: Uint8Array, target: RowTarget): void {
    const row = this.#archive
    const { name, prefix, keyFieldBytes } = this.#table
    const archive = isArchive(value) ? value : this.#decrypted(place, value)
    // Nearly every key has one row, of the same table as the key before.
    const key = this.#readSingle(archive) ? row.field(keyFieldBytes) : undefined
    const isUsual =
      key !== undefined &&
      place.slice(0, prefix.length) === prefix &&
      isRest(key, place, prefix.length)
    const bytes = isUsual && hasBlockBytes(name) ? row.field(VALUE) : undefined
    if (!isUsual || bytes?.[0] === HEX_START) return this.#copyRows(place, archive, target)
    if (name === FOLDER_TABLE || row.blockNumber > target.height) return
    if (name === Name.hashToBlock) target.onBlock(bytesToText(key), bytes ?? EMPTY_BYTES)
    target.addRow(name, key, row)
  }

  /** Whether the archive has one valid row. */
  #readSingle(archive: Uint8Array): boolean {
    try {
      if (this.#archive.open(archive) !== 1) return false
      this.#archive.nextRow()
      return true
    } catch {
      return false
    }
  }

  /** The key `b_c` of table `a` and the key `c` of table `a_b` share one value, so each row names its table. */
  #copyRows(place: ByteText, archive: Uint8Array, target: RowTarget): void {
    const tables = new Map<string, StoredRow[]>()
    for (const row of this.#rows(place, archive)) {
      const { name } = this.#tableOf(place, row)
      if (name === FOLDER_TABLE || row.blockNumber > target.height) continue
      if (!tables.has(name)) tables.set(name, [])
      tables.get(name)?.push(withBytes(name, row))
    }
    for (const [table, rows] of tables) {
      const key = place.slice(table.length + 1)
      for (const { fields } of table === Name.hashToBlock ? rows : []) {
        target.onBlock(key, textToBytes(fields.get('value') ?? ''))
      }
      target.add({ table, key, rows })
    }
  }

  #tableOf(place: ByteText, row: StoredRow): KnownTable {
    if (isRowOf(this.#table, place, row)) return this.#table
    const tables: KnownTable[] = []
    for (let at = place.indexOf('_', 1); at > 0; at = place.indexOf('_', at + 1)) {
      const name = place.slice(0, at)
      const keyField = this.#keyFieldOf(name)
      if (keyField === undefined) continue
      const table = knownTable(name, keyField)
      if (isRowOf(table, place, row)) return (this.#table = table)
      tables.push(table)
    }
    // Before 2.7 an update can change the key field.
    if (tables.length === 1) return tables[0]!
    throw new RangeError(`the key ${shown(place)} belongs to ${tables.length} tables`)
  }

  #keyFieldOf(name: string): string | undefined {
    if (name === FOLDER_TABLE) return 'number'
    return SYSTEM_TABLES.get(name)?.keyField ?? this.value(Name.tables, name, 'key_field')
  }

  #rows(place: ByteText, value: Uint8Array): readonly StoredRow[] {
    const archive = isArchive(value) ? value : this.#decrypted(place, value)
    try {
      return Array.from({ length: this.#archive.open(archive) }, () => {
        this.#archive.nextRow()
        return this.#archive.stored()
      })
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      throw new RangeError(`the key ${shown(place)}: ${error.message}`, { cause: error })
    }
  }

  /** From `supported_version` 2.7 on, a value is compressed before it is encrypted. */
  #decrypted(place: ByteText, value: Uint8Array): Uint8Array {
    try {
      const plain = this.#cipher?.decrypt(value)
      if (plain !== undefined && isArchive(plain)) return plain
      const archive = plain && decodeSnappy(plain)
      if (archive !== undefined && isArchive(archive)) return archive
    } catch (error) {
      if (!(error instanceof RangeError) && !isBcosError(error, 'CRYPTO_CIPHER')) throw error
    }
    const reason =
      this.#cipher === undefined
        ? 'is encrypted, or of another program; enable storage_security in config.ini as the C++ node had it'
        : 'was not encrypted with this data key; use the cipher_data_key of the C++ node'
    throw new ImportFailedError(this.path, `the value of the key ${shown(place)} ${reason}`)
  }
}

function isRowOf({ prefix, keyField }: KnownTable, place: ByteText, row: StoredRow): boolean {
  const key = row.fields.get(keyField)
  if (key === undefined || place.length !== prefix.length + key.length) return false
  return place.slice(0, prefix.length) === prefix && place.slice(prefix.length) === key
}

function isRest(bytes: Uint8Array, text: ByteText, from: number): boolean {
  if (bytes.length !== text.length - from) return false
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== text.charCodeAt(from + i)) return false
  return true
}

/** Keys can be long, and can contain data of users. */
const shown = (place: ByteText): string => JSON.stringify(place.slice(0, 48))

const hasBlockBytes = (table: string): boolean =>
  table === Name.hashToBlock || table === Name.blockToNonces

const HEX_START = '0'.charCodeAt(0)

/** Chains before 2.2 have blocks and nonces as hexadecimal text. Their bytes begin with a list, never with `0x`. */
export function withBytes(table: string, row: StoredRow): StoredRow {
  if (!hasBlockBytes(table)) return row
  const text = row.fields.get('value') ?? ''
  if (!text.startsWith('0x')) return row
  try {
    return { ...row, fields: new Map(row.fields).set('value', bytesToText(fromHex(text))) }
  } catch (error) {
    throw new RangeError(`a row of ${table} is not hexadecimal text`, { cause: error })
  }
}
