/**
 * Tables as their specification describes them, word by word and without regard to speed: rows are objects that a block
 * holds in lists, undoing follows notes, and a commit copies everything.
 * @module
 */
import { compareText } from '@bcos-ts/common/internal'
import { sortLikeReference } from '../../../storage-crud/src/tables/reference-sort.ts'
import { ModelCondition } from './condition.ts'

/** A row as an object: whoever holds it sees what is done to it. */
export interface ModelRow {
  /** 0 until it is committed. */
  id: number
  readonly fields: Map<string, string>
  isRemoved: boolean
  /** Its insertion was undone. */
  isUndone: boolean
  /** Where it stands in the list in which it was found last. */
  place: number
  /** How often it was inserted, anywhere. */
  insertions: number
}

export interface CommittedRow {
  readonly id: number
  readonly fields: ReadonlyMap<string, string>
  readonly isRemoved: boolean
}

export function newRow(): ModelRow {
  return { id: 0, fields: new Map(), isRemoved: false, isUndone: false, place: 0, insertions: 0 }
}

/** The state between two blocks: rows by table and key, and the last id. */
export interface Committed {
  readonly rows: ReadonlyMap<string, ReadonlyMap<string, readonly CommittedRow[]>>
  readonly lastId: number
}

const CATALOGUE = {
  name: '_sys_tables_',
  keyField: 'table_name',
  fields: ['key_field', 'value_field'],
}
const COLUMNS = ['_id_', '_num_', '_status_']

/** One write that can be undone: what it replaced, in the order in which it did. */
interface Change {
  readonly table: ModelTable
  readonly kind: 'insert' | 'update' | 'remove'
  readonly key: string
  readonly notes: readonly {
    readonly id: number
    readonly place: number
    readonly field: string
    readonly old: string
  }[]
}

export class UnknownFieldError extends Error {}

export class ModelTable {
  readonly name: string
  readonly keyField: string
  readonly fields: readonly string[]
  isWritten = false
  /** Inserted in this block, by the key under which they were. */
  readonly added = new Map<string, ModelRow[]>()
  /** The block's version of committed rows: one for each id. */
  readonly changed = new Map<number, ModelRow>()
  readonly #updated = new Map<string, Set<number>>()
  readonly #block: ModelBlock

  constructor(block: ModelBlock, init: Pick<ModelTable, 'name' | 'keyField' | 'fields'>) {
    this.#block = block
    this.name = init.name
    this.keyField = init.keyField
    this.fields = init.fields
  }

  select(key: string, condition: ModelCondition): ModelRow[] {
    condition.equal(this.keyField, key)
    const found: ModelRow[] = []
    const seen = new Set<number>()
    for (const row of this.#block.committed.rows.get(this.name)?.get(key) ?? []) {
      if (!condition.holds(row)) continue
      const changed = this.changed.get(row.id)
      if (changed === undefined) {
        found.push({ ...newRow(), ...row, fields: new Map(row.fields) })
        continue
      }
      seen.add(row.id)
      if (condition.holds(changed)) found.push(changed)
    }
    for (const id of [...(this.#updated.get(key) ?? [])].toSorted((a, b) => a - b)) {
      const changed = this.changed.get(id)
      if (!seen.has(id) && changed !== undefined && condition.holds(changed)) found.push(changed)
    }
    for (const [place, row] of (this.added.get(key) ?? []).entries()) {
      if (!condition.holds(row)) continue
      row.place = place
      found.push(row)
    }
    return condition.cut(found)
  }

  insert(key: string, row: ModelRow): number {
    this.#checkFields(row)
    row.fields.set(this.keyField, key)
    row.insertions += 1
    const rows = this.added.get(key) ?? []
    this.added.set(key, [...rows, row])
    this.#write('insert', key, [{ id: 0, place: rows.length, field: '', old: '' }])
    return 1
  }

  update(key: string, values: ModelRow, condition: ModelCondition): number {
    this.#checkFields(values)
    const notes: Change['notes'][number][] = []
    const rows = this.select(key, condition)
    for (const row of rows) {
      if (row.id !== 0 && !this.changed.has(row.id)) {
        this.changed.set(row.id, row)
        this.#updated.set(key, new Set([...(this.#updated.get(key) ?? []), row.id]))
      }
      for (const [field, value] of fieldsOf(values)) {
        if (field === '_id_' || field === this.keyField) continue
        notes.push({ id: row.id, place: row.place, field, old: row.fields.get(field) ?? '' })
        row.fields.set(field, value)
      }
    }
    this.#write('update', key, notes)
    return rows.length
  }

  remove(key: string, condition: ModelCondition): number {
    const rows = this.select(key, condition)
    for (const row of rows) {
      row.isRemoved = true
      if (row.id !== 0 && !this.changed.has(row.id)) this.changed.set(row.id, row)
    }
    const notes = rows.map(({ id, place }) => ({ id, place, field: '', old: '' }))
    this.#write('remove', key, notes)
    return rows.length
  }

  undo({ kind, key, notes }: Change): void {
    for (const { id, place, field, old } of notes) {
      const row = id === 0 ? this.added.get(key)?.[place] : this.changed.get(id)
      if (row === undefined) continue
      if (kind === 'insert') row.isUndone = true
      if (kind === 'update') row.fields.set(field, old)
      if (kind === 'remove') row.isRemoved = false
    }
  }

  /** What is hashed, in its order: changed rows, then new ones. */
  writtenRows(): { readonly changed: ModelRow[]; readonly added: ModelRow[] } {
    const cells = [...this.added.values()].map((rows) => rows.filter((row) => !row.isUndone))
    const added = cells.flat()
    if (isByChance(this, cells)) this.#block.isByChance = true
    return {
      changed: [...this.changed.values()]
        .filter((row) => !row.isUndone)
        .toSorted((a, b) => compareRows(this, a, b)),
      added: sortLikeReference(added, (a, b) => compareRows(this, a, b)),
    }
  }

  #write(kind: Change['kind'], key: string, notes: Change['notes']): void {
    this.isWritten = true
    this.#block.changes.push({ table: this, kind, key, notes })
  }

  #checkFields(row: ModelRow): void {
    const known = new Set([this.keyField, ...this.fields, ...COLUMNS])
    if ([...row.fields.keys()].some((field) => !known.has(field))) throw new UnknownFieldError()
  }
}

export function fieldsOf(row: Pick<CommittedRow, 'fields'>): [string, string][] {
  return [...row.fields].toSorted(([a], [b]) => compareText(a, b))
}

/** Bytes of names and values. */
export function sizeOf(rows: readonly Pick<ModelRow, 'fields'>[]): number {
  const texts = rows.flatMap((row) => [...row.fields].flat())
  return texts.reduce((sum, text) => sum + text.length, 0)
}

type Keyed = Pick<ModelTable, 'keyField'>

function compareRows({ keyField }: Keyed, a: CommittedRow, b: CommittedRow): number {
  const [left, right] = [fieldsOf(a), fieldsOf(b)]
  const pairs = left.flatMap(([name, value], index) => {
    const [otherName = '', otherValue = ''] = right[index] ?? []
    return [compareText(name, otherName), compareText(value, otherValue)]
  })
  const byKey = compareText(a.fields.get(keyField) ?? '', b.fields.get(keyField) ?? '')
  return [a.id - b.id, byKey, left.length - right.length, ...pairs].find((one) => one !== 0) ?? 0
}

/** Where a sort in one go keeps what is equal in its order. */
const STRETCH = 16

/**
 * Whether the reference leaves it to its threads in which order new rows come out: rows that compare as equal although
 * they are not alike, from several lists.
 */
function isByChance(table: Keyed, cells: readonly (readonly ModelRow[])[]): boolean {
  const rows = cells.flatMap((cell, index) => cell.map((row) => ({ row, index })))
  const filled = new Set(rows.map(({ index }) => index)).size
  if (filled < 2) return false
  return rows.some(({ row, index }) =>
    rows.some((other) => {
      const isTie = other.row !== row && compareRows(table, row, other.row) === 0
      if (!isTie || (rows.length <= STRETCH && other.index === index)) return false
      const isAlike = other.row.isRemoved === row.isRemoved
      return !isAlike || row.insertions > 1 || other.row.insertions > 1
    }),
  )
}

function hasTies(
  rows: readonly CommittedRow[],
  compare: (a: CommittedRow, b: CommittedRow) => number,
): boolean {
  return rows.some((a) => rows.some((b) => a.isRemoved !== b.isRemoved && compare(a, b) === 0))
}

export class ModelBlock {
  readonly committed: Committed
  readonly changes: Change[] = []
  /** What the reference makes of the block hangs on the timing of its threads. */
  isByChance = false
  readonly #tables = new Map<string, ModelTable>()

  constructor(committed: Committed) {
    this.committed = committed
  }

  open(name: string): ModelTable | undefined {
    const open = this.#tables.get(name)
    if (open !== undefined) return open
    if (name === CATALOGUE.name) return this.#add(CATALOGUE)
    const [row] = this.#catalogue().select(name, new ModelCondition())
    if (row === undefined) return undefined
    const fields = (row.fields.get('value_field') ?? '').split(',')
    return this.#add({ name, keyField: row.fields.get('key_field') ?? '', fields })
  }

  /** Whether there was none of that name. */
  create(name: string, keyField: string, valueFields: string): boolean {
    const catalogue = this.#catalogue()
    if (catalogue.select(name, new ModelCondition()).length > 0) return false
    const row = newRow()
    row.fields.set('key_field', keyField).set('value_field', valueFields)
    row.fields.set('table_name', name)
    catalogue.insert(name, row)
    this.open(name)
    return true
  }

  undoTo(mark: number): void {
    for (const change of this.changes.splice(mark).toReversed()) change.table.undo(change)
  }

  /** The bytes that are hashed for each table. */
  rowBytes(): Map<string, string> {
    const written = this.#byName().filter((table) => table.isWritten)
    return new Map(
      written.map((table) => {
        const { changed, added } = table.writtenRows()
        return [table.name, [...changed, ...added].map(bytesOf).join('')]
      }),
    )
  }

  /** The next state; `undefined` where it ends a node of the reference. */
  commit(): Committed | undefined {
    let { lastId } = this.committed
    const tables = this.#byName().map((table) => ({ table, written: table.writtenRows() }))
    // One id for each place: a row that stands in several keeps the last.
    for (const { written } of tables) for (const row of written.added) row.id = ++lastId
    const rows = new Map(this.committed.rows)
    for (const { table, written } of tables) {
      const { changed, added } = written
      const keys = new Map(rows.get(table.name))
      for (const row of changed) {
        const key = row.fields.get(table.keyField) ?? ''
        const stored = keys.get(key) ?? []
        const first = stored.findIndex(({ id }) => id === row.id)
        const before = stored[first]
        if (before === undefined) return undefined
        const fields = new Map([...before.fields, ...row.fields])
        keys.set(key, stored.with(first, { id: row.id, isRemoved: row.isRemoved, fields }))
      }
      for (const key of new Set(added.map(({ fields }) => fields.get(table.keyField) ?? ''))) {
        const fresh = added.filter(({ fields }) => fields.get(table.keyField) === key)
        const copies = fresh.map(({ id, isRemoved, fields }) => ({
          id,
          isRemoved,
          fields: new Map(fields),
        }))
        const compare = (a: CommittedRow, b: CommittedRow): number => compareRows(table, a, b)
        const all = [...(keys.get(key) ?? []), ...copies]
        if (all.length > STRETCH && copies.length > 1 && hasTies(all, compare))
          this.isByChance = true
        keys.set(key, sortLikeReference(sortLikeReference(all, compare), compare))
      }
      rows.set(table.name, keys)
    }
    return { rows, lastId }
  }

  #catalogue(): ModelTable {
    return this.#tables.get(CATALOGUE.name) ?? this.#add(CATALOGUE)
  }

  #add(init: Pick<ModelTable, 'name' | 'keyField' | 'fields'>): ModelTable {
    const table = new ModelTable(this, init)
    this.#tables.set(init.name, table)
    return table
  }

  #byName(): ModelTable[] {
    return [...this.#tables.values()].toSorted((a, b) => compareText(a.name, b.name))
  }
}

function bytesOf(row: ModelRow): string {
  const hashed = fieldsOf(row).filter(([name]) => !/^_|_$|^$/.test(name))
  return hashed.flat().join('') + (row.isRemoved ? '\u0001' : '\0')
}
