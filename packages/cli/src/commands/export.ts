import {
  columnsOfTables,
  type ExportFormat,
  TableExport,
} from '@bcos-ts/chain-data/internal/export'
import { isOrganisation } from '@bcos-ts/provision/internal/organisation'
import { tableOf, UsageError } from '@bcos-ts/shell/internal'
import { type Command, Option } from 'commander'
import { openRows } from '../node-data/open-rows.ts'
import { prepareTarget } from '../node-data/target-folder.ts'
import type { CommandContext } from './context.ts'

interface ExportOptions {
  readonly to: string
  readonly table?: readonly string[]
  readonly format: ExportFormat
  readonly group: string
  readonly backups?: string
}

export function addExport({ program, terminal }: CommandContext): void {
  program
    .command('export')
    .argument('<folder>', 'folder of the node, running or stopped')
    .requiredOption('-t, --to <folder>', 'folder for the files')
    .option('--table <names...>', 'only these tables')
    .addOption(
      new Option('--format <format>', 'format').choices(['csv', 'jsonl', 'parquet']).default('csv'),
    )
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
    .option('-b, --backups <folder>', 'read the backups in this folder instead')
    .action(async (folder: string, options: ExportOptions, self: Command) => {
      if (isOrganisation(folder) && self.getOptionValueSource('group') === 'default') {
        terminal.say(
          'Group 1 contains only the list of members. --group selects another one; see: bcos-ts group list',
        )
      }
      const { to, table, format } = options
      prepareTarget(to)
      // Definitions come in any order, so the tables are read twice.
      const all = await columnsOfTables((await openRows('export', folder, options)).rows)
      const columns = table === undefined ? all : chosen(all, table)
      const { groupId, header, rows } = await openRows('export', folder, options)
      const files = new TableExport(to, format, columns)
      let written: Awaited<ReturnType<TableExport['finish']>>
      try {
        for await (const one of rows) files.add(one)
        written = await files.finish()
      } finally {
        files.remove()
      }
      terminal.print(`Tables of group ${groupId} after block ${header.height}:`)
      const lines = [...written].map(([name, one]) => [name, String(one.rows), one.file])
      terminal.print(tableOf(terminal, ['table', 'rows', 'file'], lines))
    })
}

function chosen(
  all: ReadonlyMap<string, readonly string[]>,
  names: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  return new Map(
    names.map((name) => {
      const columns = all.get(`u_${name}`)
      if (columns === undefined) throw new UsageError('--table', `the group has no table ${name}`)
      return [`u_${name}`, columns]
    }),
  )
}
