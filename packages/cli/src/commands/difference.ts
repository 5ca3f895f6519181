import { existsSync } from 'node:fs'
import { join } from 'node:path'
import {
  compareGroups,
  type GroupData,
  hasDatabase,
  readDifference,
} from '@bcos-ts/chain-data/internal'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import { EXIT_FAILURE, EXIT_OK, ProbeFailedError, wholeNumber } from '@bcos-ts/shell/internal'
import { comparisonText, differenceText } from '../difference.ts'
import { openNode } from '../node-data/node-folder.ts'
import type { CommandContext } from './context.ts'

interface DifferenceOptions {
  readonly group: string
  readonly height?: string
  readonly with?: string
}

export function addDifference({ program, terminal, action }: CommandContext): void {
  program
    .command('difference')
    .argument('[folder]', 'folder with config.ini', '.')
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
    .option('-n, --height <number>', 'block (default: the latest report)')
    .option(
      '--with <folder>',
      'compare with the data of another node that is stopped, or with a copy',
    )
    .action(
      action(async (folder: string, options: DifferenceOptions) => {
        const groupId = wholeNumber('--group', options.group)
        const feature = options.with === undefined ? undefined : 'comparing data'
        const own = (await openNode(folder)).group(groupId, feature)
        const height =
          options.height === undefined ? undefined : wholeNumber('--height', options.height)
        const difference = readDifference(own.dataFolder, height, own.encryption?.entries)
        if (difference === undefined) {
          terminal.print(`No block of group ${groupId} is reported to have another result here.`)
          if (options.with !== undefined) terminal.print('Without a report, no rows are compared.')
          return EXIT_OK
        }
        terminal.print(differenceText(terminal, difference))
        if (options.with === undefined) return EXIT_FAILURE
        const other = await otherDataOf(options.with, groupId)
        const found = await compareGroups(difference, { own, other }, own.suite)
        terminal.print(`\n${comparisonText(terminal, found)}`)
        return EXIT_FAILURE
      }),
    )
}

/** The data to compare with, from the folder of a node or from the data folder of its group. */
async function otherDataOf(folder: string, groupId: number): Promise<GroupData> {
  const isNode = existsSync(join(nodeFolderOf(folder), 'config.ini'))
  const data = isNode
    ? (await openNode(folder)).group(groupId, 'comparing data')
    : { dataFolder: folder }
  if (!hasDatabase(data)) {
    throw new ProbeFailedError(
      `${data.dataFolder} has no database: name the folder of a node, or its data/group${groupId}`,
    )
  }
  return data
}
