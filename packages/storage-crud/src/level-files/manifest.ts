/**
 * Reads the MANIFEST of LevelDB or RocksDB: the tables that contain the data, and the first log that is not in tables yet.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { KEY_TAIL_BYTES } from './table-file.ts'

/** The tags of the edits in a manifest. Only RocksDB has those from 10 on. */
const Tag = {
  comparator: 1,
  logNumber: 2,
  nextFile: 3,
  lastSequence: 4,
  compactPointer: 5,
  deletedFile: 6,
  newFile: 7,
  previousLog: 9,
  oldestKeptLog: 10,
  newFileWithSequences: 100,
  newFileWithFields: 103,
  columnFamily: 200,
  newColumnFamily: 201,
  lastColumnFamily: 203,
} as const

/** Tags with one number that a reader does not need. */
const UNUSED: ReadonlySet<number> = new Set([Tag.oldestKeptLog, Tag.lastColumnFamily])
/** The bits by which RocksDB marks a tag that a reader may skip, and a field of a file that it may not skip. */
const SKIPPABLE_TAG = 0x2000
const NEEDED_FIELD = 0x40
const LAST_FIELD = 1

export interface LevelTable {
  readonly number: number
  readonly level: number
  /** The size of the table file in bytes. */
  readonly size: number
  readonly firstKey: ByteText
  readonly lastKey: ByteText
  /** Orders the tables of level 0, which overlap: higher for a newer one. */
  readonly recency: number
}

export interface LevelVersion {
  /** The number of the first log whose batches are not in tables yet; 0 for a database that was never opened. */
  readonly logNumber: number
  readonly previousLog: number
  /** The number of the latest entry at the time of the last edit. */
  readonly lastSequence: number
  /** The tables by their file number. */
  readonly tables: ReadonlyMap<number, LevelTable>
}

/** Applies the edits in order. Throws a RangeError for invalid, unknown or missing edits. */
export function readVersion(edits: readonly Uint8Array[]): LevelVersion {
  const tables = new Map<number, LevelTable>()
  const numbers = new Map<number, number>()
  for (const edit of edits) {
    const cursor = new ByteCursor(edit)
    // An edit may remove a table from one level and add it to another.
    const added: LevelTable[] = []
    while (!cursor.isAtEnd) {
      const tag = cursor.varint()
      switch (tag) {
        case Tag.logNumber:
        case Tag.previousLog:
        case Tag.nextFile:
        case Tag.lastSequence:
          numbers.set(tag, cursor.varint())
          break
        case Tag.deletedFile:
          cursor.varint()
          tables.delete(cursor.varint())
          break
        case Tag.newFile:
        case Tag.newFileWithSequences:
        case Tag.newFileWithFields:
          added.push(readTable(cursor, tag))
          break
        default:
          skipValue(cursor, tag)
      }
    }
    for (const table of added) tables.set(table.number, table)
  }
  if (!numbers.has(Tag.nextFile)) throw new RangeError('edits are missing')
  const numberOf = (tag: number): number => numbers.get(tag) ?? 0
  return {
    logNumber: numberOf(Tag.logNumber),
    previousLog: numberOf(Tag.previousLog),
    lastSequence: numberOf(Tag.lastSequence),
    tables,
  }
}

function skipValue(cursor: ByteCursor, tag: number): void {
  if (UNUSED.has(tag)) cursor.varint()
  else if (tag === Tag.comparator) {
    const name = bytesToText(cursor.slice())
    if (name !== 'leveldb.BytewiseComparator') throw new RangeError('its keys have another order')
  } else if (tag === Tag.compactPointer) {
    cursor.varint()
    cursor.slice()
  } else if (tag === Tag.columnFamily || tag === Tag.newColumnFamily) {
    throw new RangeError('it has several column families')
  } else if ((tag & SKIPPABLE_TAG) === 0) {
    throw new RangeError(`an edit has the unknown tag ${tag}`)
  } else cursor.slice()
}

function readTable(cursor: ByteCursor, tag: number): LevelTable {
  const key = (): ByteText => bytesToText(cursor.slice().subarray(0, -KEY_TAIL_BYTES))
  const [level, number, size] = [cursor.varint(), cursor.varint(), cursor.varint()]
  const table = { level, number, size, firstKey: key(), lastKey: key() }
  if (tag === Tag.newFile) return { ...table, recency: number }
  const [, lastSequence] = [cursor.varint(), cursor.varint()]
  if (tag === Tag.newFileWithFields) {
    for (let field = cursor.varint(); field !== LAST_FIELD; field = cursor.varint()) {
      if ((field & NEEDED_FIELD) !== 0) {
        throw new RangeError(`a table has the unknown field ${field}`)
      }
      cursor.slice()
    }
  }
  return { ...table, recency: lastSequence }
}
