/**
 * The command `relay start`. It runs a relay in the terminal, or sets up a managed relay, which runs in the background
 * whenever the organisation does.
 * @module
 */
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { createMetrics, messageOf } from '@bcos-ts/common/internal'
import { dropRelay, managedRelayOf, RELAY_RUNS } from '@bcos-ts/provision/internal/autostart'
import { Relay, type RelayInit } from '@bcos-ts/relay/internal'
import { serveRelayMetrics } from '@bcos-ts/relay/internal/metrics'
import {
  copyRelaySettings,
  managedRelayFiles,
  openManagedRelays,
} from '@bcos-ts/relay/internal/partners'
import { ethereumChainsIn, relayChainsIn } from '@bcos-ts/relay/internal/settings'
import { UsageError } from '@bcos-ts/shell/internal'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import { type Command, Option } from 'commander'
import { stopSignal } from '../../stop-signal.ts'
import { portOf } from '../options.ts'
import { printLogger } from '../print-logger.ts'
import { FILE_OPTION, type FileFlag, type RelayContext } from './arguments.ts'
import { FOLDER_OPTION, memberIn, runWithMember } from './member.ts'

interface StartFlags extends FileFlag {
  readonly metrics?: string
  readonly keep?: boolean
  readonly kept?: string
  readonly folder: string
}

export function addStart(context: RelayContext): void {
  context.relay
    .command('start')
    .description('relay messages until Ctrl-C; several relays can run at the same time')
    .option('--metrics <port>', 'port on 127.0.0.1 for Prometheus')
    .option(...FILE_OPTION)
    .option('--keep', 'copy the settings and keys to the organisation, and relay whenever it runs')
    .option('--no-keep', 'stop the relay of the organisation, and do not start it again')
    .option(...FOLDER_OPTION)
    .addOption(new Option('--kept <settings>').hideHelp())
    .action(async (flags: StartFlags, command: Command) => {
      const isGiven = (name: string): boolean => command.getOptionValueSource(name) === 'cli'
      if (flags.kept !== undefined) return runManaged(context, dirname(dirname(flags.kept)))
      if (flags.keep !== undefined) return changeManaged(context, flags, isGiven('file'))
      if (isGiven('folder')) throw new UsageError('--folder', 'use it with --keep or --no-keep')
      const chains = await relayChainsIn(flags.file)
      const ethereumChains = await ethereumChainsIn(flags.file)
      return run(context, [{ chains, ethereumChains }], flags.metrics)
    })
}

async function changeManaged(
  { terminal }: RelayContext,
  flags: StartFlags,
  isFileNamed: boolean,
): Promise<void> {
  const member = memberIn(flags.folder)
  const { file, metrics } = flags
  if (flags.keep === false) {
    await dropRelay(member.folder)
    return terminal.print(
      'The relay no longer runs with the organisation. Channels expire without a relay.',
    )
  }
  if (metrics !== undefined) portOf('--metrics', metrics, 1)
  if (isFileNamed || existsSync(file) || (await managedRelayFiles(member.folder)).length === 0) {
    await copyRelaySettings(member, file)
    terminal.print(
      `${member.folder} has a copy of ${file} and its keys. Repeat this command after a change.`,
    )
  }
  await runWithMember(terminal, member, metrics === undefined ? {} : { metrics })
  return terminal.print('The relay now runs with the organisation.')
}

async function runManaged(context: RelayContext, folder: string): Promise<void> {
  // Ignore SIGHUP to survive the closing of the terminal. nohup is not enough, because Node.js resets its effect.
  process.on('SIGHUP', () => {})
  const logger = printLogger(context.terminal, context.clock)
  await unlockMember(folder, { logger, waitMs: Infinity })
  const relays = await openManagedRelays(memberIn(folder), (file, error) =>
    logger.error('Leaves out these chains', { file, reason: messageOf(error) }),
  )
  await run(context, relays, managedRelayOf(folder)?.metrics, {
    onStart: () => logger.info(RELAY_RUNS),
    // Exit at once: a relay has no state to save, and an unreachable partner must not delay the member's shutdown.
    onStop: () => process.exit(0),
  })
}

async function run(
  { terminal, clock }: RelayContext,
  relays: readonly RelayInit[],
  port: string | undefined,
  { onStart, onStop }: { readonly onStart?: () => void; readonly onStop?: () => void } = {},
): Promise<void> {
  const metrics = createMetrics()
  const server =
    port === undefined ? undefined : await serveRelayMetrics(metrics, portOf('--metrics', port, 1))
  const logger = printLogger(terminal, clock)
  const end = new AbortController()
  const running = relays.map((init) =>
    new Relay({ ...init, logger, metrics, clock }).run(end.signal),
  )
  onStart?.()
  await stopSignal()
  onStop?.()
  end.abort()
  await Promise.all(running)
  await server?.stop()
}
