/**
 * What a large state costs: executor and storage in one process, without signatures. Linux only.
 *
 *     pnpm --filter @bcos-ts/node bench:state token|snapshot|list [rows] [--rocksdb] [--transfers N] [--keep FOLDER]
 *
 * A folder of `--keep` is filled once. Use one for each number of rows and each engine.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { serveSnapshots } from '@bcos-ts/chain-data/internal'
import { toHex } from '@bcos-ts/common'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { call } from '@bcos-ts/fixtures/node/workloads'
import type { Transaction } from '@bcos-ts/protocol'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelReader, createLevelStorage } from '@bcos-ts/storage-crud/internal/level'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import {
  fillToken,
  otherThreadsIdle,
  ownMemoryMiB,
  randomTransfer,
  writtenBytes,
} from './large-state.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rocksdb: { type: 'boolean' },
    transfers: { type: 'string' },
    keep: { type: 'string' },
  },
})
const [name = 'token', rowsText] = positionals
const rows = Number(rowsText ?? (name === 'list' ? 100_000 : 10_000_000))
const BLOCK = 1000
/** The default of `storage.max_capacity`. */
const CACHE_BYTES = 33_554_432

const write = (line: string): void => void process.stdout.write(`${line}\n`)
const status = (text: string): void =>
  void (process.stderr.isTTY && process.stderr.write(`\r\u001b[K${text}`))

const folder = values.keep ?? mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
mkdirSync(folder, { recursive: true })
const path = join(folder, 'block')
const open = () => {
  const storage = createLevelStorage({
    path,
    isShared: true,
    library: values.rocksdb ? 'rocksdb' : 'leveldb',
  })
  return benchChain(cachedStorage(storage, { bytesMax: CACHE_BYTES, sharesRows: true }))
}
let chain = await open()

/** The database is opened again afterwards, because its settings follow its size. */
async function filledToken(): Promise<string> {
  const note = join(folder, 'token')
  const token = await fillToken(chain, { holders: rows, note }, (done) =>
    status(`${done} of ${rows} rows`),
  )
  await chain.storage.stop()
  chain = await open()
  return token
}

/** Processor time of all threads, in µs. */
async function cpuUsOf(work: () => unknown): Promise<number> {
  const before = process.cpuUsage()
  await work()
  await otherThreadsIdle()
  const { user, system } = process.cpuUsage(before)
  return user + system
}

async function mine(transactions: readonly Transaction[]): Promise<void> {
  const { block } = await chain.mine(transactions)
  if (block.receipts.some((receipt) => receipt.status !== 0))
    throw new Error('a transaction failed')
}

const BENCHES: Readonly<Record<string, () => Promise<void>>> = {
  /** The default fills the largest write buffer twice, so that compactions count. */
  async token() {
    const token = await filledToken()
    const blocks = Math.ceil(Number(values.transfers ?? 260_000) / BLOCK)
    let [cpuUs, bytes, memoryMiB] = [0, 0, 0]
    for (let number = -Math.ceil(blocks / 4); number < blocks; number++) {
      status(`block ${number} of ${blocks}`)
      if (number === 0) [cpuUs, bytes] = [0, writtenBytes()]
      const transfers = Array.from({ length: BLOCK }, () => randomTransfer(chain, token, rows))
      cpuUs += await cpuUsOf(() => mine(transfers))
      memoryMiB = Math.max(memoryMiB, ownMemoryMiB())
    }
    const kb = (writtenBytes() - bytes) / blocks / BLOCK / 1000
    reportFigures({ cpuUs: cpuUs / blocks / BLOCK, kb, memoryMiB })
    write(
      `${(cpuUs / blocks / BLOCK).toFixed(0)} µs and ${kb.toFixed(1)} KB written for a transfer, ${memoryMiB.toFixed(0)} MiB`,
    )
  },
  async snapshot() {
    await filledToken()
    const reader = createLevelReader({ path, cachesViews: false })
    await reader.start()
    const pieces = join(folder, 'snapshots')
    const served = serveSnapshots({ type: 'snapshots', folder: pieces }, reader, { path })
    const head = { height: chain.store.height(), hash: toHex(chain.store.headHash()) }
    let digest = ''
    await served.hold(head.height)
    const cpuUs = await cpuUsOf(
      async () => ({ digest } = (await served.write({ block: head, known: [] })).point),
    )
    await served.close?.()
    rmSync(pieces, { recursive: true })
    reportFigures({ cpuMs: cpuUs / 1000 })
    write(`${(cpuUs / rows).toFixed(1)} µs for a row of the snapshot ${digest.slice(0, 8)}`)
  },
  async list() {
    const native = (address: string, data: Uint8Array) =>
      mine([chain.transaction(address.padStart(40, '0'), data)])
    await native('1001', call('createTable(string,string,string)', 't', 'key', 'item,amount'))
    const list = Array.from({ length: rows }, (_, at) => {
      const fields = new Map(Object.entries({ key: 'all', item: `item ${at}`, amount: `${at}` }))
      return { id: at + 1, blockNumber: 1, isRemoved: false, fields }
    })
    await chain.storage.rewrite!([{ table: 'u_t', key: 'all', rows: list }])
    const page = call(
      'select(string,string,string,string)',
      't',
      'all',
      '{"limit":{"limit":"0,20"}}',
      '',
    )
    const times: number[] = []
    while (times.length < 9) times.push(await cpuUsOf(() => native('1002', page)))
    const cpuMs = times.toSorted((a, b) => a - b)[4]! / 1000
    reportFigures({ cpuMs })
    write(`${cpuMs.toFixed(0)} ms for a page of 20 rows`)
  },
}

const bench = BENCHES[name]
if (bench === undefined) {
  write(`give one of: ${Object.keys(BENCHES).join(', ')}`)
  process.exitCode = 2
} else await bench()
await chain.storage.stop()
if (values.keep === undefined) rmSync(folder, { recursive: true })
