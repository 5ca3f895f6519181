import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type BackupFile, backupsIn, seriesOf } from '@bcos-ts/chain-data/internal'
import { viewRunningNode } from '@bcos-ts/doctor/internal'
import {
  type Feature,
  isAssignedAway,
  type NodeFolder,
  openNodeFolder,
  readNodeFiles,
  type StoredGroup,
} from '@bcos-ts/node/internal'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import { ProbeFailedError, type Terminal, wholeNumber } from '@bcos-ts/shell/internal'

/** Opens the node in a folder. Throws `CLI_PROBE_FAILED` for a folder without a node, and the errors of its files and its key manager. */
export async function openNode(folder: string): Promise<NodeFolder> {
  return openNodeFolder(configOf(folder))
}

/** Reads the files of the node in a folder, without opening its keys and its data. */
export const openNodeFiles = (folder: string): NodeFolder['files'] =>
  readNodeFiles(configOf(folder))

/** The process of a node; `undefined` when it is stopped. Throws `CLI_PROBE_FAILED` for one that does not answer. */
export const runningNodeOf = (files: NodeFolder['files']): ReturnType<typeof viewRunningNode> =>
  viewRunningNode(files, { mustAnswerInMs: 30_000 })

function configOf(folder: string): string {
  const file = join(nodeFolderOf(folder), 'config.ini')
  if (existsSync(file)) return file
  throw new ProbeFailedError(`there is no ${file}: name the folder of a node or of an organisation`)
}

const elsewhere = (groupId: number): string =>
  `group ${groupId} is assigned to another node of this organisation; use the folder of that node`

/** The groups of a node, without those whose data here are out of date because another node executes them. */
export function executedGroupIds(
  node: NodeFolder,
  terminal?: Pick<Terminal, 'say'>,
): readonly number[] {
  const all = node.registry.ids()
  const away = all.filter((groupId) => isAssignedAway(node, groupId))
  for (const groupId of away) terminal?.say(`Left out: ${elsewhere(groupId)}.`)
  return all.filter((groupId) => !away.includes(groupId))
}

/** The group of the option `--group`, or all groups of a node. Throws when one of them does not allow the feature. */
export function groupsFor(
  feature: Feature,
  node: NodeFolder,
  option: string | undefined,
  terminal?: Pick<Terminal, 'say'>,
): readonly StoredGroup[] {
  const ids =
    option === undefined ? executedGroupIds(node, terminal) : [wholeNumber('--group', option)]
  const away = ids.find((groupId) => isAssignedAway(node, groupId))
  if (away !== undefined) throw new ProbeFailedError(elsewhere(away))
  if (ids.length === 0) throw new ProbeFailedError('the node has no group')
  return ids.map((groupId) => node.group(groupId, feature))
}

/**
 * Throws `CLI_PROBE_FAILED` if the group is on a database server and the node of this folder is running it. The node itself is asked,
 * because its lease locks only the database that it has opened, and the configuration may name another database by now.
 */
export async function assertNotServed(node: NodeFolder, group: StoredGroup): Promise<void> {
  const { groupId } = group.genesis
  const running = group.storage.remote === undefined ? undefined : await runningNodeOf(node.files)
  if ((await running?.ask('getBlockNumber', [groupId]))?.result === undefined) return
  throw new ProbeFailedError(`group ${groupId} is running; stop the node first`)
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
