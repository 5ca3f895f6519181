/**
 * The commands with which a member opens a channel to a member of another alliance, and sends it tokens.
 * @module
 */
import { digitsOf, isPhraseOf, phraseOf } from '@bcos-ts/alliance/internal'
import { messageOf, monotonicClock } from '@bcos-ts/common/internal'
import { managedRelayOf } from '@bcos-ts/provision/internal/autostart'
import { knownGroups, resolveGroup } from '@bcos-ts/provision/internal/organisation'
import {
  acceptInvitation,
  balancesOf,
  connectEnds,
  decodeInvitation,
  digestOf,
  endLink,
  isOpen,
  openTransfersOf,
  Partner,
  partnerNames,
  type WaitOptions,
  prepareEnd,
  reachableUrl,
  requireWorking,
  sendTokens,
  shareToken,
  type TransferReport,
} from '@bcos-ts/relay/internal/partners'
import { EXIT_OK, readAuthority, tableOf, UsageError, wholeNumber } from '@bcos-ts/shell/internal'
import { type Command, Option } from 'commander'
import { Answers } from '../approve/answers.ts'
import {
  addressOf,
  type RelayContext,
  type TrustFlags,
  trustOptionsOf,
  withTrustOptions,
} from './arguments.ts'
import { FOLDER_OPTION, memberIn, runWithMember } from './member.ts'

/** Exit code of a command that must be repeated to finish. A payment with an unknown outcome has the same code. */
const EXIT_UNFINISHED = 3
const REPEAT = 'Type the same command again: it continues, and does nothing twice.'

export interface PartnerFlags {
  readonly folder: string
  readonly wait: string
}

interface LinkFlags extends PartnerFlags, TrustFlags {
  readonly url?: string
  readonly caFile?: string
  readonly group?: string
  readonly newLine?: true
}

interface TokenFlags extends PartnerFlags {
  readonly issue?: string
  readonly accept?: string
  readonly dailyLimit?: string
}

export function addPartnerCommands(context: RelayContext): void {
  const { action } = context
  withTrustOptions(
    commandOf(
      context,
      'link',
      'open a channel to a member of another alliance, which types the same',
    ),
  )
    .option(
      '--url <address>',
      'where the partner reaches your node, such as https://node.example:8545',
    )
    .option('--ca-file <file>', 'certificate authority of your node, unless it is a public one')
    .option('-g, --group <group>', 'name or number of your group (default: the only one)')
    .option('--new-line', 'ask for the line of the partner again, after its address has changed')
    .action(
      action((name: string, flags: LinkFlags) =>
        withPartner(name, flags, (one) => link(context, one, flags)),
      ),
    )
  commandOf(
    context,
    'token',
    'create a token with a partner: one issues it, and the other accepts it',
  )
    .argument('<token>', 'its name, such as points')
    .addOption(
      new Option('--issue <supply>', 'you get all units, and no more can be issued').conflicts(
        'accept',
      ),
    )
    .option('--accept <supply>', 'the partner issues so many units')
    .option(
      '--daily-limit <units>',
      'the most that arrives from the partner in a day, or none (needed); more returns',
    )
    .action(
      action((name: string, token: string, flags: TokenFlags) =>
        share(context, [name, token], flags),
      ),
    )
  addSend(context)
  addBalance(context)
  addUnlink(context)
}

export function commandOf({ relay }: RelayContext, name: string, description: string): Command {
  return relay
    .command(name)
    .description(description)
    .argument('<partner>', 'your name for the partner, such as shop')
    .option(...FOLDER_OPTION)
    .option('--wait <seconds>', 'how long to wait for the partner; then the exit code is 3', '600')
}

export function withPartner<T>(
  name: string,
  { folder }: PartnerFlags,
  work: (partner: Partner) => Promise<T>,
): Promise<T> {
  return Partner.use(memberIn(folder), name, work)
}

export function waitOptionsOf(
  { terminal, timers }: RelayContext,
  { wait }: PartnerFlags,
): WaitOptions {
  const seconds = wholeNumber('--wait', wait, { min: 0 })
  return { seconds, timers, clock: monotonicClock, onStatus: (text) => terminal.status(text) }
}

export function unfinished({ terminal }: RelayContext, reason: string): number {
  terminal.say(`${reason} ${REPEAT}`)
  return EXIT_UNFINISHED
}

async function link(context: RelayContext, partner: Partner, flags: LinkFlags): Promise<number> {
  const { terminal } = context
  const { name, member } = partner
  const [trust, waiting] = [trustOptionsOf(flags), waitOptionsOf(context, flags)]
  const end = {
    url: flags.url && reachableUrl(flags.url, '--url'),
    ca: flags.caFile && (await readAuthority(flags.caFile)),
    group:
      flags.group === undefined
        ? undefined
        : wholeNumber('--group', await resolveGroup(member.folder, flags.group, '--group')),
    defaultGroup: () => onlyGroupOf(member.folder),
  }
  terminal.status('preparing your end')
  const invitation = await prepareEnd(partner, end)
  const digest = digestOf(decodeInvitation(invitation))
  terminal.clearStatus()
  terminal.print(
    `Send this line to ${name}, and to nobody else. It lets ${name} read your group:\n${invitation}`,
  )
  terminal.print(`Your words: ${phraseOf(digest)}\nor as digits: ${digitsOf(digest)}`)
  if ((!partner.knowsOtherChain || flags.newLine) && !(await askForInvitation(context, partner)))
    return unfinished(context, `The line and the words of ${name} are missing.`)
  if (!(await connectEnds(partner, trust, waiting)))
    return unfinished(context, `${name} has not connected its end yet.`)
  await runWithMember(terminal, member)
  terminal.clearStatus()
  // Tolerate an unreachable partner: if it has revoked our access, its node may stay unreadable until both sides have
  // exchanged invitations again.
  await requireWorking(partner, ['unreachable'])
  terminal.print(`The channel to ${name} is open, and the relay runs with the organisation.`)
  return EXIT_OK
}

async function onlyGroupOf(folder: string): Promise<number> {
  const groups = (await knownGroups(folder)).filter(({ isOwn }) => isOwn)
  const [only, other] = groups
  if (only !== undefined && other === undefined) return only.number
  throw new UsageError(
    '--group',
    `name one of your groups: ${groups.map(({ name }) => name).join(', ') || 'none runs yet; see "bcos-ts group create"'}`,
  )
}

/**
 * Prompts for the partner's invitation and verification phrase, checks that they match, and saves the invitation.
 * Resolves with `false` if the user leaves a prompt empty.
 */
async function askForInvitation(context: RelayContext, partner: Partner): Promise<boolean> {
  const answers = new Answers(context)
  try {
    const text = await answers.ask(`The line of ${partner.name}: `)
    if (!text) return false
    const invitation = decodeInvitation(text)
    const phrase = await answers.ask(
      `Call ${partner.name} at a number that you know, and type the words that it reads to you: `,
    )
    if (!phrase) return false
    if (!isPhraseOf(digestOf(invitation), phrase))
      throw new UsageError(
        'the words',
        'they do not belong to this line, so somebody may have replaced it; get the line again',
      )
    await acceptInvitation(partner, invitation)
    return true
  } finally {
    answers.close()
  }
}

/**
 * Parses a token amount. Only digits are allowed: these tokens have no decimals, and a separator could mean either
 * thousands or a fraction.
 */
export function unitsOf(place: string, text: string): bigint {
  if (/^[1-9]\d{0,35}$/.test(text)) return BigInt(text)
  throw new UsageError(
    place,
    `"${text}" is not a whole number above 0; write only digits, such as 1000`,
  )
}

async function share(
  context: RelayContext,
  [name, token]: readonly [string, string],
  flags: TokenFlags,
): Promise<number> {
  const { issue, accept, dailyLimit } = flags
  const supply = issue ?? accept
  if (supply === undefined)
    throw new UsageError(token, 'add either --issue SUPPLY or --accept SUPPLY')
  if (dailyLimit === undefined)
    throw new UsageError(
      token,
      `add --daily-limit UNITS, or --daily-limit none to accept any amount, even one that ${name} has made up`,
    )
  const terms = {
    name: token,
    supply: unitsOf('the supply', supply),
    isIssuer: issue !== undefined,
    dailyLimit: dailyLimit === 'none' ? ('none' as const) : unitsOf('--daily-limit', dailyLimit),
  }
  const waiting = waitOptionsOf(context, flags)
  if (!(await withPartner(name, flags, (partner) => shareToken(partner, terms, waiting))))
    return unfinished(context, `${name} has not completed its side of ${token} yet.`)
  context.terminal.clearStatus()
  context.terminal.print(
    `${token} is ready. ${terms.isIssuer ? 'You have' : `${name} has`} issued ${supply} units.`,
  )
  return EXIT_OK
}

function addSend(context: RelayContext): void {
  const { terminal, action } = context
  const send = async (
    name: string,
    units: string,
    token: string,
    flags: PartnerFlags & { readonly to?: string; readonly unregistered?: true },
  ): Promise<number> => {
    const to = flags.to === undefined ? undefined : addressOf(flags.to)
    const transfer = {
      token,
      amount: unitsOf('the amount', units),
      to,
      mayBeUnregistered: flags.unregistered,
    }
    const what = `${units} ${token} to ${to === undefined ? name : `0x${to} at ${name}`}`
    const waiting = waitOptionsOf(context, flags)
    let exitCode = EXIT_OK
    await withPartner(name, flags, async (partner) => {
      const report = ({ isDelivered, isContinued, message }: TransferReport): void => {
        terminal.clearStatus()
        if (isContinued)
          terminal.print(`This continues an earlier command, whose message is ${message}.`)
        if (isDelivered) terminal.print(`Delivered ${what}.`)
        else
          exitCode = unfinished(
            context,
            `Under way: ${what}. "bcos-ts relay why ${message} -f ${partner.file}" says where.`,
          )
      }
      await sendTokens(partner, transfer, waiting, report).catch((error: unknown) => {
        if (!isOpen(partner, transfer)) throw error
        exitCode = unfinished(context, `The outcome of ${what} is not known: ${messageOf(error)}.`)
      })
    })
    return exitCode
  }
  commandOf(context, 'send', 'send tokens to a partner, and wait until they have arrived')
    .argument('<amount>', 'whole units')
    .argument('<token>', 'its name')
    .option('--to <address>', "another account of the partner's group")
    .option('--unregistered', 'also if a closed group has not registered that address')
    .action(action(send))
}

function addBalance({ relay, terminal }: RelayContext): void {
  relay
    .command('balance')
    .description('show the tokens that you share with partners')
    .option(...FOLDER_OPTION)
    .action(async ({ folder }: { readonly folder: string }) => {
      const member = memberIn(folder)
      const [rows, notes]: [string[][], string[]] = [[], []]
      for (const name of partnerNames(member.folder)) {
        await Partner.followNode(member, name)
        const partner = await Partner.read(member, name)
        for (const { token, own, inGroup, supply, isIssuer } of await balancesOf(partner)) {
          const issued = `${supply} by ${isIssuer ? member.name : name}`
          rows.push([
            name,
            own === undefined ? `${token}: lost` : `${own} ${token}`,
            String(inGroup ?? '-'),
            issued,
          ])
          if (own === undefined)
            notes.push(
              `Lost: your node does not have ${token}. Unless it is only behind, "bcos-ts relay repair ${name}" forgets that token.`,
            )
        }
        for (const one of openTransfersOf(partner))
          notes.push(`Not finished: ${one} at ${name}. Repeat its "relay send" to see the outcome.`)
      }
      const head = ['partner', 'you have', 'in your group', 'issued']
      terminal.print(rows.length === 0 ? 'You share no token.' : tableOf(terminal, head, rows))
      for (const note of notes) terminal.print(note)
    })
}

function addUnlink({ relay, terminal }: RelayContext): void {
  relay
    .command('unlink')
    .description("end a partner's access and your relay for it; a new link continues the channel")
    .argument('<partner>', 'your name for the partner')
    .option(...FOLDER_OPTION)
    .action(async (name: string, { folder }: { readonly folder: string }) => {
      const member = memberIn(folder)
      await Partner.use(member, name, endLink)
      if (managedRelayOf(member.folder) !== undefined) await runWithMember(terminal, member)
      terminal.print(
        `${name} no longer reads your group. All tokens stay where they are, also those under way.`,
      )
    })
}
