import { join } from 'node:path'
import { recordOf } from '@bcos-ts/common/internal'
import {
  type Ask,
  checkFaults,
  faultText,
  listOf,
  numberOf,
  progressText,
  viewRunningNode,
} from '@bcos-ts/doctor/internal'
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
      const ids = isChosen ? [groupId] : await groupsOf(running.ask)
      const faults = await Promise.all(
        ids.map((id) => checkFaults(id, running.ask, (node) => node)),
      )
      const texts = [
        ...all.map((one) => progressText(terminal, one)),
        ...faults.flat().map((one) => faultText(terminal, one)),
      ]
      if (texts.length === 0) throw new ProbeFailedError(refusal(groupId, code))
      terminal.print(texts.join('\n\n'))
    })
}

async function groupsOf(ask: Ask): Promise<readonly number[]> {
  return listOf((await ask('getGroupList')).result).flatMap((id) => numberOf(id) ?? [])
}

/** The progress of the other groups of a node in which transactions wait or a sealer is not connected. */
async function waitingGroups(ask: Ask, shown: number): Promise<readonly unknown[]> {
  const ids = (await groupsOf(ask)).filter((id) => id !== shown)
  const answers = await Promise.all(ids.map((id) => ask('getConsensusProgress', [id])))
  return answers
    .map(({ result }) => recordOf(result))
    .filter(
      ({ pendingTransactions, sealers }) =>
        (numberOf(pendingTransactions) ?? 0) > 0 ||
        listOf(sealers)
          .map(recordOf)
          .some(({ isSelf, isConnected }) => isSelf !== true && isConnected !== true),
    )
}

function refusal(groupId: number, code: number | undefined): string {
  return code === undefined
    ? `the consensus of group ${groupId} does not report its progress; use getConsensusStatus`
    : `the node does not tell about group ${groupId} (code ${code}): it is not in it, or of another release`
}
