import { type ByteText, compareText } from '@bcos-ts/common/internal'
import { sortLikeReference } from './reference-sort.ts'

/** The properties that determine the order of rows. */
export interface Sortable {
  /** The id of the row; 0 for a new row. A row that was selected in this block and inserted again keeps its old id at first. */
  readonly id: number
  readonly key: ByteText
  /** The fields in ascending order of their names. */
  readonly fields: readonly (readonly [name: string, value: ByteText])[]
}

/** Order of rows in the state hash and in storage: by id, key, number of fields, and then field by field. */
function compareRows(a: Sortable, b: Sortable): number {
  return (
    a.id - b.id ||
    compareText(a.key, b.key) ||
    a.fields.length - b.fields.length ||
    compareFields(a.fields, b.fields)
  )
}

function compareFields(a: Sortable['fields'], b: Sortable['fields']): number {
  for (const [index, [name, value]] of a.entries()) {
    const [otherName = '', otherValue = ''] = b[index] ?? []
    const difference = compareText(name, otherName) || compareText(value, otherValue)
    if (difference !== 0) return difference
  }
  return 0
}

/** Sorts rows. Equal ones have the same order as in C++ nodes. */
export function inOrder<T>(rows: readonly T[], describe: (row: T) => Sortable): T[] {
  const described = rows.map((row) => ({ row, ...describe(row) }))
  return sortLikeReference(described, compareRows).map(({ row }) => row)
}
