import { dirname, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import {
  type Approvals,
  decodeInvitation,
  InvitationError,
  invitePartner,
  invitePartners,
  isName,
  NAME_RULE,
  partnersOf,
  type TrusteeChoice,
  type TrusteeOffer,
} from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import type { OrganisationRequest } from '@bcos-ts/provision/internal'
import {
  type AllianceSettings,
  connectAgent,
  filesOf,
  FOLDER_DEFAULT,
  followAgent,
  readSettings,
  serviceInitOf,
} from '@bcos-ts/provision/internal/organisation'
import { EXIT_OK, parseCount, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { runInBackground } from '../background.ts'
import { MAIN_FILE } from '../main-file.ts'
import { stopSignal } from '../stop-signal.ts'
import {
  type BackupChoiceFlags,
  chooseBackups,
  withBackupChoice,
} from './alliance/backup-question.ts'
import {
  addBackups,
  type BackupFlags,
  backupRequestOf,
  continueBackups,
  printBackups,
  warnOfNoBackups,
} from './alliance/backups.ts'
import { addConsent, consentToNewKey } from './alliance/consent.ts'
import { addDecisions } from './alliance/decisions.ts'
import {
  afterNewRootKey,
  assertStaysEncrypted,
  type EncryptionFlags,
  TOKEN_OPTION,
} from './alliance/emergencies.ts'
import { chainIdOf, ETHEREUM_OPTION, type EthereumFlags } from './alliance/ethereum-option.ts'
import {
  type FormerFlags,
  type OpenedFile,
  openFoundFile,
  openNamedFile,
  type TriedFiles,
  withFormerFlags,
} from './alliance/former-file.ts'
import { addHistory } from './alliance/history.ts'
import {
  type FoundingFlags,
  foundingOf,
  INVITATION_HOURS,
  type KindFlags,
  partnerOf,
  printInvitation,
  withFoundingFlags,
} from './alliance/invitations.ts'
import {
  addNextKey,
  KEY_MANAGER_OPTION,
  NODE_KEY_OPTION,
  ORGANISATION_KEY_OPTION,
  PLAIN_KEYS_OPTION,
} from './alliance/key-options.ts'
import {
  addMemberCommands,
  type AllianceParts as Parts,
  FOLDER_OPTION,
  type FolderFlag,
} from './alliance/member-commands.ts'
import { requestReporter } from './alliance/print-view.ts'
import { addRecovery } from './alliance/recovery.ts'
import {
  assertSameTrustee,
  candidateTrustee,
  founderTrustee,
  type TrusteeFlags,
  withTrusteeFlags,
} from './alliance/trustee-question.ts'
import { warnOfFewSealers } from './alliance/warnings.ts'
import type { CommandContext } from './context.ts'
import { printLogger } from './print-logger.ts'

interface NetworkFlags extends FolderFlag, BackupChoiceFlags, TrusteeFlags {
  readonly displayName?: string
  readonly host?: string
  readonly ports?: string
  readonly organisationKey?: string
  readonly nodeKey?: string
}

type JoinFlags = NetworkFlags & FormerFlags & EncryptionFlags

interface CreateFlags extends NetworkFlags, EthereumFlags, FoundingFlags {
  readonly title: string
  readonly approvals: string
}

const DISPLAY_OPTION = [
  '--display-name <text>',
  'name that people see, such as "Bank of China"',
] as const
const HOST_OPTION = [
  '--host <address>',
  'address at which other members reach this machine (default: found automatically)',
] as const
const PORTS_OPTION = [
  '-p, --ports <p2p,channel,rpc,reception>',
  'ports (default: 30300,20200,8545,30400, or the next free ones)',
] as const
const LACKS_GROUP =
  'This alliance has no group for business yet. "alliance create --invite BANKS --regulator NAME" makes one with safe rules; so does "group create --business" later.'
const LACKS_KIND =
  'An observer receives every document of a group that it only observes. --participant, --regulator and --witness say what a member is in all groups.'
const HOURS_MAX = 8760
const MEMBERS_MAX = 1000

export function addAlliance({ program, ...context }: CommandContext): void {
  const alliance = program.command('alliance')
  const parts: Parts = { ...context, alliance }
  addCreate(parts)
  addInvite(parts)
  addWithdraw(parts)
  addJoin(parts, context.action)
  addDecisions(parts)
  addHistory(parts)
  addMemberCommands(parts)
  addBackups(parts)
  addConsent(parts)
  addRecovery(parts)
  addNextKey(parts)
  addAgent(parts)
}

// Modules that create keys or run an agent are loaded when they are needed, so that short commands start quickly.

async function create(
  request: OrganisationRequest & Pick<BackupFlags, 'passphraseTo'>,
  { terminal, clock }: Pick<Parts, 'terminal' | 'clock'>,
  question: {
    readonly chooseTrustee?: (offer: TrusteeOffer) => Promise<TrusteeChoice | undefined>
  } = {},
): Promise<AllianceSettings> {
  const { createOrganisation } = await import('@bcos-ts/provision/internal')
  const command = [process.execPath, MAIN_FILE]
  const settings = await createOrganisation(request, {
    ...question,
    command,
    clock,
    onProgress: (text) => terminal.status(text),
    onBackups: (started) => printBackups(terminal, started, request.passphraseTo),
  })
  if (request.backups === false) warnOfNoBackups(terminal, request.folder)
  return settings
}

function addCreate({ alliance, ...parts }: Parts): void {
  const command = alliance
    .command('create')
    .description('create an alliance with this organisation as its first member')
    .argument('<organisation>', 'name of this organisation')
  withTrusteeFlags(withBackupChoice(withFoundingFlags(command)))
    .option('-t, --title <name>', 'name of the alliance', 'alliance')
    .option('-a, --approvals <majority|all|number>', 'votes that a new member needs', 'majority')
    .option('-g, --guomi', 'SM2, SM3 and SM4')
    .option(
      '--cpp-nodes',
      'protect groups only with the committee of 2.x, so that C++ nodes can take part',
    )
    .option(...ETHEREUM_OPTION)
    .option(...DISPLAY_OPTION)
    .option(...ORGANISATION_KEY_OPTION)
    .option(...NODE_KEY_OPTION)
    .option(...HOST_OPTION)
    .option(...PORTS_OPTION)
    .option(...FOLDER_OPTION)
    .action((name: string, flags: CreateFlags) => createAlliance(name, flags, parts))
}

/** The flags with the choice of backups. Names and folder are checked first, so that nobody answers the question in vain. */
async function completeFlags<TFlags extends NetworkFlags>(
  flags: TFlags,
  organisation: Pick<OrganisationRequest, 'name' | 'origin'>,
  terminal: Terminal,
): Promise<TFlags> {
  const { assertNewOrganisation } = await import('@bcos-ts/provision/internal')
  assertNewOrganisation({ ...flags, ...organisation })
  return chooseBackups(flags, terminal)
}

/** What the requests of a founder and of a candidate have in common. */
async function machineOf(flags: NetworkFlags) {
  const { folder, displayName, host, ports, organisationKey, nodeKey, passphraseTo } = flags
  const backups: OrganisationRequest['backups'] = (await backupRequestOf(flags)) ?? false
  return { folder, displayName, host, ports, organisationKey, nodeKey, backups, passphraseTo }
}

async function createAlliance(
  name: string,
  given: CreateFlags,
  { terminal, clock }: Pick<Parts, 'terminal' | 'clock'>,
): Promise<void> {
  const { folder, title } = given
  const founding = foundingOf(name, given)
  // The names of the partners are checked first, because a wrong name must leave no folder behind.
  if (founding !== undefined) partnersOf(founding)
  const origin = {
    kind: 'founder',
    title,
    approvals: approvalsOf(given.approvals),
    ethereumChainId: chainIdOf(given),
  } as const
  const flags = await completeFlags(given, { name, origin }, terminal)
  const request = {
    ...(await machineOf(flags)),
    name,
    isGuomi: flags.guomi === true,
    origin,
    protection: flags.cppNodes === true ? 'committee' : 'closed',
    trustee: await founderTrustee({ name, founding, approvals: origin.approvals }, flags, terminal),
  } as const
  const settings = await create(request, { terminal, clock })
  terminal.status('creating the alliance')
  await followAgent(folder, ({ phase }) => phase === 'member')
  await showName(terminal, flags)
  terminal.print(`${name} has created the alliance${title === 'alliance' ? '' : ` "${title}"`}.`)
  printPlaces(terminal, folder, settings)
  if (founding === undefined) {
    terminal.print(`Invite others with: bcos-ts alliance invite NAME${folderHint(folder)}`)
    if (flags.cppNodes !== true) terminal.say(LACKS_GROUP)
    return
  }
  const control = connectAgent(folder)
  for (const invitation of await invitePartners(control, founding, INVITATION_HOURS))
    printInvitation(terminal, invitation, { hours: INVITATION_HOURS, qr: false })
  warnOfFewSealers(terminal, (await control.view()).groups)
  terminal.print(`When they have their words, run: bcos-ts approve${folderHint(folder)}`)
}

/** Sets the organisation's display name, and reports a refusal. The agent sets it too, but cannot tell anybody when it is refused. */
async function showName(terminal: Terminal, { folder, displayName }: NetworkFlags): Promise<void> {
  try {
    if (displayName !== undefined) await connectAgent(folder).rename({ displayName })
    terminal.clearStatus()
  } catch (error) {
    if (!isBcosError(error)) throw error
    terminal.clearStatus()
    terminal.say(
      `The display name is not set: ${error.message}. Set one with: bcos-ts alliance rename`,
    )
  }
}

interface InviteFlags extends FolderFlag, KindFlags {
  readonly hours: string
  readonly qr?: boolean
}

function addInvite({ alliance, terminal }: Parts): void {
  alliance
    .command('invite')
    .description(
      'create an invitation for each organisation; by default as a bank, which seals and votes',
    )
    .argument('<organisations...>', 'their names')
    .option('--hours <number>', 'how long the invitations are valid', String(INVITATION_HOURS))
    .option(
      '--participant',
      'as participants, such as a supplier: they write, and neither seal nor vote',
    )
    .option('--regulator', 'as regulators: they read every document, and neither write nor vote')
    .option(
      '--witness',
      'as witnesses: they seal, and neither write nor vote; also with --regulator',
    )
    .option('--observer', 'without a vote; each group then makes them a regulator or a writer')
    .option('--new-key', 'for members whose root key is lost or stolen: they keep name and roles')
    .option('--qr', 'show QR codes (default: on a terminal)')
    .option(...FOLDER_OPTION)
    .action(async (names: readonly string[], flags: InviteFlags) => {
      const hours = parseCount(flags.hours, '--hours', { min: 1, max: HOURS_MAX })
      for (const name of names) if (!isName(name)) throw new UsageError(name, NAME_RULE)
      const control = connectAgent(flags.folder)
      const view = await control.view()
      for (const name of names) {
        const partner = partnerOf(name, flags, view)
        for (const { by } of view.invitations.filter(
          (one) => one.name.toLowerCase() === name.toLowerCase(),
        )) {
          terminal.say(
            by === view.self
              ? `This replaces your earlier invitation of ${name}.`
              : `${by} has invited ${name} too.`,
          )
        }
        const method = flags.newKey ? 'inviteNewKey' : flags.observer ? 'inviteObserver' : undefined
        const invitation = await (method === undefined
          ? invitePartner(control, partner, hours)
          : control[method]({ name, hours }))
        printInvitation(terminal, invitation, { hours, qr: flags.qr })
      }
      if (flags.observer === true) terminal.say(LACKS_KIND)
    })
}

function addWithdraw({ alliance, terminal }: Parts): void {
  alliance
    .command('withdraw')
    .description('take back an invitation that this organisation has sent')
    .argument('<organisation>', 'its name')
    .option(...FOLDER_OPTION)
    .action(async (name: string, { folder }: FolderFlag) => {
      await connectAgent(folder).withdraw({ name })
      terminal.print(`Your invitation of ${name} is withdrawn.`)
    })
}

/** Creates the folder of a candidate. Resolves with the flags, which then have the choice of backups. */
async function createCandidate(
  invitation: string,
  given: JoinFlags,
  {
    terminal,
    clock,
    named,
    tried,
  }: Pick<Parts, 'terminal' | 'clock'> & {
    readonly named: OpenedFile | undefined
    readonly tried: TriedFiles
  },
): Promise<JoinFlags> {
  const { name, suite, untilMs } = decodeInvitation(invitation)
  if (untilMs < clock.nowMs()) throw new InvitationError('it has expired')
  const origin = { kind: 'candidate', invitation } as const
  const flags = await completeFlags(given, { name, origin }, terminal)
  if (flags.keyManager !== undefined && flags.backupTo === undefined)
    throw new UsageError(
      '--key-manager',
      'without backups, all keys would be lost with the super key; add --backup-to',
    )
  const request = {
    ...(await machineOf(flags)),
    name,
    isGuomi: suite.name === 'guomi',
    keyManager: flags.keyManager,
    origin,
  } as const
  // The check for a new root key happens in this callback, because only the inviting member's offer shows that the invitation is for one.
  const chooseTrustee = async (offer: TrusteeOffer): Promise<TrusteeChoice | undefined> => {
    terminal.clearStatus()
    const former = named ?? (offer.kept && (await openFoundFile(flags, { name, tried }, terminal)))
    await assertStaysEncrypted(flags, former, clock)
    return candidateTrustee(offer, flags, terminal)
  }
  await create(request, { terminal, clock }, { chooseTrustee })
  return flags
}

function addJoin({ alliance, terminal, clock }: Parts, action: CommandContext['action']): void {
  withFormerFlags(withTrusteeFlags(withBackupChoice(alliance.command('join'))), 'a new root key')
    .description('join an alliance with an invitation')
    .argument('<invitation>', 'the text from a member')
    .argument('[rest...]', 'its other parts, if an e-mail has wrapped it')
    .option(...DISPLAY_OPTION)
    .option(...ORGANISATION_KEY_OPTION)
    .option(...NODE_KEY_OPTION)
    .option(...KEY_MANAGER_OPTION)
    .option(...PLAIN_KEYS_OPTION)
    .option(...TOKEN_OPTION)
    .option(...HOST_OPTION)
    .option(...PORTS_OPTION)
    .option(...FOLDER_OPTION)
    .action(
      action(async (first: string, rest: readonly string[], given: JoinFlags) => {
        const text = [first, ...rest].join('')
        let flags = given
        const { folder } = flags
        const invitation = decodeInvitation(text)
        const { followRequest, hasAskedWith } = await import('@bcos-ts/provision/internal')
        const named = await openNamedFile(flags, invitation.name, terminal)
        const tried: TriedFiles = new Map()
        if (hasAskedWith(folder, text)) {
          assertSameTrustee(readSettings(folder).trustee, flags)
          await continueBackups(flags, { terminal, clock })
        } else flags = await createCandidate(text, flags, { terminal, clock, named, tried })
        const former = await consentToNewKey(flags, { named, tried }, terminal)
        if (named !== undefined)
          terminal.say(
            'The assets move only while this command runs. If you stop it, repeat it later.',
          )
        const { self, title, members, groups, consent } = await followRequest(
          folder,
          requestReporter(terminal),
        )
        await showName(terminal, flags)
        terminal.print(
          `${self} is a member of ${title === 'alliance' ? 'the alliance' : title}, with ${counted(members.length - 1, 'other')}.`,
        )
        printPlaces(terminal, folder, readSettings(folder))
        if (groups.some(({ isWaitingForSelf }) => isWaitingForSelf))
          terminal.print(`Next, run: bcos-ts approve${folderHint(folder)}`)
        return consent.isNewKey ? afterNewRootKey({ terminal, clock }, flags, former) : EXIT_OK
      }),
    )
}

/** Adds the hidden command `alliance agent`, which `agent/start.sh` calls. */
function addAgent({ alliance, terminal, clock }: Parts): void {
  alliance
    .command('agent', { hidden: true })
    .argument('<settings>', 'settings.json in the folder of the agent')
    .action(async (settings: string) => {
      runInBackground()
      const { HEAP_GROWTH, YOUNG_ALONE } =
        await import('@bcos-ts/chain-builder/internal/process-options')
      setFlagsFromString(`${HEAP_GROWTH} ${YOUNG_ALONE}`)
      const folder = dirname(dirname(resolve(settings)))
      const logger = printLogger(terminal, clock)
      const { runAgent } = await import('@bcos-ts/provision/internal')
      const { ServiceProcess } = await import('@bcos-ts/provision/internal/agent')
      const { repeatChecks } = await import('./alliance/repeat-checks.ts')
      for (let isReplaced = true; isReplaced;) {
        const replaced = new AbortController()
        const onReplaced = (): void => replaced.abort()
        const agent = await runAgent(folder, { clock, logger, onReplaced })
        const words = [MAIN_FILE, 'run-service', folder, String(process.pid), '--child']
        const service = serviceInitOf(folder) && new ServiceProcess(folder, words, logger)
        service?.start()
        const endChecks = repeatChecks(folder, logger)
        await stopSignal(replaced.signal)
        isReplaced = replaced.signal.aborted
        endChecks()
        await service?.stop()
        await agent.stop()
      }
    })
}

function approvalsOf(text: string): Approvals {
  if (text === 'majority' || text === 'all') return text
  return parseCount(text, '--approvals', { min: 1, max: MEMBERS_MAX })
}

function printPlaces(terminal: Terminal, folder: string, { host, ports }: AllianceSettings): void {
  terminal.print(
    `Other members must reach ${host} on the ports ${ports.p2p} and ${ports.reception}. JSON-RPC: http://127.0.0.1:${ports.rpc}`,
  )
  terminal.print(
    `After a restart of the machine: sh ${filesOf(folder).startAll}. "bcos-ts autostart" does that for you.`,
  )
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function folderHint(folder: string): string {
  return folder === FOLDER_DEFAULT ? '' : ` --folder ${folder}`
}
