import { type Clock, systemClock, systemTimers, type Timers } from '@bcos-ts/common'
import {
  EXIT_OK,
  EXIT_USAGE,
  exitCodeOf,
  reportError,
  type Terminal,
} from '@bcos-ts/shell/internal/process'
import { Command, CommanderError } from 'commander'
import { addCommands, isBusiness } from './command-list.ts'
import type { CommandContext } from './commands/context.ts'
import { versionText } from './commands/version.ts'
import { guardOwners } from './node-owners.ts'

/** Puts `start` before arguments that begin with `-c`, because the scripts of 2.x start a node with `-c config.ini` and no command. */
function withCommand(args: readonly string[]): readonly string[] {
  return /^(-c|--config(=|$))/.test(args[0] ?? '') ? ['start', ...args] : args
}

/**
 * Runs one command line, without the names of Node and of the program. Resolves with the exit code: 0 for success, 1
 * for a failure, 2 for invalid arguments. Never throws; errors are printed.
 */
export async function main(
  args: readonly string[],
  terminal: Terminal,
  clock: Clock = systemClock,
  timers: Timers = systemTimers,
): Promise<number> {
  const line = withCommand(args)
  const outcome = { exitCode: EXIT_OK, isVerbose: false }
  const program = createProgram(terminal)
  let restoreOwners: (() => void) | undefined
  program.hook('preAction', async (_, command) => {
    outcome.isVerbose = command.optsWithGlobals<{ verbose?: boolean }>().verbose === true
    restoreOwners = await guardOwners(command, terminal)
    // `completeMemberOptions` below turns the name of a group into its number. Commands for business skip it, because the service knows the
    // names itself.
    if (isBusiness(command)) return
    if (command.options.some(({ long }) => long === '--group' || long === '--token-file'))
      await (await import('./member-options.ts')).completeMemberOptions(command)
  })
  const context: CommandContext = {
    program,
    terminal,
    clock,
    timers,
    action:
      (perform) =>
      async (...given) => {
        outcome.exitCode = await perform(...given)
      },
  }
  try {
    await addCommands(line, context)
    addVerbose(program)
    await program.parseAsync([...line], { from: 'user' })
    return outcome.exitCode
  } catch (error) {
    terminal.clearStatus()
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT_OK : EXIT_USAGE
    reportError(terminal, error, outcome.isVerbose)
    return exitCodeOf(error)
  } finally {
    restoreOwners?.()
  }
}

function createProgram(terminal: Terminal): Command {
  return new Command('bcos-ts')
    .description('Create, run and inspect BCOS chains.')
    .version(versionText(), '-v, --version', 'show the release')
    .helpOption('-h, --help', 'show help')
    // Options after a command belong to it: -v of build-chain differs from -v of bcos-ts.
    .enablePositionalOptions()
    .showHelpAfterError('(add --help for help)')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => terminal.output.write(text),
      writeErr: (text) => terminal.errors.write(text),
    })
}

/** Adds `--verbose` to a command and all its subcommands, so that it works at any position. */
function addVerbose(command: Command): void {
  command.option('--verbose', 'also print the cause of an error')
  for (const inner of command.commands) addVerbose(inner)
}
