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
  typedName,
} from '@bcos-ts/alliance'
import { checkInvitation } from '@bcos-ts/alliance/agent'
import type { TrusteeChoice, TrusteeOffer } from '@bcos-ts/alliance/internal'
import { readTrusteeOffer } from '@bcos-ts/alliance/internal/agent'
import { type Clock, isBcosError, systemTimers } from '@bcos-ts/common'
import type { BackupRequest } from '@bcos-ts/recovery'
import { OutputExistsError, UsageError } from '@bcos-ts/shell'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { startScript } from '../../add-node/join-groups.ts'
import type { PlannedFile } from '../../build-chain/planned-file.ts'
import { writeChain } from '../../build-chain/write-chain.ts'
import { closePorts } from '../close-ports.ts'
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

/** A new organisation. Without host and ports, the address of this machine and free ports are used. */
export interface OrganisationRequest extends Pick<
  AllianceSettings,
  'name' | 'isGuomi' | 'origin' | 'protection' | 'trustee'
> {
  readonly folder: string
  /** Such as "Bank of China". */
  readonly displayName?: string | undefined
  /** Addresses of keys in PKCS#11 tokens. Default: new files. */
  readonly organisationKey?: string | undefined
  readonly nodeKey?: string | undefined
  readonly host: string | undefined
  readonly ports: string | undefined
  /** With it, the organisation gets a recovery file, and its keys are backed up before it starts. */
  readonly backups?: BackupRequest | undefined
  /** Whether its node serves only clients that log in. @default false */
  readonly hasClosedPorts?: boolean | undefined
}

/** What the creation of an organisation needs from its caller. */
export interface OrganisationParts {
  /** The words that run `bcos-ts`, for the scripts. */
  readonly command: readonly string[]
  readonly clock: Clock
  readonly onProgress: (text: string) => void
  /** Called with the recovery file and its generated passphrase, which is stored nowhere. */
  readonly onBackups?: (started: BackupsStarted) => void
  /** Asks a candidate for its trustee, in place of that of the request. If it throws, nothing is created. */
  readonly chooseTrustee?: (offer: TrusteeOffer) => Promise<TrusteeChoice | undefined>
}

/**
 * Creates the folder, and starts node and agent. Throws `CLI_USAGE`, `CLI_OUTPUT_EXISTS`, file errors, or
 * `CLI_NODE_NOT_ADDED` when a process does not start.
 */
export async function createOrganisation(
  request: OrganisationRequest,
  parts: OrganisationParts,
): Promise<AllianceSettings> {
  const { command, clock, onProgress, onBackups } = parts
  const { folder, name, isGuomi, origin, protection } = request
  const displayName = typedName(request.displayName ?? '') || undefined
  assertNew({ ...request, displayName })
  const settings = {
    name,
    displayName,
    ...(await placeOnThisMachine(request)),
    isGuomi,
    origin,
    protection,
  }
  const startBackups = request.backups && (await prepareBackups(folder, settings, request.backups))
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
  await writeChain({ files }, folder)
  if (trustee !== undefined) saveTrusteeChoice(folder, trustee)
  if (request.hasClosedPorts === true) closePorts(folder)
  await issueNodeCertificates(folder, { isGuomi, nowMs })
  const started = await startBackups?.(clock).catch((error: unknown) => {
    // No key has been used yet.
    rmSync(folder, { recursive: true, force: true })
    throw error
  })
  if (started !== undefined) onBackups?.(started)
  onProgress('starting the node and the agent')
  startOrganisation(folder)
  return settings
}

function assertNew({ folder, name, displayName, origin }: OrganisationRequest): void {
  if (!isName(name)) throw new UsageError(name, `${NAME_RULE}. A display name may contain spaces`)
  if (displayName !== undefined && !isDisplayName(displayName))
    throw new UsageError('--display-name', DISPLAY_NAME_RULE)
  if (origin.kind === 'founder' && !isTitle(origin.title))
    throw new UsageError('--title', TITLE_RULE)
  if (existsSync(folder)) throw new OutputExistsError(folder, '--folder')
}

/** Checks the invitation of a candidate, and resolves with the trustee that it chooses. */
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

/** Throws `CLI_USAGE`. */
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

/** A node that is slow to start is running at the second attempt. A web console that fails must not end a recovery, so the doctor reports that. */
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

/** Whether the organisation in this folder was created with this invitation, so that its request can continue. */
export function hasAskedWith(folder: string, text: string): boolean {
  if (!existsSync(filesOf(folder).settings)) return false
  const { origin } = readSettings(folder)
  return origin.kind === 'candidate' && origin.invitation === text
}

/** Waits until the members have decided. A refused organisation leaves nothing behind. */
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
