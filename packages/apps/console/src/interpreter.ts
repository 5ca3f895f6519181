import { Arguments } from './arguments.ts'
import type { ConsoleCommand } from './command.ts'
import { UnknownCommandError } from './errors.ts'
import { helpOf } from './help.ts'
import { nameOf } from './line.ts'
import { resolveNames } from './names.ts'
import { withRefusalOf } from './native.ts'
import type { Output } from './output.ts'
import { assertReadable } from './readable-text.ts'
import type { Session } from './session.ts'
import { nearestNames } from './suggest.ts'

const HELP_FLAGS: ReadonlySet<string> = new Set(['-h', '--help', '-help'])

/** Finds and runs commands. */
export class Interpreter {
  readonly commands: readonly ConsoleCommand[]
  readonly #session: Session
  readonly #byName: ReadonlyMap<string, ConsoleCommand>

  constructor(session: Session, commands: readonly ConsoleCommand[]) {
    this.commands = commands
    this.#session = session
    this.#byName = new Map(
      commands.flatMap((command) =>
        namesOf(command).map((name) => [name.toLowerCase(), command] as const),
      ),
    )
  }

  /** Finds a command by any of its names. Throws `CONSOLE_UNKNOWN_COMMAND`. */
  find(name: string): ConsoleCommand {
    const found = this.#byName.get(name.toLowerCase())
    if (found !== undefined) return found
    throw new UnknownCommandError(name, nearestNames(name, this.commands.flatMap(namesOf)))
  }

  /** Runs one command, without a `;` at its end. Rethrows the errors of the command. */
  async run(text: string): Promise<Output> {
    assertReadable(text)
    const command = this.find(nameOf(text))
    const [first = ''] = text.slice(nameOf(text).length).trim().split(/\s/)
    if (HELP_FLAGS.has(first)) return helpOf(command)
    const session = this.#session
    const args = Arguments.of(command, text, session.isInAlliance)
    const resolved = await resolveNames(session, command, args)
    const output = await withRefusalOf(command.name, async () => command.run(session, resolved))
    return session.votes?.withCount(output) ?? output
  }
}

export function namesOf({ name, aliases = [] }: ConsoleCommand): readonly string[] {
  return [name, ...aliases]
}
