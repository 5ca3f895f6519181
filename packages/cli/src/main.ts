import { type Clock, systemClock, systemTimers, type Timers } from '@bcos-ts/common'
import {
  EXIT_OK,
  EXIT_USAGE,
  exitCodeOf,
  processTerminal,
  reportError,
  systemCodeOf,
  type Terminal,
} from '@bcos-ts/shell'
import { Command, CommanderError } from 'commander'
import type { CommandContext } from './commands/context.ts'
import { versionText } from './commands/version.ts'
import { guardOwners } from './node-owners.ts'

type AddCommand = (context: CommandContext) => void
type LoadCommand = () => Promise<AddCommand>

/** The last group of the help, which also lists the command `help`. */
const ABOUT = 'About this program:'

/**
 * All commands by the heading of their group and by name, in the order of the help. Only the requested command is
 * loaded, so that a node does not keep the console in memory.
 */
const GROUPS: Readonly<Record<string, Readonly<Record<string, LoadCommand>>>> = {
  'Create and run a chain:': {
    demo: async () => (await import('./commands/demo.ts')).addDemo,
    dev: async () => (await import('./commands/dev.ts')).addDev,
    'build-chain': async () => (await import('./commands/build-chain.ts')).addBuildChain,
    'add-node': async () => (await import('./commands/add-node.ts')).addAddNode,
    start: async () => (await import('./commands/start.ts')).addStart,
    autostart: async () => (await import('./commands/autostart.ts')).addAutostart,
    'query-server': async () => (await import('./commands/query-server.ts')).addQueryServer,
    'memory-chain': async () => (await import('./commands/memory-chain.ts')).addMemoryChain,
  },
  'Use a chain:': {
    compile: async () => (await import('./commands/compile.ts')).addCompile,
    console: async () => (await import('./commands/console.ts')).addConsole,
    web: async () => (await import('./commands/web.ts')).addWeb,
    index: async () => (await import('./commands/index-command.ts')).addIndex,
    evidence: async () => (await import('./commands/evidence.ts')).addEvidence,
  },
  'Do business as a member of an alliance:': {
    balance: async () => (await import('./commands/money.ts')).addBalance,
    pay: async () => (await import('./commands/money.ts')).addPay,
    payments: async () => (await import('./commands/money.ts')).addPayments,
    asset: async () => (await import('./commands/money.ts')).addAsset,
    invoice: async () => (await import('./commands/trade.ts')).addInvoice,
    offer: async () => (await import('./commands/trade.ts')).addOffer,
    document: async () => (await import('./commands/trade.ts')).addDocument,
    operations: async () => (await import('./commands/money.ts')).addOperations,
  },
  'Work with other organisations and chains:': {
    alliance: async () => (await import('./commands/alliance.ts')).addAlliance,
    approve: async () => (await import('./commands/approve.ts')).addApprove,
    group: async () => (await import('./commands/group.ts')).addGroup,
    extension: async () => (await import('./commands/extension.ts')).addExtension,
    relay: async () => (await import('./commands/relay.ts')).addRelay,
  },
  'Manage keys and certificates:': {
    account: async () => (await import('./commands/account.ts')).addAccount,
    cert: async () => (await import('./commands/cert.ts')).addCert,
    token: async () => (await import('./commands/token.ts')).addToken,
    'close-ports': async () => (await import('./commands/close-ports.ts')).addClosePorts,
    'node-id': async () => (await import('./commands/node-id.ts')).addNodeId,
    encrypt: async () => (await import('./commands/encrypt.ts')).addEncrypt,
    'key-manager': async () => (await import('./commands/key-manager.ts')).addKeyManager,
  },
  'Back up and export data:': {
    recover: async () => (await import('./commands/recover.ts')).addRecover,
    backup: async () => (await import('./commands/backup.ts')).addBackup,
    restore: async () => (await import('./commands/restore.ts')).addRestore,
    verify: async () => (await import('./commands/verify.ts')).addVerify,
    export: async () => (await import('./commands/export.ts')).addExport,
    archive: async () => (await import('./commands/archive.ts')).addArchive,
    move: async () => (await import('./commands/move.ts')).addMove,
  },
  'Find problems:': {
    doctor: async () => (await import('./commands/doctor.ts')).addDoctor,
    'why-stuck': async () => (await import('./commands/why-stuck.ts')).addWhyStuck,
    difference: async () => (await import('./commands/difference.ts')).addDifference,
    explain: async () => (await import('./commands/explain.ts')).addExplain,
  },
  'Test and measure:': {
    bench: async () => (await import('./commands/bench.ts')).addBench,
    simulate: async () => (await import('./commands/simulate.ts')).addSimulate,
    replay: async () => (await import('./commands/replay.ts')).addReplay,
    'simulate-seeds': async () => (await import('./commands/simulate-seeds.ts')).addSimulateSeeds,
  },
  [ABOUT]: {
    version: async () => (await import('./commands/version.ts')).addVersion,
  },
}

const COMMANDS = Object.entries(GROUPS).flatMap(([heading, commands]) =>
  Object.entries(commands).map(([name, load]) => ({ heading, name, load })),
)

/** The scripts of 2.x start a node with `-c config.ini` and no command. */
function withCommand(args: readonly string[]): readonly string[] {
  return /^(-c|--config(=|$))/.test(args[0] ?? '') ? ['start', ...args] : args
}

/** Adds the requested command, or all of them for help and suggestions. */
async function addCommands(args: readonly string[], context: CommandContext): Promise<void> {
  const isVersion = args[0] === '-v' || args[0] === '--version'
  const requested = isVersion ? 'version' : args.find((arg) => !arg.startsWith('-'))
  const named = COMMANDS.filter(({ name }) => name === requested)
  const wanted = named.length === 0 ? COMMANDS : named
  const loaded = await Promise.all(
    wanted.map(async ({ heading, load }) => ({ heading, add: await load() })),
  )
  for (const { heading, add } of loaded) {
    context.program.commandsGroup(heading)
    add(context)
  }
  context.program.commandsGroup(ABOUT).helpCommand(true)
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
  return (
    new Command('bcos-ts')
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
  )
}

/** An option of every command, at any position. */
function addVerbose(command: Command): void {
  command.option('--verbose', 'also print the cause of an error')
  for (const inner of command.commands) addVerbose(inner)
}

/** Runs the command line of this process. */
export async function runProcess(): Promise<void> {
  // The reader of the output, such as head, may end early.
  process.stdout.on('error', (error) => {
    process.exit(systemCodeOf(error) === 'EPIPE' ? EXIT_OK : exitCodeOf(error))
  })
  process.exitCode = await main(process.argv.slice(2), processTerminal())
  if (process.exitCode === EXIT_OK) return
  // What a failure has left open, such as a timer of an own part, must not keep the process alive.
  setTimeout(() => process.stdout.write('', () => process.exit()), 1000).unref()
}
