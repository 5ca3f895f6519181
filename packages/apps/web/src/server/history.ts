import { type Clock, every, recordOf, type Timers } from '@bcos-ts/common/internal'
import type { NodeProxy } from './node-proxy.ts'

const PERIOD_MS = 5000
/** After this time without a sample, the values are unknown. */
const GAP_SECONDS = 15
/** The most samples that are kept: those of six hours. */
const SAMPLES_MAX = 4320
/** The most samples in an answer. A chart has no more pixels. */
const ANSWERED_MAX = 1000
const GROUPS_MAX = 100

/** Columns of a sample. Counters and gauges are those of the node. */
const COLUMNS = [
  'time',
  'height',
  'transactions',
  'failed',
  'pending',
  'commitSeconds',
  'memory',
  'cpuSeconds',
] as const

type Column = (typeof COLUMNS)[number]
/** The values of a group at one time. A node may lack some of them. */
type Sample = Partial<Record<Column, number>>

const OF_GROUP: Readonly<Record<string, Column>> = {
  bcos_block_number: 'height',
  bcos_transactions_total: 'transactions',
  bcos_transactions_failed_total: 'failed',
  bcos_pending_transactions: 'pending',
  bcos_commit_seconds: 'commitSeconds',
}
const OF_NODE: Readonly<Record<string, Column>> = {
  process_resident_memory_bytes: 'memory',
  process_cpu_seconds_total: 'cpuSeconds',
}

/** Measured values of the last hours, for charts. Memory is constant after them. */
export class History {
  readonly #node: NodeProxy
  readonly #clock: Clock
  readonly #groups = new Map<number, Sample[]>()
  #stop: (() => void) | undefined
  #isAsking = false

  constructor(node: NodeProxy, clock: Clock) {
    this.#node = node
    this.#clock = clock
  }

  start(timers: Timers): void {
    void this.#sample()
    this.#stop = every(timers, PERIOD_MS, () => void this.#sample())
  }

  stop(): void {
    this.#stop?.()
  }

  /** Values by column, oldest first. Missing ones are `null`. */
  columns(groupId: number): Readonly<Record<Column, readonly (number | null)[]>> {
    const kept = this.#groups.get(groupId) ?? []
    const samples = [...downsampled(kept), ...gapAfter(kept, this.#clock.nowMs() / 1000)]
    const column = (name: Column) => [name, samples.map((sample) => sample[name] ?? null)] as const
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the names are those of the columns
    return Object.fromEntries(COLUMNS.map(column)) as Record<Column, (number | null)[]>
  }

  async #sample(): Promise<void> {
    if (this.#isAsking) return
    this.#isAsking = true
    try {
      const metrics = await this.#node.metrics()
      const samples = metrics === undefined ? await this.#askAll() : samplesOf(metrics)
      const time = this.#clock.nowMs() / 1000
      for (const [groupId, values] of [...samples].slice(0, GROUPS_MAX)) {
        const kept = this.#groups.getOrInsert(groupId, [])
        kept.push(...gapAfter(kept, time), { ...values, time })
        kept.splice(0, kept.length - SAMPLES_MAX)
      }
    } finally {
      this.#isAsking = false
    }
  }

  /** Takes a sample of each group through JSON-RPC, for nodes without metrics. */
  async #askAll(): Promise<ReadonlyMap<number, Sample>> {
    const groups = await this.#node.ask('getGroupList', [])
    const ids = Array.isArray(groups) ? groups.map(Number) : []
    const found = ids.map(async (groupId): Promise<[number, Sample]> => {
      const counts = await this.#node.ask('getTotalTransactionCount', [groupId])
      const pending = Number(await this.#node.ask('getPendingTxSize', [groupId]))
      const members = recordOf(counts)
      const height = Number(members['blockNumber'])
      const transactions = Number(members['txSum'])
      return [groupId, { height, transactions, failed: Number(members['failedTxSum']), pending }]
    })
    return new Map(await Promise.all(found))
  }
}

/** A sample without values, if the node has been silent. A chart then draws no line through that time. */
function gapAfter(kept: readonly Sample[], now: number): readonly Sample[] {
  const last = kept.at(-1)?.time ?? now
  return now - last > GAP_SECONDS ? [{ time: now - 1 }] : []
}

function downsampled(all: readonly Sample[]): readonly Sample[] {
  const step = Math.ceil(all.length / ANSWERED_MAX)
  // The steps are counted from the newest sample, so that it is always included.
  return all.filter((_, index) => (all.length - 1 - index) % step === 0)
}

const LINE = /^([a-z_]+)(?:\{group="(\d+)"\})? (\S+)$/

/** Values by group, from text in the format of Prometheus. */
function samplesOf(text: string): ReadonlyMap<number, Sample> {
  const groups = new Map<number, Sample>()
  const ofNode: Sample = {}
  for (const line of text.split('\n')) {
    const [, name = '', group, value] = LINE.exec(line) ?? []
    const [ofGroup, ofProcess] = [OF_GROUP[name], OF_NODE[name]]
    if (group === undefined && ofProcess !== undefined) ofNode[ofProcess] = Number(value)
    if (group === undefined || ofGroup === undefined) continue
    groups.getOrInsert(Number(group), {})[ofGroup] = Number(value)
  }
  return new Map([...groups].map(([group, values]) => [group, { ...values, ...ofNode }]))
}
