/**
 * Cheap transfers on four lanes against one thread, by the processor time of each thread. The lanes run one after the
 * other, so two cores are enough. Needs Linux and a build.
 *
 *     pnpm --filter @bcos-ts/node exec node bench/lane-times.ts [workload] [transfers of a block]
 */
import { deepStrictEqual, equal } from 'node:assert'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { LaneJob, LanePool, LaneWork } from '@bcos-ts/executor/internal'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import type { Block } from '@bcos-ts/protocol'
import { cellsOf } from '@bcos-ts/protocol/internal/cells'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { BlockExecutor, TableStorage, WorkWatch } from '@bcos-ts/protocol/internal/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { type InspectingLane, laneClocks } from '@bcos-ts/workers/internal'
import { type Payments, payments } from './payments.ts'

const ENTRY = new URL('../dist/threads/thread.js', import.meta.url)
const SIZE = Number(process.argv[3] ?? 1000)
/** Until each thread has compiled its code. */
const WARM_UP = Math.ceil(60_000 / SIZE)
const BLOCKS = Math.max(7, Math.ceil(30_000 / SIZE))
const WAIT_MS = 60_000

function threadUs(id = process.pid): number {
  // Makes the kernel update the counter.
  process.cpuUsage()
  return Number.parseInt(readFileSync(`/proc/self/task/${id}/schedstat`, 'utf8'), 10) / 1000
}

/** Gives each lane one batch, as idle cores would. */
class TimedLanes implements LanePool {
  readonly size = 3
  readonly threads: readonly Thread<InspectingLane>[]
  /** Of the last job, that of the caller first. */
  times: number[] = []
  readonly #storage: TableStorage
  #ids: (number | undefined)[] | undefined
  readonly #job = new Uint8Array(new SharedArrayBuffer(1024 * SIZE + 2 ** 20))

  constructor(storage: TableStorage, path: string) {
    const data = { suiteName: 'standard', path, isFreeStorage: false }
    this.#storage = storage
    this.threads = Array.from(
      { length: this.size },
      () => new Thread<InspectingLane>({ entry: ENTRY, name: 'lane', data }),
    )
  }

  ready(): number {
    return this.threads.filter(({ isReady }) => isReady).length
  }

  begin({ bytes, unitCount }: LaneJob): LaneWork {
    const ids = (this.#ids ??= this.threads.map(
      (one) => one.begin('systemId').wait(WAIT_MS)?.result,
    ))
    const firstOf = (lane: number): number => Math.ceil((lane * unitCount) / (1 + this.size))
    const cache = cellsOf(this.#storage)!
    const cells = cache.lend!()
    this.#job.set(bytes)
    const start = threadUs()
    let next = 0
    const finish = (): Uint8Array[] => {
      this.times = [threadUs() - start]
      const reports = this.threads.map((thread, i) => {
        const before = threadUs(ids[i])
        const units = Int32Array.of(firstOf(i + 1), firstOf(i + 2))
        const { result } = thread.begin('run', this.#job, units, cells).wait(WAIT_MS)!
        // The counter of a thread is exact once it sleeps.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
        this.times.push(threadUs(ids[i]) - before)
        return result
      })
      cache.reclaim!(true)
      return reports
    }
    return { take: () => (next < firstOf(1) ? next++ : undefined), finish }
  }
}

/** Times the last block: all of `execute`, and its transactions without the state hash and the receipt root. */
class Timer implements WorkWatch {
  readonly laneMs = 0
  whole = 0
  transactions = 0
  isOfLanes = false
  #start = 0

  readonly wrap = (inner: BlockExecutor): BlockExecutor =>
    forwarding(inner, {
      execute: (block: Block) => {
        const start = threadUs()
        const executed = inner.execute(block, { isWorkLimited: true, watch: this })
        this.whole = threadUs() - start
        return executed
      },
    })

  startPass(): void {
    this.#start = threadUs()
  }

  begin(index: number, isOfLane: boolean): void {
    this.isOfLanes = isOfLane
    if (index === SIZE - 1) this.transactions = threadUs() - this.#start
  }

  note(): undefined {}
}

async function compare({ name, genesis, prepare }: Payments, folder: string): Promise<void> {
  const open = (path: string) =>
    cachedStorage(createLevelStorage({ path: join(folder, path), isShared: true }))
  const [one, four, storage] = [new Timer(), new Timer(), open('lanes')]
  const serial = await benchChain(open('serial'), { genesis, wrap: one.wrap })
  let pool: TimedLanes | undefined
  const parallel = {
    pool: { size: 3, ready: () => pool!.ready(), begin: (job: LaneJob) => pool!.begin(job) },
    ...laneClocks(),
    // Elapsed time says nothing here.
    payoff: { mayTry: () => true, note: () => {} },
  }
  const lanes = await benchChain(storage, { genesis, wrap: four.wrap, parallel })
  pool = new TimedLanes(storage, join(folder, 'lanes'))
  while (pool.ready() < pool.size) await sleep(50)
  const mine: typeof serial.mine = async (transactions) => {
    const [first, second] = serial.store.height() % 2 === 0 ? [serial, lanes] : [lanes, serial]
    const executed = await first.mine(transactions)
    deepStrictEqual((await second.mine(transactions)).hash, executed.hash)
    equal(
      executed.block.receipts.findIndex(({ status }) => status !== 0),
      -1,
    )
    return executed
  }
  const next = await prepare(mine, 10 * SIZE)
  // The executor decides on lanes after samples of every sixteenth block.
  const rows: number[][] = []
  for (let block = -WARM_UP - 20; block < BLOCKS; block++) {
    await mine(Array.from({ length: block < -WARM_UP ? 1000 : SIZE }, next))
    const times = four.isOfLanes ? pool.times : [0]
    if (block >= 0)
      rows.push([one.whole, one.transactions, Math.max(...times), four.whole - times[0]!])
  }
  const [whole = 0, alone = 0, slowest = 0, rest = 0] = [0, 1, 2, 3].map(
    (column) => rows.map((row) => row[column]! / SIZE).toSorted((a, b) => a - b)[BLOCKS >> 1],
  )
  const shown = (us: number): string => `${us.toFixed(1)} (${(us / whole).toFixed(2)})`
  process.stdout.write(
    `${name}, µs: one thread ${whole.toFixed(1)}, without roots ${shown(alone)}; slowest lane ${shown(slowest)}; serial rest ${shown(rest)}\n`,
  )
  await Promise.all(pool.threads.map((thread) => thread.stop()))
  for (const chain of [serial, lanes]) await chain.storage.stop()
}

for (const workload of payments.filter(({ name }) => name.includes(process.argv[2] ?? ''))) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
  await compare(workload, folder).finally(() => rmSync(folder, { recursive: true }))
}
