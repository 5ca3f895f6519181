/**
 * Completes input with the Tab key.
 * @module
 */
import type { ConsoleCommand } from './command.ts'
import { namesOf } from './interpreter.ts'
import type { Parameter, ParameterKind } from './parameter.ts'

/** Provides names. Returns none after a failure. */
export interface CompletionSource {
  /** Names for a parameter. `words` are the preceding words, including the command. */
  names(kind: ParameterKind, words: readonly string[]): Promise<readonly string[]>
}

const LAST_COMMAND = /[^;]*$/
/** Detects the position of a table name in SQL. */
const SQL_TABLE = /(?:\b(?:from|into|update|desc|describe)\s+)(\S*)$/i

/** Possible names at the end of the line, and the part that they replace. */
export async function completionsOf(
  line: string,
  commands: readonly ConsoleCommand[],
  source: CompletionSource,
): Promise<[hits: string[], replaced: string]> {
  const [command = ''] = LAST_COMMAND.exec(line) ?? []
  const words = command.trimStart().split(/\s+/)
  const typed = words.at(-1) ?? ''
  const before = words.slice(0, -1).filter((word) => !word.startsWith('--'))
  const [name] = before
  if (name === undefined) return offer(typed, commands.flatMap(namesOf))
  const found = commands.find((one) =>
    namesOf(one).some((spelling) => spelling.toLowerCase() === name.toLowerCase()),
  )
  if (found?.isText === true) {
    const isTable = SQL_TABLE.test(command)
    return offer(typed, isTable ? await source.names('table', before) : [])
  }
  const parameter = found === undefined ? undefined : parameterAt(found, before.length - 1)
  return offer(typed, parameter === undefined ? [] : await source.names(parameter.kind, before))
}

function parameterAt(command: ConsoleCommand, index: number): Parameter | undefined {
  const parameters = command.parameters.filter(({ kind }) => kind !== 'publish')
  const last = parameters.at(-1)
  return parameters[index] ?? (last?.isRest === true ? last : undefined)
}

function offer(typed: string, names: readonly string[]): [string[], string] {
  const wanted = typed.toLowerCase()
  const hits = names.filter((name) => name.toLowerCase().startsWith(wanted))
  return [hits.toSorted(), typed]
}
