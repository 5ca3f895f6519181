import { join } from 'node:path'
import { recordOf } from '@bcos-ts/common/internal'
import { type Ask, listOf, numberOf, progressText, viewRunningNode } from '@bcos-ts/doctor/internal'
import { readNodeFiles } from '@bcos-ts/node'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import { ProbeFailedError, UsageError } from '@bcos-ts/shell/internal'
import type { CommandContext } from './context.ts'

export function addWhyStuck({ program, terminal }: CommandContext): void {
  const command = program.command('why-stuck')
  command
    .argument('[folder]', 'folder with config.ini, or that of an organisation', '.')
    .option(
      '-g, --group <id>',
      'group; without this option, every other one that waits is shown too',
      '1',
    )
    .action(async (given: string, { group }: { readonly group: string }) => {
      const groupId = Number(group)
      if (!Number.isInteger(groupId) || groupId < 1) {
        throw new UsageError('--group', 'use the number of a group, such as 1')
      }
      const folder = nodeFolderOf(given)
      const running = await viewRunningNode(readNodeFiles(join(folder, 'config.ini')), {
        mustAnswerInMs: 10_000,
      })
      if (running === undefined) {
        throw new ProbeFailedError(`no node answers at the JSON-RPC port of ${folder}; start it`)
      }
      const { result, code } = await running.ask('getConsensusProgress', [groupId])
      const isChosen = command.getOptionValueSource('group') !== 'default'
      const others = isChosen ? [] : await waitingGroups(running.ask, groupId)
      const all = [...(result === undefined || result === null ? [] : [result]), ...others]
      if (all.length === 0) throw new ProbeFailedError(refusal(groupId, code))
      terminal.print(all.map((one) => progressText(terminal, one)).join('\n\n'))
    })
}

/** The progress of the other groups of a node in which transactions wait or a sealer is slow or not connected. */
async function waitingGroups(ask: Ask, shown: number): Promise<readonly unknown[]> {
  const ids = listOf((await ask('getGroupList')).result).filter((id) => id !== shown)
  const answers = await Promise.all(ids.map((id) => ask('getConsensusProgress', [id])))
  return answers
    .map(({ result }) => recordOf(result))
    .filter(
      ({ pendingTransactions, sealers }) =>
        (numberOf(pendingTransactions) ?? 0) > 0 ||
        listOf(sealers)
          .map(recordOf)
          .some(
            ({ isSelf, isConnected, isPassedOver }) =>
              isPassedOver === true || (isSelf !== true && isConnected !== true),
          ),
    )
}

function refusal(groupId: number, code: number | undefined): string {
  return code === undefined
    ? `the consensus of group ${groupId} does not report its progress; use getConsensusStatus`
    : `the node does not tell about group ${groupId} (code ${code}): it is not in it, or of another release`
}
