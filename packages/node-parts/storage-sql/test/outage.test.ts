// @module-tag system
/** Databases that end, are slow, or are used by two processes. */
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type { SqlStorage } from '@bcos-ts/storage-sql/mysql'
import { afterEach, expect, it } from 'vitest'
import { Lease } from '../src/lease.ts'
import { loadDialect } from '../src/load-dialect.ts'

const row = (value: string, blockNumber: number): StoredRow => ({
  id: 1,
  blockNumber,
  isRemoved: false,
  fields: new Map([['value', value]]),
})

const commit = (storage: SqlStorage, blockNumber: number): Promise<void> =>
  storage.commit({
    blockNumber,
    writes: [{ table: 't', key: 'k', rows: [row(String(blockNumber), blockNumber)] }],
  })

const valueIn = (storage: SqlStorage): string | undefined =>
  storage.select('t', 'k')[0]?.fields.get('value')

withEachDatabase(
  'a storage',
  (databases) => {
    const open: SqlStorage[] = []
    let database = 0

    afterEach(async () => {
      for (const storage of open.splice(0)) await storage.stop()
    })

    async function start(init: Parameters<ReturnType<typeof databases>['open']>[1] = {}) {
      const storage = databases().open(database, init)
      await storage.start()
      open.push(storage)
      return storage
    }

    it('finishes its write when the server is killed and comes back', async () => {
      database += 1
      const { server } = databases()
      const storage = await start({ retryMs: 120_000 })
      await commit(storage, 0)
      await server.kill()
      const pending = commit(storage, 1)
      const vote = storage.votes.persist(new Uint8Array([7]))
      await server.start()
      await Promise.all([pending, vote])
      expect(storage.committedBlock()).toBe(1)
      expect(valueIn(storage)).toBe('1')
      expect(storage.votes.restore()).toEqual([new Uint8Array([7])])
    })

    it(
      'reports an outage that lasts too long, and nothing of the block is written',
      { tags: 'long' },
      async () => {
        database += 1
        const { server } = databases()
        const failures: unknown[] = []
        const storage = await start({
          retryMs: 500,
          onWriteFailure: (error) => failures.push(error),
        })
        await commit(storage, 0)
        await server.kill()
        const unavailable = expect.objectContaining({ code: 'STORAGE_UNAVAILABLE' })
        await expect(commit(storage, 1)).rejects.toEqual(unavailable)
        expect(() => storage.select('t', 'other')).toThrow(unavailable)
        expect(failures).toEqual([unavailable])
        expect(storage.committedBlock()).toBe(0)
        await server.start()
        await storage.stop()
        const again = await start()
        expect(again.committedBlock()).toBe(0)
        expect(valueIn(again)).toBe('0')
      },
    )

    it('is not opened by two processes at a time', { tags: 'long' }, async () => {
      database += 1
      // The holder of this database has taken over from a process that still had the lock of its session.
      const former = await start()
      await takeAway(databases(), database)
      await start()
      await former.stop()
      database += 1
      const storage = await start()
      await commit(storage, 0)
      await Promise.all(
        [database - 1, database].map((one) =>
          expect(databases().open(one).start()).rejects.toMatchObject({
            code: 'STORAGE_IN_USE',
            details: { holder: expect.stringContaining(`process ${process.pid}`) },
          }),
        ),
      )
      await commit(storage, 1)
      await storage.stop()
      expect((await start()).committedBlock()).toBe(1)
    })

    it(
      'takes over from a process that was cut off inside a transaction',
      { tags: 'long' },
      async () => {
        database += 1
        const first = await start()
        await commit(first, 0)
        await first.stop()
        const { system, server, nameOf } = databases()
        const address = { ...server, database: nameOf(database) }
        const dialect = await loadDialect(system, address)
        const silent = await dialect.connect(address)
        const lease = new Lease(dialect, '', '')
        await silent.run(`BEGIN; ${lease.guard}; ${lease.beat}, block = 7`)
        expect((await start()).committedBlock()).toBe(0)
        const refusal = await silent
          .run(lease.commit)
          .catch((error: unknown) => dialect.failureOf(error))
        silent.destroy()
        expect(refusal).toBe('outage')
      },
    )

    it('writes nothing after another process has taken over', async () => {
      database += 1
      const failures: unknown[] = []
      const first = await start({ onWriteFailure: (error) => failures.push(error) })
      await commit(first, 0)
      await takeAway(databases(), database)
      const second = await start()
      const lost = expect.objectContaining({ code: 'STORAGE_LEASE_LOST' })
      await expect(commit(first, 1)).rejects.toEqual(lost)
      await expect(first.votes.persist(new Uint8Array([1]))).rejects.toEqual(lost)
      expect(failures).toContainEqual(lost)
      expect(second.votes.restore()).toEqual([])
      await commit(second, 1)
      expect(second.committedBlock()).toBe(1)
    })

    it('refuses the database of another node, and a wrong password without showing it', async () => {
      database += 1
      await (await start()).stop()
      await expect(
        databases().open(database, { owner: 'node1 group1' }).start(),
      ).rejects.toMatchObject({
        code: 'STORAGE_OTHER_OWNER',
      })
      const refusal = databases().open(database, { password: 'secret' }).start()
      await expect(refusal).rejects.toMatchObject({ code: 'STORAGE_OPEN_FAILED' })
      await expect(refusal).rejects.not.toThrow(/secret/)
    })
  },
  { hasOwnServer: true, long: 'mysql' },
)

/** What a node does with the database of a machine that has failed: its term is over, and its session is gone. */
async function takeAway(
  { system, server, nameOf }: ReturnType<Parameters<Parameters<typeof withEachDatabase>[1]>[0]>,
  database: number,
): Promise<void> {
  const { mysqlDialect } = await import('../src/mysql-dialect.ts')
  const { postgresDialect } = await import('../src/postgres-dialect.ts')
  const dialect = system === 'mysql' ? mysqlDialect : postgresDialect
  const connection = await dialect.connect({ ...server, database: nameOf(database) })
  await connection.run("UPDATE _bcos_ts_state_ SET holder = '', beat = 0")
  connection.destroy()
}
