import { type ByteText, LruMap } from '@bcos-ts/common/internal'
import { isUserTable, SystemTableName } from '@bcos-ts/protocol/internal'
import type { ChangedRow, StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { noteDamage } from '../damage/damage-notes.ts'
import { HistoryGapError } from '../errors.ts'
import { fileOf, HistoryFiles, type HistoryPlace, nameOf } from './history-files.ts'
import { changedRows } from './row-changes.ts'
import { isState, undone, type UndoRecord } from './undo-record.ts'

/** Maximum memory for the cached records with their indexes. */
const BYTES_MAX = 64 * 1024 * 1024

type Rows = Pick<TableStorage, 'select'>

/** Reads the state after earlier blocks, on any thread. It keeps no file open. */
export class HistoryReader {
  readonly #path: string
  readonly #files: HistoryFiles
  readonly #records = new LruMap<number, UndoRecord>(BYTES_MAX, ({ weight }) => weight)

  constructor(place: HistoryPlace) {
    this.#path = place.path
    this.#files = new HistoryFiles(place)
  }

  /**
   * The state after `block`, given the rows of that or any later block. `select` throws `STORAGE_HISTORY_GAP` when it
   * needs a record that is missing. `beforeRead` is called before each read of a file, and may throw.
   */
  at(block: number, latest: Rows, beforeRead: () => void = () => {}): Rows {
    const recordOf = (number: number): UndoRecord => {
      const known = this.#records.get(number)
      if (known !== undefined) return known
      beforeRead()
      return this.#read(number, latest)
    }
    return {
      select: (table, key) => {
        const rows = latest.select(table, key)
        if (!isState(table)) return rows.filter((row) => row.blockNumber <= block)
        return rowsAfter(block, { table, key, rows }, recordOf)
      },
    }
  }

  /**
   * What a block did to the tables of applications, by table and key. Throws `STORAGE_HISTORY_GAP` when it needs a record
   * that is missing.
   */
  rowChanges(block: number, latest: Rows): readonly ChangedRow[] {
    const record = this.#records.get(block) ?? this.#load(block, latest)
    const state = this.at(block, latest)
    const tables = [...record.tables()].filter(([table]) => isUserTable(table))
    return changedRows(
      tables.flatMap(([table, keys]) =>
        Array.from(keys.keys(), (key) => {
          const after = state.select(table, key)
          return { table, key, before: undone(after, record.undoOf(table, key)!), after }
        }),
      ),
    )
  }

  /** The tables of the state that a block wrote, with their keys. Throws `STORAGE_HISTORY_GAP`. */
  writtenKeys(block: number, latest: Rows): ReturnType<UndoRecord['tables']> {
    return (this.#records.get(block) ?? this.#load(block, latest)).tables()
  }

  /** The notes of a block's execution, if it has left any. Throws `STORAGE_HISTORY_GAP`. */
  notes(block: number, latest: Rows): string | undefined {
    return (this.#records.get(block) ?? this.#load(block, latest)).notes
  }

  #read(number: number, latest: Rows): UndoRecord {
    const record = this.#load(number, latest)
    this.#records.set(number, record)
    return record
  }

  #load(number: number, latest: Rows): UndoRecord {
    const record = this.#files.read(number)
    const hash = latest.select(SystemTableName.numberToHash, String(number))[0]?.fields.get('value')
    if (record === undefined || !record.mark.startsWith(`${hash} `)) {
      // The writer may be on another thread. It finds the note, and knows whether the record should exist.
      noteDamage(this.#path, { subject: nameOf(fileOf(number)), reason: 'a gap', block: number })
      throw new HistoryGapError(number)
    }
    return record
  }
}

/**
 * The rows of a key after `block`. Rows name the block that wrote them last, so a key that has not changed since `block` needs no record,
 * and each record leads to the change before it. Following those records backwards is slow for a key that changes often, but such a key has
 * a change soon after `block`. So the search alternates between a step backwards from the latest block and a step forwards from `block`,
 * and needs no index over the blocks.
 */
function rowsAfter(
  block: number,
  latest: { readonly table: string; readonly key: ByteText; readonly rows: readonly StoredRow[] },
  recordOf: (block: number) => UndoRecord,
): readonly StoredRow[] {
  const { table, key } = latest
  let { rows } = latest
  if (lastWrite(rows) <= block) return rows
  let next = block + 1
  for (let last = lastWrite(rows); last >= next; last = Math.min(last - 1, lastWrite(rows))) {
    const first = recordOf(next).undoOf(table, key)
    if (first !== undefined && 'rows' in first) return first.rows
    if (first === undefined) next += 1
    const undo = recordOf(last).undoOf(table, key)
    if (undo !== undefined) rows = undone(rows, undo)
  }
  // Block numbers are capped at `block`, because a record that stores only a difference does not restore those of unchanged rows.
  return rows.map(({ id, blockNumber, isRemoved, fields }) => {
    return { id, blockNumber: Math.min(blockNumber, block), isRemoved, fields }
  })
}

function lastWrite(rows: readonly StoredRow[]): number {
  return rows.reduce((last, { blockNumber }) => Math.max(last, blockNumber), 0)
}
