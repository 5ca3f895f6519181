/**
 * How the time of a native transfer grows with the rows of its table in a database server: executor, storage and server,
 * on one machine, without signatures.
 *
 *     pnpm --filter @bcos-ts/node bench:database-growth [largest] [mysql|postgres|mongodb]
 */
import { benchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { addUsers, transferMaker } from '@bcos-ts/fixtures/node/transfers'
import { Cluster } from '@bcos-ts/fixtures/storage-mongodb/cluster'
import { addressAt, openStorage } from '@bcos-ts/fixtures/storage-mongodb/databases'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, RowPrefetcher } from '@bcos-ts/storage-crud/internal'
import {
  createConnection,
  headIdOf,
  type KeyDocument,
  ROWS,
} from '@bcos-ts/storage-mongodb/internal'
import { createSqlStorage } from '@bcos-ts/storage-sql'
import { type DatabaseSystem, startDatabaseServer } from '@bcos-ts/testing/servers'
import { mysqlDialect } from '../../node-parts/storage-sql/src/mysql-dialect.ts'
import { postgresDialect } from '../../node-parts/storage-sql/src/postgres-dialect.ts'

const write = (line: string): void => void process.stdout.write(`${line}\n`)

const SMALLEST = 1000
const BLOCK = 1000
const BLOCKS = 20
const largest = Number(process.argv[2] ?? 1_000_000)
/** Of the server: the tables with 10^7 rows do not fit. */
const MEMORY: Readonly<Record<DatabaseSystem, readonly string[]>> = {
  mysql: ['--innodb-buffer-pool-size=1G'],
  postgres: ['-c', 'shared_buffers=1GB'],
}
/** Far above the ids of the chain. */
const FIRST_ID = 10 ** 12

/** Adds users with the rows that `addUsers` creates, without transactions. */
const filling: Readonly<Record<DatabaseSystem, (from: number, to: number) => string>> = {
  mysql: (from, to) =>
    'INSERT INTO u_dag_transfer (_id_, _num_, _status_, user_name, user_balance) ' +
    `SELECT ${FIRST_ID} + seq, 1, 0, LPAD(seq, 12, '0'), '1000000000' FROM seq_${from}_to_${to - 1}`,
  postgres: (from, to) =>
    'INSERT INTO u_dag_transfer (_id_, _num_, _status_, user_name, user_balance) ' +
    `SELECT ${FIRST_ID} + n, 1, 0, LPAD(n::text, 12, '0'), '1000000000' FROM generate_series(${from}, ${to - 1}) n`,
}

/** A running database. */
interface Subject {
  open(): TableStorage
  fill(from: number, to: number): Promise<unknown>
  dispose(): Promise<void>
}

async function startSql(system: DatabaseSystem): Promise<Subject> {
  const server = await startDatabaseServer(system, { options: MEMORY[system] })
  const { host, port, user, password } = server
  const address = { host, port, user, password, database: 'bench' }
  const dialect = system === 'mysql' ? mysqlDialect : postgresDialect
  return {
    open: () => createSqlStorage(system, { ...address, owner: 'bench' }),
    fill: async (from, to) => {
      const session = await dialect.connect(address)
      await session.run(filling[system](from, to))
      session.destroy()
    },
    dispose: () => server.dispose(),
  }
}

function userDocument(n: number): KeyDocument {
  const place = { table: 'u_dag_transfer', key: String(n).padStart(12, '0') }
  const fields = { user_name: place.key, user_balance: '1000000000' }
  return { _id: headIdOf(place), ...place, rows: [{ id: FIRST_ID + n, block: 1, fields }] }
}

/** Two shards with half a gigabyte each. */
async function startMongo(): Promise<Subject> {
  const cluster = await new Cluster(0.5).shard([1, 1])
  const address = addressAt(cluster.routers, 'bench')
  const { client, db } = await createConnection(address)
  return {
    open: () => openStorage(address),
    fill: async (from, to) => {
      const users = Array.from({ length: to - from }, (_, index) => userDocument(from + index))
      await db.collection<KeyDocument>(ROWS).insertMany(users, { ordered: false })
      // The measurement must not pay for the checkpoint of these rows.
      if (Number.isInteger(Math.log10(to))) await client.db('admin').command({ fsync: 1 })
    },
    dispose: () => client.close().then(() => cluster.dispose()),
  }
}

async function run(system: DatabaseSystem | 'mongodb'): Promise<void> {
  const server = await (system === 'mongodb' ? startMongo() : startSql(system))
  let nonces = 0
  for (let rows = SMALLEST; rows <= largest; rows *= 10) {
    for (let at = Math.max(SMALLEST, rows / 10); at < rows; at += 100_000) {
      await server.fill(at, Math.min(rows, at + 100_000))
    }
    // A new process has nothing in its cache.
    const finder = new RowPrefetcher(server.open())
    const storage = cachedStorage(finder, { bytesMax: 32 * 2 ** 20, keepsWrites: true })
    const chain = await benchChain(storage, {
      readStorage: finder.tablesOn(storage),
      wrap: (executor) => finder.executor(executor, { suite }),
    })
    if (rows === SMALLEST) await addUsers(chain, { from: 0, to: SMALLEST })
    const transfer = transferMaker(chain)
    const blocks = Array.from({ length: BLOCKS }, () =>
      Array.from({ length: BLOCK }, () => {
        nonces += 1
        const from = (nonces * 7919) % rows
        return transfer({ nonce: nonces, from, to: (from + rows / 2) % rows })
      }),
    )
    const startMs = performance.now()
    for (const transactions of blocks) {
      const { block } = await chain.mine(transactions)
      if (block.receipts.some(({ status }) => status !== 0)) throw new Error('a transfer failed')
    }
    const us = (1000 * (performance.now() - startMs)) / (BLOCKS * BLOCK)
    write(
      `${system.padStart(10)}  ${String(rows).padStart(9)} rows  ${us.toFixed(0).padStart(5)} µs`,
    )
    await chain.storage.stop()
  }
  await server.dispose()
}

const only = process.argv[3]
for (const system of ['mysql', 'postgres', 'mongodb'] as const) {
  if (only === undefined || only === system) await run(system)
}
