import type { ReportDatabase, ReportType, ReportValue } from '@bcos-ts/protocol/ports'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { type Connection, createConnection } from './connection.ts'

/** Decimal128 has no longer numbers. */
const DIGITS_MAX = 34

/** A collection for each table of reports. `_id` has the values of its key. */
export function mongoReports(address: DatabaseAddress): ReportDatabase {
  let opening: Promise<Connection> | undefined
  const open = (): Promise<Connection> => {
    opening ??= createConnection(address)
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
    greatest: async ({ name }, column) => {
      const { db } = await open()
      const found = await db.collection(name).findOne({}, { sort: { [column]: -1 } })
      return found === null ? undefined : Number(found[column])
    },
    write: async ({ name, columns, keyLength }, rows) => {
      const connection = await open()
      const types = Object.entries(columns)
      const writes = rows.map((row) => {
        const fields = types.map(([column, type], at) => [
          column,
          valueOf(connection, type, row[at] ?? null),
        ])
        const filter = { _id: row.slice(0, keyLength).join('/') }
        return { replaceOne: { filter, replacement: Object.fromEntries(fields), upsert: true } }
      })
      if (writes.length > 0)
        await connection.db.collection<{ _id: string }>(name).bulkWrite(writes, { ordered: false })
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

function valueOf({ driver }: Connection, type: ReportType, value: ReportValue): unknown {
  if (type === 'time' && typeof value === 'number') return new Date(value)
  if (type !== 'amount' || typeof value !== 'string') return value
  return value.length > DIGITS_MAX ? null : driver.Decimal128.fromString(value)
}
