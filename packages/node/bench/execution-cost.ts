/**
 * What a transaction costs from its execution to the disk: processor time, LevelDB's own thread included, without
 * signatures. The yardstick is one keccak256 of 200 bytes, in the same run. The last column is the part that the history
 * of state takes.
 *
 *     pnpm --filter @bcos-ts/node bench:execution [blocks] [workload]
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { benchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { serialWorkloads, type Workload } from '@bcos-ts/fixtures/node/workloads'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'

const write = (line: string): void => void process.stdout.write(`${line}\n`)

const BLOCKS_DEFAULT = 20
const WARM_UP = 5

const blocks = Number(process.argv[2] ?? BLOCKS_DEFAULT)
const only = process.argv[3] ?? ''

function microseconds(since: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(since)
  return user + system
}

function yardstick(): number {
  const message = new Uint8Array(200)
  for (let i = 0; i < 100_000; i++) suite.hash(message)
  const start = process.cpuUsage()
  for (let i = 0; i < 10_000; i++) suite.hash(message)
  return microseconds(start) / 10_000
}

async function measure(workload: Workload): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
  const rows = cachedStorage(createLevelStorage({ path: join(folder, 'block') }))
  const storage = withHistory(rows, { path: join(folder, 'history') })
  // The history works between the two commits, without waiting.
  const [commitAll, commitRows] = [storage.commit.bind(storage), rows.commit.bind(rows)]
  let [since, history] = [process.cpuUsage(), 0]
  storage.commit = (batch) => {
    since = process.cpuUsage()
    return commitAll(batch)
  }
  rows.commit = (batch) => {
    history += microseconds(since)
    return commitRows(batch)
  }
  const chain = await benchChain(storage)
  await workload.prepare(chain)
  for (let i = 0; i < WARM_UP; i++) await chain.mine(workload.block(chain, i))
  const prepared = Array.from({ length: blocks }, (_, i) => workload.block(chain, WARM_UP + i))
  const failed = new Set<number>()
  history = 0
  let spent = 0
  let count = 0
  for (const transactions of prepared) {
    const start = process.cpuUsage()
    const { block } = await chain.mine(transactions)
    spent += microseconds(start)
    count += transactions.length
    for (const { status } of block.receipts) if (status !== 0) failed.add(status)
  }
  if (failed.size === 0) reportFigures({ allUs: spent / count, historyUs: history / count })
  const trouble = failed.size === 0 ? '' : `  statuses ${[...failed].join(', ')}`
  const shown = (all: number): string => `${(all / count).toFixed(1).padStart(7)} µs`
  write(`${workload.name.padEnd(28)} ${shown(spent)} ${shown(history)}${trouble}`)
  await storage.stop()
  rmSync(folder, { recursive: true })
}

write(`keccak256 of 200 bytes       ${yardstick().toFixed(1).padStart(7)} µs (yardstick)`)
for (const workload of serialWorkloads()) {
  if (workload.name.includes(only)) await measure(workload)
}
