import type {
  ReportDatabase,
  ReportTable,
  ReportType,
  ReportValue,
} from '@bcos-ts/protocol/internal/ports'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import type { Collection } from 'mongodb'
import {
  codeOf,
  type Connection,
  createConnection,
  DUPLICATE_KEY,
  withRefusalNamed,
} from './connection.ts'
import { shardCollection } from './set-up.ts'

/** Decimal128 has no longer numbers. */
const DIGITS_MAX = 34

interface ReportRow {
  readonly _id: string
  [column: string]: unknown
}

/** A collection for each table of reports. `_id` has the values of its key. */
export function mongoReports(address: DatabaseAddress): ReportDatabase {
  let opening: Promise<Connection> | undefined
  const open = (): Promise<Connection> => {
    opening ??= createConnection(address).then(async (connection) => {
      await connection.client.connect()
      return connection
    })
    opening.catch(() => (opening = undefined))
    return opening
  }
  return {
    create: async (tables) => {
      const { db } = await open()
      for (const { name, indexed, columns } of tables) {
        const keys = [...Object.keys(columns).slice(0, 1), ...indexed]
        await db.collection(name).createIndexes(keys.map((column) => ({ key: { [column]: 1 } })))
      }
    },
    shard: async (tables) => {
      const connection = await open()
      if ((await connection.db.command({ hello: 1 }))['msg'] !== 'isdbgrid') return
      for (const { name, columns } of tables) {
        const { sharded } = await connection.db.command({ collStats: name })
        if (sharded === true) continue
        await withRefusalNamed(connection, shardCollection(connection, name, shardKeyOf(columns)))
      }
    },
    greatest: async ({ name }, column) => {
      const { db } = await open()
      const found = await db.collection(name).findOne({}, { sort: { [column]: -1 } })
      return found === null ? undefined : Number(found[column])
    },
    write: async ({ name, columns, keyLength }, rows) => {
      const connection = await open()
      const types = Object.entries(columns)
      const documents = rows.map((row) => {
        const document: ReportRow = { _id: row.slice(0, keyLength).join('/') }
        types.forEach(([column, type], at) => {
          document[column] = valueOf(connection, type, row[at] ?? null)
        })
        return document
      })
      if (rows.length > 0) await put(connection.db.collection(name), documents, shardKeyOf(columns))
    },
    remove: async ({ name }, values) => {
      const { db } = await open()
      await db.collection(name).deleteMany(values)
    },
    close: async () => {
      const connection = await opening?.catch(() => undefined)
      await connection?.client.close()
    },
  }
}

/** The rows of a block go to one shard, and to one place of its index. `_id` contains this column, so it stays unique. */
const shardKeyOf = (columns: ReportTable['columns']): string => Object.keys(columns)[0] ?? '_id'

/** Nearly all rows are new, and an insertion costs the server a tenth of a replacement. */
async function put(
  collection: Collection<ReportRow>,
  documents: readonly ReportRow[],
  shardKey: string,
): Promise<void> {
  try {
    // In order, a router would send the documents one by one.
    if (documents.length > 1)
      return void (await collection.insertMany(documents, { ordered: false }))
  } catch (error) {
    if (codeOf(error) !== DUPLICATE_KEY) throw error
  }
  const writes = documents.map(({ _id, ...replacement }) => ({
    replaceOne: { filter: { _id, [shardKey]: replacement[shardKey] }, replacement, upsert: true },
  }))
  await collection.bulkWrite(writes, { ordered: false })
}

function valueOf({ driver }: Connection, type: ReportType, value: ReportValue): unknown {
  if (type === 'time' && typeof value === 'number') return new Date(value)
  if (type !== 'amount' || typeof value !== 'string') return value
  return value.length > DIGITS_MAX ? null : driver.Decimal128.fromString(value)
}
