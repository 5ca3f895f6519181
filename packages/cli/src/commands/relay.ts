import { once } from 'node:events'
import { createServer } from 'node:http'
import { createLogger, createMetrics, listenAdvice, type Metrics } from '@bcos-ts/common'
import { EXIT_OK, openChainSettings, ProbeFailedError, UsageError } from '@bcos-ts/console/shell'
import type { MessageName } from '@bcos-ts/relay'
import type { ChainSetting } from '@bcos-ts/sdk'
import {
  createRelayAccount,
  readRelayFile,
  relayChainsIn,
  writeRelayFile,
} from '../relay/relay-file.ts'
import { stopSignal } from '../stop-signal.ts'
import { wholeNumber } from '../whole-number.ts'
import type { CommandContext } from './context.ts'

interface FileFlag {
  readonly file: string
}

type Parts = Omit<CommandContext, 'program'> & { readonly relay: CommandContext['program'] }

const FILE_OPTION = ['-f, --file <file>', 'settings of the relay', 'relay.json'] as const
const PORT_MAX = 65_535

export function addRelay({ program, ...context }: CommandContext): void {
  const relay = program
    .command('relay')
    .description('carry messages between chains, whose contracts verify each other')
  const parts: Parts = { ...context, relay }
  addConnect(parts)
  addStart(parts)
  addWhy(parts)
}

function addConnect({ relay, terminal, action }: Parts): void {
  relay
    .command('connect')
    .description('deploy the contracts on two chains and open a channel between them')
    .argument('<first>', 'name and JSON-RPC address, such as bank=http://127.0.0.1:8545/1')
    .argument('<second>', 'the other chain; the number at the end is the group')
    .option(...FILE_OPTION)
    .action(
      action(async (first: string, second: string, { file }: FileFlag) => {
        const known = (await readRelayFile(file))?.chains ?? []
        const wanted = [first, second].map((text) => chainOf(text, known))
        if (wanted[0]?.name === wanted[1]?.name) {
          throw new UsageError(second, 'name two different chains')
        }
        const settings: ChainSetting[] = []
        for (const chain of wanted) {
          const account = chain.account ?? (await createRelayAccount(file, chain))
          settings.push({ ...chain, account })
        }
        terminal.status('compiling and deploying the contracts')
        const { connectAccounts, connectChains } = await import('@bcos-ts/relay')
        const [one, other] = await openChainSettings({ chains: settings }, file)
        if (one === undefined || other === undefined) throw new RangeError('two chains are opened')
        const connected = await connectChains(one, other)
        const remote = await connectAccounts(...connected)
        terminal.clearStatus()
        const chains = settings.map(({ name, url, group, account, remoteAccounts }, index) => {
          const { messenger = '', courier = '' } = connected[index] ?? {}
          const accounts = new Map(Object.entries(remoteAccounts ?? {}))
          accounts.set(settings[1 - index]?.name ?? '', remote[index] ?? '')
          const all = Object.fromEntries(accounts)
          return { name, url, group, account, messenger, courier, remoteAccounts: all }
        })
        const others = known.filter(({ name }) => !chains.some((chain) => chain.name === name))
        writeRelayFile(file, { chains: [...others, ...chains] })
        for (const { name, channel, messenger } of connected) {
          terminal.print(`${name}: messenger 0x${messenger}, channel ${channel}`)
        }
        terminal.print(`\nStart a relay with: bcos-ts relay start --file ${file}`)
        return EXIT_OK
      }),
    )
}

function addStart({ relay, terminal, clock, action }: Parts): void {
  relay
    .command('start')
    .description('carry messages until Ctrl-C; several relays can run at the same time')
    .option('--metrics <port>', 'port on 127.0.0.1 for Prometheus')
    .option(...FILE_OPTION)
    .action(
      action(async (flags: FileFlag & { readonly metrics?: string }) => {
        const chains = await relayChainsIn(flags.file)
        const metrics = createMetrics()
        const stopMetrics =
          flags.metrics === undefined ? undefined : await serve(metrics, flags.metrics)
        const logger = createLogger({
          isOn: (level) => level !== 'trace' && level !== 'debug',
          write: ({ message, fields }) => {
            const rest = Object.entries(fields).map(([name, value]) => `${name}=${String(value)}`)
            const time = new Date(clock.nowMs()).toISOString()
            terminal.print([`[${time}]`, message, ...rest].join(' '))
          },
        })
        const { Relay } = await import('@bcos-ts/relay')
        const end = new AbortController()
        const running = new Relay({ chains, logger, metrics }).run(end.signal)
        await stopSignal()
        end.abort()
        await running
        stopMetrics?.()
        return EXIT_OK
      }),
    )
}

function addWhy({ relay, terminal, action }: Parts): void {
  relay
    .command('why')
    .description('explain where a message is, and why it has not arrived')
    .argument('<message>', 'chain, channel and number, such as bank/0/17')
    .option(...FILE_OPTION)
    .action(
      action(async (message: string, { file }: FileFlag) => {
        const name = messageNameOf(message)
        const chains = await relayChainsIn(file)
        const { explainMessage } = await import('@bcos-ts/relay')
        for (const line of await explainMessage(chains, name)) terminal.print(line)
        return EXIT_OK
      }),
    )
}

type NamedChain = Omit<ChainSetting, 'account'> & Partial<Pick<ChainSetting, 'account'>>

/** `bank=http://127.0.0.1:8545/1`, or the name of a chain in the settings. A new chain has no account yet. */
function chainOf(text: string, known: readonly ChainSetting[]): NamedChain {
  const [, name = text, url] = /^([\w-]+)=(https?:\/\/.+)$/.exec(text) ?? []
  const found = known.find((chain) => chain.name === name)
  if (url === undefined) {
    if (found !== undefined) return found
    throw new UsageError(text, 'write a name and an address: bank=http://127.0.0.1:8545/1')
  }
  const [, address = url, group = '1'] = /^(https?:\/\/[^/]+)\/(\d+)$/.exec(url) ?? []
  return { ...found, name, url: address.replace(/\/$/, ''), group: Number(group) }
}

function messageNameOf(text: string): MessageName {
  const [, chain, channel, sequence] = /^([\w-]+)\/(\d+)\/(\d+)$/.exec(text) ?? []
  if (chain === undefined) {
    throw new UsageError(text, 'write chain, channel and number, such as bank/0/17')
  }
  return { chain, channel: Number(channel), sequence: Number(sequence) }
}

/** The counters in the text format of Prometheus. */
async function serve(metrics: Metrics, port: string): Promise<() => void> {
  const server = createServer((_, response) => {
    const lines = Object.entries(metrics.snapshot()).map(([name, value]) => `${name} ${value}\n`)
    response.setHeader('content-type', 'text/plain; version=0.0.4').end(lines.join(''))
  })
  server.listen(wholeNumber('--metrics', port, { max: PORT_MAX }), '127.0.0.1')
  try {
    await once(server, 'listening')
  } catch (error) {
    throw new ProbeFailedError(`cannot listen on 127.0.0.1:${port}: ${listenAdvice(error)}`)
  }
  return () => server.close()
}
