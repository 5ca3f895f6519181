import { rowsOfSeries, WITHOUT_BLOCKS } from '@bcos-ts/chain-data/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { NodeFolder } from '@bcos-ts/node/internal'
import {
  DEFAULT_RULES,
  type GenesisParameters,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { type BackupHeader, decodeBackup } from '@bcos-ts/storage-crud/backup'
import { backupSeries, groupsFor, openNode } from './node-folder.ts'
import { openBackup } from './open-backup.ts'

/** All rows of a group after one block. */
export interface GroupRows {
  readonly groupId: number
  readonly genesis: GenesisParameters
  readonly header: BackupHeader
  readonly rows: AsyncIterable<RowsOfKey>
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly node: NodeFolder
}

/** The rows of a group of a node, or those of its backups if `backups` is given. */
export async function openRows(
  feature: 'verify' | 'export',
  folder: string,
  { group, backups }: { readonly group: string; readonly backups?: string },
): Promise<GroupRows> {
  const node = await openNode(folder)
  const [settings] = groupsFor(feature, node, group)
  const { groupId, rules = DEFAULT_RULES } = settings!.genesis
  const terms = { groupId, genesis: settings!.genesis, suite: node.suite, rules, node }
  const cipher = node.encryption?.entries
  if (backups === undefined) {
    const bytes = await openBackup(node, groupId, feature === 'export' ? WITHOUT_BLOCKS : -1)
    return { ...(await decodeBackup(bytes, folder, cipher)), ...terms }
  }
  const series = backupSeries(backups, groupId)
  const { header } = series.at(-1) ?? series[0]
  return { header, rows: rowsOfSeries(series, cipher), ...terms }
}
