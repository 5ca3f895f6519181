/**
 * The method `findTableRows`, which only this implementation has. The node tests the rows of a key against the SDK's comparisons, such as a
 * range of values, so that the client downloads only the matching rows.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { isBcosError, textToUtf8, utf8ToText } from '@bcos-ts/common'
import { userTable } from '@bcos-ts/protocol/internal'
import {
  type Comparison,
  isOrdinaryField,
  OPERATIONS,
  rowTest,
} from '@bcos-ts/protocol/internal/conditions'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import { memberGroupOf, type Method } from '../method.ts'
import { implement } from './added.ts'
import { rowView } from './tables.ts'

const ROWS_MAX = 2000
const ANSWER_LENGTH_MAX = 4_194_304
/** Maximum number of characters of a search. Each row is compared with all of them. */
const SEARCH_LENGTH_MAX = 4096
/** Number of characters that are compared without a pause. Consensus shares this thread. */
const WORK_AT_ONCE = 500_000

type RowSearch = Omit<declared.Shaped<typeof declared.ROW_SEARCH>, 'comparisons'> & {
  readonly comparisons: readonly Comparison[]
}

function isRowSearch(given: JsonObject): given is JsonObject & RowSearch {
  const { comparisons } = given
  return (
    declared.hasShape(given, declared.ROW_SEARCH) &&
    Array.isArray(comparisons) &&
    comparisons.every(({ operation }) => OPERATIONS.includes(operation))
  )
}

export const findTableRows: Method = implement(
  declared.findTableRows,
  (call, [groupId, name, key, search]) => {
    const group = memberGroupOf(call, groupId)
    if (!isRowSearch(search)) throw new RpcError('RPC_INVALID_PARAMS')
    const { length } = JSON.stringify(search)
    if (length > SEARCH_LENGTH_MAX) return null
    const storedKey = utf8ToText(key)
    const rows = group.rowsOfKey?.(userTable(utf8ToText(name), call.rules), storedKey)
    return rows === undefined ? null : findRows(rows, storedKey, search, length)
  },
)

async function findRows(
  rows: readonly StoredRow[],
  key: string,
  { keyField, comparisons, isWrite, count }: RowSearch,
  workOfRow: number,
): Promise<declared.ResultOf<typeof declared.findTableRows>> {
  const test = rowTest(comparisons, isWrite)
  const storedNames = new Map(comparisons.map(({ field }) => [field, utf8ToText(field)]))
  // An update can change the key field of a row. A table then no longer finds that row under this key, so it is skipped here too.
  const keyName = isOrdinaryField(keyField) ? utf8ToText(keyField) : undefined
  const found: Record<string, string>[] = []
  let [work, length] = [0, 0]
  for (const row of rows) {
    if (found.length >= (count ?? Infinity)) break
    if ((work += workOfRow) > WORK_AT_ONCE) work = await setImmediate(0)
    const { fields, isRemoved } = row
    if (isRemoved || (keyName !== undefined && fields.get(keyName) !== key)) continue
    const verdict = verdictOf(test, (field) => {
      const value = fields.get(storedNames.get(field)!)
      work += value?.length ?? 0
      return value && textToUtf8(value)
    })
    if (verdict === false) continue
    for (const value of fields.values()) length += value.length
    if (found.push(rowView(row)) > ROWS_MAX || length > ANSWER_LENGTH_MAX) return null
    if (verdict === 'misread') break
  }
  return found
}

/**
 * Whether a row matches, or `misread` when a comparison is invalid for its values. The client tests a misread row again, and so gets the
 * error with its explanation.
 */
function verdictOf(
  test: ReturnType<typeof rowTest>,
  valueOf: (field: string) => string | undefined,
): boolean | 'misread' {
  try {
    return test(valueOf)
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_CONDITION')) return 'misread'
    throw error
  }
}
