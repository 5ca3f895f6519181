/** After a change of the commands, `pnpm exec vitest run packages/cli/test/readme.test.ts -u` writes the table. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { expect, it } from 'vitest'
import { addCommands } from '../src/command-list.ts'
import { argumentText, contextOf } from './command-outline.ts'

const README = join(import.meta.dirname, '..', 'README.md')
const TABLE = /(?<=<!-- commands: .*-->\n\n)[^]*?(?=\n<!-- end -->)/

/** The commands that the help shows, apart from `help` itself. */
const shownBelow = (parent: Command): readonly Command[] =>
  parent
    .createHelp()
    .visibleCommands(parent)
    .filter((command) => command.name() !== 'help')

async function programFor(args: readonly string[]): Promise<Command> {
  const program = new Command('bcos-ts')
  await addCommands(args, contextOf(program))
  return program
}

function rowsOf(command: Command, before: readonly string[] = []): readonly string[] {
  const names = [...before, command.name()]
  const usage = [...names, ...command.registeredArguments.map(argumentText)].join(' ')
  const cells = [`\`${usage}\``, command.description()].map((text) => text.replaceAll('|', '\\|'))
  return [`| ${cells.join(' | ')} |`, ...shownBelow(command).flatMap((one) => rowsOf(one, names))]
}

async function commandTable(): Promise<string> {
  const rows = ['| command | purpose |', '| --- | --- |']
  for (const listed of shownBelow(await programFor([]))) {
    const heading = `| **${listed.helpGroup().replace(/:$/, '')}** | |`
    if (!rows.includes(heading)) rows.push(heading)
    const { commands } = await programFor([listed.name()])
    rows.push(...rowsOf(commands.find((one) => one.name() === listed.name())!))
  }
  return `${rows.join('\n')}\n`
}

it('the README lists every command and subcommand as the help describes it', async () => {
  const table = await commandTable()
  const readme = readFileSync(README, 'utf8')
  expect(readme).toMatch(TABLE)
  expect(table).toContain('| `account replace ')
  await expect(readme.replace(TABLE, () => table)).toMatchFileSnapshot(README)
})
