import { availableParallelism } from 'node:os'
import { join, resolve } from 'node:path'
import {
  bench,
  type BenchInit,
  type ChannelTarget,
  HIDDEN_WORKLOAD,
  ownChain,
  printResult,
  runningChain,
  type Workload,
  WORKLOADS,
} from '@bcos-ts/bench/internal'
import { systemRandom, toHex } from '@bcos-ts/common'
import {
  parseEndpointText,
  shownUrl,
  UsageError,
  wholeNumber,
  writeJson,
} from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { MAIN_FILE } from '../main-file.ts'
import type { CommandContext } from './context.ts'
import { helpList } from './options.ts'

interface BenchOptions {
  readonly nodes: string
  readonly cores?: string
  readonly rpc?: string
  readonly channel?: string | true
  readonly certs?: string
  readonly guomiChannel?: boolean
  readonly group: string
  readonly workload: string
  readonly transactions: string
  readonly state?: string
  readonly engine?: string
  readonly warmUp?: string
  readonly batch: string
  readonly concurrency: string
  readonly rate?: string
  readonly window: string
  readonly blockSize?: string
  readonly conflicts: string
  readonly accounts: string
  readonly seed?: string
  readonly profile?: string | true
  readonly oneProcess?: boolean
  readonly guomi?: boolean
  readonly output?: string
}

const NODES_MAX = 64
const BLOCK_SIZE_MAX = 100_000
const CORES_MAX = 1024
const COUNT_MAX = 100_000_000
/** Number of transactions after which the hot paths of a node are compiled. */
const WARM_UP_MAX = 10_000
const SEED_BYTES = 8
const PERCENT = 100
const KNOWN = [...WORKLOADS, HIDDEN_WORKLOAD]

export function addBench(context: CommandContext): void {
  context.program
    .command('bench')
    .option('-n, --nodes <count>', 'number of nodes of the new chain', '4')
    .option('--cores <counts>', 'chart the speed by cores of each node, such as 1,2,4,8 (Linux)')
    .option('--block-size <count>', 'most transactions in a block of the new chain (default: 1000)')
    .option('--one-process', 'run all nodes in one process, without a network')
    .option('--guomi', 'national cryptography')
    .option(
      '--rpc <urls>',
      'JSON-RPC addresses of the nodes of a running chain, separated by commas',
    )
    .option(
      '--channel [addresses]',
      'send one transaction a frame and wait for pushed receipts; with --rpc: the Channel ports, separated by commas',
    )
    .option('--certs <folder>', 'with --rpc and --channel: certificates of an SDK')
    .option('--guomi-channel', 'with --guomi and --channel: national TLS')
    .option('-g, --group <id>', 'group of a running chain', '1')
    .option(
      '-w, --workload <names>',
      `${KNOWN.map(({ name }) => name).join(', ')} or all`,
      'transfer',
    )
    .option('-t, --transactions <count>', 'transactions per workload', '20000')
    .option('--state <count>', 'size of the state of "holders" and "records" (default: 1000)')
    .option('--engine <name>', 'leveldb or rocksdb, for the new chain')
    .option(
      '--warm-up <count>',
      `transactions before these that are not measured; as many, at most ${WARM_UP_MAX}, if missing`,
    )
    .option('-b, --batch <count>', 'transactions per request', '50')
    .option('-c, --concurrency <count>', 'parallel requests', '8')
    .option('-r, --rate <count>', 'transactions per second, independent of the answers')
    .option(
      '--window <count>',
      'without --rate: maximum of transactions that are not in a block yet',
      '20000',
    )
    .option(
      '--conflicts <percent>',
      'transfers of "parallel" and "transfer" to the same receiver',
      '0',
    )
    .option('--accounts <count>', 'signers', '16')
    .option('--seed <text>', 'seed for accounts and nonces (default: random)')
    .option(
      '--profile [folder]',
      'with a new chain: show CPU time by stage, and write CPU profiles to this folder',
    )
    .option('-o, --output <file>', 'write the result as JSON')
    .addHelpText('after', workloadHelp())
    .action((options: BenchOptions, command: Command) => run(options, command, context))
}

async function run(
  options: BenchOptions,
  command: Command,
  { terminal, clock }: CommandContext,
): Promise<void> {
  const result = await bench(
    {
      openChain: chainOpener(options),
      workloads: workloadsOf(options.workload),
      cores: coresOf(options),
      plan: planOf(options, command.getOptionValueSource('transactions') !== 'default'),
      accountCount: numberOf('--accounts', options.accounts, 1000),
      seed: options.seed ?? toHex(systemRandom.bytes(SEED_BYTES)),
      command: `bcos-ts ${process.argv.slice(2).join(' ')}`,
      onProgress: (text) => terminal.status(text),
    },
    clock.nowMs(),
  )
  terminal.clearStatus()
  printResult(terminal, result)
  if (options.output !== undefined) await writeJson(resolve(options.output), result)
}

function workloadHelp(): string {
  return `\nWorkloads:\n${helpList(KNOWN.map(({ name, description }) => [name, description]))}`
}

function numberOf(option: string, text: string, max = COUNT_MAX): number {
  return wholeNumber(option, text, { max })
}

function planOf(options: BenchOptions, isCountGiven: boolean) {
  const { conflicts, rate, blockSize, state } = options
  if (!/^\d+$/.test(conflicts) || Number(conflicts) > PERCENT) {
    throw new UsageError('--conflicts', `${conflicts} is not a percentage from 0 to 100`)
  }
  const workloads = workloadsOf(options.workload)
  if (state !== undefined && !workloads.some(({ hasStateSize }) => hasStateSize))
    throw new UsageError('--state', 'it needs --workload holders or records')
  const given = numberOf('--transactions', options.transactions)
  const transactions = isCountGiven
    ? given
    : Math.min(...workloads.map((one) => one.transactions ?? given))
  return {
    transactions,
    stateSize: state === undefined ? undefined : numberOf('--state', state),
    warmUp: warmUpOf(options.warmUp, transactions),
    batch: numberOf('--batch', options.batch, 1000),
    concurrency: numberOf('--concurrency', options.concurrency, 1000),
    rate: rate === undefined ? undefined : numberOf('--rate', rate),
    window: numberOf('--window', options.window),
    blockSize:
      blockSize === undefined ? undefined : numberOf('--block-size', blockSize, BLOCK_SIZE_MAX),
    conflicts: Number(conflicts) / PERCENT,
  }
}

function coresOf({
  cores,
  nodes,
  rpc,
  oneProcess,
  profile,
}: BenchOptions): readonly number[] | undefined {
  if (cores === undefined) return undefined
  if ((rpc ?? oneProcess ?? profile) !== undefined)
    throw new UsageError('--cores', 'not together with --rpc, --one-process or --profile')
  const counts = cores.split(/[,，]/).map((text) => numberOf('--cores', text.trim(), CORES_MAX))
  const needed = Math.max(...counts) * numberOf('--nodes', nodes, NODES_MAX)
  if (needed <= availableParallelism()) return counts
  throw new UsageError(
    '--cores',
    `the nodes need ${needed} together, and there are ${availableParallelism()}: lower --cores or --nodes`,
  )
}

function warmUpOf(text: string | undefined, transactions: number): number {
  if (text === undefined) return Math.min(transactions, WARM_UP_MAX)
  return text === '0' ? 0 : numberOf('--warm-up', text)
}

function workloadsOf(text: string): readonly Workload[] {
  if (text === 'all') return WORKLOADS
  return text.split(',').map((name) => {
    const workload = KNOWN.find((one) => one.name === name)
    if (workload !== undefined) return workload
    throw new UsageError('--workload', `there is no ${name}; give one of the list, or all`)
  })
}

function chainOpener(options: BenchOptions): BenchInit['openChain'] {
  const { rpc, group, nodes, profile, guomi: isGuomi = false } = options
  const [channel, engine] = [channelOf(options), engineOf(options)]
  if (rpc === undefined) {
    const nodeCount = numberOf('--nodes', nodes, NODES_MAX)
    const kept = typeof profile === 'string' ? resolve(profile) : undefined
    return (workload, cores) =>
      ownChain({
        cores,
        nodeCount,
        command: MAIN_FILE,
        isProfiled: profile !== undefined,
        keptProfiles: kept === undefined ? undefined : join(kept, workload),
        isOneProcess: options.oneProcess === true,
        isGuomi,
        engine,
        extensions: workloadsOf(workload)[0]?.extensions,
        isChannel: options.channel === true,
        isGuomiChannel: options.guomiChannel,
      })
  }
  for (const own of ['profile', 'oneProcess', 'guomi', 'blockSize', 'engine'] as const) {
    if (options[own] !== undefined) {
      throw new UsageError(
        `--${own.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`,
        'only for a new chain: not together with --rpc',
      )
    }
  }
  const urls = rpc.split(',').map(urlOf)
  const groupId = numberOf('--group', group)
  return async () => ({ ...(await runningChain(urls, groupId)), channel })
}

/** The storage engine of `--engine`. Also checks that `--one-process` is not combined with settings that its nodes cannot have. */
function engineOf({ engine, oneProcess, workload }: BenchOptions): string | undefined {
  if (
    oneProcess === true &&
    (engine !== undefined || workloadsOf(workload).includes(HIDDEN_WORKLOAD))
  )
    throw new UsageError('--one-process', 'not together with --engine or the workload "hidden"')
  if (engine === undefined || /^(?:leveldb|rocksdb)$/i.test(engine)) return engine?.toLowerCase()
  throw new UsageError('--engine', `there is no ${engine}; give leveldb or rocksdb`)
}

/** Checks the options about Channel ports, and returns those of a running chain. */
function channelOf(options: BenchOptions): ChannelTarget | undefined {
  const { rpc, channel, certs, oneProcess, guomi, guomiChannel } = options
  if (guomiChannel === true && (guomi !== true || channel === undefined)) {
    throw new UsageError('--guomi-channel', 'it needs --guomi and --channel')
  }
  if (rpc !== undefined && typeof channel === 'string' && certs !== undefined) {
    const endpoints = channel.split(',').map((text) => parseEndpointText(text, '--channel'))
    return { endpoints, sdkFolder: resolve(certs) }
  }
  if (certs !== undefined || typeof channel === 'string' || (channel && rpc !== undefined)) {
    const needed = 'a running chain needs --rpc URLS, --channel ADDRESSES and --certs FOLDER'
    throw new UsageError('--channel', needed)
  }
  if (channel === true && oneProcess === true) {
    throw new UsageError('--channel', 'the nodes of --one-process have no Channel ports')
  }
  return undefined
}

/** The URL for an address of `--rpc`. It must be plain HTTP, because the sender of load speaks nothing else. */
function urlOf(text: string): string {
  const url = text.includes('://') ? text : `http://${text}`
  if (url.startsWith('http://') && URL.canParse(url)) return url
  throw new UsageError(
    '--rpc',
    `${shownUrl(text)} is not an address such as 127.0.0.1:8545 or http://127.0.0.1:8545`,
  )
}
