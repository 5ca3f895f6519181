/**
 * The flags of the optional extensions. Every command that makes a group gets them from the table of extensions.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import type { OptionalExtension } from '@bcos-ts/protocol/internal'
import { EXTENSIONS, flagOfExtension, optionalExtensions } from '@bcos-ts/protocol/internal/groups'
import type { CommandContext } from './context.ts'

type Command = CommandContext['program']

export function withExtensionFlags(command: Command): Command {
  for (const name of optionalExtensions())
    command.option(flagOfExtension(name), EXTENSIONS[name].flagHelp)
  return command
}

/** The extensions whose flags were given. */
export function chosenExtensions(flags: object): readonly OptionalExtension[] {
  return optionalExtensions().filter((name) => recordOf(flags)[camelCaseOf(name)] === true)
}

/** The name under which the parser stores an extension's flag: `hiddenTransfers` for `--hidden-transfers`. */
function camelCaseOf(name: string): string {
  return name.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase())
}
