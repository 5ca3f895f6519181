// @module-tag system
/** One server, with users and TLS as in a bank. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { utf8ToText } from '@bcos-ts/common'
import { expectKeysOfSortedList } from '@bcos-ts/fixtures/storage-crud/listed-keys'
import {
  Cluster,
  hasMongo,
  HOST,
  MONGO_NOTE,
  primaryOf,
  type Server,
} from '@bcos-ts/fixtures/storage-mongodb/cluster'
import { addressAt, startStorage, startView } from '@bcos-ts/fixtures/storage-mongodb/databases'
import { CellPacker, packedBatch } from '@bcos-ts/protocol/internal/cells'
import {
  type DatabaseAddress,
  inspectMongoDatabase,
  mongoReports,
} from '@bcos-ts/storage-mongodb/internal'
import { BSON, type Document, MongoClient } from 'mongodb'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { FORMAT_1_FILE, FORMAT_1_ROWS } from './format-1.ts'
import { Model, rowOf } from './random-blocks.ts'

const PASSWORD = 'p@ss:w/rd%ä'

describe.skipIf(!hasMongo)(`a replica set with users and TLS${MONGO_NOTE}`, () => {
  let cluster: Cluster
  let server: Server
  let admin: MongoClient
  const file = (name: string): string => join(cluster.folder, name)

  /** Signed by itself. */
  function makeCertificate(name: string): void {
    const key = [
      '-newkey',
      'ec',
      '-pkeyopt',
      'ec_paramgen_curve:P-256',
      '-nodes',
      '-keyout',
      file(`${name}.key`),
    ]
    const names = ['-subj', `/CN=${name}`, '-addext', `subjectAltName=IP:${HOST}`]
    execFileSync('openssl', ['req', '-x509', ...key, ...names, '-out', file(`${name}.crt`)], {
      stdio: 'ignore',
    })
  }

  const joined = (name: string, ...parts: readonly string[]): string => {
    writeFileSync(file(name), parts.map((part) => readFileSync(file(part), 'utf8')).join(''))
    return file(name)
  }

  const addressOf = (database: string, change: Partial<DatabaseAddress> = {}): DatabaseAddress => ({
    ...addressAt([server], database),
    user: 'node0',
    password: PASSWORD,
    tls: { caFile: file('server.crt'), certFile: file('client.crt'), keyFile: file('client.key') },
    ...change,
  })

  beforeAll(async () => {
    // The cache that the guide requires. With a smaller one, the server can refuse the vote of 20 MB.
    cluster = new Cluster(1)
    for (const name of ['server', 'client', 'other']) makeCertificate(name)
    writeFileSync(file('members'), 'secretofmembers', { mode: 0o600 })
    const pem = joined('server.pem', 'server.crt', 'server.key')
    const tls = [
      '--tlsMode',
      'requireTLS',
      '--tlsCertificateKeyFile',
      pem,
      '--tlsCAFile',
      joined('all.crt', 'server.crt', 'client.crt'),
    ]
    server = await cluster.server(['--replSet', 'one', '--keyFile', file('members'), ...tls])
    const options = { tls: true, tlsCAFile: file('server.crt'), tlsCertificateKeyFile: pem }
    await server.command(
      { replSetInitiate: { _id: 'one', members: [{ _id: 0, host: server.address }] } },
      options,
    )
    await primaryOf([server], options)
    await server.command({ createUser: 'root', pwd: 'root', roles: ['root'] }, options)
    admin = new MongoClient(`mongodb://root:root@${server.address}`, options)
    for (const [createUser, role] of [
      ['node0', 'readWrite'],
      ['reader', 'read'],
    ]) {
      const roles = [
        'fruit',
        'random',
        'foreign',
        'former',
        'damaged',
        'keys',
        'cells',
        'votes',
        'behind',
        'reports',
      ].map((db) => ({ role, db }))
      await admin.db('admin').command({ createUser, pwd: PASSWORD, roles })
    }
  })

  afterAll(async () => {
    await admin?.close()
    await cluster.dispose()
  })

  it('has readable rows, which a user who can only read sees block by block', async () => {
    writeFileSync(file('password'), `\ufeff${PASSWORD}\r\n`)
    const storage = await startStorage(
      addressOf('fruit', { password: '', passwordFile: file('password') }),
    )
    const apple = (price: string) => ({
      table: 'u_fruit',
      key: utf8ToText('苹果'),
      rows: [rowOf(1, 0, [['price', price]])],
    })
    await storage.commit({ blockNumber: 0, writes: [apple('5')] })
    const found = await admin
      .db('fruit')
      .collection('rows')
      .findOne({ table: 'u_fruit', key: '苹果' })
    expect(found?.['rows']).toEqual([{ id: 1, block: 0, fields: { price: '5' } }])
    const reader = addressOf('fruit', { user: 'reader' })
    const view = await startView(reader)
    await storage.commit({ blockNumber: 1, writes: [apple('6')] })
    expect(view.select('u_fruit', apple('').key)).toEqual(apple('5').rows)
    expect(await view.refresh()).toBe(true)
    expect(view.select('u_fruit', apple('').key)).toEqual(apple('6').rows)
    expect(await inspectMongoDatabase(reader)).toEqual({
      height: 1,
      holder: expect.stringContaining(`process ${process.pid}`),
    })
    await Promise.all([view.stop(), storage.stop()])
    expect(await inspectMongoDatabase(reader)).toEqual({ height: 1 })
    await expect(startStorage(addressOf('fruit'), { owner: 'node1' })).rejects.toMatchObject({
      code: 'STORAGE_OTHER_OWNER',
    })
  })

  it('list their keys like a sorted list', async () => {
    const storage = await startStorage(addressOf('keys'))
    await expectKeysOfSortedList(storage)
    await storage.stop()
  })

  it('names a changed document, and writes no block after its rows were dropped', async () => {
    const storage = await startStorage(addressOf('damaged'))
    const place = { table: '_sys_current_state_', key: 'current_number' }
    const commit = (blockNumber: number) => {
      const rows = [rowOf(1, blockNumber, [['value', String(blockNumber)]])]
      return storage.commit({ blockNumber, writes: [{ ...place, rows }] })
    }
    await commit(0)
    const rows = admin.db('damaged').collection('rows')
    await rows.updateOne(place, { $set: { 'rows.0.fields.value': 6 } })
    await storage.stop()
    await storage.start()
    expect(() => storage.select(place.table, place.key)).toThrow(/current_number" has another form/)
    await rows.drop()
    await expect(commit(1)).rejects.toMatchObject({ code: 'STORAGE_CORRUPT' })
    await storage.stop()
  })

  it('stores a vote without a transaction, and none after a takeover', async () => {
    const former = await startStorage(addressOf('votes'))
    const node = admin.db('votes').collection<{ _id: string }>('node')
    const transactions = async (): Promise<unknown> =>
      (await admin.db('admin').command({ serverStatus: 1 }))['transactions'].totalStarted
    await former.votes.persist(Uint8Array.of(1))
    const before = await transactions()
    await former.votes.persist(Uint8Array.of(2))
    expect(await transactions()).toBe(before)
    await node.updateOne({ _id: 'lease' }, { $set: { holder: '' } })
    const successor = await startStorage(addressOf('votes'))
    for (const vote of [2, 3]) {
      await expect(former.votes.persist(Uint8Array.of(9))).rejects.toMatchObject({
        code: 'STORAGE_LEASE_LOST',
      })
      expect(successor.votes.restore()).toEqual([Uint8Array.of(vote)])
      await successor.votes.persist(Uint8Array.of(vote + 1))
    }
    await Promise.all([former.stop(), successor.stop()])
  })

  it('confirms no vote when the state has lost a write, or has another holder', async () => {
    const storage = await startStorage(addressOf('behind'), { retryMs: 300 })
    const node = admin.db('behind').collection<{ _id: string; job: number; token: number }>('node')
    await storage.votes.persist(Uint8Array.of(1))
    await storage.votes.persist(Uint8Array.of(2))
    for (const [$inc, code] of [
      [{ job: -1 }, 'STORAGE_UNAVAILABLE'],
      [{ job: 1, token: 1 }, 'STORAGE_LEASE_LOST'],
    ] as const) {
      await node.updateOne({ _id: 'state' }, { $inc })
      await expect(storage.votes.persist(Uint8Array.of(3))).rejects.toMatchObject({ code })
    }
    await storage.stop()
  })

  it('adds and updates cells', async () => {
    const storage = await startStorage(addressOf('cells'))
    const packer = new CellPacker()
    for (const blockNumber of [0, 1]) {
      packer.table({ name: 'u_fruit', keyField: 'name', valueField: 'price', isKeyFirst: true })
      packer.add(1, blockNumber - 1)
      for (const text of ['pear', `${5 + blockNumber}`, '5']) packer.text(text)
      await storage.commit(packedBatch({ blockNumber }, { rows: [], cells: packer.finish() }))
    }
    const fields = Object.entries({ name: 'pear', price: '6' })
    expect(storage.select('u_fruit', 'pear')).toEqual([rowOf(1, 1, fields)])
    await storage.stop()
  })

  it('adds and replaces rows of a report in one write', async () => {
    const reports = mongoReports(addressOf('reports'))
    const table = {
      name: 'prices',
      columns: { id: 'integer', price: 'integer' },
      keyLength: 1,
      indexed: [],
    } as const
    await reports.write(
      table,
      [1, 2].map((id) => [id, 5]),
    )
    await reports.write(
      table,
      [3, 2, 4].map((id) => [id, 6]),
    )
    await reports.close()
    const rows = await admin.db('reports').collection('prices').find().toArray()
    expect(Object.fromEntries(rows.map(({ _id, price }) => [_id, price]))).toEqual({
      1: 5,
      2: 6,
      3: 6,
      4: 6,
    })
  })

  it('opens a database of format 1', async () => {
    const collections: Record<string, Document[]> = BSON.EJSON.parse(
      String(gunzipSync(readFileSync(FORMAT_1_FILE))),
    )
    for (const [name, documents] of Object.entries(collections))
      await admin.db('former').collection(name).insertMany(documents)
    const storage = await startStorage(addressOf('former'))
    const rows = []
    for await (const one of storage.scan()) rows.push(one)
    expect(rows).toEqual(FORMAT_1_ROWS)
    expect(storage.votes.restore()).toEqual([Uint8Array.of(7)])
    await storage.commit({ blockNumber: 2, writes: [] })
    await storage.stop()
  })

  it.each([
    [
      'a wrong password',
      () => addressOf('fruit', { password: 'wrong secret' }),
      /check db_username/,
    ],
    [
      'a user without rights',
      () => addressOf('fruit', { user: 'reader' }),
      /give the user the roles/,
    ],
    ['no user', () => addressOf('fruit', { user: '' }), /give the user the roles/],
    [
      'another authority',
      () => addressOf('fruit', { tls: { caFile: file('other.crt') } }),
      /certificate.*check db_tls/,
    ],
    [
      'another name of the server',
      () => addressOf('fruit', { host: `localhost:${server.port}` }),
      /certificate|altnames/,
    ],
    [
      'a missing file',
      () => addressOf('fruit', { tls: { caFile: file('none') } }),
      /none cannot be read/,
    ],
    ['an impossible name', () => addressOf('node.0'), /does not allow this name/],
    ['an URI as host', () => addressOf('fruit', { host: 'mongodb://a' }), /db_ip must list hosts/],
  ])('refuses %s with the remedy', { tags: 'long' }, async (_, address, message) => {
    const error = await startStorage(address()).catch((one: unknown) => one)
    expect(error).toMatchObject({
      code: 'STORAGE_OPEN_FAILED',
      message: expect.stringMatching(message),
    })
    expect(String(error)).not.toMatch(/p@ss|wrong secret/)
  })

  it('names TLS when the server closes a plain connection', { tags: 'long' }, async () => {
    await expect(inspectMongoDatabase(addressOf('fruit', { tls: undefined }))).rejects.toThrow(
      /demands TLS/,
    )
  })

  it(
    'refuses data of another program, a later format, and a server without transactions',
    { tags: 'long' },
    async () => {
      const foreign = admin.db('foreign')
      await foreign.collection('rows').insertOne({ name: 'not ours' })
      await expect(startStorage(addressOf('foreign'))).rejects.toThrow(/set another db_name/)
      await foreign
        .collection<{ _id: string; format: number }>('node')
        .insertOne({ _id: 'state', format: 2 })
      await expect(startStorage(addressOf('foreign'))).rejects.toThrow(/format 2/)
      await expect(startStorage(addressAt([await cluster.server()], 'any'))).rejects.toThrow(
        /--replSet/,
      )
    },
  )

  it('keeps random blocks and votes over a restart', { tags: 'long' }, async () => {
    const model = new Model(1)
    const storage = await startStorage(addressOf('random'))
    for (let block = 0; block < 10; block++) await model.commit(storage)
    await storage.votes.persist(new Uint8Array(20_000_000).fill(1))
    expect(storage.votes.restore()[0]).toHaveLength(20_000_000)
    await storage.votes.persist(Uint8Array.of(2, 3))
    await storage.stop()
    const again = await startStorage(addressOf('random'))
    await model.expectEqual(again)
    expect(again.votes.restore()).toEqual([Uint8Array.of(2, 3)])
    await again.stop()
  })
})
