import type { ErrorHelp } from '@bcos-ts/node/internal'
import { type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { errorHelp, findHelp, nearestCodes, numberText, titleOf } from '../explain/error-help.ts'
import type { CommandContext } from './context.ts'

const QUERY_LENGTH_MAX = 200

export function addExplain({ program, terminal }: CommandContext): void {
  program
    .command('explain')
    .argument('[code]', 'CONFIG_SYNTAX, -40011, 0x16, RevertInstruction, …')
    // Negative numbers are codes, not options.
    .allowUnknownOption()
    .action(async (code: string | undefined) => {
      if (code === undefined) listAll(terminal)
      else explain(terminal, code)
    })
}

function explain(terminal: Terminal, code: string): void {
  const entries = code.length > QUERY_LENGTH_MAX ? [] : findHelp(code)
  if (entries.length === 0) {
    const near = nearestCodes(code.slice(0, QUERY_LENGTH_MAX)).join(', ')
    throw new UsageError('code', `"${code}" is not known; near it are ${near}`)
  }
  for (const [index, help] of entries.entries()) {
    if (index > 0) terminal.print('')
    terminal.print(storyText(terminal, help))
  }
}

function storyText(terminal: Terminal, help: ErrorHelp): string {
  const { bold } = terminal.colors
  return [
    bold(help.code),
    titleOf(help),
    '',
    `${bold('Cause')}     ${help.cause}`,
    `${bold('Evidence')}  ${help.evidence}`,
    `${bold('Remedy')}    ${help.remedy}`,
  ].join('\n')
}

function listAll(terminal: Terminal): void {
  let area: string | undefined
  for (const help of errorHelp) {
    if (help.area !== area) {
      terminal.print(`${area === undefined ? '' : '\n'}${help.area}`)
      area = help.area
    }
    terminal.print(`  ${help.code}${numberSuffix(help)}`)
  }
}

function numberSuffix(help: ErrorHelp): string {
  const number = numberText(help)
  return number === undefined ? '' : `  ${number}`
}
