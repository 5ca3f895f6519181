import { dirname } from 'node:path'
import {
  type Approvals,
  decodeInvitation,
  InvitationError,
  isName,
  isSamePhrase,
  NAME_RULE,
  qrCodeOf,
  RefusedError,
  type RequestView,
} from '@bcos-ts/alliance'
import type { OrganisationRequest } from '@bcos-ts/provision'
import {
  type AllianceSettings,
  connectAgent,
  filesOf,
  FOLDER_DEFAULT,
  followAgent,
  readSettings,
} from '@bcos-ts/provision/organisation'
import { askYesNo, isTty, parseCount, type Terminal, UsageError } from '@bcos-ts/shell'
import { MAIN_FILE } from '../main-file.ts'
import { stopSignal } from '../stop-signal.ts'
import {
  addMemberCommands,
  type AllianceParts as Parts,
  FOLDER_OPTION,
  type FolderFlag,
} from './alliance/member-commands.ts'
import { printRequests, requestReporter, requestText } from './alliance/print-view.ts'
import type { CommandContext } from './context.ts'
import { printLogger } from './print-logger.ts'

interface NetworkFlags extends FolderFlag {
  readonly host?: string
  readonly ports?: string
}

const HOST_OPTION = [
  '--host <address>',
  'address at which other members reach this machine (default: found automatically)',
] as const
const PORTS_OPTION = [
  '-p, --ports <p2p,channel,rpc,reception>',
  'ports (default: 30300,20200,8545,30400, or the next free ones)',
] as const
const HOURS_MAX = 8760
const MEMBERS_MAX = 1000

export function addAlliance({ program, ...context }: CommandContext): void {
  const alliance = program
    .command('alliance')
    .description('run a chain together with other organisations: invite, join, approve')
  const parts: Parts = { ...context, alliance }
  addCreate(parts)
  addInvite(parts)
  addJoin(parts)
  addDecisions(parts)
  addMemberCommands(parts)
  addAgent(parts)
}

// Modules that create keys or run an agent are loaded when they are needed, so that short commands start quickly.

async function create(
  request: OrganisationRequest,
  { terminal, clock }: Pick<Parts, 'terminal' | 'clock'>,
): Promise<AllianceSettings> {
  const { createOrganisation } = await import('@bcos-ts/provision')
  const command = [process.execPath, MAIN_FILE]
  return createOrganisation(request, {
    command,
    clock,
    onProgress: (text) => terminal.status(text),
  })
}

function addCreate({ alliance, terminal, clock }: Parts): void {
  alliance
    .command('create')
    .description('create an alliance with this organisation as its first member')
    .argument('<organisation>', 'name of this organisation')
    .option('-t, --title <name>', 'name of the alliance', 'alliance')
    .option('-a, --approvals <majority|all|number>', 'votes that a new member needs', 'majority')
    .option('-g, --guomi', 'SM2, SM3 and SM4')
    .option(
      '--cpp-nodes',
      'protect groups only with the committee of 2.x, so that C++ nodes can take part',
    )
    .option(...HOST_OPTION)
    .option(...PORTS_OPTION)
    .option(...FOLDER_OPTION)
    .action(
      async (
        name: string,
        flags: NetworkFlags & {
          readonly title: string
          readonly approvals: string
          readonly guomi?: boolean
          readonly cppNodes?: boolean
        },
      ) => {
        const { folder, host, ports, title, guomi = false } = flags
        const origin = {
          kind: 'founder',
          title,
          approvals: approvalsOf(flags.approvals),
        } as const
        const protection = flags.cppNodes === true ? 'committee' : 'closed'
        const request = { folder, name, host, ports, isGuomi: guomi, origin, protection } as const
        const settings = await create(request, { terminal, clock })
        terminal.status('creating the alliance')
        await followAgent(folder, ({ phase }) => phase === 'member')
        terminal.clearStatus()
        terminal.print(`${name} has created the alliance "${title}".`)
        printPlaces(terminal, folder, settings)
        terminal.print(`Invite others with: bcos-ts alliance invite NAME${folderHint(folder)}`)
      },
    )
}

function addInvite({ alliance, terminal }: Parts): void {
  alliance
    .command('invite')
    .description('create an invitation for each organisation')
    .argument('<organisations...>', 'their names')
    .option('--hours <number>', 'how long the invitations are valid', '24')
    .option('--observer', 'as observers, such as a regulator: they never seal, write or vote')
    .option('--qr', 'show QR codes (default: on a terminal)')
    .option(...FOLDER_OPTION)
    .action(
      async (
        names: readonly string[],
        flags: FolderFlag & {
          readonly hours: string
          readonly qr?: boolean
          readonly observer?: boolean
        },
      ) => {
        const hours = parseCount(flags.hours, '--hours', { min: 1, max: HOURS_MAX })
        for (const name of names) if (!isName(name)) throw new UsageError(name, NAME_RULE)
        const { invite, inviteObserver } = connectAgent(flags.folder)
        for (const name of names) {
          const { text } = await (flags.observer === true ? inviteObserver : invite)({
            name,
            hours,
          })
          terminal.say(`Send this to ${name}. It is valid once, for ${counted(hours, 'hour')}:`)
          terminal.print(`bcos-ts alliance join ${text}`)
          if (flags.qr ?? isTty(terminal.output)) terminal.print(qrCodeOf(text))
        }
      },
    )
}

function addJoin({ alliance, terminal, clock }: Parts): void {
  alliance
    .command('join')
    .description('join an alliance with an invitation')
    .argument('<invitation>', 'the text from a member')
    .argument('[rest...]', 'its other parts, if an e-mail has wrapped it')
    .option(...HOST_OPTION)
    .option(...PORTS_OPTION)
    .option(...FOLDER_OPTION)
    .action(async (first: string, rest: readonly string[], flags: NetworkFlags) => {
      const text = [first, ...rest].join('')
      const { folder, host, ports } = flags
      const invitation = decodeInvitation(text)
      const origin = { kind: 'candidate', invitation: text } as const
      const { followRequest, hasAskedWith } = await import('@bcos-ts/provision')
      if (!hasAskedWith(folder, text)) {
        if (invitation.untilMs < clock.nowMs()) throw new InvitationError('it has expired')
        const { name, suite } = invitation
        const isGuomi = suite.name === 'guomi'
        const request = { folder, name, host, ports, isGuomi, origin }
        await create(request, { terminal, clock })
      }
      const { self, title, members } = await followRequest(folder, requestReporter(terminal))
      terminal.clearStatus()
      terminal.print(
        `${self} is a member of ${title}, with ${counted(members.length - 1, 'other')}.`,
      )
      printPlaces(terminal, folder, readSettings(folder))
    })
}

function addDecisions({ alliance, terminal }: Parts): void {
  alliance
    .command('approve')
    .description('approve the request of an organisation, or show all requests')
    .argument('[organisation]', 'its name')
    .argument('[words...]', 'the words that the organisation has read to you')
    .option(...FOLDER_OPTION)
    .action(async (name: string | undefined, words: readonly string[], { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      const view = await control.view()
      if (name === undefined) {
        if (view.requests.length === 0) terminal.print('There are no requests.')
        printRequests(terminal, view)
        return
      }
      const request = await compared(terminal, requestOf(view.requests, name), words.join(' '))
      await control.vote({ request: request.id, isFor: true })
      const { requests } = await control.view()
      const open = requests.find(({ id }) => id === request.id)
      terminal.print(
        open === undefined
          ? `${request.name} is a member.`
          : `${open.votesFor.length} of ${open.votesNeeded} members have approved ${open.name}.`,
      )
    })
  alliance
    .command('decline')
    .description('decline the request of an organisation')
    .argument('<organisation>', 'its name')
    .option(...FOLDER_OPTION)
    .action(async (name: string, { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      const request = requestOf((await control.view()).requests, name)
      await control.vote({ request: request.id, isFor: false })
      terminal.print(`You have declined ${request.name}.`)
    })
}

function requestOf(requests: readonly RequestView[], name: string): RequestView {
  const request = requests.find((one) => one.name === name || one.id === name)
  if (request !== undefined) return request
  const all = requests.map((one) => one.name).join(', ')
  throw new RefusedError(`${name} has not asked to join; open requests: ${all || 'none'}`)
}

/** The words prove that the request is that of the right organisation, not of a person who intercepted the invitation. */
async function compared(
  terminal: Terminal,
  request: RequestView,
  words: string,
): Promise<RequestView> {
  if (words !== '') {
    if (isSamePhrase(words, request.phrase)) return request
    throw new RefusedError(
      `these are not the words of the request; ask ${request.name} again, and decline it if they still differ`,
    )
  }
  if (!isTty(terminal.input)) {
    throw new UsageError('words', `add the words that ${request.name} has read to you`)
  }
  terminal.print(requestText(request))
  if (await askYesNo(terminal, `Does ${request.name} see the same words?`)) return request
  throw new RefusedError('you have not confirmed the words')
}

/** Called by `agent/start.sh`. */
function addAgent({ alliance, terminal, clock }: Parts): void {
  alliance
    .command('agent', { hidden: true })
    .argument('<settings>', 'settings.json in the folder of the agent')
    .action(async (settings: string) => {
      // Continues after the end of the terminal, because Node.js resets the effect of nohup.
      process.on('SIGHUP', () => {})
      const logger = printLogger(terminal, clock)
      const { runAgent } = await import('@bcos-ts/provision')
      for (let isReplaced = true; isReplaced;) {
        const replaced = new AbortController()
        const onReplaced = (): void => replaced.abort()
        const agent = await runAgent(dirname(dirname(settings)), { clock, logger, onReplaced })
        await stopSignal(replaced.signal)
        await agent.stop()
        isReplaced = replaced.signal.aborted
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
  terminal.print(`After a restart of the machine: sh ${filesOf(folder).startAll}`)
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function folderHint(folder: string): string {
  return folder === FOLDER_DEFAULT ? '' : ` --folder ${folder}`
}
