/** What nodes use over time, and whether it grows. Reads `/proc` of Linux. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Usage, Victim } from '../../test/consensus/chaos/victim.ts'

const TICK_MS = 10
const DISK_BLOCK_BYTES = 512
/** Of the last quarter over the second. In the first one, caches fill and code is compiled. */
const GROWTH_MAX = 1.25

interface NodeSample extends Usage {
  /** Since its process started. */
  readonly cpuMs: number
  readonly dataBytes: number
  readonly logBytes: number
}

export interface Sample {
  readonly seconds: number
  readonly transactions: number
  readonly height: number
  readonly nodes: readonly NodeSample[]
}

export function sampleOf(victim: Victim): NodeSample {
  const { pid, folder, name } = victim.node
  const usage = victim.usage()
  if (usage === undefined) throw new Error(`${name} has ended:\n${victim.lastProblems()}`)
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11)
  return {
    ...usage,
    cpuMs: (Number(user) + Number(system)) * TICK_MS,
    dataBytes: bytesIn(join(folder, 'data')),
    logBytes: bytesIn(join(folder, 'log')),
  }
}

function bytesIn(folder: string): number {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.blocks ?? 0)
    .reduce((sum, blocks) => sum + blocks * DISK_BLOCK_BYTES, 0)
}

type Measure = (samples: readonly Sample[]) => number

const median =
  (valueOf: (sample: Sample) => number): Measure =>
  (samples) =>
    samples.map(valueOf).toSorted((a, b) => a - b)[samples.length >> 1]!

const perTransaction =
  (key: keyof NodeSample): Measure =>
  (samples) => {
    const [first, last] = [samples[0]!, samples.at(-1)!]
    return (last.nodes[0]![key] - first.nodes[0]![key]) / (last.transactions - first.transactions)
  }

const MEASURES: Readonly<Record<string, Measure>> = {
  'resident memory, MB': median(({ nodes }) => nodes[0]!.residentMb),
  'open files': median(({ nodes }) => nodes[0]!.openFiles),
  'CPU time per transaction, ms': perTransaction('cpuMs'),
  // Since the start, because the database shrinks in steps when it compacts its files.
  'data per transaction, bytes': median(
    ({ nodes, transactions }) => nodes[0]!.dataBytes / transactions,
  ),
  'logs per transaction, bytes': perTransaction('logBytes'),
}

/** The quarters of the run for the first node, as a table in Markdown. */
export function compareQuarters(samples: readonly Sample[]): {
  table: string[]
  complaints: string[]
} {
  const edge = (quarter: number): number => Math.round((quarter * (samples.length - 1)) / 4)
  const quarters = [0, 1, 2, 3].map((quarter) =>
    samples.slice(edge(quarter), edge(quarter + 1) + 1),
  )
  const table = ['| node0, by quarter | 1 | 2 | 3 | 4 |', '| --- | --- | --- | --- | --- |']
  const complaints: string[] = []
  for (const [name, measure] of Object.entries(MEASURES)) {
    const values = quarters.map(measure)
    table.push(`| ${name} | ${values.map((value) => Number(value.toFixed(2))).join(' | ')} |`)
    if (values[3]! > values[1]! * GROWTH_MAX) complaints.push(`${name}: grows`)
  }
  return { table, complaints }
}
