/**
 * Decides where the lost data of each group come from, and restores those of the backup.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { historyOf } from '@bcos-ts/chain-data'
import { isBcosError } from '@bcos-ts/common'
import type { NodeFolder, StoredGroup } from '@bcos-ts/node'
import {
  chainSourceOf,
  findLostDocuments,
  lossOfBlocks,
  openStoredChain,
  restoreDocuments,
} from '@bcos-ts/recovery'
import {
  beginRestore,
  endRestore,
  isRestoreUnfinished,
  lastBlockOf,
  restoreLedger,
  restoreLostIndex,
  type Restoring,
  resumeLedger,
} from '@bcos-ts/recovery/internal'
import { filesOf } from '../settings.ts'
import type { BlockOfMember, MembersAnswer, Membership } from './ask-members.ts'
import { openNodeData } from './backups.ts'
import { hasVotes, sealerFilesOf } from './held-votes.ts'

/** Where the blocks of the groups that other members run come from. By default, from the backup if a member confirms it. */
export interface BlockChoice {
  /** From the backup, also if no member confirms it or it lacks the history of state. */
  readonly blocksFromBackup?: boolean | undefined
  /** From the other members. The node executes all of them. */
  readonly blocksFromMembers?: boolean | undefined
}

interface Witnesses extends Pick<MembersAnswer, 'blockHashes'> {
  readonly found: Pick<Membership, 'shared' | 'continuing' | 'sealedAlone'>
}

interface Run extends Restoring {
  readonly request: BlockChoice & { readonly allLost?: boolean | undefined }
  readonly folder: string
  readonly losses: {
    readonly isMachineLost: boolean
    readonly isFormerMember: boolean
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
    const needsBackup =
      request.blocksFromBackup === true || (loss === 'behind' && prefersBackup(run, groupId))
    const blocks = remedyFor(loss, group, isShared && !needsBackup)
    if (
      blocks !== 'intact' ||
      losses.isMachineLost ||
      isRestoreUnfinished(group) ||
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
export async function restoreData(run: Run, { node, groups }: LostData): Promise<void> {
  const { backup, onProgress, onReport } = run
  for (const { group, blocks } of groups) {
    const { groupId } = group.genesis
    const name = `group ${groupId}`
    onProgress(`restoring ${name}`)
    if (blocks === 'intact' && !isRestoreUnfinished(group)) await restoreLostIndex(run, group)
    else await restoreAndHold(run, node, { group, blocks })
    if (sealerFilesOf(run.folder, groupId).reportedHeight() !== undefined)
      onReport(`The node seals ${name} again after it has fetched the blocks of the other members.`)
    const count = await restoreDocuments(backup, group)
    if (count > 0)
      onReport(`Lost and restored: ${count} ${count === 1 ? 'document' : 'documents'} of ${name}`)
  }
}

function ownNodeId({ folder, losses }: Run): string {
  const file = losses.settings.isGuomi ? 'gmnode.nodeid' : 'node.nodeid'
  return readFileSync(join(filesOf(folder).conf, file), 'utf8').trim()
}

interface Roles {
  readonly sealers: readonly string[]
  readonly observers?: readonly string[]
}

async function storedRoles(node: NodeFolder, groupId: number): Promise<Roles> {
  const { openChain, stop } = await openStoredChain(node, groupId)
  try {
    return openChain().membership()
  } finally {
    await stop()
  }
}

/** What the stored blocks show while no member answers. */
const unanswered = (groupId: number, observers: readonly string[]): Witnesses['found'] => ({
  continuing: [],
  sealedAlone: [],
  shared: observers.length > 0 ? [groupId] : [],
})

const answersAbout = async (
  { losses }: Run,
  groupId: number,
  block: number,
): Promise<readonly BlockOfMember[]> => (await losses.members?.blockHashes(groupId, block)) ?? []

/**
 * A node that seals alone, today or at the block from which it starts, could replace later blocks before it has heard of them.
 * So it waits for the other members, also if none of them answers now. Returns whether it is such a node.
 */
function holdIfAlone(
  run: Run,
  groupId: number,
  answers: readonly BlockOfMember[],
  { sealers, observers = [] }: Roles,
): boolean {
  const {
    continuing,
    sealedAlone = [],
    shared,
  } = run.losses.members?.found ?? unanswered(groupId, observers)
  // In a group that continues without it, the node waits for a new key.
  if (continuing.includes(groupId) || run.losses.isFormerMember) return false
  if (!sealedAlone.includes(groupId) && sealers.join() !== ownNodeId(run)) return false
  const reported = Math.max(0, ...answers.map(({ height }) => height))
  if (
    reported > 0 ||
    (shared.includes(groupId) && answers.length === 0 && run.request.allLost !== true)
  )
    sealerFilesOf(run.folder, groupId).beginRecovery(reported)
  return true
}

async function restoreAndHold(
  run: Run,
  node: NodeFolder,
  { group, blocks }: LostGroup,
): Promise<void> {
  const { groupId } = group.genesis
  const last = lastBlockOf(run.backup, groupId)
  const answers = await answersAbout(run, groupId, last?.height ?? 0)
  // A member that is behind the backup answers only about an earlier block.
  const heights = [...answers, ...(await answersAbout(run, groupId, 0))]
  beginRestore(group)
  // A reboot can start the node before this command is repeated.
  holdIfAlone(run, groupId, heights, group.genesis)
  // The blocks of an interrupted restore stay, because the node may have added to them.
  if (blocks === 'intact') await resumeLedger(run, group, chainSourceOf(node, undefined))
  const isConfirmed = answers.length > 0 && answers.every(({ hash }) => hash === last?.hash)
  const canFetch = blocks === 'restoreOrFetch' && (isConfirmed || !prefersBackup(run, groupId))
  const hasBlocks =
    blocks === 'intact' ? last !== undefined : await restoreOrFetch(run, group, answers, canFetch)
  if (hasBlocks && !holdIfAlone(run, groupId, heights, await storedRoles(node, groupId)))
    sealerFilesOf(run.folder, groupId).endRecovery()
  endRestore(group)
}

/** The only sealer commits without the other members, so its backup may have blocks that none of them has. */
const prefersBackup = ({ losses, request }: Run, groupId: number): boolean =>
  request.blocksFromMembers !== true &&
  losses.members?.found.sealedAlone?.includes(groupId) === true

/** Resolves with whether it has restored the blocks. */
async function restoreOrFetch(
  run: Run,
  group: StoredGroup,
  answers: readonly BlockOfMember[],
  canFetch: boolean,
): Promise<boolean> {
  const { groupId } = group.genesis
  const leaveToNode = (reason: string): false => {
    run.onReport(
      `Lost: the data of group ${groupId}. The node fetches its blocks from the other members and executes them, because ${reason}.`,
    )
    return false
  }
  const last = lastBlockOf(run.backup, groupId)
  if (last === undefined) return leaveToNode('the backup has none')
  const objection = canFetch ? objectionTo(last, answers, run.request) : undefined
  if (objection !== undefined) return leaveToNode(objection)
  try {
    if ((await restoreLedger(run, group, { self: ownNodeId(run), canFetch })) === undefined)
      return leaveToNode('the backup lacks its history of state or its index')
  } catch (error) {
    // A database server may have a part of the rows by now, which only another restore replaces.
    if (!canFetch || !isBcosError(error) || group.storage.remote !== undefined) throw error
    return leaveToNode(`those of the backup cannot be used (${error.message})`)
  }
  run.onReport(`Lost and restored: the data of group ${groupId}, up to block ${last.height}`)
  return true
}

/** The hash of the last block covers all earlier ones. A member that denies it falsely only makes the recovery slower. */
function objectionTo(
  last: Pick<BlockOfMember, 'height' | 'hash'>,
  answers: readonly BlockOfMember[],
  { blocksFromMembers }: BlockChoice,
): string | undefined {
  if (blocksFromMembers === true) return '--blocks-from-members asks for that'
  if (last.height === 0) return 'the backup has none'
  const other = answers.find(({ hash }) => hash !== last.hash)
  if (other !== undefined)
    return `the member at ${other.from} has another block ${last.height} than the backup`
  return answers.length === 0 ? `no member confirms block ${last.height} of the backup` : undefined
}
