import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { COMMANDS } from '@bcos-ts/console'
import { type Argument, Command, type Option } from 'commander'
import type { CommandContext } from '../src/commands/context.ts'

interface Lines {
  readonly text: string
  readonly below: readonly Lines[]
}

/** A context in which commands are only added; none runs. */
export function contextOf(program: Command): CommandContext {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return { program, action: () => async () => {} } as unknown as CommandContext
}

/** Every command with its arguments and flags, as a command line takes them. */
export async function commandOutline(): Promise<readonly Lines[]> {
  const folder = join(import.meta.dirname, '..', 'src', 'commands')
  const program = new Command('bcos-ts')
  const context = contextOf(program)
  for (const file of readdirSync(folder).filter((name) => /(?<!\.test)\.ts$/.test(name))) {
    const exported: Readonly<Record<string, unknown>> = await import(
      pathToFileURL(join(folder, file)).href
    )
    for (const [name, add] of Object.entries(exported)) {
      if (/^add[A-Z]/.test(name) && typeof add === 'function') add(context)
    }
  }
  return program.commands.map((one) => linesOf(one, 'bcos-ts')).toSorted(byText)
}

function linesOf(command: Command, before: string): Lines {
  const name = `${before} ${command.name()}`
  const below = [
    ...command.registeredArguments.map((one) => ({ text: argumentText(one), below: [] })),
    ...command.options.map((one) => ({ text: optionText(one), below: [] })).toSorted(byText),
    ...command.commands.map((one) => linesOf(one, name)).toSorted(byText),
  ]
  return { text: name, below }
}

export function argumentText(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? '...' : ''}`
  return argument.required ? `<${name}>` : `[${name}]`
}

function optionText({ flags, defaultValue, mandatory }: Option): string {
  const must = mandatory ? ', to be given' : ''
  const preset = defaultValue === undefined ? '' : `, default ${JSON.stringify(defaultValue)}`
  return `${flags}${preset}${must}`
}

/** Every command of the console with its parameters: what must be given stands in the line. */
export function consoleOutline(): readonly Lines[] {
  return COMMANDS.flatMap(({ name, aliases = [], parameters }) => {
    const needed = parameters.filter((one) => one.isOptional !== true).map((one) => one.name)
    const below = parameters
      .filter((one) => one.isOptional === true)
      .map((one) => ({ text: `[${one.name}]`, below: [] }))
    return [name, ...aliases].map((one) => ({ text: [one, ...needed].join(' '), below }))
  }).toSorted(byText)
}

function byText(a: Lines, b: Lines): number {
  return a.text < b.text ? -1 : 1
}
