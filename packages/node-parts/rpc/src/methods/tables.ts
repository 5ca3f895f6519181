import { type ByteText, textToUtf8, utf8ToText } from '@bcos-ts/common'
import { SystemTableName, userTable } from '@bcos-ts/protocol/internal'
import { tableOwnerKey } from '@bcos-ts/protocol/internal/groups'
/**
 * Lists the tables of applications and their rows. Only in this implementation; contracts find rows only by their key.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { memberGroupOf, type Method } from '../method.ts'
import { implement } from './added.ts'

const COUNT_MAX = 1000
/** Maximum number of keys that one request reads. Keys of removed rows count too, because they take time. */
const KEYS_MAX = 20_000
const POSITION = /^(\d{1,9}):(.*)$/s

export const getTables: Method = implement(
  declared.getTables,
  async (call, [groupId, after, count]) => {
    const prefix = userTable('', call.rules)
    const from = prefix + utf8ToText(after)
    const group = memberGroupOf(call, groupId)
    const keys = group.rowsOf?.(SystemTableName.tables, from)
    if (keys === undefined) return null
    const tables: NonNullable<declared.ResultOf<typeof declared.getTables>>['tables'][number][] = []
    const countMax = pageSize(count)
    for await (const { key, rows } of keys) {
      if (!key.startsWith(prefix)) break
      const fields = rows.findLast(({ isRemoved }) => !isRemoved)?.fields
      if (fields === undefined || key === from) continue
      if (tables.length === countMax) return { tables, next: tables.at(-1)?.name ?? null }
      const owner = group.chain.systemConfig(tableOwnerKey(key))?.value
      tables.push({
        name: textToUtf8(key.slice(prefix.length)),
        keyField: textToUtf8(fields.get('key_field') ?? ''),
        valueFields: textToUtf8(fields.get('value_field') ?? '')
          .split(',')
          .map((name) => name.trim()),
        ...(owner !== undefined && { owner: `0x${owner}` }),
      })
    }
    return { tables, next: null }
  },
)

export const getTableRows: Method = implement(
  declared.getTableRows,
  async (call, [groupId, name, position, count]) => {
    const [, skipped = '0', key = ''] = POSITION.exec(position) ?? []
    const table = userTable(utf8ToText(name), call.rules)
    const keys = memberGroupOf(call, groupId).rowsOf?.(table, key)
    return keys === undefined
      ? null
      : readPage(keys, { key, skipped: Number(skipped), countMax: pageSize(count) })
  },
)

function pageSize(count: number): number {
  return Math.min(Math.max(count, 1), COUNT_MAX)
}

interface PageStart {
  readonly key: ByteText
  /** Rows of this key that were on earlier pages. */
  readonly skipped: number
  readonly countMax: number
}

async function readPage(
  keys: AsyncIterable<RowsOfKey>,
  { key: first, skipped, countMax }: PageStart,
): Promise<declared.ResultOf<typeof declared.getTableRows>> {
  const rows: Record<string, string>[] = []
  let keysRead = 0
  for await (const { key, rows: all } of keys) {
    const start = key === first ? skipped : 0
    const left = all.filter(({ isRemoved }) => !isRemoved).slice(start)
    const taken = left.slice(0, countMax - rows.length)
    rows.push(...taken.map(rowView))
    keysRead += 1
    if (taken.length < left.length || keysRead === KEYS_MAX) {
      return { rows, next: `${start + taken.length}:${key}` }
    }
  }
  return { rows, next: null }
}

export function rowView({ fields }: StoredRow): Record<string, string> {
  return Object.fromEntries(
    [...fields].map(([name, value]) => [textToUtf8(name), textToUtf8(value)]),
  )
}
