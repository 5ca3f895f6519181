import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StateTables } from '@bcos-ts/protocol/ports'

/** A system configuration value that applies to the block in execution (protocol/permissions §1). */
export function committedConfig(tables: StateTables, key: string): string | undefined {
  const rows = tables.committedRows(SystemTableName.config, key).filter((row) => !row.isRemoved)
  const [row] = rows
  if (row === undefined || rows.length !== 1) return undefined
  if (Number(row.fields.get('enable_num')) > tables.parentNumber) return undefined
  return row.fields.get('value')
}
