/** The measurements on a chain with slow links. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { bench, type LoadPlan, type Workload, WORKLOADS } from '@bcos-ts/bench/internal'
import { until } from '@bcos-ts/chain-builder/internal'
import { ask, LOAD } from '../others/load.ts'
import type { DistantChain, Links, Traffic } from './distant-chain.ts'

/** The results of a phase. */
export interface Outcome {
  readonly figures: Readonly<Record<string, number>>
  /** A line that follows the figures of a run. */
  readonly detail?: string
}

export interface Missed {
  readonly bytes: number
  readonly blocks: number
}

const TRANSFER = WORKLOADS.find(({ name }) => name === 'transfer')!
const NEAR: Links = { roundTripMs: 0, loss: 0, bitsPerSecond: 1e9 }
/** The data of a transaction in a missed block. They are random, so that compression does not shorten the download. */
const DATA_BYTES = 8000
const CATCH_UP_MS = 600_000
const POLL_MS = 50
const TIMELINE_STEP_MS = 500

export function fullPlan(transactions: number): LoadPlan {
  const warmUp = Math.ceil(transactions / 4)
  return { ...LOAD, transactions, warmUp, rate: undefined, conflicts: 0 }
}

export function steadyPlan(rate: number, seconds: number): LoadPlan {
  return { ...fullPlan(rate * seconds), warmUp: 2 * rate, rate, batch: 5 }
}

async function load(chain: DistantChain, workload: Workload, plan: LoadPlan) {
  const init = { openChain: () => chain.open(), workloads: [workload], plan, accountCount: 16 }
  const seed = randomBytes(8).toString('hex')
  const result = await bench({ ...init, seed, command: 'distance', onProgress: () => {} }, 0)
  return result.measurements[0]!
}

/** Sends transfers. Processor time and bytes are those of one transaction on one node. */
export async function measureLoad(chain: DistantChain, plan: LoadPlan): Promise<Outcome> {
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
  const one = await load(chain, counted, plan)
  const after = chain.traffic()
  const bytes = (way: keyof Traffic): Outcome['figures'] => {
    const each = after.map((node, i) => (node[way] - before[i]![way]) / plan.transactions)
    const mean = each.reduce((sum, count) => sum + count) / each.length
    return {
      [`bytes ${way}`]: Math.round(mean),
      [`most ${way}`]: Math.round(Math.max(...each)),
    }
  }
  const figures = {
    'tx/s': one.perSecond,
    'median ms': one.latencyMs.p50,
    '99 % ms': one.latencyMs.p99,
    blocks: one.blocks,
    'after a view change': one.viewChanges,
    refused: plan.transactions - one.accepted,
    failed: one.failed,
    µs: one.cpuUsPerTransaction.node ?? Number.NaN,
    ...bytes('received'),
    ...bytes('sent'),
  }
  return { figures }
}

/** Lets the last node miss blocks, and takes the time from its first packet until it has committed them all. */
export async function measureCatchUp(
  chain: DistantChain,
  links: Links,
  missed: Missed,
): Promise<Outcome> {
  const last = chain.urls.length - 1
  const heightOf = async (node: number): Promise<number> =>
    Number(await ask(chain.urls[node]!, 'getBlockNumber', [1]).catch(() => 0))
  const first = await heightOf(last)
  await chain.killLast()
  chain.changeLinks(NEAR)
  await fill(chain, missed)
  chain.changeLinks(links)
  const height = await heightOf(0)
  const received = (): number => chain.traffic()[last]!.received
  chain.startNode(last)
  // The new process needs a moment to enter its namespace.
  await sleep(POLL_MS)
  const before = received()
  for (const endMs = performance.now() + CATCH_UP_MS; received() === before; await sleep(POLL_MS))
    if (performance.now() > endMs) throw new Error('the last node does not connect')
  const startMs = performance.now()
  const shareOf = (bytes: number, ms: number): number =>
    Number(((8000 * bytes) / ms / links.bitsPerSecond).toFixed(2))
  const timeline: string[] = []
  let mark = { atMs: startMs, bytes: before }
  await until('the last node catches up', CATCH_UP_MS, async () => {
    const reached = await heightOf(last)
    const now = { atMs: performance.now(), bytes: received() }
    if (now.atMs - mark.atMs >= TIMELINE_STEP_MS || reached >= height) {
      const share = shareOf(now.bytes - mark.bytes, now.atMs - mark.atMs)
      timeline.push(`${Math.round(now.atMs - startMs)}: ${share}, ${reached}`)
      mark = now
    }
    return reached >= height
  })
  const tookMs = mark.atMs - startMs
  const figures = {
    'share of the link': shareOf(missed.bytes, tookMs),
    ms: Math.round(tookMs),
    blocks: height - first,
    'bytes received per byte of data': Number(((mark.bytes - before) / missed.bytes).toFixed(2)),
  }
  return { figures, detail: `ms: use of the link, height | ${timeline.join(' | ')}` }
}

async function fill(chain: DistantChain, { bytes, blocks }: Missed): Promise<void> {
  const count = Math.ceil(bytes / blocks / DATA_BYTES)
  const size = Math.round(bytes / blocks / count)
  const to = randomBytes(20).toString('hex')
  const workload: Workload = {
    name: 'data',
    description: 'random data',
    prepare: () => Promise.resolve(() => ({ to, data: randomBytes(size) })),
  }
  const plan = { ...fullPlan(count * blocks), warmUp: 0, concurrency: 1 }
  await load(chain, workload, { ...plan, batch: count, window: count })
}
