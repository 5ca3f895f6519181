import { once } from 'node:events'
import { createServer } from 'node:http'
import { dirname, relative } from 'node:path'
import { createLogger, createMetrics, listenAdvice, type Metrics } from '@bcos-ts/common'
import { EXIT_OK, openChainSettings, ProbeFailedError, UsageError } from '@bcos-ts/console/shell'
import type { ConnectedChain, MessageName } from '@bcos-ts/relay'
import type { ChainSetting } from '@bcos-ts/sdk'
import {
  createRelayAccount,
  ethereumChainsIn,
  openEthereumChain,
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
const NAME_AND_URL = /^([\w-]+)=(https?:\/\/.+)$/
const PORT_MAX = 65_535

export function addRelay({ program, ...context }: CommandContext): void {
  const relay = program
    .command('relay')
    .description('carry messages between chains, whose contracts verify each other')
  const parts: Parts = { ...context, relay }
  addConnect(parts)
  addConnectEthereum(parts)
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
        const before = await readRelayFile(file)
        const known = before?.chains ?? []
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
        writeRelayFile(file, { ...before, chains: [...others, ...chains] })
        terminal.print(summaryOf(connected, file))
        return EXIT_OK
      }),
    )
}

function addConnectEthereum({ relay, terminal, action }: Parts): void {
  relay
    .command('connect-ethereum')
    .description('open a channel on which a chain sends to an Ethereum chain; nothing returns')
    .argument('<source>', 'name and JSON-RPC address, such as bank=http://127.0.0.1:8545/1')
    .argument('<target>', 'the Ethereum chain, such as hardhat=http://127.0.0.1:9545')
    .requiredOption('--key <file>', 'key of the account that pays there: PEM or 64 digits')
    .option(...FILE_OPTION)
    .action(
      action(
        async (
          first: string,
          second: string,
          { file, key }: FileFlag & { readonly key: string },
        ) => {
          const { chains = [], ethereumChains = [] } = (await readRelayFile(file)) ?? {}
          const wanted = chainOf(first, chains)
          const [, name, url = ''] = NAME_AND_URL.exec(second) ?? []
          if (name === undefined || [wanted, ...chains].some((one) => one.name === name)) {
            throw new UsageError(
              second,
              'write a name of its own and an address: hardhat=http://127.0.0.1:9545',
            )
          }
          const target = { name, url, account: relative(dirname(file), key) }
          const access = await openEthereumChain(target, file)
          const account = wanted.account ?? (await createRelayAccount(file, wanted))
          const [source] = await openChainSettings({ chains: [{ ...wanted, account }] }, file)
          if (source === undefined) throw new RangeError('one chain is opened')
          terminal.status('compiling and deploying the contracts')
          const { connectToEthereum } = await import('@bcos-ts/relay')
          const known = ethereumChains.find((one) => one.name === name)
          const ends = await connectToEthereum(source, { ...access, messenger: known?.messenger })
          terminal.clearStatus()
          const [{ messenger, courier }, there] = ends
          writeRelayFile(file, {
            chains: withChain(chains, { ...wanted, account, messenger, courier }),
            ethereumChains: withChain(ethereumChains, { ...target, messenger: there.messenger }),
          })
          terminal.print(summaryOf(ends, file))
          return EXIT_OK
        },
      ),
    )
}

function withChain<T extends { readonly name: string }>(known: readonly T[], chain: T): T[] {
  return [...known.filter(({ name }) => name !== chain.name), chain]
}

function summaryOf(
  ends: readonly Pick<ConnectedChain, 'name' | 'channel' | 'messenger'>[],
  file: string,
): string {
  const lines = ends.map(
    (end) => `${end.name}: messenger 0x${end.messenger}, channel ${end.channel}`,
  )
  return [...lines, '', `Start a relay with: bcos-ts relay start --file ${file}`].join('\n')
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
        const ethereumChains = await ethereumChainsIn(flags.file)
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
        const running = new Relay({ chains, ethereumChains, logger, metrics }).run(end.signal)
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
        const lines = await explainMessage(chains, name, await ethereumChainsIn(file))
        for (const line of lines) terminal.print(line)
        return EXIT_OK
      }),
    )
}

type NamedChain = Omit<ChainSetting, 'account'> & Partial<Pick<ChainSetting, 'account'>>

/** `bank=http://127.0.0.1:8545/1`, or the name of a chain in the settings. A new chain has no account yet. */
function chainOf(text: string, known: readonly ChainSetting[]): NamedChain {
  const [, name = text, url] = NAME_AND_URL.exec(text) ?? []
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
