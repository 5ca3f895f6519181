import { type AllianceControl, type Role, stopText, unreachableIn } from '@bcos-ts/alliance'
import { requestFieldsOf } from '@bcos-ts/protocol/internal/groups'
import { connectAgent, groupNumber, namesIn } from '@bcos-ts/provision/organisation'
import { askYesNo, isTty, type Terminal, UsageError } from '@bcos-ts/shell'
import { chainIdOf, ETHEREUM_OPTION, type EthereumFlags } from './alliance/ethereum-option.ts'
import { FOLDER_OPTION, type FolderFlag } from './alliance/member-commands.ts'
import { extensionTitles, printGroups, roleText } from './alliance/print-view.ts'
import {
  assertNewAgent,
  warnOfAssets,
  warnOfFewSealers,
  warnOfOmittedExtensions,
} from './alliance/warnings.ts'
import type { CommandContext } from './context.ts'
import { chosenExtensions, withExtensionFlags } from './extension-flags.ts'

type Parts = Pick<CommandContext, 'terminal'> & {
  readonly group: CommandContext['program']
}

export function addGroup({ program, terminal }: CommandContext): void {
  const group = program
    .command('group')
    .description('create groups with members of the alliance, and change who takes part')
  const parts: Parts = { group, terminal }
  addCreate(parts)
  addAnswers(parts)
  addRoles(parts)
  addClose(parts)
  group
    .command('past')
    .description('let the node answer queries, audits and evidence of a group after leaving it')
    .argument('<group>', 'its name or number')
    .option('--off', 'close the group again')
    .option(...FOLDER_OPTION)
    .action(
      async (name: string, { folder, off = false }: FolderFlag & { readonly off?: boolean }) => {
        const { servePast } = await import('@bcos-ts/provision/internal')
        const number = await servePast(folder, name, !off)
        terminal.print(
          `While you take no part in group ${number}, the node ${off ? 'keeps it closed' : 'serves it up to its last block'}. That applies in a few seconds.`,
        )
      },
    )
  group
    .command('list')
    .description('show all groups, the roles on their chains, and why one has stopped')
    .option(...FOLDER_OPTION)
    .action(async ({ folder }: FolderFlag) => {
      printGroups(terminal, await connectAgent(folder).view())
    })
}

interface CreateFlags extends FolderFlag, EthereumFlags {
  readonly with: string
  readonly observers: string
  readonly writers: string
}

function addCreate({ group, terminal }: Parts): void {
  const command = group
    .command('create')
    .description('propose a group; it starts when all members have accepted')
    .argument('<name>', 'name of the group')
    .option('-w, --with <organisations>', 'other sealers, separated by commas', '')
    .option('-o, --observers <organisations>', 'observers, separated by commas', '')
    .option(
      '--writers <organisations>',
      'members that write without sealing, separated by commas',
      '',
    )
    .option(...ETHEREUM_OPTION)
  withExtensionFlags(command)
    .option(...FOLDER_OPTION)
    .action(async (name: string, flags: CreateFlags) => {
      const ethereumChainId = chainIdOf(flags)
      const control = connectAgent(flags.folder)
      const observers = namesIn(flags.observers)
      const chosen = chosenExtensions(flags)
      const extensions = requestFieldsOf(chosen)
      const hasPrivateExtensions = extensions.privateExtensions !== undefined
      if (flags.writers !== '' || chosen.length > 0)
        await assertNewAgent(control, { hasPrivateExtensions })
      await control.proposeGroup({
        name,
        sealers: namesIn(flags.with),
        observers,
        writers: namesIn(flags.writers),
        ...extensions,
        ethereumChainId,
      })
      await printGroup(terminal, control, name)
      if (ethereumChainId === undefined) return
      if ((await control.view()).groups.some((one) => one.ethereumChainId === ethereumChainId))
        return
      throw new UsageError(
        '--ethereum',
        'the running agent is of an earlier release, and has ignored it; restart the agent',
      )
    })
}

function addAnswers({ group, terminal }: Parts): void {
  for (const isYes of [true, false]) {
    group
      .command(isYes ? 'accept' : 'decline')
      .description(isYes ? 'accept to take part in groups' : 'decline to take part in groups')
      .argument('<groups...>', 'names of the groups')
      .option(...FOLDER_OPTION)
      .action(async (groups: readonly string[], { folder }: FolderFlag) => {
        const control = connectAgent(folder)
        await control.answer({ groups, isYes })
        for (const name of groups) await printGroup(terminal, control, name)
      })
  }
}

interface RoleCommand {
  readonly name: string
  readonly description: string
  readonly role: Role
}

const ROLE_COMMANDS: readonly RoleCommand[] = [
  { name: 'promote', description: 'vote to make an observer a sealer', role: 'sealer' },
  { name: 'demote', description: 'vote to make a sealer an observer', role: 'observer' },
  { name: 'remove', description: 'vote to remove a member from groups', role: 'none' },
]

function addRoles({ group, terminal }: Parts): void {
  const change = async (
    init: Parameters<AllianceControl['changeRole']>[0],
    { folder }: FolderFlag,
  ): Promise<void> => {
    const control = connectAgent(folder)
    if (init.isWriter === true) await assertNewAgent(control)
    await control.changeRole(init)
    for (const name of init.groups) await printGroup(terminal, control, name)
  }
  group
    .command('invite')
    .description('vote to ask an organisation to take part in groups')
    .argument('<organisation>', 'its name')
    .argument('<groups...>', 'names of the groups')
    .option('--observer', 'as observer, for example a regulator')
    .option(
      '--writer',
      'to write without sealing, for example a supplier; also for a member that takes part',
    )
    .option(...FOLDER_OPTION)
    .action(
      async (
        member: string,
        groups: readonly string[],
        flags: FolderFlag & { readonly observer?: boolean; readonly writer?: boolean },
      ) =>
        change(
          {
            member,
            groups,
            role: (flags.observer ?? flags.writer) === true ? 'observer' : 'sealer',
            isWriter: flags.writer,
          },
          flags,
        ),
    )
  for (const { name, description, role } of ROLE_COMMANDS) {
    group
      .command(name)
      .description(description)
      .argument('<organisation>', 'its name')
      .argument('<groups...>', 'names of the groups')
      .option(...FOLDER_OPTION)
      .action(async (member: string, groups: readonly string[], flags: FolderFlag) =>
        change({ member, groups, role }, flags),
      )
  }
  group
    .command('leave')
    .description('leave groups')
    .argument('<groups...>', 'names of the groups')
    .option('-y, --yes', 'do not ask for confirmation on a terminal')
    .option(...FOLDER_OPTION)
    .action(async (groups: readonly string[], flags: FolderFlag & { readonly yes?: boolean }) => {
      const control = connectAgent(flags.folder)
      const { self } = await control.view()
      const hasAssets = await warnOfAssets(terminal, control, {
        isConcerned: (one) => groups.some((name) => name.toLowerCase() === one.group.toLowerCase()),
      })
      if (
        hasAssets &&
        flags.yes !== true &&
        isTty(terminal.input) &&
        !(await askYesNo(terminal, 'Leave anyway?'))
      )
        return terminal.print('You stay.')
      return change({ member: self, groups, role: 'none' }, flags)
    })
}

function addClose({ group, terminal }: Parts): void {
  group
    .command('close')
    .description(
      'vote to let only registered accounts write in open groups, and only votes change them; all sealers must vote, and all nodes need this release',
    )
    .argument(
      '<groups...>',
      'names or numbers; 1 is the alliance itself, and decides for new groups',
    )
    .option('--cpp-nodes', 'use only the committee of 2.x, so that C++ nodes can take part')
    .option(...FOLDER_OPTION)
    .action(
      async (names: readonly string[], flags: FolderFlag & { readonly cppNodes?: boolean }) => {
        const control = connectAgent(flags.folder)
        const protection = flags.cppNodes === true ? 'committee' : 'closed'
        const before = await control.view()
        for (const number of names.map((name) => groupNumber(before, name))) {
          await control.closeGroup({ group: number, protection })
          const { ledger, groups } = await control.view()
          const now = number === 1 ? ledger : groups.find((one) => one.number === number)
          terminal.print(
            now?.protection === protection
              ? `All sealers of group ${number} have voted. Register the accounts that write in it: bcos-ts account register`
              : `Group ${number} changes when all its sealers have voted. So far: ${now?.closingVotes?.join(', ')}`,
          )
        }
      },
    )
}

async function printGroup(
  terminal: Terminal,
  control: AllianceControl,
  name: string,
): Promise<void> {
  const view = await control.view()
  const group = view.groups.findLast((one) => one.name.toLowerCase() === name.toLowerCase())
  if (group === undefined) return
  const { status, number, members, waiting, changes, chain } = group
  const open = changes.map(
    (one) =>
      `${one.votes.length} of ${one.votesNeeded} votes for ${one.name} as ${roleText(one.role, one.isWriter)}`,
  )
  const asked = waiting.map((one) => one.name).join(', ')
  const roles = members
    .map((one) => `${one.name} as ${roleText(one.role, one.isWriter)}`)
    .join(', ')
  const text = {
    proposed: `${group.name} starts when they have accepted: ${asked}`,
    running: `${group.name} is group ${number}, with ${roles}${asked === '' ? '' : `; asked to take part: ${asked}`}`,
    ended: `${group.name} has ended.`,
  }
  const id =
    group.ethereumChainId === undefined ? [] : [`Ethereum chain id ${group.ethereumChainId}`]
  terminal.print([text[status], ...id, ...extensionTitles(group), ...open].join('; '))
  warnOfFewSealers(terminal, [group])
  warnOfOmittedExtensions(terminal, group)
  const stop = chain && stopText(chain)
  if (stop !== undefined) terminal.print(`${group.name} has stopped: ${stop}.`)
  const cutOff = unreachableIn(view, group).join(', ')
  if (cutOff !== '' && stop === undefined) {
    terminal.say(
      `Warning: this node has no direct connection to ${cutOff}, and no other sealer of ${group.name} could forward. The group makes no blocks until one side opens its P2P port, a tunnel connects them (p2p.enable_tunnels), or a member that both reach seals it too.`,
    )
  }
}
