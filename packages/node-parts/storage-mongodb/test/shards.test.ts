// @module-tag long
/** Two shards behind a router. */
import { silentLogger } from '@bcos-ts/common'
import { expectRowsOfPlainMap, INTERFACES } from '@bcos-ts/fixtures/storage-crud/table-model'
import { layCable } from '@bcos-ts/fixtures/storage-mongodb/cable'
import { Cluster, hasMongo, MONGO_NOTE } from '@bcos-ts/fixtures/storage-mongodb/cluster'
import {
  addressAt,
  openStorage,
  startStorage,
  startView,
} from '@bcos-ts/fixtures/storage-mongodb/databases'
import { PROPOSED_BYTES_MAX } from '@bcos-ts/protocol/internal'
import { mongoReports } from '@bcos-ts/storage-mongodb/internal'
import { describeTableStorage } from '@bcos-ts/testing/compliance'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { manyKeys, Model, rowOf } from './random-blocks.ts'

const NOTES = {
  name: 'notes',
  columns: { block_number: 'integer', text: 'text' },
  keyLength: 1,
  indexed: [],
} as const

describe.skipIf(!hasMongo)(`two shards${MONGO_NOTE}`, () => {
  let cluster: Cluster
  beforeAll(() => (cluster = new Cluster()).shard([1, 1]), 120_000)
  afterAll(() => cluster.dispose())
  let database = 0
  const next = (): string => `test${(database += 1)}`

  describeTableStorage('MongoDB', {
    create: async () => openStorage(addressAt(cluster.routers, next())),
    reopen: async () => openStorage(addressAt(cluster.routers, `test${database}`)),
    isRemote: true,
  })

  it.each(INTERFACES)('answer like a plain map, with %s', async (kind) => {
    const storage = await startStorage(addressAt(cluster.routers, next()))
    await expectRowsOfPlainMap(storage, kind)
    await storage.stop()
  })

  it.each([2, 3, 4])('have the rows of random blocks (seed %i)', async (seed) => {
    const model = new Model(seed)
    const address = addressAt(cluster.routers, next())
    for (let start = 0; start < 2; start++) {
      const storage = await startStorage(address)
      for (let block = 0; block < 12; block++) await model.commit(storage)
      await model.expectEqual(storage)
      await storage.stop()
    }
  })

  it('take a block at the limits of a group, with rows above those of a document', async () => {
    const model = new Model(0)
    const storage = await startStorage(addressAt(cluster.routers, next()))
    const large = (key: string, bytes: number) => ({
      table: 't',
      key,
      rows: [rowOf(1, 0, [['value', '\xff'.repeat(bytes)]])],
    })
    await model.commit(storage, [
      large('block', PROPOSED_BYTES_MAX),
      large('value', 16_777_215),
      ...manyKeys(10_000, 'a'),
    ])
    await model.commit(storage, [large('block', 1), ...manyKeys(3000, 'b')])
    await model.expectEqual(storage)
    await storage.stop()
  })

  it('answer an idle node after its snapshot has expired, and give an outdated reader the remedy', async () => {
    const setWindow = (minSnapshotHistoryWindowInSeconds: number) =>
      Promise.all(
        cluster.shards
          .flat()
          .map((one) => one.command({ setParameter: 1, minSnapshotHistoryWindowInSeconds })),
      )
    const idle = await startStorage(addressAt(cluster.routers, next()))
    await idle.commit({ blockNumber: 0, writes: manyKeys(10, 'idle') })
    const address = addressAt(cluster.routers, next())
    const busy = await startStorage(address)
    const commit = () =>
      busy.commit({ blockNumber: (busy.committedBlock() ?? -1) + 1, writes: manyKeys(10, 'busy') })
    await commit()
    const view = await startView(address)
    await setWindow(0)
    onTestFinished(async () => void (await setWindow(300)))
    let unread = 0
    const outdate = async (): Promise<void> => {
      for (;;) {
        await commit()
        view.select('u_many', `unread ${unread++}`)
      }
    }
    await expect(outdate()).rejects.toThrow(/raise minSnapshotHistoryWindowInSeconds/)
    await setWindow(300)
    for (const { table, key, rows } of manyKeys(10, 'idle'))
      expect(idle.select(table, key)).toEqual(rows)
    await idle.commit({ blockNumber: 1, writes: manyKeys(10, 'again') })
    await Promise.all([idle.stop(), busy.stop(), view.stop()])
  })

  it('write a block once when the answers to its commit are lost', async () => {
    const cable = await layCable(cluster.routers[0]!)
    onTestFinished(() => cable.close())
    const model = new Model(5)
    const storage = await startStorage(addressAt([cable], next()))
    await model.commit(storage, manyKeys(10, 'a'))
    // The driver repeats a commit once by itself.
    const losses = cable
      .loseAnswerTo('commitTransaction')
      .then(() => cable.loseAnswerTo('commitTransaction'))
    await Promise.all([losses, model.commit(storage, manyKeys(50, 'b'))])
    await model.expectEqual(storage)
    await storage.stop()
  })

  it('store a vote whose answer is lost, and the next one', async () => {
    const cable = await layCable(cluster.routers[0]!)
    onTestFinished(() => cable.close())
    const storage = await startStorage(addressAt([cable], next()))
    for (const vote of [1, 2, 3].map((byte) => Uint8Array.of(byte))) {
      await Promise.all([cable.loseAnswerTo('record/votes'), storage.votes.persist(vote)])
    }
    await storage.stop()
    const again = await startStorage(addressAt(cluster.routers, `test${database}`))
    expect(again.votes.restore()).toEqual([Uint8Array.of(3)])
    await again.stop()
  })

  it('replace the place of a transaction, also while it is read in the background', async () => {
    const model = new Model(0)
    const storage = await startStorage(addressAt(cluster.routers, next()))
    const place = { table: '_sys_tx_hash_2_block_', key: 'ab'.repeat(32) }
    for (const block of [0, 1, 2]) {
      const rows = [rowOf(1, block, [['value', `${block}`]])]
      await Promise.all([
        model.commit(storage, [{ ...place, rows }, ...manyKeys(10 * block, `${block}`)]),
        storage.prefetchAsync!([place]),
      ])
      expect(storage.select(place.table, place.key)).toEqual(rows)
    }
    await model.expectEqual(storage)
    await storage.stop()
  })

  it('share the tables for reports, also those that have rows already', async () => {
    const name = next()
    const reports = mongoReports(addressAt(cluster.routers, name))
    onTestFinished(() => reports.close())
    const tables = [NOTES, { ...NOTES, name: 'fresh' }]
    const rows = Array.from({ length: 40 }, (_, block) => [block, 'text'])
    await reports.create(tables)
    await reports.write(NOTES, rows.slice(0, 20))
    for (let start = 0; start < 2; start++) await reports.shard?.(tables)
    for (const table of tables) await reports.write(table, rows)
    const pipeline = [
      { $shardedDataDistribution: {} },
      { $match: { ns: { $in: tables.map((table) => `${name}.${table.name}`) } } },
      { $sort: { ns: 1 } },
      {
        $project: {
          rows: { $sum: '$shards.numOwnedDocuments' },
          most: { $max: '$shards.numOwnedDocuments' },
        },
      },
    ]
    const { cursor } = await cluster.routers[0]!.command({ aggregate: 1, pipeline, cursor: {} })
    expect(cursor.firstBatch).toMatchObject([{ rows: 40 }, { rows: 40 }])
    expect(cursor.firstBatch[0].most).toBeLessThan(40)
  })

  it('are reached by clients whose first attempt has failed', async () => {
    const cable = await layCable(cluster.routers[0]!)
    onTestFinished(() => cable.close())
    const address = addressAt([cable], next())
    const reports = mongoReports(address)
    onTestFinished(() => reports.close())
    cable.cut()
    const failure = reports.greatest(NOTES, 'block_number').catch(String)
    // The storage logs its first failure.
    const log = (): void => void failure.then(() => cable.mend())
    const storage = await startStorage(address, { logger: { ...silentLogger, log } })
    await storage.stop()
    expect(await failure).toContain('timed out')
    expect(await reports.greatest(NOTES, 'block_number')).toBeUndefined()
  })

  it('end a command whose connection is closed before it is sent', async () => {
    const cable = await layCable(cluster.routers[0]!)
    onTestFinished(() => cable.close())
    const reports = mongoReports(addressAt([cable], next()))
    const stalled = cable.stallAt(NOTES.name)
    // More than the buffers of the system take.
    const outcome = reports.write(NOTES, [[1, 'x'.repeat(15_000_000)]]).catch(String)
    await stalled
    await reports.close()
    expect(await outcome).toContain('client was closed')
  })

  it('let the next process complete a large block, and stop the former one', async () => {
    const cable = await layCable(cluster.routers[0]!)
    onTestFinished(() => cable.close())
    const address = addressAt(cluster.routers, next())
    const former = await startStorage(addressAt([cable], address.database), { retryMs: 120_000 })
    await former.commit({ blockNumber: 0, writes: manyKeys(10, 'old') })
    const view = await startView(address)
    // Only the transactions after the journal delete something. The first one is then open, and locks its documents.
    const cut = cable.loseAnswerTo('deletes').then(() => cable.cut())
    const outcome = former
      .commit({ blockNumber: 1, writes: manyKeys(20, 'n'.repeat(900_000)) })
      .catch((error: unknown) => error)
    await cut
    expect(await view.refresh()).toBe(false)
    expect(view.select('u_many', 'key 0')[0]?.fields.get('value')).toBe('old')
    const successor = await startStorage(address, { startTimeoutMs: 1 })
    expect(successor.committedBlock()).toBe(1)
    expect(await view.refresh()).toBe(true)
    for (const { table, key } of manyKeys(20, ''))
      expect(view.select(table, key)[0]?.fields.get('value')).toHaveLength(900_000)
    cable.mend()
    expect(await outcome).toMatchObject({ code: 'STORAGE_LEASE_LOST' })
    await expect(former.votes.persist(Uint8Array.of(1))).rejects.toMatchObject({
      code: 'STORAGE_LEASE_LOST',
    })
    await former.stop()
    await successor.commit({ blockNumber: 2, writes: [] })
    await Promise.all([view.stop(), successor.stop()])
  })
})
