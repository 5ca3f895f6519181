/**
 * Blocks on two lanes against serial ones, in turns. It shows how many times as fast the median block is executed, and
 * executed and stored, and what lanes cost in processor time of all threads.
 *
 *     pnpm --filter @bcos-ts/node bench:parallel [blocks] [workload]
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { setFlagsFromString } from 'node:v8'
import {
  HEAP_GROWTH,
  LESS_INLINING,
  STAY_YOUNG,
  YOUNG_ALONE,
} from '@bcos-ts/chain-builder/internal/process-options'
import { silentLogger, systemTimers } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type BenchChain, benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { parallelWorkloads, type Workload } from '@bcos-ts/fixtures/node/workloads'
import { chainContracts } from '@bcos-ts/node'
import type { Block, Transaction } from '@bcos-ts/protocol'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { BlockExecutor } from '@bcos-ts/protocol/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { createThreadLanes } from '@bcos-ts/workers'

const write = (line: string): void => void process.stdout.write(`${line}\n`)

// As in a node. By default, the garbage collector of the serial chain would use the second core.
for (const flags of [HEAP_GROWTH, YOUNG_ALONE, STAY_YOUNG, LESS_INLINING]) setFlagsFromString(flags)

const BLOCKS_DEFAULT = 40
/** Until costs are learned, both row caches are filled, and the thread has started and compiled its code. */
const WARM_UP = 60
const WARM_UP_PAUSE_MS = 10

const blocks = Number(process.argv[2] ?? BLOCKS_DEFAULT)
const only = process.argv[3] ?? ''
const { laneEntry } = chainContracts(await createNodeSuites())
const now = () => 1000 * performance.now()

let executedAtMs = 0
const wrap = (executor: BlockExecutor): BlockExecutor =>
  forwarding(executor, {
    execute(block: Block) {
      const executed = executor.execute(block)
      executedAtMs = performance.now()
      return executed
    },
  })

interface Series {
  readonly executedMs: number[]
  readonly storedMs: number[]
  /** Of all threads together. */
  processorMs: number
}

async function compare(workload: Workload, folder: string): Promise<void> {
  const open = (name: string) => {
    const path = join(folder, name)
    return { path, storage: cachedStorage(createLevelStorage({ path, isShared: true })) }
  }
  const [left, right] = [open('serial'), open('lanes')]
  const thread = { suiteName: 'standard', path: right.path, isFreeStorage: false } as const
  const components = { timers: systemTimers, logger: silentLogger, storage: right.storage }
  if (laneEntry === undefined) throw new Error('this chain has no contracts of its own')
  const pool = createThreadLanes({ count: 1, thread, entry: laneEntry }, components)
  const serial = await benchChain(left.storage, { wrap })
  const lanes = await benchChain(right.storage, { wrap, parallel: { pool, now } })
  await workload.prepare(serial)
  await workload.prepare(lanes)
  for (let i = 0; i < WARM_UP; i++) {
    await serial.mine(workload.block(serial, i))
    await lanes.mine(workload.block(lanes, i))
    await new Promise((resolve) => setTimeout(resolve, WARM_UP_PAUSE_MS))
  }
  const [inOrder, inLanes] = [series(), series()]
  for (let i = WARM_UP; i < WARM_UP + blocks; i++) {
    await measure(serial, workload.block(serial, i), inOrder)
    await measure(lanes, workload.block(lanes, i), inLanes)
  }
  const columns = [
    `executed ${ratio(inOrder.executedMs, inLanes.executedMs)}`,
    `and stored ${ratio(inOrder.storedMs, inLanes.storedMs)}`,
    `processor time ${(inLanes.processorMs / inOrder.processorMs).toFixed(2)}x`,
  ]
  write(`${workload.name.padEnd(34)} ${columns.join('   ')}`)
  await pool.stop()
  await right.storage.stop()
  await left.storage.stop()
}

function series(): Series {
  return { executedMs: [], storedMs: [], processorMs: 0 }
}

async function measure(
  chain: BenchChain,
  transactions: readonly Transaction[],
  to: Series,
): Promise<void> {
  const before = process.cpuUsage()
  const start = performance.now()
  const mined = chain.mine(transactions)
  to.executedMs.push(executedAtMs - start)
  await mined
  to.storedMs.push(performance.now() - start)
  const { user, system } = process.cpuUsage(before)
  to.processorMs += (user + system) / 1000
}

const median = (all: readonly number[]) => all.toSorted((a, b) => a - b)[all.length >> 1]!

function ratio(inOrder: readonly number[], inLanes: readonly number[]): string {
  const [serial, lanes] = [median(inOrder), median(inLanes)]
  return `${(serial / lanes).toFixed(2)}x (${serial.toFixed(1)} / ${lanes.toFixed(1)} ms)`
}

for (const workload of parallelWorkloads()) {
  if (!workload.name.includes(only)) continue
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
  await compare(workload, folder)
  rmSync(folder, { recursive: true })
}
