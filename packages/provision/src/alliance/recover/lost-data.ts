/**
 * Decides where the lost data of each group come from, and restores those of the backup.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { historyOf } from '@bcos-ts/chain-data'
import { isBcosError } from '@bcos-ts/common'
import type { NodeFolder, StoredGroup } from '@bcos-ts/node'
import { findLostDocuments, lossOfBlocks, restoreDocuments } from '@bcos-ts/recovery'
import {
  lastBlockOf,
  restoreLedger,
  restoreLostIndex,
  type Restoring,
} from '@bcos-ts/recovery/internal'
import { filesOf } from '../settings.ts'
import type { MembersAnswer } from './ask-members.ts'
import { openNodeData } from './backups.ts'
import { hasVotes } from './held-votes.ts'

/** Where the blocks of the groups that other members run come from. By default, from the backup if a member confirms it. */
export interface BlockChoice {
  /** From the backup, also if no member confirms it or it lacks the history of state. */
  readonly blocksFromBackup?: boolean | undefined
  /** From the other members. The node executes all of them. */
  readonly blocksFromMembers?: boolean | undefined
}

interface Witnesses extends Pick<MembersAnswer, 'blockHashes'> {
  readonly found: { readonly shared: readonly number[] }
}

interface Run extends Restoring {
  readonly request: BlockChoice
  readonly folder: string
  readonly losses: {
    readonly isMachineLost: boolean
    readonly settings: { readonly isGuomi: boolean }
    readonly members: Witnesses | undefined
  }
}

interface LostGroup {
  readonly group: StoredGroup
  readonly blocks: 'intact' | 'restoreOrFetch' | 'restore'
}

interface LostData {
  readonly node: NodeFolder
  /** The groups that have lost blocks or documents. */
  readonly groups: readonly LostGroup[]
  readonly hasLostVotes: boolean
}

export async function findLostData(run: Run): Promise<LostData> {
  const { folder, backup, losses, request, onProgress } = run
  onProgress('checking blocks and documents')
  const { node, source } = await openNodeData(folder)
  const shared = losses.members?.found.shared ?? []
  const groups: LostGroup[] = []
  for (const groupId of node.registry.ids()) {
    const [group, isShared] = [node.group(groupId), shared.includes(groupId)]
    const loss = await lossOfBlocks(backup, source, group, isShared)
    const blocks = remedyFor(loss, group, isShared && request.blocksFromBackup !== true)
    if (
      blocks !== 'intact' ||
      losses.isMachineLost ||
      (await findLostDocuments(backup, group)).size > 0
    )
      groups.push({ group, blocks })
  }
  // A database server loses the votes with the blocks. Votes in the folder are then from before a move.
  const hasLostVotes = groups.some(
    ({ group, blocks }) =>
      blocks !== 'intact' &&
      (group.storage.remote !== undefined || !hasVotes(folder, group.genesis.groupId)),
  )
  return { node, groups, hasLostVotes }
}

function remedyFor(
  loss: Awaited<ReturnType<typeof lossOfBlocks>>,
  { dataFolder }: StoredGroup,
  mayFetch: boolean,
): LostGroup['blocks'] {
  if (loss === undefined || (mayFetch && loss === 'behind')) return 'intact'
  const isEmpty = loss === 'missing' && !existsSync(historyOf(dataFolder))
  return mayFetch && isEmpty ? 'restoreOrFetch' : 'restore'
}

/** The node must be stopped. */
export async function restoreData(run: Run, { groups }: LostData): Promise<void> {
  const { backup, onProgress, onReport } = run
  for (const { group, blocks } of groups) {
    const name = `group ${group.genesis.groupId}`
    onProgress(`restoring ${name}`)
    if (blocks === 'intact') await restoreLostIndex(run, group)
    else {
      const result = await restoreOrExplain(run, group, blocks === 'restoreOrFetch')
      onReport(
        'height' in result
          ? `Lost and restored: the data of ${name}, up to block ${result.height}`
          : `Lost: the data of ${name}. The node fetches its blocks from the other members and executes them, because ${result.reason}.`,
      )
    }
    const count = await restoreDocuments(backup, group)
    if (count > 0)
      onReport(`Lost and restored: ${count} ${count === 1 ? 'document' : 'documents'} of ${name}`)
  }
}

async function restoreOrExplain(
  run: Run,
  group: StoredGroup,
  canFetch: boolean,
): Promise<{ readonly height: number } | { readonly reason: string }> {
  const reason = await objectionTo(run, group.genesis.groupId, canFetch)
  if (reason !== undefined) return { reason }
  const file = run.losses.settings.isGuomi ? 'gmnode.nodeid' : 'node.nodeid'
  const self = readFileSync(join(filesOf(run.folder).conf, file), 'utf8').trim()
  try {
    const height = await restoreLedger(run, group, { self, canFetch })
    return height === undefined
      ? { reason: 'the backup lacks its history of state or its index' }
      : { height }
  } catch (error) {
    // A database server may have a part of the rows by now, which only another restore replaces.
    if (!canFetch || !isBcosError(error) || group.storage.remote !== undefined) throw error
    return { reason: `those of the backup cannot be used (${error.message})` }
  }
}

/** The hash of the last block covers all earlier ones. A member that denies it falsely only makes the recovery slower. */
async function objectionTo(
  { backup, losses, request }: Run,
  groupId: number,
  canFetch: boolean,
): Promise<string | undefined> {
  const last = lastBlockOf(backup, groupId)
  if (last === undefined || (canFetch && last.height === 0)) return 'the backup has none'
  if (!canFetch) return undefined
  if (request.blocksFromMembers === true) return '--blocks-from-members asks for that'
  const answers = (await losses.members?.blockHashes(groupId, last.height)) ?? []
  const other = answers.find(({ hash }) => hash !== last.hash)
  if (other !== undefined)
    return `the member at ${other.from} has another block ${last.height} than the backup`
  return answers.length === 0 ? `no member confirms block ${last.height} of the backup` : undefined
}
