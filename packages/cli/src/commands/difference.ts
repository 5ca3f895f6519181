import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { compareWithData, type DataFolder, readDifference } from '@bcos-ts/node'
import { EXIT_FAILURE, EXIT_OK, ProbeFailedError, wholeNumber } from '@bcos-ts/shell'
import { comparisonText, differenceText } from '../difference.ts'
import { openNodeFolder } from '../ledger-life/node-folder.ts'
import type { CommandContext } from './context.ts'

interface DifferenceOptions {
  readonly group: string
  readonly height?: string
  readonly with?: string
}

export function addDifference({ program, terminal, action }: CommandContext): void {
  program
    .command('difference')
    .description('show where the execution of this node differs from its group')
    .argument('[folder]', 'folder with config.ini', '.')
    .option('-g, --group <id>', 'group', '1')
    .option('-n, --height <number>', 'block (default: the latest report)')
    .option(
      '--with <folder>',
      'compare with the data of another node that is stopped, or with a copy',
    )
    .action(
      action(async (folder: string, options: DifferenceOptions) => {
        const groupId = wholeNumber('--group', options.group)
        const own = await dataOf(folder, groupId)
        const height =
          options.height === undefined ? undefined : wholeNumber('--height', options.height)
        const difference = readDifference(own.folder, height, own.cipher)
        if (difference === undefined) {
          terminal.print(`No block of group ${groupId} is reported to have another result here.`)
          return EXIT_OK
        }
        terminal.print(differenceText(terminal, difference))
        if (options.with === undefined) return EXIT_FAILURE
        const other = await otherDataOf(options.with, groupId)
        const found = await compareWithData(difference, { own, other }, own.suite)
        terminal.print(`\n${comparisonText(terminal, found)}`)
        return EXIT_FAILURE
      }),
    )
}

/** The data folder of a node's group, with the cipher if it is encrypted. */
async function dataOf(folder: string, groupId: number) {
  const { registry, suite, encryption } = await openNodeFolder(folder)
  return { folder: registry.read(groupId).dataFolder, cipher: encryption?.entries, suite }
}

/** The folder of a node, or the data folder of its group. */
async function otherDataOf(folder: string, groupId: number): Promise<DataFolder> {
  const isNode = existsSync(join(folder, 'config.ini'))
  const data = isNode ? await dataOf(folder, groupId) : { folder, cipher: undefined }
  if (!existsSync(join(data.folder, 'block'))) {
    throw new ProbeFailedError(
      `${data.folder} has no database: name the folder of a node, or its data/group${groupId}`,
    )
  }
  return data
}
