/**
 * Checks the arguments of the methods of a table, which a program in JavaScript can pass in any form.
 * @module
 */
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Condition, Entry } from '@bcos-ts/protocol/ports'
import { CellEntry, CommittedEntry } from './cell-entry.ts'
import { TableCondition } from './condition.ts'
import type { NewTable, WriteOptions } from './editable-tables.ts'
import { ProgramEntry } from './program-entry.ts'
import { Row } from './row.ts'

export function asRow(entry: Entry): Row {
  if (entry instanceof Row) return entry
  if (entry instanceof CellEntry || entry instanceof CommittedEntry) return entry.asRow()
  if (entry instanceof ProgramEntry) return entry.asRow()
  throw new InvalidArgumentError('an entry', 'must come from newEntry or select')
}

export function asCondition(condition: Condition | undefined): TableCondition | undefined {
  if (condition === undefined || condition instanceof TableCondition) return condition
  throw new InvalidArgumentError('a condition', 'must come from newCondition')
}

/**
 * Throws unless the options of a write have the right form. Any other form would be read as a write to all rows of the key, without a check
 * of permissions.
 */
export function assertWriteOptions(write: WriteOptions, surplus: unknown): void {
  if (isWriteOptions(write) && surplus === undefined) return
  throw new InvalidArgumentError(
    'the last argument of update or remove',
    'must have the form { condition, writer }',
  )
}

function isWriteOptions(write: unknown): boolean {
  if (typeof write !== 'object' || write === null) return false
  if (write instanceof TableCondition || write instanceof ProgramEntry) return false
  if (Symbol.iterator in write || 'then' in write) return false
  for (const name in write) if (name !== 'condition' && name !== 'writer') return false
  return true
}

/** Throws for a writer inside the definition of a table. It would be ignored, and the table created without a check of permissions. */
export function assertNoWriterIn(definition: NewTable): void {
  if (!('writer' in definition || 'origin' in definition)) return
  throw new InvalidArgumentError('the writer of create', 'must be the second argument')
}
