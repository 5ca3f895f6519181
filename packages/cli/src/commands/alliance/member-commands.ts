import type { MemberView } from '@bcos-ts/alliance/internal'
import {
  connectAgent,
  filesOf,
  FOLDER_DEFAULT,
  followAgent,
  readSettings,
} from '@bcos-ts/provision/internal/organisation'
import { askYesNo, isTty } from '@bcos-ts/shell/internal'
import type { CommandContext } from '../context.ts'
import { APPROVE_HELP } from './approve-help.ts'
import { printMembers, printTrouble } from './print-view.ts'
import { assertCanAsk, warnOfAssets, warnOfFewSealers, warnOfOnlySealer } from './warnings.ts'

export interface FolderFlag {
  readonly folder: string
}

export type AllianceParts = Omit<CommandContext, 'program'> & {
  readonly alliance: CommandContext['program']
}

export const FOLDER_OPTION: readonly [flags: string, description: string, value: string] = [
  '-d, --folder <folder>',
  'folder of the organisation',
  FOLDER_DEFAULT,
]

/** Commands that show and change the members. */
export function addMemberCommands(parts: AllianceParts): void {
  addMembers(parts)
  addRemoval(parts)
  addRevocation(parts)
  addLeaving(parts)
}

function addMembers({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('members')
    .description('show members, requests and invitations')
    .option(...FOLDER_OPTION)
    .action(async ({ folder }: FolderFlag) => {
      printMembers(terminal, await connectAgent(folder).view())
    })
  alliance
    .command('move')
    .description('announce a new address of this organisation')
    .argument('<address>', 'host name or IP address')
    .option(...FOLDER_OPTION)
    .action(async (host: string, { folder }: FolderFlag) => {
      const { saveTwinAddress } = await import('@bcos-ts/provision/internal/twin')
      await connectAgent(folder).move({ host })
      saveTwinAddress(folder, { host })
      terminal.print(`The other members now use ${host}.`)
    })
  alliance
    .command('rename')
    .description('set the display name of this organisation')
    .argument('<text...>', 'such as Bank of China; "" removes it')
    .option(...FOLDER_OPTION)
    .action(async (words: readonly string[], { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      await control.rename({ displayName: words.join(' ') })
      const own = (await control.view()).members.find(({ isSelf }) => isSelf)
      terminal.print(`The members now see this organisation as ${own?.displayName}.`)
    })
  alliance
    .command('remove-node')
    .description('remove a further node of this organisation; bcos-ts add-node adds one')
    .argument('<node>', 'the first 8 digits of its id, or its host:port')
    .option(...FOLDER_OPTION)
    .action(async (node: string, { folder }: FolderFlag) => {
      await connectAgent(folder).removeNode({ node })
      terminal.print(
        'All members now refuse the node. Run stop_all.sh in its folder, which still contains its data.',
      )
    })
}

function addRemoval({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('remove')
    .description('vote to remove a member')
    .addHelpText('after', APPROVE_HELP)
    .argument('<organisation>', 'its name')
    .option(...FOLDER_OPTION)
    .action(async (member: string, { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      await control.remove({ member })
      const view = await control.view()
      const still = view.members.find(({ name }) => name.toLowerCase() === member.toLowerCase())
      terminal.print(
        still === undefined
          ? `${member} is no longer a member.`
          : `${still.removalVotes.length} of ${still.removalVotesNeeded} members want to remove ${still.name}.`,
      )
      printTrouble(terminal, view)
      warnOfFewSealers(terminal, [{ name: 'group 1', ...view.ledger }, ...view.groups])
    })
}

function addRevocation({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('revoke')
    .description('revoke the certificate of a node, which then gets a new key and certificate')
    .addHelpText('after', APPROVE_HELP)
    .argument('<node>', 'name of its organisation, or node id')
    .option(...FOLDER_OPTION)
    .action(async (node: string, { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      const { members: before, groups } = await control.view()
      const isIt = ({ name, nodeId }: MemberView): boolean =>
        name.toLowerCase() === node.toLowerCase() || nodeId === node.toLowerCase()
      const { name = node, id, isSelf } = before.find(isIt) ?? {}
      if (isSelf === true) {
        const { assertNextKey } = await import('@bcos-ts/provision/internal')
        assertNextKey(folder, readSettings(folder))
      }
      await control.revoke({ node })
      const { members } = await control.view()
      const { revocationVotes = [], removalVotesNeeded = 0 } =
        members.find((member) => member.id === id) ?? {}
      terminal.print(
        revocationVotes.length === 0
          ? `The certificate is revoked. All nodes refuse it within a minute. The node of ${name} restarts with a new one.`
          : `${revocationVotes.length} of ${removalVotesNeeded} members want to revoke the certificate of ${name}.`,
      )
      const revoked = before.find(isIt)?.nodeId ?? node.toLowerCase()
      warnOfOnlySealer(terminal, groups, ({ nodeId }) => nodeId === revoked)
    })
}

function addLeaving({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('leave')
    .description('end the membership of this organisation')
    .option('-y, --yes', 'do not ask for confirmation, and leave even if assets stay behind')
    .option(...FOLDER_OPTION)
    .action(async ({ folder, yes = false }: FolderFlag & { readonly yes?: boolean }) => {
      const control = connectAgent(folder)
      if ((await warnOfAssets(terminal, control)) && !yes) assertCanAsk(terminal)
      const question =
        'Leave the alliance and all its groups? Coming back needs an invitation and votes.'
      if (!yes && isTty(terminal.input) && !(await askYesNo(terminal, question))) {
        return terminal.print('You stay a member.')
      }
      await control.leave()
      terminal.status('waiting until no group counts on this node')
      await followAgent(folder, ({ phase }) => phase === 'former')
      terminal.clearStatus()
      terminal.print(
        `You have left. Keep the folder: its node can still read and prove your past. Stop node and agent with: sh ${filesOf(folder).stopAll}`,
      )
    })
}
