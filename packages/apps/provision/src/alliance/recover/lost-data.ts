/**
 * Decides for each group whether its lost blocks are restored from the backup or fetched from other members, and
 * restores those that come from the backup.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { historyOf } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import type { NodeFolder, StoredGroup } from '@bcos-ts/node/internal'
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

/**
 * Chooses the source of lost blocks in groups that other members also run. By default they come from the backup, if a
 * member confirms its last block.
 */
export interface BlockChoice {
  /** Restores blocks from the backup even if no member confirms it, or it lacks the state history. */
  readonly blocksFromBackup?: boolean | undefined
  /** Fetches the blocks from the other members instead. The node must then execute all of them again. */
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

/** Finds the groups whose blocks or documents the node of a member has lost. */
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
  // A database server stores the votes with the blocks, so both are lost together. Votes in the folder are then stale:
  // they date from before the move to the server.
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

/** Restores the lost blocks, indexes and documents that {@link findLostData} found. The node must be stopped. */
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

/** The fallback when no member answers: assume that other members run the group if it has observers. */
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
 * Puts the node on hold if it is the group's only sealer, now or at the block from which it restarts. Such a node could
 * otherwise overwrite later blocks before it learns of them. So it waits for the other members, even if none answers
 * now. Returns whether the node is the only sealer.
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
  // No such hold is needed in a group that continues without this node, where it waits for a new key instead.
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
  // Also ask about block 0, to learn the height of members that are behind the backup and so gave no answer above.
  const heights = [...answers, ...(await answersAbout(run, groupId, 0))]
  beginRestore(group)
  // Set the hold before restoring, because after an interruption a reboot could start the node.
  holdIfAlone(run, groupId, heights, group.genesis)
  // Resume an interrupted restore without replacing its blocks, because the node may have added new ones since.
  if (blocks === 'intact') await resumeLedger(run, group, chainSourceOf(node, undefined))
  const isConfirmed = answers.length > 0 && answers.every(({ hash }) => hash === last?.hash)
  const canFetch = blocks === 'restoreOrFetch' && (isConfirmed || !prefersBackup(run, groupId))
  const hasBlocks =
    blocks === 'intact' ? last !== undefined : await restoreOrFetch(run, group, answers, canFetch)
  if (hasBlocks && !holdIfAlone(run, groupId, heights, await storedRoles(node, groupId)))
    sealerFilesOf(run.folder, groupId).endRecovery()
  endRestore(group)
}

/**
 * Whether to prefer the backup because this node is the group's only sealer. Such a node commits without the other
 * members, so its backup may have blocks that they lack.
 */
const prefersBackup = ({ losses, request }: Run, groupId: number): boolean =>
  request.blocksFromMembers !== true &&
  losses.members?.found.sealedAlone?.includes(groupId) === true

/**
 * Restores a group's blocks from the backup, or leaves them for the node to fetch from other members. Resolves with
 * whether it restored them.
 */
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
    // Do not fall back to fetching with a database server: it may hold some rows now, which only a new restore
    // replaces.
    if (!canFetch || !isBcosError(error) || group.storage.remote !== undefined) throw error
    return leaveToNode(`those of the backup cannot be used (${error.message})`)
  }
  run.onReport(`Lost and restored: the data of group ${groupId}, up to block ${last.height}`)
  return true
}

/**
 * Returns the reason not to use the backup's blocks, or `undefined` if members confirm its last block, whose hash
 * covers all earlier ones. A member that lies about the hash only makes the recovery slower.
 */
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
