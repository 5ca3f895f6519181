import { StorageOpenError } from '@bcos-ts/storage-crud/internal'
import { assertTlsIsChosen } from '@bcos-ts/storage-crud/internal/server'
import { codeOf, type Connection } from './connection.ts'
import { ROWS } from './documents.ts'
import { assertKnownFormat, FORMAT, NODE, type State } from './state.ts'

/** MongoDB 6.0. */
const WIRE_VERSION_MIN = 17
const EXISTS = 48

const pagesOf = (configString: string) => ({ storageEngine: { wiredTiger: { configString } } })
/** A block changes rows all over the collection. With the usual pages of up to 128 KB, each change dirties that much cache. */
const SMALL_PAGES = {
  ...pagesOf('leaf_page_max=8KB,memory_page_image_max=16KB'),
  indexOptionDefaults: pagesOf('leaf_page_max=8KB'),
}

/** Connects. Throws `STORAGE_OPEN_FAILED` for a server without transactions and snapshots. Returns whether it is a router. */
export async function assertUsable({
  client,
  db,
  name,
  address,
}: Connection): Promise<{ readonly isSharded: boolean }> {
  await client.connect()
  const { msg, setName, maxWireVersion, hosts = [] } = await db.command({ hello: 1 })
  // The driver follows a replica set to the members that the settings do not list.
  assertTlsIsChosen('mongodb', { ...address, host: hosts.join(',') })
  if (maxWireVersion < WIRE_VERSION_MIN) {
    throw new StorageOpenError(name, 'its server is too old; use MongoDB 6.0 or later')
  }
  if (msg !== 'isdbgrid' && setName === undefined) {
    throw new StorageOpenError(
      name,
      'a standalone server has no transactions; start it with --replSet, and call rs.initiate()',
    )
  }
  return { isSharded: msg === 'isdbgrid' }
}

/** Creates what is missing. Throws `STORAGE_OPEN_FAILED` for a database with data of another program. */
export async function setUp(
  connection: Connection,
  warn: (message: string) => void,
): Promise<void> {
  const { db, name } = connection
  const { isSharded } = await assertUsable(connection)
  const node = db.collection<State>(NODE)
  const state = (await node.findOne({ _id: 'state' })) ?? undefined
  assertKnownFormat(connection, state)
  if (state === undefined) {
    const isUsed = (await db.collection(ROWS).findOne({}, { projection: { _id: 1 } })) !== null
    // Another process may have set it up meanwhile.
    if (isUsed && (await node.findOne({ _id: 'state' })) === null) {
      throw new StorageOpenError(
        name,
        `it has a collection "${ROWS}" without a node's state; set another db_name`,
      )
    }
    await createRows(connection, warn)
  }
  // Also for a database that was copied from a replica set.
  if (
    isSharded &&
    (state === undefined || !(await db.collection(ROWS).indexExists('_id_hashed')))
  ) {
    await shardCollection(connection, ROWS)
  }
  const $setOnInsert = { format: FORMAT, block: -1, token: 0, job: 0 }
  if (state === undefined)
    await node.updateOne({ _id: 'state' }, { $setOnInsert }, { upsert: true })
}

/** The balancer then moves the documents that it has already. */
export async function shardCollection(
  { db, client }: Connection,
  name: string,
  field = '_id',
): Promise<void> {
  const key = { [field]: 'hashed' } as const
  await db.collection(name).createIndex(key)
  await client.db('admin').command({ shardCollection: `${db.databaseName}.${name}`, key })
}

async function createRows(
  { db, driver }: Connection,
  warn: (message: string) => void,
): Promise<void> {
  try {
    await db.createCollection(ROWS, SMALL_PAGES)
  } catch (error) {
    if (codeOf(error) === EXISTS) return
    if (!(error instanceof driver.MongoServerError)) throw error
    await db.createCollection(ROWS)
    warn('The server does not allow small pages: give each shard a cache of 4 GB or more')
  }
}
