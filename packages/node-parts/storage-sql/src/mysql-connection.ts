/**
 * Sessions of MySQL and MariaDB.
 * @module
 */
import { createHash } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { bytesToText } from '@bcos-ts/common'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { type Connection, createConnection } from 'mysql2'
import { credentialsOf } from './connect.ts'
import type { Cell, ResultRows, SqlConnection } from './dialect.ts'
import { CONNECT_MS, QUERY_MS } from './driver-help.ts'
import { failureOf } from './mysql-failures.ts'
import { OWN } from './names.ts'

/**
 * Zero is an ordinary id, and a value that does not fit is an error. Text is always quoted with `'` and written as
 * hexadecimal digits when it needs an escape, so no mode of the server changes its meaning.
 */
const SESSION =
  "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,NO_AUTO_VALUE_ON_ZERO'," +
  ' SESSION innodb_lock_wait_timeout = 20;' +
  // Reads during a commit need the snapshot of their transaction.
  'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ'

export async function openMysql(
  address: DatabaseAddress,
  database: string | undefined,
): Promise<SqlConnection> {
  const { password, tls } = credentialsOf('mysql', address)
  const connection = createConnection({
    host: address.host,
    port: address.port,
    stream: () => socketTo(address),
    user: address.user,
    password,
    ...(database !== undefined && { database }),
    ...(tls === undefined
      ? // For caching_sha2_password. Whoever can replace the key can also take over an unencrypted session.
        { allowPublicKeyRetrieval: true }
      : { ssl: { ...tls, rejectUnauthorized: true, verifyIdentity: true } }),
    charset: 'utf8mb4',
    connectTimeout: CONNECT_MS,
    multipleStatements: true,
    rowsAsArray: true,
    typeCast: (field): Cell => {
      const value = field.buffer()
      return value === null ? null : bytesToText(value)
    },
  })
  // Reported by the next query. Without a listener the event would end the thread.
  connection.on('error', () => {})
  const session = new MysqlConnection(connection)
  try {
    await session.start()
  } catch (error) {
    session.destroy()
    throw error
  }
  return session
}

/**
 * The driver does not tell TLS an IP address. Node.js then compares the certificate with `_host` of the socket, and
 * without it with `localhost`.
 */
function socketTo({ host, port }: DatabaseAddress): Socket {
  return Object.assign(connect({ host, port, noDelay: true, keepAlive: true }), { _host: host })
}

class MysqlConnection implements SqlConnection {
  readonly #connection: Connection
  /** The driver never ends the queries of a connection that is destroyed. */
  readonly #queries = new Set<(error: Error) => void>()
  #readsAll: boolean | undefined
  readonly copy: undefined
  tryLock: string | undefined

  constructor(connection: Connection) {
    this.#connection = connection
  }

  async start(): Promise<void> {
    const results = await this.run(`${SESSION}; SELECT DATABASE()`)
    // All releases must lock the same name. MySQL 9.6 has no SHA1().
    const hash = createHash('sha1').update(results.at(-1)?.[0]?.[0] ?? '', 'latin1')
    this.tryLock = `SELECT GET_LOCK('bcos-ts ${hash.digest('hex')}', 0)`
  }

  run(script: string, limitMs: number = QUERY_MS): Promise<readonly ResultRows[]> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        end(new Error(`no answer in ${limitMs / 1000} s`))
        this.destroy()
      }, limitMs)
      const end = (error: Error | null, results?: unknown): void => {
        clearTimeout(timer)
        this.#queries.delete(end)
        if (error !== null) reject(error)
        else resolve(Array.isArray(results) ? results.slice(1).map(rowsOf) : [])
      }
      this.#queries.add(end)
      // The first statement makes the result a list of results in all cases.
      this.#connection.query(`DO 0;${script}`, end)
    })
  }

  /** The server tells only a user who may read the whole database that a table does not exist. */
  async assertReadable(tables: readonly string[]): Promise<void> {
    this.#readsAll ??= (await this.#denialOf(`${OWN}none_`)) === undefined
    for (const table of this.#readsAll ? [] : tables) {
      const denial = await this.#denialOf(table)
      if (denial !== undefined) throw denial
    }
  }

  async #denialOf(table: string): Promise<Error | undefined> {
    try {
      await this.run(`SELECT * FROM ${table} LIMIT 0`)
    } catch (error) {
      if (error instanceof Error && failureOf(error) === 'rights') return error
      if (failureOf(error) !== 'content') throw error
    }
    return undefined
  }

  destroy(): void {
    this.#connection.destroy()
    for (const end of this.#queries) end(new Error('the connection was closed'))
  }
}

function rowsOf(result: unknown): ResultRows {
  return Array.isArray(result) ? result : []
}
