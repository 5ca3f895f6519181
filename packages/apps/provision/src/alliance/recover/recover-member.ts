/**
 * Brings an organisation back from its recovery file and its backups, after any loss.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, relative, resolve } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { type NodeFolder, readableKey } from '@bcos-ts/node/internal'
import {
  type BackupChoice,
  dataKeyIn,
  isJournalLost,
  isNodeKey,
  type LostFile,
  nodeKeysIn,
  openBackup,
  type OpenBackup,
  restoreFiles,
  restoreOperations,
  saveOwnersKeys,
  textIn,
  withAccessPolicyFor,
} from '@bcos-ts/recovery/internal'
import {
  CONFIRM_GUARDS,
  doubtsAboutGuards,
  hasLinkAccount,
  LINK_ADVICE,
  MEMBER_FOLDER,
  memberPath,
  UsageError,
} from '@bcos-ts/shell/internal'
import { type OrganisationParts, startOrganisation } from '../create/create-organisation.ts'
import { decryptNodeKey, keyCopyFile } from '../keys/key-copy.ts'
import { nameNextKey, restoreNodeKey, stopNodeAndAgent } from '../keys/next-node.ts'
import { rootFileOf } from '../keys/root-key.ts'
import { FOLDER_DEFAULT, isOrganisation } from '../settings.ts'
import { openNodeData } from './backups.ts'
import { configToRestore, planEncryption } from './encryption.ts'
import { recoverFromMember } from './from-other-member.ts'
import { storedGroups } from './held-votes.ts'
import { findLosses, type Losses, unfinishedFileOf } from './losses.ts'
import { type BlockChoice, findLostData, restoreData } from './lost-data.ts'
import { moveFolder, placeAfter } from './place.ts'
import { resumeNode, untilFetched } from './recover-organisation.ts'

const CHANNEL_WARNING =
  'Warning: this member has channels to other chains. Unless another node has the blocks after the backup, tokens that have crossed since then are lost or exist twice. The channel then stops, and "bcos-ts doctor" says how to correct it.'

/** The options of `bcos-ts recover`. */
export interface RecoverMemberRequest extends BackupChoice, BlockChoice {
  /**
   * The organisation's folder.
   * @default the current folder if it is an organisation, and otherwise the name that the folder had
   */
  readonly folder?: string | undefined
  /** The address of a member to ask, instead of the addresses saved in the folder and the backup. */
  readonly from?: string | undefined
  readonly host?: string | undefined
  readonly ports?: string | undefined
  readonly nodeKey?: string | undefined
  readonly keyManager?: string | undefined
  /** Accepts plain keys from a backup that is older than the encryption of the member. */
  readonly plainKeys?: boolean | undefined
  /** Confirms that every member has lost its machine, so the recovery may continue although none answers. */
  readonly allLost?: boolean | undefined
  /**
   * A new folder into which only the member's account keys and other keys are extracted. Nothing else is restored or
   * started.
   */
  readonly keysTo?: string | undefined
}

/** What a recovery needs from its caller. `onReport` receives each line of the report for the user. */
export interface RecoverMemberParts extends OrganisationParts {
  readonly onReport: (line: string) => void
}

interface Run extends RecoverMemberParts {
  readonly request: RecoverMemberRequest
  readonly folder: string
  readonly backup: OpenBackup
  readonly losses: Losses
}

/**
 * Restores a member from its backups, and starts it. Nothing is changed until the whole backup has been read and the
 * other members have been asked. Throws `RECOVERY_…`, `CLI_…` and `ALLIANCE_…`.
 */
export async function recoverMember(
  request: RecoverMemberRequest,
  parts: RecoverMemberParts,
): Promise<void> {
  const { clock, onProgress, onReport } = parts
  const chosen = await openBackup({ ...request, onProgress }, clock)
  const folder = request.folder ?? (await usualFolder(chosen))
  const backup = await withAccessPolicyFor(folder, chosen)
  for (const line of describeBackup(backup)) onReport(line)
  for (const doubt of backup.doubts ?? []) onReport(`Warning: ${doubt}.`)
  if (request.keysTo === undefined) return restoreMember(backup, { ...request, folder }, parts)
  for (const file of await saveOwnersKeys(request.keysTo, backup)) onReport(`Saved: ${file}`)
  return undefined
}

async function restoreMember(
  backup: OpenBackup,
  request: RecoverMemberRequest & { readonly folder: string },
  parts: RecoverMemberParts,
): Promise<void> {
  const { onReport } = parts
  const { folder } = request
  const losses = await findLosses(backup, request, parts)
  const run = { ...parts, request, folder, backup, losses }
  const isResumed = existsSync(unfinishedFileOf(folder))
  const isMoved = await restoreFolder(run)
  const data = await findLostData(run)
  const needsKey = losses.isMachineLost || losses.isNodeKeyLost || isResumed || data.hasLostVotes
  if (needsKey || isMoved || data.groups.length > 0) {
    if (data.hasLostVotes) assertMembersAnswer(run)
    await stopNode(run, needsKey)
    if (data.groups.length > 0) warnOfCrossings(run)
    await restoreData(run, data)
  } else if (hasAllFiles(run)) onReport(`Nothing is lost in ${folder}.`)
  await restoreOperations(run, folder, (await openNodeData(folder)).source)
  if (needsKey && !losses.isFormerMember) await restoreSeat(run, data.node)
  else startOrganisation(folder)
  removeFile(unfinishedFileOf(folder))
  await untilFetched(folder, storedGroups(folder), parts.onProgress)
  const { name } = losses.settings
  onReport(
    losses.isFormerMember
      ? `${name} runs in ${folder} as a former member, and only answers for the past. It has left, or its root key was replaced; then a later recovery file exists.`
      : `${name} runs in ${folder}, and its backups continue.`,
  )
  const doubts = doubtsAboutGuards(folder)
  if (doubts.length > 0)
    onReport(
      `Its service pays nothing yet, because its users, API tokens and approval rules may not be the newest: ${doubts.join('; ')}. ${CONFIRM_GUARDS}.`,
    )
}

/**
 * Warns if the member has channels or links. Money that was sent to another chain or group stays there, even though the
 * blocks that sent it are lost here.
 */
function warnOfCrossings({ folder, onReport }: Run): void {
  if (existsSync(memberPath(folder, 'relaySettings'))) onReport(CHANNEL_WARNING)
  if (hasLinkAccount(folder))
    onReport(`Warning: this member has links between groups. ${LINK_ADVICE}`)
}

const hasAllFiles = ({ losses, backup, folder }: Run): boolean =>
  losses.files.length === 0 && backup.replacesGuards !== true && !isJournalLost(backup, folder)

/** Stops the node and the agent. If the node is to get a new key, also waits until the other members see it offline. */
async function stopNode({ folder, losses }: Run, needsKey: boolean): Promise<void> {
  if (needsKey) replaceFile(unfinishedFileOf(folder), '')
  await stopNodeAndAgent(folder)
  if (needsKey) await losses.members?.untilOffline()
}

function describeBackup({ index, keys, damaged, replacesGuards }: OpenBackup): readonly string[] {
  const state = damaged.length === 0 ? 'intact' : 'damaged'
  return [
    `Backup ${index.number} of ${keys.file.name}, made ${new Date(index.timeMs).toISOString()}, is ${state}.`,
    ...damaged.map((what) => `Damaged, and left out: ${what}`),
    ...(replacesGuards === true
      ? [
          'The users, API tokens and approval rules of the folder may be old, so they come from the backups.',
        ]
      : []),
  ]
}

async function usualFolder(backup: OpenBackup): Promise<string> {
  if (isOrganisation('.')) return '.'
  const { folderName = FOLDER_DEFAULT }: { readonly folderName?: string } = JSON.parse(
    (await textIn(backup, MEMBER_FOLDER.backupSettings.path)) ?? '{}',
  )
  return basename(folderName)
}

/**
 * Throws if there are other members and none answered. Only they know whether the old node is still running, and which
 * key it has.
 */
function assertMembersAnswer({ losses, request }: Run): void {
  const { members, asked, config, isFormerMember } = losses
  // A backup can lack the addresses of the members. A second entry in the node's allow list then shows that other
  // members exist.
  const isAlone = asked.length === 0 && (losses.knowsMembers || !/^\s*cal\.1\s*=/m.test(config))
  if (members !== undefined || isFormerMember || isAlone || request.allLost === true) return
  const reason =
    asked.length === 0
      ? 'the backup has no address of another member'
      : `no member answers at ${asked.join(', ')}`
  throw new RefusedError(
    `${reason}, so the node could vote twice. Try again, or name the present address of a member with --from. Add --all-lost only if every member has lost its machine`,
  )
}

/**
 * Validates the remaining options, and then restores the member's files. Resolves with whether the node is on a new
 * machine.
 */
async function restoreFolder(run: Run): Promise<boolean> {
  const { request, folder, backup, losses, onReport } = run
  const { isMachineLost, settings, files } = losses
  const isMoved = isMachineLost || existsSync(unfinishedFileOf(folder))
  if (isMoved) assertMembersAnswer(run)
  if (!isMoved && (request.host ?? request.ports) !== undefined)
    throw new UsageError(
      '--host and --ports',
      `they are for a new folder, and ${folder} exists; use "bcos-ts alliance move"`,
    )
  const inHardware = backup.index.files
    .filter((entry) => entry.isInHardware)
    .map(({ path }) => path)
  if (isMachineLost && request.nodeKey === undefined && inHardware.some((path) => isNodeKey(path)))
    throw new UsageError(
      '--node-key',
      'the node key was in an HSM, and is in no backup; name a new key in an HSM, or the word "file"',
    )
  const place = isMoved ? await placeAfter(settings, request) : undefined
  const config = await configToRestore(run)
  const encrypt = await planEncryption({
    folder,
    config,
    dataKey: await dataKeyIn(backup),
    keyManager: request.keyManager,
  })
  for (const line of describeLosses(folder, losses)) onReport(line)
  for (const path of inHardware)
    onReport(`Not in the backup: the key of ${path}, which is in an HSM.`)
  await restoreFiles(folder, backup, files, {
    marker: isMachineLost ? unfinishedFileOf(folder) : undefined,
    config,
  })
  useKeyCopy(run)
  if (place !== undefined) moveFolder(folder, place, run.command)
  const note = await encrypt()
  if (note !== undefined) onReport(note)
  return isMoved
}

/**
 * Restores a lost node key from its encrypted copy. The key file in the backup may be damaged too, because some damage
 * shows only when the key is used.
 */
function useKeyCopy({ folder, losses }: Run): void {
  if (losses.isMachineLost || !losses.isNodeKeyLost) return
  const file = keyCopyFile(folder)
  const keys = existsSync(file)
    ? decryptNodeKey(readFileSync(file, 'utf8').trim(), losses.root.keys)
    : undefined
  if (keys !== undefined) restoreNodeKey(folder, keys)
}

const shown = (file: string): string => (file.startsWith(resolve()) ? relative('.', file) : file)

function describeLosses(
  folder: string,
  { isMachineLost, isNodeKeyLost, files, settings }: Losses,
): readonly string[] {
  const isElsewhere = ({ entry, file }: LostFile): boolean => resolve(folder, entry.path) !== file
  const keys = files.flatMap((one) => {
    const kind = kindOf(one.entry, settings)
    if (kind === undefined) return []
    const from = isElsewhere(one) ? ` (it was ${one.entry.path})` : ''
    return [
      `${isMachineLost ? 'Restored' : 'Lost and restored'}: ${kind} ${shown(one.file)}${from}`,
    ]
  })
  const others = files.filter(
    ({ entry }) =>
      kindOf(entry, settings) === undefined &&
      !isNodeKey(entry.path) &&
      !entry.path.endsWith('.pub'),
  )
  if (isMachineLost)
    return [
      'Lost: the whole machine.',
      ...keys,
      `Restored: ${others.length} files with settings, certificates and tokens`,
    ]
  return [
    ...(isNodeKeyLost ? ['Lost: the node key.'] : []),
    ...keys,
    ...others.map(({ file }) => `Lost and restored: ${shown(file)}`),
  ]
}

function kindOf(
  { path, login }: LostFile['entry'],
  settings: Losses['settings'],
): string | undefined {
  if (login !== undefined) return login === 'users' ? 'the users' : undefined
  if (path === rootFileOf('.', settings, 'key')) return 'the root key'
  if (/0x[0-9a-f]{40}\.(?:pem|p12)$/.test(path)) return 'the account'
  return /^(?:keys|\.\.)?\//.test(path) && !path.endsWith('.pub') ? 'the key' : undefined
}

/**
 * Gives the node a new key and its roles back. The old key is not reused, because it may be stolen and its votes may be
 * lost.
 */
async function restoreSeat(run: Run, node: NodeFolder): Promise<void> {
  const { request, folder, backup, losses, onReport } = run
  const { members, root, isMachineLost } = losses
  const knownKeys = (await nodeKeysIn(backup)).flatMap((text) => keyIn(text, node))
  if (request.nodeKey !== undefined) nameNextKey(folder, request.nodeKey)
  const isMoved = isMachineLost || (request.host ?? request.ports) !== undefined
  const old =
    members === undefined
      ? keyIn(node.files.node.key, node)[0]
      : await recoverFromMember({ folder, root, from: members.from, knownKeys, isMoved }, run)
  const obstacle = await resumeNode({ folder, old, isMoved }, run)
  onReport(
    obstacle === undefined
      ? 'The node has a new key and its roles. The old key is revoked.'
      : `The node runs again, but with its old key: ${obstacle}.`,
  )
}

/** Opens a node key from the backup. Returns an empty list if it cannot be opened here, such as a key in a lost HSM. */
function keyIn(text: string, { encryption }: NodeFolder): readonly EcKeyPair[] {
  try {
    return [openPrivateKey(readableKey(text, 'the backup', encryption?.files))]
  } catch (error) {
    if (!isBcosError(error)) throw error
    return []
  }
}
