/** What `npm run figures` measures, in the order of the page. When you change a size, change its `method` too. */
import { pathOf } from '../../package-folders.mjs'

export interface Run {
  /** A line for the shell. In `{300|4}`, the first text is for a measurement, and the second for `--smoke`. */
  readonly command: string
  /** The row of the table, unless the benchmark names its rows. */
  readonly row?: string
  /** The exit code of a benchmark that has measured everything, but missed a goal of its own. */
  readonly missedGoalCode?: number
}

export interface Measurement {
  /** The heading of the first column. */
  readonly title: string
  /** The other headings, by the keys that the benchmark gives to `reportFigures`. */
  readonly columns: Readonly<Record<string, string>>
  readonly runs: readonly Run[]
  /** Whether each command reports three rounds itself. Otherwise it is started three times. */
  readonly hasOwnRounds?: true
  /** The text below the table. */
  readonly method: string
}

export const commandOf = ({ command }: Run, isSmoke: boolean): string =>
  command.replaceAll(/\{(.*?)\|(.*?)\}/g, isSmoke ? '$2' : '$1')

const script = (owner: string, name: string, words: string): string =>
  `npm run --silent --prefix ${pathOf(owner)} ${name} -- ${words}`

const BENCH = 'node scripts/bench/figures/report-bench.ts'
const THREADS = `${BENCH} -n 1 -t {40000|300} --warm-up {20000|0}`
const ONE_NODE = `${THREADS} -w`
const START = 'node --import ./scripts/bench/figures/report-exit.mjs'
const PORTS = '--first-port 23000'

export const MEASUREMENTS: Readonly<Record<string, Measurement>> = {
  records: {
    title: 'transfers on one node',
    columns: {
      perSecond: 'tx/s',
      allUs: 'CPU µs of a transfer',
      mainUs: 'of it on the main thread',
    },
    runs: [
      { row: 'a native contract', command: `${ONE_NODE} transfer` },
      { row: 'an ERC-20 token', command: `${ONE_NODE} erc20` },
      { row: 'Solidity, between the rows of a table', command: `${ONE_NODE} records` },
    ],
    method:
      'Three rounds of `npx bcos-ts bench -n 1 -t 40000 --warm-up 20000`, with the workloads `transfer`, `erc20` and `records`.',
  },
  latency: {
    title: 'ms until a pushed receipt',
    columns: { p50: 'median', p99: '99 %' },
    runs: [
      {
        row: 'four idle nodes',
        command: `${BENCH} --channel -b 1 -c 1 --window 1 -t {200|5} --warm-up {20|0}`,
      },
    ],
    method:
      'Three rounds of 200 native transfers over Channel, one at a time, after 20 that warm up.',
  },
  reads: {
    title: 'CPU µs of the node for',
    columns: { standard: 'standard suite', guomi: 'national suite' },
    runs: ['', '--guomi'].map((suite) => ({
      command: script('e2e', 'reads', `--transactions {40000|300} --rounds {3|1} ${suite}`),
    })),
    hasOwnRounds: true,
    method:
      'Three rounds after two that warm up, in a chain of 40,000 token transfers. Requests come singly over HTTP, and choose among its full blocks at random.',
  },
  readers: {
    title: 'eight clients read',
    columns: {
      alone: 'median receipt without them, ms',
      beside: 'beside them, ms',
      ratio: 'ratio',
      reads: 'reads per second',
    },
    runs: [{ command: script('e2e', 'readers', '{30000|300} {5|1} {3|1}') }],
    hasOwnRounds: true,
    method:
      'Three rounds of five seconds. One node gets 200 token transfers a second over WebSocket.',
  },
  flood: {
    title: 'during the flood',
    columns: { value: 'LevelDB' },
    runs: [
      { command: script('e2e', 'public-load', 'leveldb {40|11 2.x junk}'), missedGoalCode: 3 },
    ],
    method:
      'Three floods of 40 s, each after the nodes have warmed up. The time of a payment ends with its receipt.',
  },
  threads: {
    title: 'CPU µs of a transfer, by `BCOS_TS_CORES`',
    columns: {
      mainUs: 'main thread',
      groupUs: 'thread of the group',
      signaturesUs: 'signature threads',
      allUs: 'all threads',
      memoryMiB: 'MiB',
      perSecond: 'tx/s',
      onEightCores: 'tx/s **calculated** for 8 real cores',
    },
    runs: [
      { row: '2', command: `BCOS_TS_CORES=2 ${THREADS}` },
      { row: '8', command: `BCOS_TS_CORES=8 ${THREADS}` },
      { row: '8, ERC-20', command: `BCOS_TS_CORES=8 ${THREADS} -w erc20` },
    ],
    method: 'Three rounds of `npx bcos-ts bench -n 1 -t 40000 --warm-up 20000`.',
  },
  allocation: {
    title: 'a native transfer over Channel',
    columns: { kb: 'KB allocated on all threads' },
    runs: [
      { row: 'one node', command: script('e2e', 'allocation', '{10000|1000}'), missedGoalCode: 3 },
    ],
    method:
      'Three rounds of 10,000 transfers, each after 20,000 that warm up. The benchmark fails above 12.5 KB.',
  },
  proofs: {
    title: 'CPU ms for',
    columns: { proveMs: 'proving', verifyMs: 'verifying' },
    runs: [{ command: script('privacy', 'browser', '--node-only') }],
    method: 'Three rounds, each with the medians of 20 proofs.',
  },
  'pay-list': {
    title: 'hidden payments of one account',
    columns: { perSecond: 'per second', memoryMiB: 'MiB of the command' },
    runs: [
      {
        row: '`pay --list`',
        command: `node scripts/bench/pay-list.mjs --payments {300|4} --rounds {3|1} ${PORTS}`,
      },
    ],
    hasOwnRounds: true,
    method: 'Three lists of 300 payments, in an alliance of four members.',
  },
  member: {
    title: 'a member of an alliance',
    columns: {
      balanceMs: 'CPU ms for `balance`',
      idleMs: 'CPU ms in an idle minute',
      memoryMiB: 'MiB when idle',
    },
    runs: [
      {
        row: 'node, agent and service',
        command: `node scripts/bench/member.mjs --idle-seconds {30|1} --rounds {3|1} ${PORTS}`,
      },
    ],
    hasOwnRounds: true,
    method:
      'Three rounds, each with 30 idle seconds. `balance` includes the command. Memory is resident, so it counts the shared pages of Node.js three times.',
  },
  listing: {
    title: 'CPU seconds to list hidden payments',
    columns: { first: 'the first time', again: 'again', start: 'start of the command alone' },
    runs: [
      {
        command: `node scripts/bench/read-payments.mjs --payments {1000|4} --rounds {3|1} ${PORTS}`,
      },
    ],
    hasOwnRounds: true,
    method: 'Three rounds. Each command lists 1,000 payments, and the time includes the nodes.',
  },
  settlements: {
    title: 'per second',
    columns: { offers: 'offers', settlements: 'settlements', sales: 'whole sales' },
    runs: [
      {
        row: 'four nodes',
        command: script('e2e', 'settlements', '--accounts {200|3} --rounds {4|2}'),
      },
    ],
    hasOwnRounds: true,
    method: 'Three rounds of 200 sales, after one that warms up. The proofs are made beforehand.',
  },
  service: {
    title: 'public payments per second',
    columns: {
      service: 'service',
      'SDK over WebSocket': 'SDK over WebSocket',
      memoryMiB: 'MiB of the web console with the service',
    },
    runs: [
      {
        row: '500 at a time',
        command: script('e2e', 'service-rate', '--payments {6000|20} --rounds {3|1} --no-http'),
      },
      {
        row: '1,000 at a time, in batches of 100',
        command: script(
          'e2e',
          'service-rate',
          '--payments {6000|100} --rounds {3|1} --no-http --open 1000 --batch 100',
        ),
      },
    ],
    hasOwnRounds: true,
    method:
      'Three rounds of 6,000 payments on one node, after 1,500 that warm up. The memory is the peak of all rounds.',
  },
  start: {
    title: 'program',
    columns: { seconds: 'CPU seconds', memoryMiB: 'peak MiB' },
    runs: [
      { row: '`bcos-ts --help`', command: `${START} packages/cli/bin/bcos-ts.js --help` },
      { row: "`import '@bcos-ts/node'`", command: `${START} packages/node/dist/index.js` },
    ],
    method: 'Three rounds.',
  },
  'large-state': {
    title: 'to execute and store a transfer',
    columns: { cpuUs: 'CPU µs of all threads', kb: 'KB written', memoryMiB: 'MiB' },
    runs: [
      {
        row: '10³ balances',
        command: script('node', 'bench:state', 'token 1000 --transfers {100000|1000}'),
      },
      {
        row: '10⁷ balances',
        command: script(
          'node',
          'bench:state',
          'token {10000000|2000} --transfers {100000|1000} --keep "$TMPDIR/large-state"',
        ),
      },
    ],
    method: 'Three rounds of 100,000 transfers in LevelDB, each after 25,000 that warm up.',
  },
  'many-rows': {
    title: 'work',
    columns: { cpuMs: 'CPU ms' },
    runs: [
      {
        row: 'a snapshot of 300,000 rows for new members',
        command: script('node', 'bench:state', 'snapshot {300000|1000}'),
      },
      {
        row: 'a page of 20 rows, when its key has 100,000 rows in the cache',
        command: script('node', 'bench:state', 'list {100000|100}'),
      },
    ],
    method: 'Three rounds, each with one snapshot and the median of nine pages.',
  },
  'further-nodes': {
    title: 'two groups',
    columns: {
      microseconds: 'CPU µs of the busiest node for each transaction',
      perSecond: 'tx/s of both groups',
    },
    runs: [{ command: script('e2e', 'capacity', '{10000|50} {3|1}') }],
    hasOwnRounds: true,
    method: 'Three rounds of 10,000 transfers in each group, after one that warms up.',
  },
  index: {
    title: 'ERC-20 transfers on one node',
    columns: { perSecond: 'tx/s', cpuSeconds: 'CPU seconds, with the warm-up' },
    runs: [{ command: script('e2e', 'databases', '{30000|100} 1 leveldb erc20 on,off {3|1}') }],
    hasOwnRounds: true,
    method: 'Three rounds of 30,000 transfers, each after 10,000 that warm up.',
  },
  queries: {
    title: 'query',
    columns: { ms: 'ms until it has 50 items, or has searched everything' },
    runs: [{ command: script('indexer', 'bench:queries', '{1|0.005}') }],
    method:
      'Three rounds, each on a new index of 10⁶ made-up transactions, without encryption or a network. The bank has 100 accounts.',
  },
  history: {
    title: 'CPU µs to execute and store',
    columns: { allUs: 'in all', historyUs: 'of it for the history' },
    runs: [
      { row: 'an ERC-20 transfer', command: script('node', 'bench:execution', '{20|1} ERC-20') },
    ],
    method: 'Three rounds of 20 blocks, each after five that warm up.',
  },
  import: {
    title: 'method',
    columns: { perSecond: 'tx/s', growthMiB: 'growth of memory, MiB' },
    runs: [{ command: script('node', 'bench:import', '{500000|30000} --tenth-only') }],
    method: 'Three rounds with 50,000 native transactions. Synchronising uses no network.',
  },
}
