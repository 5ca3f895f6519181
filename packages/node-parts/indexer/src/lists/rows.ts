/**
 * What each block did to the rows of applications' tables. A record is a `ChangedRow` as JSON.
 * @module
 */
import { Buffer } from 'node:buffer'
import type { PackedChanges } from '@bcos-ts/protocol/internal/cells'
import type { IndexedRowChange, ChangedRow } from '@bcos-ts/protocol/internal/ports'
import { Filter, PERIOD } from '../filter.ts'
import { type Entries, jsonOf } from '../store/entries.ts'
import { type BlockTime, type KeysOf, RecordList } from '../store/record-list.ts'
import { exactly, keyOfText } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import { ChangedCells } from './changed-cells.ts'
import type { Gaps } from './gaps.ts'

const [TABLE, KEY] = [0, 1]

/** Texts up to this length are encoded into reused memory. A character has at most three bytes. */
const SHORT = 1024
const memory = Buffer.alloc(3 * SHORT)

const conditionOf = (field: number, text: string | undefined) =>
  text === undefined ? [] : [[exactly(field, keyOfText(text))]]

function addKeys({ table, key }: ChangedRow, keys: Parameters<KeysOf>[1]): void {
  keys.add(TABLE, keyOfText(table))
  keys.add(KEY, keyOfText(key))
}

export class Rows {
  readonly list: RecordList

  constructor(entries: Entries) {
    this.list = new RecordList(entries, 'rows', (body, keys) =>
      addKeys(jsonOf<ChangedRow>(body), keys),
    )
  }

  add(block: BlockTime, rows: readonly ChangedRow[] | PackedChanges): void {
    if ('cells' in rows) this.#addPacked(block, rows)
    else for (const change of rows) this.#addOne(block, change)
  }

  /** Merges the cells and the other keys in their order. */
  #addPacked(block: BlockTime, packed: PackedChanges): void {
    const cell = new ChangedCells(packed.cells)
    const keysOf: KeysOf = (_, keys) => {
      keys.add(TABLE, cell.searchKeyOfTable)
      keys.add(KEY, cell.searchKey())
    }
    const others = packed.keys.toReversed()
    while (cell.next()) {
      while (others.length > 0 && cell.isAfter(others.at(-1)!))
        this.add(block, others.pop()!.changes)
      this.list.append(block, cell.json(), keysOf)
    }
    while (others.length > 0) this.add(block, others.pop()!.changes)
  }

  #addOne(block: BlockTime, change: ChangedRow): void {
    const text = JSON.stringify(change)
    const body = text.length > SHORT ? Buffer.from(text) : memory.subarray(0, memory.write(text))
    this.list.append(block, body, (_, keys) => addKeys(change, keys))
  }

  search(input: unknown, gaps: Gaps): Search<IndexedRowChange> {
    const filter = new Filter(input, ['table', 'key', ...PERIOD])
    const [table, key] = [filter.text('table'), filter.text('key')]
    const scope = filter.scope()
    return {
      list: this.list,
      scope,
      gaps: () => gaps.ranges(['rows'], scope),
      plan: [[...conditionOf(TABLE, table), ...conditionOf(KEY, key)]],
      pick: (body, { number, time }) => {
        const change = jsonOf<ChangedRow>(body)
        const isWanted =
          (table ?? change.table) === change.table && (key ?? change.key) === change.key
        return isWanted ? [{ blockNumber: number, time, ...change }] : []
      },
    }
  }
}
