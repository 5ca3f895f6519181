// @module-tag system
/** Database servers that are replaced by their replica, and full disks. */
import { once } from 'node:events'
import { appendFileSync, rmSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '@bcos-ts/common/internal/testing'
import { describeEachDatabase, openDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { inspectDatabase, type SqlStorage } from '@bcos-ts/storage-sql'
import {
  type DatabaseServer,
  type DatabaseServerInit,
  type DatabaseSystem,
  startDatabaseServer,
} from '@bcos-ts/testing/servers'
import { afterEach, expect, it } from 'vitest'
import type { SqlConnection } from '../src/dialect.ts'
import { mysqlDialect } from '../src/mysql-dialect.ts'
import { postgresDialect } from '../src/postgres-dialect.ts'

const PATIENCE_MS = 240_000
const TEXT_LENGTH = 2_000_000
const canMount = process.platform === 'linux' && process.getuid?.() === 0
const mountNote = canMount ? '' : ' (skipped: a small disk needs root on Linux)'

/** The row of the catalogue for a new table, and a row of that table. */
function newTable(blockNumber: number): readonly RowsOfKey[] {
  const table = `u_${blockNumber}`
  const rowsOf = (id: number, fields: Readonly<Record<string, string>>): readonly StoredRow[] => [
    { id, blockNumber, isRemoved: false, fields: new Map(Object.entries(fields)) },
  ]
  const declared = { table_name: table, key_field: 'name', value_field: 'price' }
  return [
    { table: '_sys_tables_', key: table, rows: rowsOf(100_000 + blockNumber, declared) },
    { table, key: 'apple', rows: rowsOf(1, { name: 'apple', price: '5' }) },
  ]
}

const commit = (storage: SqlStorage, blockNumber: number, value = `${blockNumber}`) => {
  const fields = new Map([['value', value]])
  const row: StoredRow = { id: blockNumber + 1, blockNumber, isRemoved: false, fields }
  return storage.commit({
    blockNumber,
    writes: [{ table: 't', key: `k${blockNumber}`, rows: [row] }, ...newTable(blockNumber)],
  })
}

const valueOf = (storage: SqlStorage, block: number): string | undefined =>
  storage.select('t', `k${block}`)[0]?.fields.get('value')

/** An address that moves from one server to another, as that of a cluster does. */
async function movableAddress(first: DatabaseServer) {
  let target = first.port
  const sockets = new Set<Socket>()
  const proxy = createServer((client) => {
    const server = connect(target, '127.0.0.1')
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      sockets.add(from)
      from.pipe(to)
      from.on('error', () => to.destroy())
      from.on('close', () => to.destroy())
    }
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const address = proxy.address()
  return {
    port: typeof address === 'object' && address !== null ? address.port : 0,
    moveTo: ({ port }: DatabaseServer) => {
      target = port
    },
    close: () => {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  }
}

const sessionOn = (system: DatabaseSystem, server: DatabaseServer): Promise<SqlConnection> =>
  system === 'mysql'
    ? mysqlDialect.connect({ ...server, database: 'mysql' })
    : postgresDialect.connect({ ...server, database: 'postgres' })

/** A server that acknowledges a commit only when its replica has received it. */
async function startPair(system: DatabaseSystem, start: typeof startDatabaseServer) {
  if (system === 'postgres') {
    const first = await start(system)
    const second = await start(system, { primary: first })
    const session = await sessionOn(system, first)
    await session.run("ALTER SYSTEM SET synchronous_standby_names = '*'")
    await session.run('SELECT pg_reload_conf()')
    await until('the servers are ready', async () => {
      const [rows] = await session.run('SELECT sync_state FROM pg_stat_replication')
      return rows?.[0]?.[0] === 'sync'
    })
    session.destroy()
    return { first, second, promote: 'SELECT pg_promote()' }
  }
  const first = await start(system, {
    options: ['--server-id=1', '--log-bin=log', '--rpl-semi-sync-master-enabled=ON'],
  })
  const second = await start(system, {
    options: ['--server-id=2', '--log-bin=log', '--rpl-semi-sync-slave-enabled=ON'],
  })
  const session = await sessionOn(system, second)
  const { port, user, password } = first
  await session.run(
    `CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_PORT=${port}, MASTER_USER='${user}', ` +
      `MASTER_PASSWORD='${password}', MASTER_USE_GTID=slave_pos; START SLAVE`,
  )
  session.destroy()
  const master = await sessionOn(system, first)
  await until('the servers are ready', async () => {
    const [rows] = await master.run("SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'")
    return rows?.[0]?.[1] === '1'
  })
  master.destroy()
  return { first, second, promote: 'STOP SLAVE; RESET SLAVE ALL' }
}

/** Everything that the replica has received becomes visible before it accepts writes. */
async function promote(
  system: DatabaseSystem,
  server: DatabaseServer,
  statement: string,
): Promise<void> {
  const session = await sessionOn(system, server)
  if (system === 'mysql') {
    await session.run('STOP SLAVE IO_THREAD')
    await until('the servers are ready', async () => {
      const [rows = []] = await session.run('SHOW SLAVE STATUS')
      return rows[0]?.some((cell) => cell?.includes('has read all relay log')) === true
    })
  }
  await session.run(statement)
  session.destroy()
}

describeEachDatabase(
  'a storage',
  (system) => {
    const ends: (() => unknown)[] = []

    afterEach(async () => {
      for (const end of ends.splice(0).toReversed()) await end()
    })

    const start = async (kind: DatabaseSystem, init?: DatabaseServerInit) => {
      const server = await startDatabaseServer(kind, init)
      ends.push(() => server.dispose())
      return server
    }

    const open = async (server: Pick<DatabaseServer, 'port' | 'user' | 'password'>) => {
      const storage = openDatabase(system, { host: '127.0.0.1', ...server }, 'chain', {
        retryMs: PATIENCE_MS,
      })
      await storage.start()
      ends.push(() => storage.stop())
      return storage
    }

    it('loses nothing when a replica replaces its server during a commit', async () => {
      const { first, second, promote: statement } = await startPair(system, start)
      const { port, moveTo, close } = await movableAddress(first)
      ends.push(close)
      const storage = await open({ ...first, port })
      for (let block = 0; block < 20; block++) await commit(storage, block)
      const pending = commit(storage, 20)
      await first.kill()
      moveTo(second)
      await promote(system, second, statement)
      await pending
      await commit(storage, 21)
      await storage.stop()
      const again = await open(second)
      expect(again.committedBlock()).toBe(21)
      for (let block = 0; block <= 21; block++) expect(valueOf(again, block)).toBe(`${block}`)
    })

    it.skipIf(!canMount)(
      `finishes its write when the disk of the server is no longer full${mountNote}`,
      { tags: 'long' },
      async () => {
        const server = await start(system, { diskMegabytes: 600 })
        const storage = await open(server)
        await commit(storage, 0)
        const fill = join(server.folder, 'fill')
        fillFile(fill)
        const disk = { isFull: true }
        const value = 'x'.repeat(TEXT_LENGTH)
        const write = async (): Promise<void> => {
          // Files of the server can have room for some blocks.
          for (let block = 1; disk.isFull; block++) await commit(storage, block, value)
        }
        const writes = write()
        await sleep(5000)
        const before = storage.committedBlock() ?? 0
        rmSync(fill)
        disk.isFull = false
        // Servers end when they cannot write their log. A service manager starts them again.
        const over = writes.then(() => true)
        while (!(await Promise.race([over, sleep(500, false)]))) {
          if (!server.isRunning) await server.start()
        }
        const after = storage.committedBlock() ?? 0
        expect(after).toBeGreaterThan(before)
        for (let block = 1; block <= after; block++) expect(valueOf(storage, block)).toBe(value)
        // Only this table is not in the catalogue.
        const state = await inspectDatabase(system, { ...server, database: 'chain' })
        expect(state.incompleteTables).toEqual(['t'])
      },
    )
  },
  { long: 'mysql' },
)

/** Leaves no byte free. */
function fillFile(file: string): void {
  for (let size = 1_048_576; size >= 1; size = Math.floor(size / 16)) {
    try {
      for (;;) appendFileSync(file, new Uint8Array(size))
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error
    }
  }
}
