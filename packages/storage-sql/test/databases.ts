import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import {
  createMysqlStorage,
  type SqlStorage,
  type SqlStorageInit,
} from '@bcos-ts/storage-sql/mysql'
import { createPostgresStorage } from '@bcos-ts/storage-sql/postgres'
import {
  type DatabaseServer,
  type DatabaseSystem,
  startDatabaseServer,
  whyNoDatabaseServer,
} from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, inject } from 'vitest'
import type { ResultRows } from '../src/dialect.ts'
import { loadDialect } from '../src/load-dialect.ts'
import type { ServerAddress } from './shared-servers.ts'

/** The thread runs the built package. */
export const THREAD_FILE: URL = new URL('../dist/database-thread.js', import.meta.url)

/** Address of a running server that replaces those of this machine. */
const GIVEN: readonly string[] = [process.env['BCOS_TS_TEST_SERVER'] ?? []].flat()

export interface TestDatabases {
  readonly system: DatabaseSystem
  readonly server: DatabaseServer
  /** Name of a database on the server, by number. */
  readonly nameOf: (database: number) => string
  /** Opens a database by number. */
  open(database: number, init?: Partial<SqlStorageInit>): SqlStorage
}

/** Opens a database on a server. */
export function openDatabase(
  system: DatabaseSystem,
  { host, port, user, password }: Pick<DatabaseServer, 'host' | 'port' | 'user' | 'password'>,
  database: string,
  init: Partial<SqlStorageInit> = {},
): SqlStorage {
  const create = system === 'mysql' ? createMysqlStorage : createPostgresStorage
  const address = { host, port, user, password, database }
  return create({ ...address, owner: 'node0 group1', threadFile: THREAD_FILE, ...init })
}

/** Runs statements as the administrator, and returns the rows of the last one. */
export async function runSql(
  { system, server }: Pick<TestDatabases, 'system' | 'server'>,
  database: string | undefined,
  ...statements: readonly string[]
): Promise<ResultRows> {
  const address = { ...server, database: database ?? system }
  const connection = await (await loadDialect(system, address)).connect(address)
  try {
    let rows: ResultRows = []
    for (const statement of statements) rows = (await connection.run(statement)).at(-1) ?? []
    return rows
  } finally {
    connection.destroy()
  }
}

/** The statements of the guide's block for this system that contains a text. */
export function sqlOfGuide(system: DatabaseSystem, text: string): readonly string[] {
  const guide = readFileSync(
    new URL('../../../docs/guides/sql-storage.md', import.meta.url),
    'utf8',
  )
  const block = [...guide.matchAll(/<!-- only: (\w+) -->\s+```sql\n(.+?)```/gs)].find(
    ([, only, code]) => only === system && code?.includes(text),
  )?.[2]
  if (block === undefined) throw new Error(`the guide has no SQL with ${text}`)
  return block.split(';\n').filter((statement) => statement.trim() !== '')
}

export interface DatabaseChoice {
  /** @default both */
  readonly systems?: readonly DatabaseSystem[]
  /** The system for which the tests have the tag `long`. */
  readonly long?: DatabaseSystem
  /** The tests stop their server, so that other files cannot share it. */
  readonly hasOwnServer?: boolean
}

/** Every test opens databases, which takes seconds on a busy machine. */
const LIMITS = { timeout: 300_000 }

/** Describes tests once for every database system that is installed. */
export function describeEachDatabase(
  name: string,
  test: (system: DatabaseSystem) => void,
  { systems = ['mysql', 'postgres'], long }: DatabaseChoice = {},
): void {
  for (const system of systems) {
    const reason = GIVEN.length === 0 ? whyNoDatabaseServer(system) : 'another server is tested'
    const note = reason === undefined ? '' : ` (skipped: ${reason})`
    const options = { ...LIMITS, tags: system === long ? ['long'] : [] }
    describe.skipIf(reason !== undefined)(`${name} in ${system}${note}`, options, () => {
      test(system)
    })
  }
}

/**
 * The same with a server: that of the test run, or the running one in `BCOS_TS_TEST_SERVER`, such as
 * `mysql://root@127.0.0.1:4000`. The tests create databases there whose names begin with `test`.
 */
export function withEachDatabase(
  name: string,
  test: (databases: () => TestDatabases) => void,
  choice: DatabaseChoice = {},
): void {
  // Databases of other files and of earlier runs are there too.
  const prefix = `test_${randomUUID().slice(0, 8)}_`
  for (const given of GIVEN) {
    const system = given.startsWith('mysql:') ? 'mysql' : 'postgres'
    if (choice.systems?.includes(system) === false) continue
    const server = serverAt(addressOf(new URL(given)))
    describe(`${name} in ${given}`, LIMITS, () => {
      test(() => databasesOf(system, server, prefix))
    })
  }
  const describeOne = (system: DatabaseSystem): void => {
    let server: DatabaseServer
    beforeAll(async () => {
      const shared = choice.hasOwnServer === true ? undefined : inject('databaseServers')[system]
      server = shared === undefined ? await startDatabaseServer(system) : serverAt(shared)
    })
    afterAll(() => server.dispose())
    test(() => databasesOf(system, server, prefix))
  }
  describeEachDatabase(name, describeOne, choice)
}

export function databasesOf(
  system: DatabaseSystem,
  server: DatabaseServer,
  prefix: string,
): TestDatabases {
  return {
    system,
    server,
    nameOf: (database) => prefix + database,
    open: (database, init) => openDatabase(system, server, prefix + database, init),
  }
}

async function refuse(): Promise<void> {
  throw new Error('only a server that the tests have started is stopped by them')
}

function addressOf({ hostname, port, username, password }: URL): ServerAddress {
  return {
    host: hostname,
    port: Number(port),
    user: decodeURIComponent(username),
    password: decodeURIComponent(password),
    folder: '',
  }
}

/** A server that others have started and will stop. Tests that stop their server fail with it. */
function serverAt(address: ServerAddress): DatabaseServer {
  return {
    ...address,
    pid: 0,
    isRunning: true,
    kill: refuse,
    start: refuse,
    dispose: async () => {},
  }
}
