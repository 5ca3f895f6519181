/**
 * The time of each thread of a node, and the throughput that follows from it.
 * @module
 */
import { readdirSync, readFileSync } from 'node:fs'
import type { Measurement, ThreadTime } from './measurement.ts'

/** The processor time that one thread of a node has used. */
export interface ThreadUse {
  readonly name: string
  readonly cpuMs: number
}

type Threads = ReadonlyMap<string, ThreadUse>

const NS_A_MS = 1e6
const US_A_MS = 1000
const US_A_S = 1e6
const UNNAMED = 'collector, compiler, disk'

/** The threads of a process on Linux, by id. One that has no name of its own belongs to Node.js or LevelDB. */
export function threadsOf(pid: number): Threads {
  const read = (id: string, file: string): string =>
    readFileSync(`/proc/${pid}/task/${id}/${file}`, 'utf8').trim()
  const program = read(`${pid}`, 'comm')
  const threads = new Map<string, ThreadUse>()
  for (const id of readdirSync(`/proc/${pid}/task`)) {
    try {
      const own = read(id, 'comm')
      const other = own === program || /^(?:libuv-worker|V8Worker)$/.test(own) ? UNNAMED : own
      const cpuMs = Number.parseInt(read(id, 'schedstat'), 10) / NS_A_MS
      threads.set(id, { name: id === `${pid}` ? 'main' : other, cpuMs })
    } catch {
      // The thread has just ended.
    }
  }
  return threads
}

/** The mean of the nodes for each name of threads, busiest first. Threads that were idle are left out. */
export function threadTimes(
  before: readonly { readonly threads?: Threads }[],
  after: readonly { readonly threads?: Threads }[],
  transactions: number,
): readonly ThreadTime[] {
  const sums = new Map<string, { allMs: number; busiestMs: number }>()
  for (const [index, { threads = new Map<string, ThreadUse>() }] of after.entries()) {
    const busiest = new Map<string, number>()
    for (const [id, { name, cpuMs }] of threads) {
      const spentMs = cpuMs - (before[index]?.threads?.get(id)?.cpuMs ?? 0)
      const mostMs = busiest.get(name) ?? 0
      const { allMs, busiestMs } = sums.get(name) ?? { allMs: 0, busiestMs: 0 }
      busiest.set(name, Math.max(mostMs, spentMs))
      sums.set(name, {
        allMs: allMs + spentMs,
        busiestMs: busiestMs + Math.max(0, spentMs - mostMs),
      })
    }
  }
  const usOf = (ms: number): number =>
    Math.round((10 * US_A_MS * ms) / after.length / Math.max(1, transactions)) / 10
  return [...sums]
    .map(([name, { allMs, busiestMs }]) => ({ name, us: usOf(allMs), busiestUs: usOf(busiestMs) }))
    .filter(({ us }) => us > 0)
    .toSorted((a, b) => b.busiestUs - a.busiestUs)
}

/**
 * Blocks do not overlap, so each waits for the thread of its group, the slowest lane and the storage in turn. All work of
 * the first counts, although it can admit transactions during a write.
 */
function criticalPathUs(threads: readonly ThreadTime[]): number {
  const busiestUs = (name: RegExp) => threads.find((one) => name.test(one.name))?.busiestUs
  const serialUs = busiestUs(/^group /) ?? busiestUs(/^main$/) ?? 0
  return serialUs + (busiestUs(/^lane$/) ?? 0) + (busiestUs(/^(?:storage|database)$/) ?? 0)
}

/**
 * Transactions per second if each node had this many cores. The limit is the cores, the busiest thread, or the critical
 * path of a block. It ignores waiting for disks and peers.
 */
export function calculatedPerSecond(
  { threads = [] }: Pick<Measurement, 'threads'>,
  cores: number,
): number {
  const allUs = threads.reduce((sum, { us }) => sum + us, 0)
  const limits = [allUs / cores, threads[0]?.busiestUs ?? 0, criticalPathUs(threads)]
  return Math.round(US_A_S / Math.max(...limits))
}
