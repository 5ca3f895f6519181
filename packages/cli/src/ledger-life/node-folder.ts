import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  type BackupFile,
  backupsIn,
  defaultComponents,
  type FileGroupRegistry,
  type GroupSettings,
  groupRegistryOf,
  readNodeFiles,
  seriesOf,
  type UnlockedFiles,
  unlockFiles,
} from '@bcos-ts/node'
import { ProbeFailedError, wholeNumber } from '@bcos-ts/shell'

/** The files of a node, its groups, and what is needed to read its data. */
export interface NodeFolder extends UnlockedFiles {
  readonly suite: CryptoSuite
  readonly registry: FileGroupRegistry
}

/** Throws `CLI_PROBE_FAILED` for a folder without a node, and the errors of its files and its key manager. */
export async function openNodeFolder(folder: string): Promise<NodeFolder> {
  const file = join(folder, 'config.ini')
  if (!existsSync(file)) {
    throw new ProbeFailedError(`there is no ${file}: name the folder of a node`)
  }
  const stored = readNodeFiles(file)
  const { suites } = await defaultComponents()
  const suite = stored.config.chain.isGuomi ? suites.guomi : suites.standard
  const unlocked = await unlockFiles(stored, suite, { waitMs: 0 })
  return { ...unlocked, suite, registry: groupRegistryOf(stored) }
}

/**
 * The group of the option `--group`, or all groups of a node. Throws `CLI_PROBE_FAILED` for a group in a database
 * server, whose data the commands for files cannot read.
 */
export function groupsOnDisk(
  registry: FileGroupRegistry,
  option: string | undefined,
): readonly GroupSettings[] {
  const ids = option === undefined ? registry.ids() : [wholeNumber('--group', option)]
  if (ids.length === 0) throw new ProbeFailedError('the node has no group')
  return ids.map((groupId) => {
    const settings = registry.read(groupId)
    if (settings.config.storage.database === undefined) return settings
    throw new ProbeFailedError(
      `group ${groupId} is stored in a database server: use the backups and exports of the server`,
    )
  })
}

/** The backups that contain a group up to a block, by default the latest one. Throws `CLI_PROBE_FAILED` without any. */
export function backupSeries(
  folder: string,
  groupId: number,
  height?: number,
): readonly [BackupFile, ...BackupFile[]] {
  const [first, ...later] = seriesOf(backupsIn(folder, groupId), height)
  if (first === undefined) throw new ProbeFailedError(`${folder} has no backup of group ${groupId}`)
  return [first, ...later]
}
