/**
 * Entries and conditions of CRUD in their JSON form (protocol/system-contracts §3).
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { ResultCode } from '@bcos-ts/protocol/internal'
import type { Condition, Entry } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { membersOf, readJson, textOf } from '../json/read.ts'
import { parseSigned } from '../numbers.ts'

/** Reads an entry from the JSON `{ field: value, … }`. Returns `undefined` for invalid JSON. */
export function readEntry(
  { tables, noteCppCrash }: NativeFrame,
  text: ByteText,
): Entry | undefined {
  const json = readJson(text)
  if (json === undefined) return undefined
  const entry = tables.newEntry()
  for (const [field, value] of membersOf(json)) entry.set(field, textOf(value))
  if (entry.get('') !== undefined) noteCppCrash?.()
  return entry
}

type Bound = (condition: Condition, field: ByteText, value: ByteText) => void

const OPERATIONS: ReadonlyMap<
  ByteText,
  readonly [operation: 'EQ' | 'NE' | 'GT' | 'GE' | 'LT' | 'LE' | 'Limit', bound: Bound]
> = new Map([
  ['eq', ['EQ', (condition, field, value) => condition.eq(field, value)]],
  ['ne', ['NE', (condition, field, value) => condition.ne(field, value)]],
  ['gt', ['GT', (condition, field, value) => condition.gt(field, value)]],
  ['ge', ['GE', (condition, field, value) => condition.ge(field, value)]],
  ['lt', ['LT', (condition, field, value) => condition.lt(field, value)]],
  ['le', ['LE', (condition, field, value) => condition.le(field, value)]],
  // The field name of a limit is ignored.
  ['limit', ['Limit', (condition, _field, value) => setLimit(condition, value)]],
])

/** Sets the limit of a condition from the text `offset,count`. */
function setLimit(condition: Condition, text: ByteText): void {
  const [offset, count] = text.split(',').map((part) => parseSigned(part, 32))
  if (offset === undefined || count === undefined) refuse()
  condition.limit(Number(offset), Number(count))
}

/** Reads a condition from the JSON `{ field: { operation: value, … }, … }`, charged per operation. Returns an error code for other input. */
export function readCondition(
  { tables, gas, noteCppCrash }: NativeFrame,
  text: ByteText,
): Condition | number {
  const json = readJson(text)
  if (json === undefined) return ResultCode.invalidConditionJson
  const condition = tables.newCondition()
  for (const [field, operations] of membersOf(json)) {
    if (!isConditionField(field)) continue
    for (const [name, value] of membersOf(operations)) {
      const found = OPERATIONS.get(name)
      if (found === undefined) return ResultCode.undefinedConditionOperation
      const [operation, bound] = found
      if (operation === 'Limit' && !textOf(value).includes(',')) noteCppCrash?.()
      bound(condition, field, textOf(value))
      gas.charge(operation)
    }
  }
  return condition
}

/** Whether a condition may name this field. Conditions on the table's internal columns are ignored. */
function isConditionField(name: ByteText): boolean {
  return name !== '' && !name.startsWith('_') && !name.endsWith('_')
}
