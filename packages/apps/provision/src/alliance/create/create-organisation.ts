/**
 * Creates the folder of an organisation, starts its node and its agent, and follows their progress.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import {
  type AllianceView,
  decodeInvitation,
  DISPLAY_NAME_RULE,
  InvitationError,
  isDisplayName,
  isHost,
  isName,
  isTitle,
  NAME_RULE,
  TITLE_RULE,
  type TrusteeChoice,
  type TrusteeOffer,
  typedName,
} from '@bcos-ts/alliance/internal'
import { checkInvitation, readTrusteeOffer } from '@bcos-ts/alliance/internal/agent'
import { startScript } from '@bcos-ts/chain-builder/internal'
import type { PlannedFile } from '@bcos-ts/chain-builder/internal/scripts'
import { type Clock, isBcosError, systemTimers } from '@bcos-ts/common'
import type { BackupRequest } from '@bcos-ts/recovery/internal'
import { MEMBER_FOLDER, OutputExistsError, UsageError } from '@bcos-ts/shell/internal'
import { closePorts } from '../close-ports.ts'
import { writeMember } from '../encrypt/write-member.ts'
import { followAgent } from '../follow-agent.ts'
import { issueNodeCertificates } from '../keys/node-certificates.ts'
import { nodeCredentials } from '../keys/node-credentials.ts'
import { openTokenKeys } from '../keys/token-keys.ts'
import { localAddresses, publicAddress } from '../own-address.ts'
import { type BackupsStarted, prepareBackups } from '../recover/backups.ts'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'
import { saveTrusteeChoice } from '../trustee-choice.ts'
import { choosePorts, parseAlliancePorts } from './choose-ports.ts'
import { planOrganisation, textOf } from './plan-organisation.ts'

/** The options for a new organisation. Without `host` and `ports`, this machine's address and free ports are used. */
export interface OrganisationRequest extends Pick<
  AllianceSettings,
  'name' | 'isGuomi' | 'origin' | 'protection' | 'trustee'
> {
  readonly folder: string
  /** The name that people see, such as "Bank of China". */
  readonly displayName?: string | undefined
  /**
   * The PKCS#11 addresses of the root key (and, in `nodeKey`, the node key) in an HSM. By default, new key files are
   * created.
   */
  readonly organisationKey?: string | undefined
  readonly nodeKey?: string | undefined
  readonly host: string | undefined
  readonly ports: string | undefined
  /**
   * Where to keep backups. The organisation gets a recovery file, and its keys are backed up before it starts. With `false`, it has no
   * backups, and its keys are lost with this machine.
   */
  readonly backups: BackupRequest | false
  /** `HOST:PORT` of a key manager. With it, the folder is encrypted before any key is written. */
  readonly keyManager?: string | undefined
  /** Whether the organisation's node serves only authenticated clients. @default true */
  readonly hasClosedPorts?: boolean | undefined
}

/** What the creation of an organisation needs from its caller. */
export interface OrganisationParts {
  /** The program and arguments with which the generated scripts call `bcos-ts`. */
  readonly command: readonly string[]
  readonly clock: Clock
  readonly onProgress: (text: string) => void
  /** Called with the recovery file and its generated passphrase, which is stored nowhere. */
  readonly onBackups?: (started: BackupsStarted) => void
  /**
   * Asks a candidate to choose its trustee, overriding `trustee` of the request. If this throws, nothing is created.
   */
  readonly chooseTrustee?: (offer: TrusteeOffer) => Promise<TrusteeChoice | undefined>
}

/**
 * Creates an organisation's folder, and starts its node and agent. A founder's alliance is closed unless `protection`
 * says otherwise. Throws `CLI_USAGE`, `CLI_OUTPUT_EXISTS`, file
 * errors, or `CLI_NODE_NOT_ADDED` if a process does not start.
 */
export async function createOrganisation(
  request: OrganisationRequest,
  parts: OrganisationParts,
): Promise<AllianceSettings> {
  const { command, clock, onProgress, onBackups } = parts
  const { folder, name, isGuomi, origin } = request
  const protection = request.protection ?? (origin.kind === 'founder' ? 'closed' : undefined)
  const displayName = displayNameOf(request)
  assertNewOrganisation(request)
  const backups = backupsOf(request)
  const settings = {
    name,
    displayName,
    ...(await placeOnThisMachine(request)),
    isGuomi,
    origin,
    protection,
  }
  const startBackups = backups && (await prepareBackups(folder, settings, backups))
  onProgress('creating keys and certificates')
  const nowMs = clock.nowMs()
  const files = await planOrganisation({
    settings,
    command,
    nowMs,
    ...openTokenKeys(request, settings),
  })
  const trustee =
    origin.kind === 'founder'
      ? request.trustee
      : await askInviter({ ...settings, ...origin, trustee: request.trustee }, files, parts)
  await writeMember(files, folder, { isGuomi, keyManager: request.keyManager })
  if (trustee !== undefined) saveTrusteeChoice(folder, trustee)
  if (request.hasClosedPorts !== false) closePorts(folder)
  await issueNodeCertificates(folder, { isGuomi, nowMs })
  const started = await startBackups?.(clock).catch((error: unknown) => {
    // The first backup failed. Removing the folder is safe, because none of its keys has been used yet.
    rmSync(folder, { recursive: true, force: true })
    throw error
  })
  if (started !== undefined) onBackups?.(started)
  onProgress('starting the node and the agent')
  startOrganisation(folder)
  return settings
}

const displayNameOf = ({
  displayName = '',
}: Pick<OrganisationRequest, 'displayName'>): string | undefined =>
  typedName(displayName) || undefined

/** The backups of a request; `undefined` only if it declines them. A program without types may have left them out. */
function backupsOf({ backups }: OrganisationRequest): BackupRequest | undefined {
  if (backups === false) return undefined
  if (backups) return backups
  throw new UsageError(
    'backups',
    'without them, the keys of a member are lost with its machine; pass { destination }, or false to do without',
  )
}

/** Throws `CLI_USAGE` for an invalid name or title, and `CLI_OUTPUT_EXISTS` if the folder exists. */
export function assertNewOrganisation(
  request: Pick<OrganisationRequest, 'folder' | 'name' | 'displayName' | 'origin'>,
): void {
  const { folder, name, origin } = request
  const displayName = displayNameOf(request)
  if (!isName(name)) throw new UsageError(name, `${NAME_RULE}. A display name may contain spaces`)
  if (displayName !== undefined && !isDisplayName(displayName))
    throw new UsageError('--display-name', DISPLAY_NAME_RULE)
  if (origin.kind === 'founder' && !isTitle(origin.title))
    throw new UsageError('--title', TITLE_RULE)
  if (existsSync(folder)) throw new OutputExistsError(folder, '--folder')
}

/**
 * Checks a candidate's invitation with the member that issued it. Resolves with the trustee that the candidate chooses.
 */
async function askInviter(
  settings: AllianceSettings & { readonly invitation: string },
  files: readonly PlannedFile[],
  { clock, onProgress, chooseTrustee }: OrganisationParts,
): Promise<TrusteeChoice | undefined> {
  onProgress('connecting to the member')
  const credentials = nodeCredentials(
    (file) => contentOf(files, `${MEMBER_FOLDER.conf.path}/${file}`),
    settings,
  )
  const init = {
    invitation: decodeInvitation(settings.invitation),
    credentials,
    timers: systemTimers,
  }
  if (chooseTrustee !== undefined) return chooseTrustee(await readTrusteeOffer(init, clock.nowMs()))
  await checkInvitation(init)
  return settings.trustee
}

/** Chooses the host and ports of a node on this machine, filling in those that `request` omits. Throws `CLI_USAGE`. */
export async function placeOnThisMachine(
  request: Partial<Pick<OrganisationRequest, 'host' | 'ports'>>,
): Promise<Pick<AllianceSettings, 'host' | 'isLocalHost' | 'ports'>> {
  const host = request.host ?? publicAddress()
  if (host === undefined) {
    throw new UsageError('--host', 'this machine has no network address; name one')
  }
  if (!isHost(host)) throw new UsageError('--host', `"${host}" is not a host name or IP address`)
  const { ports: given } = request
  const ports = given === undefined ? await choosePorts(host) : parseAlliancePorts(given)
  const isLocalHost = localAddresses().includes(host)
  return { host, isLocalHost, ports }
}

export function contentOf(files: readonly PlannedFile[], path: string): string {
  return textOf(files.find((file) => file.path === path)?.content ?? '')
}

/**
 * Runs `start_all.sh`. If that fails, starts only the node and the agent, which also gives a slow node a second chance.
 * A web console that fails to start must not abort a recovery, so it is left for the doctor to report.
 */
export function startOrganisation(folder: string): void {
  const script = filesOf(folder).startAll
  try {
    startScript(script)
  } catch (error) {
    if (!isBcosError(error)) throw error
    for (const part of [MEMBER_FOLDER.node, MEMBER_FOLDER.agent])
      startScript(join(folder, part.path, 'start.sh'))
  }
}

/**
 * Whether the organisation in `folder` was created with the invitation `text`, so that its request to join can be
 * resumed.
 */
export function hasAskedWith(folder: string, text: string): boolean {
  if (!existsSync(filesOf(folder).settings)) return false
  const { origin } = readSettings(folder)
  return origin.kind === 'candidate' && origin.invitation === text
}

/**
 * Waits until the members have decided on the candidate's request to join. If they decline, stops the candidate,
 * removes its folder, and throws.
 */
export async function followRequest(
  folder: string,
  report?: (view: AllianceView) => void,
): Promise<AllianceView> {
  const view = await followAgent(folder, isDecided, report)
  if (view.phase === 'member') return view
  if (view.phase !== 'declined') {
    throw new InvitationError('this organisation has used it, and is no longer a member')
  }
  removeOrganisation(folder)
  throw new InvitationError(withoutPrefix(view.problem ?? 'the members have declined it'))
}

function isDecided({ phase }: AllianceView): boolean {
  return phase !== 'asking' && phase !== 'joining'
}

function withoutPrefix(problem: string): string {
  return problem.replace(/^[^:]*(?:cannot be used|does not accept this|do not join): /, '')
}

/** Stops node and agent, and removes the folder. */
function removeOrganisation(folder: string): void {
  spawnSync('sh', [filesOf(folder).stopAll])
  rmSync(folder, { recursive: true, force: true })
}
