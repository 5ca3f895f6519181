import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { archiveGroup, isBucketAddress } from '@bcos-ts/chain-data/internal'
import { editFile, replaceFile } from '@bcos-ts/common/internal/files'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { wholeNumber } from '@bcos-ts/shell/internal'
import { assertNotServed, groupsFor, openNode } from '../node-data/node-folder.ts'
import { prepareTarget } from '../node-data/target-folder.ts'
import type { CommandContext } from './context.ts'

interface ArchiveOptions {
  readonly before: string
  readonly to: string
  readonly group?: string
}

export function addArchive({ program, terminal }: CommandContext): void {
  program
    .command('archive')
    .argument('<folder>', 'folder of the node')
    .requiredOption('-b, --before <number>', 'the first block that stays in the database')
    .requiredOption(
      '-t, --to <folder>',
      'folder for the files, or https://server/bucket/folder of an S3 storage',
    )
    .option('-g, --group <id>', 'only this group')
    .action(async (folder: string, { before, to, group }: ArchiveOptions) => {
      const node = await openNode(folder)
      const groups = groupsFor('archive', node, group, terminal)
      for (const one of groups) await assertNotServed(node, one)
      if (!isBucketAddress(to)) prepareTarget(to)
      for (const { settingsFile, ...settings } of groups) {
        const { groupId } = settings.genesis
        const last = await archiveGroup({
          ...settings,
          before: wholeNumber('--before', before, { min: 1 }),
          to,
          onRemoval: () => nameArchive(settingsFile, settings.config.storage.archive, placeOf(to)),
          progress: (block) => terminal.status(`group ${groupId}: ${block} blocks`),
          uploadProgress: (sent, size) => terminal.status(`uploaded ${sent} of ${size} bytes`),
        })
        terminal.clearStatus()
        const moved = last === 0 ? 'no block is' : `blocks 1 to ${last} are`
        terminal.print(`group ${groupId}: ${moved} in ${placeOf(to)}`)
      }
    })
}

const placeOf = (to: string): string => (isBucketAddress(to) ? to.replace(/\/+$/, '') : resolve(to))

function nameArchive(file: string, known: string | undefined, to: string): void {
  if (known !== undefined && (known === to || resolve(file, '..', known) === to)) return
  const edit = (text: string): string => withKeys(text, 'storage', { archive: to })
  if (existsSync(file)) editFile(file, edit)
  else replaceFile(file, edit(''))
}
