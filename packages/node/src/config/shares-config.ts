import type { TxPoolInit } from '@bcos-ts/ledger/internal'
import type { IniFile } from '@bcos-ts/protocol/internal/ini'
import type { StorageConfig } from './storage-config.ts'

const MEGABYTE = 1024 * 1024

/** Section `[shares]` of `group.N.ini`; `false` when they are switched off. */
export type SharesConfig = NonNullable<TxPoolInit['shares']> | false

export function readShares(ini: IniFile, { database }: StorageConfig): SharesConfig {
  // The default time for creating a table is longer with an SQL server, which creates a real table for each contract.
  const tableMs = database === undefined || database.system === 'mongodb' ? 1 : 15
  const shares = {
    blockMs: ini.integer('shares.block_time', 500, { min: 10, max: 2000 }),
    transactionMs: ini.integer('shares.transaction_time', 0, { min: 0, max: 2000 }),
    tableMs: ini.integer('shares.table_time', tableMs, { min: 0, max: 100 }),
    executesFirst: ini.oneOf('shares.execute_first', 'auto', ['auto', 'always', 'never'] as const),
    pauseMs: 1000 * ini.integer('shares.pause', 5, { min: 0, max: 3600 }),
    bytesMax: MEGABYTE * ini.integer('shares.memory_limit', 128, { min: 1, max: MEGABYTE }),
  }
  return ini.boolean('shares.enable', true) && shares
}
