import { isBcosError } from '@bcos-ts/common'
import { assertCondition, OPERATIONS } from '@bcos-ts/protocol/internal/conditions'
import type { TableCondition, TableDescription } from '@bcos-ts/sdk'
import { SqlMeaningError } from '../errors.ts'
import type { Condition } from './statement.ts'

/** Conditions of a table: the key, and limits for other fields. */
export interface KeyedCondition {
  readonly key: string
  readonly where: TableCondition
}

/**
 * Converts conditions for a table. Throws `CONSOLE_SQL_MEANING` for those that the table would misread. `Tables` could not
 * tell, because its form has room for only one comparison of each kind.
 */
export function conditionOf(
  table: string,
  { keyField, valueFields }: TableDescription,
  conditions: readonly Condition[],
): KeyedCondition {
  const ofKey = conditions.filter(({ field }) => field === keyField)
  const [key] = ofKey
  if (key?.comparison !== 'eq' || ofKey.length > 1) {
    throw new SqlMeaningError(table, `the conditions need ${keyField} = VALUE once: it is the key`)
  }
  const sent = OPERATIONS.flatMap((operation) =>
    conditions
      .filter(({ field, comparison }) => field !== keyField && comparison === operation)
      .map(({ field, value }) => ({ field, operation, value })),
  )
  try {
    assertCondition(sent, { keyField, valueFields, key: key.value })
  } catch (error) {
    throw refusalOf(table, error)
  }
  const where = new Map<string, TableCondition[string]>()
  for (const { field, operation, value } of sent)
    where.set(field, { ...where.get(field), [operation]: value })
  return { key: key.value, where: Object.fromEntries(where) }
}

/** A refused condition as an error of the console. Other errors stay as they are. */
export function refusalOf(table: string, error: unknown): unknown {
  return isBcosError(error, 'PROTOCOL_INVALID_CONDITION')
    ? new SqlMeaningError(table, error.message)
    : error
}
