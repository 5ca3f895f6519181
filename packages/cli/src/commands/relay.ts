import { createMetrics, type Metrics } from '@bcos-ts/common'
import { describeChannels, explainMessage, Relay } from '@bcos-ts/relay'
import { ethereumChainsIn, relayChainsIn } from '@bcos-ts/relay/settings'
import { type HttpListener, serveHttp } from '@bcos-ts/secure-link/http'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { portOf } from './options.ts'
import { printLogger } from './print-logger.ts'
import { FILE_OPTION, type FileFlag, messageNameOf, type RelayContext } from './relay/arguments.ts'
import { addConnect, addConnectEthereum, warnOfOldContracts } from './relay/connect-commands.ts'
import { addGuardianCommands } from './relay/guardian-commands.ts'
import { addReconcileCommands } from './relay/reconcile-commands.ts'

export function addRelay({ program, ...context }: CommandContext): void {
  const relay = program.command('relay')
  const parts: RelayContext = { ...context, relay }
  addConnect(parts)
  addConnectEthereum(parts)
  addStart(parts)
  addWhy(parts)
  addStatus(parts)
  addGuardianCommands(parts)
  addReconcileCommands(parts)
}

function addStart({ relay, terminal, clock }: RelayContext): void {
  relay
    .command('start')
    .description('relay messages until Ctrl-C; several relays can run at the same time')
    .option('--metrics <port>', 'port on 127.0.0.1 for Prometheus')
    .option(...FILE_OPTION)
    .action(async (flags: FileFlag & { readonly metrics?: string }) => {
      const chains = await relayChainsIn(flags.file)
      const ethereumChains = await ethereumChainsIn(flags.file)
      const metrics = createMetrics()
      const server = flags.metrics === undefined ? undefined : await serve(metrics, flags.metrics)
      const logger = printLogger(terminal, clock)
      const end = new AbortController()
      const running = new Relay({ chains, ethereumChains, logger, metrics, clock }).run(end.signal)
      await stopSignal()
      end.abort()
      await running
      await server?.stop()
    })
}

function addWhy({ relay, terminal }: RelayContext): void {
  relay
    .command('why')
    .description('explain where a message is, and why it has not arrived')
    .argument('<message>', 'chain, channel and number, such as bank/0/17')
    .option(...FILE_OPTION)
    .action(async (message: string, { file }: FileFlag) => {
      const name = messageNameOf(message)
      const chains = await relayChainsIn(file)
      const lines = await explainMessage(chains, name, await ethereumChainsIn(file))
      for (const line of lines) terminal.print(line)
      await warnOfOldContracts(terminal, chains)
    })
}

function addStatus({ relay, terminal }: RelayContext): void {
  relay
    .command('status')
    .description('show each channel, and compare its light clients with the chains')
    .option(...FILE_OPTION)
    .action(async ({ file }: FileFlag) => {
      const chains = await relayChainsIn(file)
      const lines = await describeChannels(chains, await ethereumChainsIn(file))
      for (const line of lines) terminal.print(line)
      await warnOfOldContracts(terminal, chains)
    })
}

/** The counters in the text format of Prometheus. */
function serve(metrics: Metrics, flag: string): Promise<HttpListener> {
  const port = portOf('--metrics', flag, 1)
  return serveHttp({ host: '127.0.0.1', port }, ({ response }) => {
    const lines = Object.entries(metrics.snapshot()).map(([name, value]) => `${name} ${value}\n`)
    response.setHeader('content-type', 'text/plain; version=0.0.4').end(lines.join(''))
  })
}
