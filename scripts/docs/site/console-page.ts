/**
 * The tables of the console's reference, made from its commands.
 * @module
 */
import { type ConsoleCommand, THEMES } from '../../../packages/apps/console/src/command.ts'
import { COMMANDS } from '../../../packages/apps/console/src/commands/index.ts'
import { usageOf } from '../../../packages/apps/console/src/parameter.ts'

export const CONSOLE = 'docs/reference/console.md'

/** Adds a table for each theme, below its heading. A theme that the page does not mention gets a section at the end. */
export function addCommandTables(page: string): string {
  return THEMES.reduce((text, theme) => {
    const heading = `\n## ${theme.charAt(0).toUpperCase()}${theme.slice(1)}\n`
    const rows = COMMANDS.filter((command) => command.theme === theme).map(formatRow)
    const section = `${heading}\n| command | purpose |\n| --- | --- |\n${rows.join('')}`
    return text.includes(heading) ? text.replace(heading, () => section) : text + section
  }, page)
}

function formatRow(command: ConsoleCommand): string {
  // A bar would end the cell.
  const usage = usageOf(command).replaceAll('|', String.raw`\|`)
  const aliases = command.aliases?.map((alias) => `\`${alias}\``) ?? []
  const also = aliases.length === 0 ? '' : ` (also ${aliases.join(', ')})`
  return `| \`${usage}\`${also} | ${command.summary} |\n`
}
