/**
 * Measures chains of bcos-ts and of C++ nodes in turns, over slow links: at a steady rate, as fast as they can,
 * and at that rate again, now with compiled code. Needs Linux, root, iproute2, Python 3 and a built command. Without
 * `PROGRAM` only bcos-ts runs.
 *
 *     pnpm --filter @bcos-ts/e2e distance [PROGRAM] [--nodes 4] [--transactions 20000] [--rate 500] [--seconds 10]
 *       [--round-trip 50] [--loss 1] [--mbit 100]
 */
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { argv, execArgv, execPath, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { bench, type LoadPlan, type Workload, WORKLOADS } from '@bcos-ts/bench'
import { DistantChain, type Traffic } from './distance/distant-chain.ts'
import { LOAD } from './others/load.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    nodes: { type: 'string', default: '4' },
    transactions: { type: 'string', default: '20000' },
    rate: { type: 'string', default: '500' },
    seconds: { type: 'string', default: '10' },
    'round-trip': { type: 'string', default: '50' },
    loss: { type: 'string', default: '1' },
    mbit: { type: 'string', default: '100' },
    isolated: { type: 'boolean', default: false },
  },
})

// Starts again in a new namespace, so that the network of the machine stays as it is.
if (!values.isolated) {
  const again = ['--net', execPath, ...execArgv, ...argv.slice(1), '--isolated']
  const { status, error } = spawnSync('unshare', again, { stdio: 'inherit' })
  if (error !== undefined) throw error
  exit(status ?? 1)
}

const TRANSFER = WORKLOADS.find(({ name }) => name === 'transfer')!

async function measure(chain: DistantChain, title: string, plan: LoadPlan): Promise<void> {
  let before: readonly Traffic[] = []
  const counted: Workload = {
    ...TRANSFER,
    prepare: async (setup) => {
      const callAt = await TRANSFER.prepare(setup)
      return (index) => {
        if (index === plan.warmUp) before = chain.traffic()
        return callAt(index)
      }
    },
  }
  const init = { openChain: () => chain.open(), workloads: [counted], plan, accountCount: 16 }
  const result = await bench({ ...init, seed: title, command: 'distance', onProgress: () => {} }, 0)
  const after = chain.traffic()
  const bytes = (way: keyof Traffic): string => {
    const each = after.map((one, node) => (one[way] - before[node]![way]) / plan.transactions)
    const mean = each.reduce((sum, one) => sum + one) / each.length
    return `${Math.round(mean)} (most ${Math.round(Math.max(...each))})`
  }
  const one = result.measurements[0]!
  const figures = [
    `${one.perSecond} tx/s`,
    `latency ${one.latencyMs.p50} ms (99 %: ${one.latencyMs.p99})`,
    `${one.blocks} blocks, ${one.viewChanges} after a view change`,
    `${plan.transactions - one.accepted} refused, ${one.failed} failed`,
    `per transaction and node: ${one.cpuUsPerTransaction.node} µs`,
    `bytes received ${bytes('received')}, sent ${bytes('sent')}`,
  ]
  stdout.write(`${title}: ${figures.join('; ')}\n`)
}

const links = {
  roundTripMs: Number(values['round-trip']),
  loss: Number(values.loss) / 100,
  bitsPerSecond: Number(values.mbit) * 1e6,
}
const [rate, transactions] = [Number(values.rate), Number(values.transactions)]
const full = {
  ...LOAD,
  transactions,
  warmUp: Math.ceil(transactions / 4),
  rate: undefined,
  conflicts: 0,
}
const steady = {
  ...full,
  transactions: rate * Number(values.seconds),
  warmUp: 2 * rate,
  rate,
  batch: 5,
}

for (const program of [undefined, ...positionals.map((path) => resolve(path))]) {
  const name = `${program === undefined ? 'bcos-ts' : 'C++'}, ${values.nodes} nodes`
  const chain = new DistantChain()
  const interrupt = (): void => void chain.stop().finally(() => exit(1))
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
  try {
    await chain.start(Number(values.nodes), links, program)
    await measure(chain, `${name}, steady`, steady)
    await measure(chain, `${name}, full load`, full)
    await measure(chain, `${name}, steady again`, steady)
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
    await chain.stop()
  }
}
