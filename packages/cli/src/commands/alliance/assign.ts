import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import type { Command } from 'commander'
import type { CommandContext } from '../context.ts'
import { FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { warnOfOnlySealer } from './warnings.ts'

/** Adds the command `group assign`, which lets one node of the organisation execute a group, so that an additional machine adds capacity. */
export function addAssign(
  group: Command,
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
): void {
  group
    .command('assign')
    .description('let one node of this organisation execute a group, and no other but its standby')
    .argument('<group>', 'its name or number')
    .argument(
      '<node>',
      '"first", "all", "standby", or a further node by its host, host:port or the start of its id',
    )
    .option('--force', 'do not wait until the node has all documents')
    .option(
      '--small-group',
      'also if the group has fewer than four sealers, and so ends with the loss of that node',
    )
    .option(
      '--stop-channels',
      'also if that moves its only sealer, and so stops its channels to other chains',
    )
    .option(...FOLDER_OPTION)
    .action(
      async (
        name: string,
        node: string,
        flags: FolderFlag &
          Partial<Readonly<Record<'force' | 'smallGroup' | 'stopChannels', boolean>>>,
      ) => {
        const { assignGroup } = await import('@bcos-ts/provision/internal')
        const { hasChannel } = await import('@bcos-ts/relay/internal/partners')
        const onProgress = (text: string): void => terminal.status(text)
        const { groups } = await connectAgent(flags.folder).view()
        const done = await assignGroup(
          { ...flags, group: name, node },
          { clock, onProgress, hasChannel },
        )
        terminal.clearStatus()
        terminal.print(
          node.toLowerCase() === 'all'
            ? `All nodes execute ${done.name} again.`
            : `The node ${done.assignedNode?.slice(0, 8)}… executes ${done.name}. Give its address to the applications of that group.`,
        )
        if ((done.chain?.nodes.filter(({ role }) => role === 'sealer').length ?? 0) <= 2)
          terminal.say(
            `Warning: ${done.name} has at most two sealers, so after a change of its nodes, evidence of later blocks needs a later anchor.`,
          )
        const before = groups.filter(({ number }) => number === done.number)
        warnOfOnlySealer(terminal, before, ({ nodeId }) => nodeId !== done.assignedNode)
      },
    )
}
