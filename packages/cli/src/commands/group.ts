import { type AllianceControl, type AllianceView, type Role } from '@bcos-ts/alliance/internal'
import { requestFieldsOf } from '@bcos-ts/protocol/internal/groups'
import { connectAgent, groupNumber, namesIn } from '@bcos-ts/provision/internal/organisation'
import { askYesNo, UsageError } from '@bcos-ts/shell/internal'
import { APPROVE_HELP } from './alliance/approve-help.ts'
import { addAssign } from './alliance/assign.ts'
import { chainIdOf, ETHEREUM_OPTION, type EthereumFlags } from './alliance/ethereum-option.ts'
import { FOLDER_OPTION, type FolderFlag } from './alliance/member-commands.ts'
import { printGroup } from './alliance/print-group.ts'
import { printGroups } from './alliance/print-view.ts'
import { assertCanAsk, warnOfAssets, warnOfMissingTerms } from './alliance/warnings.ts'
import type { CommandContext } from './context.ts'
import { chosenExtensions, withExtensionFlags } from './extension-flags.ts'

type Parts = Pick<CommandContext, 'terminal'> & {
  readonly group: CommandContext['program']
}

export function addGroup({ program, terminal, clock }: CommandContext): void {
  const group = program.command('group')
  const parts: Parts = { group, terminal }
  addCreate(parts)
  addAnswers(parts)
  addRoles(parts)
  addClose(parts)
  addAssign(group, { terminal, clock })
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
  readonly regulator: string
  readonly witness: string
  readonly business?: boolean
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
    .option(
      '--regulator <organisations>',
      'regulators; they seal too if they are witnesses of the alliance',
      '',
    )
    .option('--witness <organisations>', 'members that seal without writing or voting', '')
    .option(
      '--business',
      'documents that are kept for ten years, hidden settlement that the regulator audits, and table owners',
    )
    .option(...ETHEREUM_OPTION)
  withExtensionFlags(command)
    .option(...FOLDER_OPTION)
    .action(async (name: string, flags: CreateFlags) => {
      const ethereumChainId = chainIdOf(flags)
      const control = connectAgent(flags.folder)
      const extensions = requestFieldsOf(chosenExtensions(flags))
      const { observers, witnesses } = observersOf(flags, await control.view())
      const isBusiness = flags.business === true
      await control.proposeGroup({
        name,
        sealers: namesIn(flags.with),
        observers,
        writers: namesIn(flags.writers),
        witnesses,
        isBusiness,
        ...extensions,
        ethereumChainId,
      })
      await printGroup(terminal, control, name)
      const proposed = (await control.view()).groups.findLast((one) => one.name === name)
      if (proposed !== undefined) warnOfMissingTerms(terminal, proposed)
    })
}

/** The observers and witnesses of a new group, including its regulators. Throws `CLI_USAGE` for a regulator that would receive no documents. */
function observersOf(flags: CreateFlags, { members }: AllianceView) {
  const [observers, witnesses] = [[...namesIn(flags.observers)], [...namesIn(flags.witness)]]
  for (const name of namesIn(flags.regulator)) {
    const isNamed = (one: string): boolean => one.toLowerCase() === name.toLowerCase()
    const member = members.find((one) => isNamed(one.name))
    if (
      member &&
      (member.isObserver !== true || (member.memberKind ?? 'regulator') !== 'regulator')
    )
      throw new UsageError(
        '--regulator',
        `${member.name} has not joined the alliance as a regulator`,
      )
    if (!witnesses.some(isNamed)) (member?.isWitness === true ? witnesses : observers).push(name)
  }
  return { observers, witnesses }
}

function addAnswers({ group, terminal }: Parts): void {
  for (const isYes of [true, false]) {
    group
      .command(isYes ? 'accept' : 'decline')
      .description(isYes ? 'accept to take part in groups' : 'decline to take part in groups')
      .addHelpText('after', APPROVE_HELP)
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

const WITNESS_OPTION = [
  '--witness',
  'to seal without writing or voting; name the group 1 for the alliance itself',
] as const

interface RoleFlags extends FolderFlag {
  readonly observer?: boolean
  readonly writer?: boolean
  readonly witness?: boolean
}

function roleOf(role: Role, { observer, writer, witness }: RoleFlags) {
  if (writer === true && witness === true)
    throw new UsageError(
      '--witness',
      'a witness does not write; leave out one of --witness and --writer',
    )
  const isObserver = (observer ?? writer ?? witness) === true
  return { role: isObserver ? 'observer' : role, isWriter: writer, isWitness: witness } as const
}

function addRoles({ group, terminal }: Parts): void {
  const change = async (
    init: Parameters<AllianceControl['changeRole']>[0],
    { folder }: FolderFlag,
  ): Promise<void> => {
    const control = connectAgent(folder)
    await control.changeRole(init)
    for (const name of init.groups) await printGroup(terminal, control, name)
  }
  group
    .command('invite')
    .description('vote to ask an organisation to take part in groups')
    .addHelpText('after', APPROVE_HELP)
    .argument('<organisation>', 'its name')
    .argument('<groups...>', 'names of the groups')
    .option('--observer', 'as observer, for example a regulator')
    .option(
      '--writer',
      'to write without sealing, for example a supplier; also for a member that takes part',
    )
    .option(...WITNESS_OPTION)
    .option(...FOLDER_OPTION)
    .action(async (member: string, groups: readonly string[], flags: RoleFlags) =>
      change({ member, groups, ...roleOf('sealer', flags) }, flags),
    )
  for (const { name, description, role } of ROLE_COMMANDS) {
    const command = group
      .command(name)
      .description(description)
      .addHelpText('after', APPROVE_HELP)
      .argument('<organisation>', 'its name')
      .argument('<groups...>', 'names of the groups')
    if (role === 'sealer') command.option(...WITNESS_OPTION)
    command
      .option(...FOLDER_OPTION)
      .action(async (member: string, groups: readonly string[], flags: RoleFlags) =>
        change({ member, groups, ...roleOf(role, flags) }, flags),
      )
  }
  group
    .command('leave')
    .description('leave groups')
    .argument('<groups...>', 'names of the groups')
    .option('-y, --yes', 'leave even if assets stay behind')
    .option(...FOLDER_OPTION)
    .action(async (groups: readonly string[], flags: FolderFlag & { readonly yes?: boolean }) => {
      const control = connectAgent(flags.folder)
      const { self } = await control.view()
      const hasAssets = await warnOfAssets(terminal, control, {
        isConcerned: (one) => groups.some((name) => name.toLowerCase() === one.group.toLowerCase()),
      })
      if (hasAssets && flags.yes !== true) {
        assertCanAsk(terminal)
        if (!(await askYesNo(terminal, 'Leave anyway?'))) return terminal.print('You stay.')
      }
      return change({ member: self, groups, role: 'none' }, flags)
    })
}

function addClose({ group, terminal }: Parts): void {
  group
    .command('close')
    .description(
      'vote to let only registered accounts write in open groups, and only votes change them; all sealers must vote, and all nodes need this release',
    )
    .addHelpText('after', APPROVE_HELP)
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
