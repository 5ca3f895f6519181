/**
 * Sessions of PostgreSQL, also through a pooler, and what their errors mean.
 * @module
 */
import {
  bytesToText,
  type ByteText,
  fromHex,
  messageOf,
  utf8ToText,
} from '@bcos-ts/common/internal'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { Client } from 'pg'
import { credentialsOf } from './connect.ts'
import type { Cell, Failure, ResultRows, SqlConnection } from './dialect.ts'
import { codeOf, CONNECT_MS, isTlsRefusal, QUERY_MS } from './driver-help.ts'
import { isAscii } from './names.ts'
import { copyIn } from './postgres-copy.ts'

/** The first query takes the snapshot. */
export const BEGIN_SNAPSHOT = 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1'

const SETTINGS = [
  "bytea_output = 'hex'",
  'client_min_messages = error',
  "lock_timeout = '20s'",
  // A policy that would hide rows causes an error.
  'row_security = off',
]
const ENDS_TRANSACTION = /^(?:COMMIT|ROLLBACK)\b(?! TO)/
const STANDS_ALONE = /^(?:COMMIT|ROLLBACK|SAVEPOINT|CREATE DATABASE)/
/** Releases the locks of the tables that a snapshot has read. The server has room for only a few thousand. */
const AROUND_READ = [['SAVEPOINT reads'], ['ROLLBACK TO reads', 'RELEASE reads']] as const
const BYTEA = 17
/** Any number: advisory locks belong to one database. */
const LOCK = 20_261_224

/** By SQLSTATE. */
const FAILURES: readonly (readonly [RegExp, Failure])[] = [
  [/^3D000/, 'missing'],
  [/^28/, 'login'],
  // The second: no schema that the user may use.
  [/^(?:42501|3F000)/, 'rights'],
  // Connection, read-only, rollback, disk and memory, locks, shutdown, files, snapshot, configuration, damage.
  [/^(?:08|25|40|53|55|57|58|72|F0|XX)/, 'outage'],
]

/** Errors of the driver have no code, and all of PgBouncer have 08P01. */
const MESSAGES: readonly (readonly [RegExp, Failure])[] = [
  [/^SASL|authentication failed|^no such user/, 'login'],
  [/does not support SSL|^SSL required/, 'tls'],
  [/^no such database|^database .* does not exist/, 'missing'],
  [/statement pooling mode/, 'pooler'],
  [/^the encoding of the database/, 'encoding'],
]

export function failureOf(error: unknown): Failure {
  if (isTlsRefusal(error)) return 'tls'
  const code = codeOf(error)
  if (code === '' || code === '08P01') {
    return MESSAGES.find(([pattern]) => pattern.test(messageOf(error)))?.[1] ?? 'outage'
  }
  if (!(error instanceof Error && 'severity' in error)) return 'outage'
  return FAILURES.find(([pattern]) => pattern.test(code))?.[1] ?? 'content'
}

/** Without `tls`, the driver follows the variable `PGSSLMODE`. */
export async function openPostgres(
  address: DatabaseAddress,
  database: string,
): Promise<SqlConnection> {
  const { password, tls } = credentialsOf('postgres', address)
  const client = new Client({
    host: address.host,
    port: address.port,
    user: address.user,
    password,
    database,
    ...(tls !== undefined && { ssl: { ...tls, rejectUnauthorized: true } }),
    connectionTimeoutMillis: CONNECT_MS,
    keepAlive: true,
    application_name: 'bcos-ts',
    types: { getTypeParser: (type: number) => (type === BYTEA ? textOfBytea : textOfValue) },
  })
  // Reported by the next query. Without a listener the event would end the thread.
  client.on('error', () => {})
  const session = new PostgresConnection(client)
  try {
    await client.connect()
    const encoding = await session.start()
    if (encoding !== 'UTF8' && database === address.database) {
      throw new Error(`the encoding of the database is ${encoding}, UTF8 is needed`)
    }
  } catch (error) {
    session.destroy()
    throw error
  }
  return session
}

function textOfBytea(value: string): ByteText {
  return bytesToText(fromHex(value.slice(2)))
}

function textOfValue(value: string): ByteText {
  return isAscii(value) ? value : utf8ToText(value)
}

class PostgresConnection implements SqlConnection {
  readonly #client: Client
  /** Behind a pooler every transaction can have another session, so each script repeats the settings. */
  #settings: readonly string[] = []
  #isInSnapshot = false
  tryLock: string | undefined

  constructor(client: Client) {
    this.#client = client
  }

  /** Returns the encoding of the database. */
  async start(): Promise<string> {
    const [, rows] = await this.run(
      // Poolers carry this setting over.
      'SET standard_conforming_strings = on; ' +
        "SELECT pg_backend_pid(), current_setting('synchronous_commit'), current_setting('server_encoding')",
    )
    const [process, commit, encoding] = rows?.[0] ?? []
    // Only this value is stricter.
    const settings = commit === 'remote_apply' ? SETTINGS : [...SETTINGS, 'synchronous_commit = on']
    // A pooler greets its clients with a process id of its own.
    if ('processID' in this.#client && this.#client.processID === Number(process)) {
      await this.run(settings.map((one) => `SET ${one}`).join(';'))
      this.tryLock = `SELECT pg_try_advisory_lock(${LOCK})`
    } else this.#settings = settings.map((one) => `SET LOCAL ${one}`)
    return encoding ?? ''
  }

  async run(script: string, limitMs: number = QUERY_MS): Promise<readonly ResultRows[]> {
    if (ENDS_TRANSACTION.test(script)) this.#isInSnapshot = false
    const around = this.#isInSnapshot ? AROUND_READ : ([this.#settings, []] as const)
    const [before, after] = STANDS_ALONE.test(script) ? [[], []] : around
    const text = [...before, script, ...after].join(';')
    const query = this.#client.query<Cell[]>({ text, rowMode: 'array' })
    const results = [await this.#within(limitMs, query)].flat().map(({ rows }) => rows)
    if (script === BEGIN_SNAPSHOT) this.#isInSnapshot = true
    return results.slice(before.length, results.length - after.length)
  }

  readonly copy = (statement: string, lines: string): Promise<void> =>
    this.#within(QUERY_MS, copyIn(this.#client, [...this.#settings, statement].join(';'), lines))

  async #within<T>(limitMs: number, answer: Promise<T>): Promise<T> {
    let timer: NodeJS.Timeout | undefined
    const overdue = new Promise<never>((_, reject) => {
      timer = setTimeout(() => {
        this.destroy()
        reject(new Error(`no answer in ${limitMs / 1000} s`))
      }, limitMs)
    })
    try {
      return await Promise.race([answer, overdue])
    } finally {
      clearTimeout(timer)
    }
  }

  /** The catalogue shows all tables to all users, and a read without the right fails. */
  async assertReadable(): Promise<void> {}

  /** `end` would wait for a server that does not answer. */
  destroy(): void {
    const { stream } = this.#client.connection
    stream.destroy()
  }
}
