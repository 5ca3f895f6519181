/**
 * The processor time that an SQL server spends on one row, with its checkpoint, as the median of three rounds. The table
 * has the balances of a token. Needs Linux. MySQL itself needs `BCOS_TS_MYSQL_RELEASES`, as the tests do.
 *
 *     pnpm --filter @bcos-ts/node bench:database-rows [rows] [postgres,mariadb,mysql]
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { standardSuite } from '@bcos-ts/crypto'
import { ROWS, TRANSACTIONS } from '@bcos-ts/indexer/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ReportTable, ReportValue, RowsOfKey } from '@bcos-ts/protocol/internal/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import {
  createSqlStorage,
  loadDialect,
  sqlReports,
  type SqlStorage,
} from '@bcos-ts/storage-sql/internal'
import { type DatabaseSystem, startDatabaseServer } from '@bcos-ts/testing/servers'

const SERVERS = [
  { name: 'postgres', system: 'postgres', release: undefined },
  { name: 'mariadb', system: 'mysql', release: undefined },
  { name: 'mysql', system: 'mysql', release: '8.4' },
] as const
const OPTIONS: Readonly<Record<DatabaseSystem, readonly string[]>> = {
  mysql: ['--innodb-buffer-pool-size=1G'],
  postgres: ['-c', 'shared_buffers=1GB'],
}
const TOKEN = `c_${'7'.repeat(40)}`
const ROUNDS = 3
const BLOCKS = 20
/** The number of balances that a block of 1,000 transfers changes. */
const BLOCK_ROWS = 2000
const PAGE_ROWS = 1000
const FILLED_AT_ONCE = 10_000
/** Linux counts processor time in hundredths of a second. */
const TICK_US = 10_000
const [size = '1000000', chosen = 'postgres,mariadb,mysql'] = process.argv.slice(2)
const holders = Number(size)

const hashOf = (n: number): string => createHash('sha256').update(String(n)).digest('hex')
const slotOf = (holder: number): string => BigInt(`0x${hashOf(holder)}`).toString()
const range = (from: number, count: number): number[] =>
  Array.from({ length: count }, (_, at) => from + at)

/** Counts a process with its children, also those that have ended. */
function ticksOf(pid: number): number {
  try {
    const own = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 17).map(Number)
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    return [...own, ...children.map((child) => ticksOf(Number(child)))].reduce((a, b) => a + b)
  } catch {
    // The process has just ended, and its parent counts it from now on.
    return 0
  }
}

function balanceOf(holder: number, blockNumber: number): RowsOfKey {
  const key = slotOf(holder)
  const fields = new Map(Object.entries({ key, value: String(10 ** 9 + blockNumber) }))
  const rows = [{ id: 200_000 + holder, blockNumber, isRemoved: false, fields }]
  return { table: TOKEN, key, rows }
}

function placeOf(n: number, blockNumber: number): RowsOfKey {
  const hash = hashOf(n)
  const fields = new Map(Object.entries({ hash, value: `${blockNumber}`, index: `${n % 1000}` }))
  const rows = [{ id: 10 ** 12 + n, blockNumber, isRemoved: false, fields }]
  return { table: SystemTableName.txHashToBlock, key: hash, rows }
}

/** The holders of a block are scattered over the table, and all differ. */
function holdersOf(block: number): number[] {
  const found = new Set<number>()
  for (let n = block * 10 ** 6; found.size < Math.min(BLOCK_ROWS, holders); n++) {
    found.add(Number.parseInt(hashOf(n).slice(0, 12), 16) % holders)
  }
  return [...found]
}

function transactionRow(block: number, at: number): ReportValue[] {
  const [hash, sender] = [hashOf(block * PAGE_ROWS + at), hashOf(at).slice(0, 40)]
  const call = [`0x${'7'.repeat(40)}`, false, '0xa9059cbb', 'transfer', 'success', 0]
  return [block, at, 1000 * block, `0x${hash}`, `0x${sender}`, ...call]
}

function changeRow(block: number, at: number): ReportValue[] {
  const name = String(at).padStart(12, '0')
  const fields = JSON.stringify({ user_name: name, user_balance: '1000000000' })
  return [block, at, 1000 * block, 'dag_transfer', name, 0, fields, fields]
}

function commit(storage: SqlStorage, writesOf: (block: number) => RowsOfKey[]): Promise<void> {
  const blockNumber = (storage.committedBlock() ?? -1) + 1
  return storage.commit({ blockNumber, writes: writesOf(blockNumber) })
}

/** `analyze` renews the statistics. Without any, PostgreSQL reads the whole table to find some keys. */
async function fill(storage: SqlStorage, analyze: () => Promise<unknown>): Promise<void> {
  const tables = createBlockTables({ storage, parentNumber: -1, hash: standardSuite.hash })
  tables.create({ name: TOKEN, keyField: 'key', valueFields: 'value' }, undefined)
  await storage.commit(tables.finish(0))
  for (let at = 0; at < holders; at += FILLED_AT_ONCE) {
    const some = range(at, Math.min(FILLED_AT_ONCE, holders - at))
    await commit(storage, (block) => some.map((holder) => balanceOf(holder, block)))
    if (at === 10 * FILLED_AT_ONCE) await analyze()
  }
  await analyze()
}

async function run({ name, system, release }: (typeof SERVERS)[number]): Promise<void> {
  const server = await startDatabaseServer(system, { release, options: OPTIONS[system] })
  const { host, port, user, password } = server
  const address = { host, port, user, password, database: 'bench' }
  const storage = createSqlStorage(system, { ...address, owner: 'bench' })
  const reports = sqlReports(system, address)
  try {
    await storage.start()
    await reports.create([TRANSACTIONS, ROWS])
    const session = await (await loadDialect(system, address)).connect(address)
    const tables = [TOKEN, SystemTableName.txHashToBlock, TRANSACTIONS.name, ROWS.name].join()
    const checkpoint =
      system === 'postgres' ? 'CHECKPOINT' : `FLUSH TABLES ${tables} FOR EXPORT; UNLOCK TABLES`
    const analysis = system === 'postgres' ? 'VACUUM ANALYZE' : `ANALYZE TABLE ${TOKEN}`
    await fill(storage, () => session.run(analysis))
    let step = 0
    const measure = async (rows: number, work: (step: number) => unknown): Promise<number> => {
      await session.run(checkpoint)
      const before = ticksOf(server.pid)
      for (let block = 0; block < BLOCKS; block++) await work((step += 1))
      await session.run(checkpoint)
      return (TICK_US * (ticksOf(server.pid) - before)) / (BLOCKS * rows)
    }
    const report = (table: ReportTable, rowOf: typeof changeRow) => (n: number) =>
      reports.write(
        table,
        range(0, PAGE_ROWS).map((at) => rowOf(n, at)),
      )
    const read = (n: number) => storage.prefetch(holdersOf(n).map((one) => balanceOf(one, 0)))
    const update = (n: number) =>
      commit(storage, (block) => holdersOf(n).map((one) => balanceOf(one, block)))
    const place = (n: number) =>
      commit(storage, (block) => range(n * PAGE_ROWS, PAGE_ROWS).map((at) => placeOf(at, block)))
    for (const [what, rows, work] of [
      ['read a balance', BLOCK_ROWS, read],
      ['update a balance', BLOCK_ROWS, update],
      ['add the place of a transaction', PAGE_ROWS, place],
      [`add to ${TRANSACTIONS.name}`, PAGE_ROWS, report(TRANSACTIONS, transactionRow)],
      [`add to ${ROWS.name}`, PAGE_ROWS, report(ROWS, changeRow)],
    ] as const) {
      const rounds = []
      for (let round = 0; round < ROUNDS; round++) rounds.push(await measure(rows, work))
      const median = rounds.toSorted((a, b) => a - b)[ROUNDS >> 1]!
      process.stdout.write(
        `${name.padEnd(9)}${what.padEnd(31)}${median.toFixed(1).padStart(6)} µs of ${rounds.join(', ')}\n`,
      )
    }
    session.destroy()
  } finally {
    await reports.close()
    await storage.stop()
    await server.dispose()
  }
}

for (const server of SERVERS) if (chosen.split(',').includes(server.name)) await run(server)
