/**
 * Four nodes of a closed group under five floods, and the times of an honest member's payments. Needs a build and Linux.
 *
 *     pnpm --filter @bcos-ts/e2e public-load [leveldb|postgres] [seconds] [2.x|ethereum] [floods] [counts]
 *
 * `floods` is a list of `transactions`, `junk`, `calls`, `filters` and `subscriptions`. `counts` are the five of an earlier run, which saves the search for
 * the heaviest transactions. The exit code is 3 when a goal is missed.
 */
import { setMaxListeners } from 'node:events'
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { bigIntToBytes, concatBytes, messageOf, systemRandom, to0x } from '@bcos-ts/common/internal'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { call, DAG_TRANSFER } from '@bcos-ts/fixtures/node/workloads'
import { prepareChain, startNodes } from '@bcos-ts/provision'
import { TokenFolder } from '@bcos-ts/rpc/internal'
import { startDatabaseServer } from '@bcos-ts/testing/servers'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { COMMAND, testPorts } from '../test/support/chain-kit.ts'
import { logOf, setKeys } from '../test/support/node-files.ts'
import { creationOf, type Program } from './public-load/programs.ts'
import { filterOf, subscribe } from './public-load/registrations.ts'
import { Sender } from './public-load/sender.ts'

const GOAL = { receiptMs: 2000, memoryMiB: 600 }
/** A node above it is killed. */
const MEMORY_CAP_MIB = 1024
const WARM_UP_ROUNDS = 100
/** The loopback addresses below this one have tokens without a rate. */
const ANONYMOUS_HOST = 20
const GROUP_MEMBERS = '4010'.padStart(40, '0')
const HEAVY = ['arithmetic', 'reads', 'writes', 'contracts', 'logs'] as const
/** Beside other senders, a leader allows a transaction less time. So the flood has smaller ones too. */
const DIVISORS = [16, 8, 6, 4, 1] as const
const CALLED = [...HEAVY, 'memory'] as const
const [
  storage = 'leveldb',
  seconds = '60',
  kind = '2.x',
  floods = 'transactions,junk,calls,filters,subscriptions',
  given,
] = process.argv.slice(2)

const say = (text: string): void => void process.stdout.write(`${text}\n`)
const input = (count: number) =>
  concatBytes(bigIntToBytes(BigInt(count), 32), systemRandom.bytes(32))
const members = Array.from({ length: 4 }, () => new Sender(1))
const [honest, cheater, prober] = [members[0]!, members[1]!, members[2]!]
const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-public-'))
const server = storage === 'postgres' ? await startDatabaseServer('postgres') : undefined
const { nodes } = await prepareChain({
  folder: join(parent, 'nodes'),
  command: COMMAND,
  print: () => {},
  options: { ports: await testPorts() },
})
const urlOf = (turn: number): string => nodes[turn % nodes.length]!.url
const addresses = new Map<Program, string>()
const outcomes = new Map<string, number>()
const peaks = nodes.map(() => 0)

function configure(folder: string, index: number): void {
  const lines = [
    '\n[extensions]\nclosed_group=true',
    ...members.map(({ address }, i) => `member.${i}=${address}`),
    ...(kind === 'ethereum' ? ['ethereum=true\nethereum_chain_id=7001'] : []),
  ]
  appendFileSync(join(folder, 'conf', 'group.1.genesis'), `${lines.join('\n')}\n`)
  setKeys(join(folder, 'conf', 'group.1.ini'), {
    'tx_execute.inline_calls': 'false',
    'shares.execute_first': 'always',
    // Half the defaults, because the nodes execute each block on the same cores.
    'shares.block_time': 250,
    'shares.transaction_time': 200,
  })
  setKeys(join(folder, 'config.ini'), {
    'rpc.anonymous_methods': 'read,node',
    'rpc.anonymous_rate': 20,
  })
  for (let host = 1; host < ANONYMOUS_HOST; host++) {
    const token = new TokenFolder(folder).create({ name: `host-${host}`, methods: ['all'] })
    Sender.tokens.set(`${urlOf(index)} 127.0.0.${host}`, token)
  }
  if (server !== undefined) useDatabase(folder, 'postgres', server, { db_name: `node${index}` })
}

async function register(member: Sender): Promise<Sender> {
  const account = new Sender(2)
  const data = call('setAccounts(string,string)', account.address, 'write')
  await member.send(urlOf(0), GROUP_MEMBERS, data)
  return account
}

/** The highest count that gets into a block, within a fifth. A dropped transaction pauses its account, so each has a new one. */
async function heaviest(program: Program): Promise<number> {
  let [low, high] = [1, Infinity]
  let account = await register(prober)
  while (high > 1.2 * low + 1) {
    const count = high === Infinity ? 16 * low : Math.round(Math.sqrt(low * high))
    try {
      await account.send(urlOf(0), addresses.get(program), input(count))
      low = count
    } catch {
      high = count
      account = await register(prober)
    }
  }
  say(`heaviest transaction: ${program} × ${low}`)
  return low
}

function watchMemory(): void {
  for (const [i, node] of nodes.entries()) {
    const status = node.isRunning ? readFileSync(`/proc/${node.pid}/status`, 'utf8') : ''
    peaks[i] = Math.max(
      peaks[i]!,
      Math.round(Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? 0) / 1024),
    )
    if (peaks[i] > MEMORY_CAP_MIB) void node.kill()
  }
}

/** Starts an action at a fixed rate, whether or not the earlier ones have ended, and counts their outcomes. */
async function repeat(name: string, perSecond: number, act: (turn: number) => Promise<unknown>) {
  const count = (text: string): void => {
    const key = `${name}: ${text.replaceAll(/[\da-fx]*\d[\da-fx]*/g, 'N').slice(0, 90)}`
    outcomes.set(key, (outcomes.get(key) ?? 0) + 1)
  }
  const [startMs, all] = [performance.now(), [] as Promise<void>[]]
  for (let turn = 0; turn < perSecond * Number(seconds); turn++) {
    await sleep(Math.max(0, startMs + (1000 * turn) / perSecond - performance.now()))
    all.push(
      act(turn).then(
        () => count('accepted'),
        (error: unknown) => count(messageOf(error)),
      ),
    )
  }
  await Promise.all(all)
}

async function timed(times: number[], act: () => Promise<unknown>): Promise<void> {
  const [startMs, at] = [performance.now(), times.push(Infinity) - 1]
  await act()
  times[at] = Math.round(performance.now() - startMs)
}

/** Prints the times, and returns that of 99 %. */
function report(name: string, times: readonly number[]): number {
  const sorted = times.toSorted((a, b) => a - b)
  const [half, most, all] = [0.5, 0.99, 1].map((part) => sorted[Math.ceil(part * times.length) - 1])
  say(`${times.length} ${name}: median ${half} ms, 99 % ${most} ms, longest ${all} ms`)
  reportFigures({ value: half }, `${name}: median, ms`)
  reportFigures({ value: most }, `${name}: 99 %, ms`)
  return most!
}

/** A node logs its first timeout at once, and then one in 2.5 seconds at most. So only a count of 0 is exact. */
const viewChanges = (): number => nodes.map(logOf).join('').split('ViewChangeWarning').length - 1

/** Deploys the contracts, and returns the count of each heaviest transaction. */
async function prepare(): Promise<readonly number[]> {
  for (const program of CALLED) {
    const { contractAddress } = await honest.send(urlOf(0), undefined, creationOf(program))
    addresses.set(program, contractAddress.slice(2))
  }
  await honest.send(urlOf(0), DAG_TRANSFER, call('userAdd(string,uint256)', 'payer', 10n ** 9n))
  const counts = given?.split(',').map(Number) ?? []
  if (floods.includes('transactions'))
    for (const one of HEAVY.slice(counts.length)) counts.push(await heaviest(one))
  return counts
}

const callOf = (to: string | undefined, data: Uint8Array) => ({
  from: `0x${honest.address}`,
  to: `0x${to}`,
  data: to0x(data),
})

/** These strangers have no token, and so the rate of the guide. */
async function floodWithRegistrations(flood: typeof repeat): Promise<void> {
  const visitors = Array.from({ length: 7 }, (_, i) => new Sender(ANONYMOUS_HOST + i))
  const visitor = (turn: number): Sender => visitors[turn % visitors.length]!
  const end = new AbortController()
  setMaxListeners(0, end.signal)
  await Promise.all([
    flood('filters', 8, (turn) => visitor(turn).ask(urlOf(turn), 'eth_newFilter', filterOf(turn))),
    flood('subscriptions', 8, (turn) => subscribe(urlOf(turn), visitor(turn), turn, end.signal)),
  ])
  end.abort()
}

async function measure(counts: readonly number[]): Promise<boolean> {
  const flooder = await register(cheater)
  const strangers = Array.from({ length: 7 }, (_, i) => new Sender(10 + i))
  const stranger = (turn: number): Sender => strangers[turn % strangers.length]!
  const payment = call('userTransfer(string,string,uint256)', 'payer', 'payee', 1n)
  const balance = callOf(DAG_TRANSFER, call('userBalance(string)', 'payer'))
  // A node that has been public for a while has started both call threads.
  const long = callOf(addresses.get('memory'), input(0))
  await Promise.all(nodes.map(({ url }) => stranger(0).ask(url, 'call', 1, long)))
  // It has also compiled the code of its daily work.
  for (let round = 0; round < WARM_UP_ROUNDS; round++) {
    await Promise.all(
      nodes.flatMap(({ url }) => [
        honest.send(url, DAG_TRANSFER, payment),
        honest.ask(url, 'call', 1, balance),
      ]),
    )
  }
  const [receipts, calls, changesBefore] = [[] as number[], [] as number[], viewChanges()]
  const flood: typeof repeat = async (name, ...rest) => {
    if (floods.includes(name)) await repeat(name, ...rest)
  }
  await Promise.all([
    repeat('payments', 5, (turn) =>
      timed(receipts, () => honest.send(urlOf(turn), DAG_TRANSFER, payment)),
    ),
    repeat('balances', 2, (turn) =>
      timed(calls, () => honest.ask(urlOf(turn), 'call', 1, balance)),
    ),
    repeat(
      'heights',
      1,
      async () => (Sender.height = Number(await honest.ask(urlOf(0), 'getBlockNumber', 1))),
    ),
    flood('transactions', 20, (turn) => {
      const at = turn % HEAVY.length
      return flooder.submit(
        urlOf(turn),
        addresses.get(HEAVY[at]!),
        input(
          Math.ceil(counts[at]! / DIVISORS[Math.floor(turn / HEAVY.length) % DIVISORS.length]!),
        ),
      )
    }),
    flood('junk', 100, (turn) =>
      stranger(turn).submit(
        urlOf(turn),
        DAG_TRANSFER,
        new Uint8Array(turn % 99 === 0 ? 1_000_000 : 1000),
      ),
    ),
    flood('calls', 40, (turn) => {
      const to = addresses.get(CALLED[Math.floor(turn / nodes.length) % CALLED.length]!)
      return stranger(turn).ask(urlOf(turn), 'call', 1, callOf(to, input(2 ** 40)))
    }),
    floodWithRegistrations(flood),
  ])
  for (const key of [...outcomes.keys()].toSorted())
    say(`${String(outcomes.get(key)).padStart(6)} ${key}`)
  const sealed = await nodes[0]!.client.request('getTotalTransactionCount')
  say(`chain: ${JSON.stringify(sealed)}`)
  report('calls of the honest member', calls)
  const slowMs = report('payments', receipts)
  report('payments after the first ten seconds', receipts.slice(50))
  const changes = viewChanges() - changesBefore
  say(
    `logged timeouts of a view: ${changes}, and ${changesBefore} before the floods; peak memory: ${peaks.join(', ')} MiB`,
  )
  reportFigures({ value: changes }, 'timeouts of a view')
  reportFigures({ value: Math.max(...peaks) }, 'largest node, MiB')
  return slowMs <= GOAL.receiptMs && changes === 0 && Math.max(...peaks) <= GOAL.memoryMiB
}

for (const [index, { folder }] of nodes.entries()) configure(folder, index)
const watch = setInterval(watchMemory, 200)
try {
  await startNodes(nodes)
  process.exitCode = (await measure(await prepare())) ? 0 : 3
} finally {
  clearInterval(watch)
  await Promise.all(nodes.map((node) => node.stop()))
  await server?.dispose()
  if (process.exitCode === 0) rmSync(parent, { recursive: true })
  else say(`The logs are in ${parent}`)
}
