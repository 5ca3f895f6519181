/** Tests for every server: users, passwords and TLS. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually } from '@bcos-ts/common/internal/testing'
import {
  runSql,
  sqlOfGuide,
  type TestDatabases,
  THREAD_FILE,
} from '@bcos-ts/fixtures/storage-sql/databases'
import {
  createSqlView,
  type DatabaseAddress,
  inspectDatabase,
  type SqlView,
} from '@bcos-ts/storage-sql'
import { expect, it, onTestFinished, vi } from 'vitest'
import { expectExactReports } from './many-rows.ts'
import { Twin } from './twin.ts'

/** Makes a folder with the authority `ca`, certificates that it has signed, and `stranger`, which it has not. */
export function makeCertificates(): string {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-tls-'))
  const make = (name: string, ...more: readonly string[]): void => {
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes']
    const files = ['-keyout', `${name}.key`, '-out', `${name}.crt`, '-subj', `/CN=${name}`]
    execFileSync('openssl', ['req', '-x509', ...key, ...files, ...more], { cwd, stdio: 'pipe' })
  }
  const signed = ['-CA', 'ca.crt', '-CAkey', 'ca.key', '-addext', 'basicConstraints=CA:FALSE']
  make('ca')
  make('stranger')
  make('secure', ...signed)
  make('address', ...signed, '-addext', 'subjectAltName=IP:127.0.0.1')
  make('name', ...signed, '-addext', 'subjectAltName=DNS:localhost')
  return cwd
}

const NODE = { user: 'node0', password: 'secret%1', database: 'node0_group1' }
const READER = { user: 'reader', password: 'secret%2' }

const refusal = (remedy: RegExp) => ({
  code: 'STORAGE_OPEN_FAILED',
  message: expect.stringMatching(remedy),
})

function clientsOf(databases: () => TestDatabases, certificates: () => string) {
  const file = (name: string): string => join(certificates(), name)
  const inspect = (change: Partial<DatabaseAddress>) => {
    const { system, server } = databases()
    return inspectDatabase(system, { ...server, database: system, ...change })
  }
  const view = async (
    change: Partial<DatabaseAddress> & { database: string },
  ): Promise<SqlView> => {
    const { system, server } = databases()
    const one = createSqlView(system, { ...server, ...change, threadFile: THREAD_FILE })
    onTestFinished(() => one.stop())
    await one.start()
    return one
  }
  /** A refusal that were repeated would take longer than the test may. */
  const start = (change: Partial<DatabaseAddress>) =>
    databases()
      .open(1, { startTimeoutMs: 3_600_000, ...change })
      .start()

  return { databases, file, inspect, view, start }
}

type Clients = ReturnType<typeof clientsOf>

/** The server has the certificate `address`, and is restarted with `name`. */
export function itChecksAccess(databases: () => TestDatabases, certificates: () => string): void {
  const clients = clientsOf(databases, certificates)
  for (const tests of [itLogsIn, itFollowsGuide, itWaits]) tests(clients)
}

function itLogsIn({ databases, file, inspect, start }: Clients): void {
  it('verifies the address of the server, and shows a client certificate', async () => {
    const { system, server } = databases()
    const tls = { caFile: file('ca.crt') }
    await expect(inspect({ tls })).resolves.toEqual({})
    await expect(start({ tls, host: 'localhost' })).rejects.toMatchObject(
      refusal(/must name db_ip/),
    )
    for (const other of [{}, { caFile: file('stranger.crt') }]) {
      await expect(inspect({ tls: other })).rejects.toMatchObject(refusal(/db_ca must/))
    }
    if (system === 'mysql') {
      const create = "CREATE USER secure IDENTIFIED BY 'p' REQUIRE X509"
      await runSql(databases(), undefined, create, 'GRANT ALL ON *.* TO secure')
    } else {
      const rules = join(server.folder, 'data', 'pg_hba.conf')
      const first =
        'hostssl all secure all scram-sha-256 clientcert=verify-full\nhost all secure all reject\n'
      writeFileSync(rules, first + readFileSync(rules, 'utf8'))
      await runSql(
        databases(),
        undefined,
        "CREATE ROLE secure LOGIN CREATEDB PASSWORD 'p'",
        'SELECT pg_reload_conf()',
      )
    }
    const user = { user: 'secure', password: 'p' }
    await eventually(() => expect(inspect(user)).rejects.toMatchObject(refusal(/db_tls/)))
    await expect(inspect({ ...user, tls })).rejects.toMatchObject(refusal(/db_cert/))
    const own = { ...tls, certFile: file('secure.crt'), keyFile: file('secure.key') }
    const mixed = inspect({ ...user, tls: { ...own, keyFile: file('stranger.key') } })
    await expect(mixed).rejects.toMatchObject(refusal(/must be the key of db_cert/))
    const twin = await Twin.start(databases(), { ...user, tls: own })
    await twin.commit((block) => block.create('u_t', 'name', ['price']))
    await twin.expectSameRows()
    await expectExactReports(databases(), { ...user, tls: own, database: twin.name })
  })

  it('takes the password from a file or a variable', async () => {
    const { password } = databases().server
    writeFileSync(file('password'), `${password}\n`)
    vi.stubEnv('PASSWORD_OF_TEST', password)
    onTestFinished(() => void vi.unstubAllEnvs())
    for (const source of [
      { passwordFile: file('password') },
      { passwordVariable: 'PASSWORD_OF_TEST' },
    ]) {
      await expect(inspect({ password: '', ...source })).resolves.toEqual({})
    }
    await expect(inspect({ password: '' })).rejects.toMatchObject(refusal(/check db_username/))
    await expect(start({ passwordFile: file('none') })).rejects.toMatchObject(
      refusal(/password file/),
    )
  })
}

function itFollowsGuide({ databases, file, inspect, view, start }: Clients): void {
  it('works with the users of the guide, also after a restart of the server', async () => {
    const { system, server } = databases()
    await runSql(databases(), undefined, ...sqlOfGuide(system, 'secret%1'))
    const twin = await Twin.start(databases(), { ...NODE, retryMs: 240_000 })
    await twin.commit((block) => block.create('u_first', 'name', ['price']))
    await runSql(databases(), NODE.database, ...sqlOfGuide(system, 'secret%2'))
    // It forgets the passwords that it has seen.
    await server.kill()
    for (const end of ['crt', 'key']) {
      writeFileSync(join(server.folder, `server.${end}`), readFileSync(file(`name.${end}`)))
    }
    await server.start()
    await twin.commit((block) => {
      block.create('u_later', 'name', ['price'])
      block.insert('u_later', 'apple', { price: '5' })
    })
    await twin.restart()
    await twin.expectSameRows()
    await expectExactReports(databases(), NODE)
    expect((await view({ ...NODE, ...READER })).select('u_later', 'apple')).toHaveLength(1)
    expect(await inspect({ ...NODE, ...READER })).not.toHaveProperty('incompleteTables')
    await expect(start({ ...NODE, ...READER })).rejects.toMatchObject(refusal(/grant the rights/))
    const tls = { caFile: file('ca.crt') }
    await expect(inspect({ tls, host: 'localhost' })).resolves.toEqual({})
    await expect(inspect({ tls })).rejects.toMatchObject(refusal(/must name db_ip/))
  })

  it('fails for a table that its user cannot read', async () => {
    const { system } = databases()
    const twin = await Twin.start(databases())
    await twin.commit((block) => {
      for (const table of ['u_open', 'u_secret', 'u_half']) {
        block.create(table, 'name', ['amount'])
        block.insert(table, 'alice', { amount: '100' })
      }
    })
    const readable = ['_bcos_ts_state_', '_bcos_ts_data_', '_sys_current_state_', 'u_open']
    await twin.query(
      `CREATE USER partial ${system === 'mysql' ? 'IDENTIFIED BY' : 'PASSWORD'} 'p'`,
      ...readable.map((table) => `GRANT SELECT ON ${table} TO partial`),
      'GRANT SELECT (_id_, _num_, _status_, name) ON u_half TO partial',
    )
    const reader = await view({ user: 'partial', password: 'p', database: twin.name })
    for (const table of ['u_secret', 'u_half']) {
      await reader.refresh()
      expect(reader.select('u_open', 'alice')).toHaveLength(1)
      expect(() => reader.select(table, 'alice')).toThrow(/grant the rights/)
    }
  })
}

function itWaits({ databases }: Clients): void {
  it('waits while the server is read-only, and puts no row into a record', async () => {
    const { system } = databases()
    const user = system === 'mysql' ? { user: 'plain', password: 'p' } : {}
    const setup =
      system === 'mysql'
        ? ["CREATE USER plain IDENTIFIED BY 'p'", 'GRANT ALL ON `test%`.* TO plain']
        : []
    await runSql(databases(), undefined, ...setup)
    const twin = await Twin.start(databases(), { ...user, retryMs: 240_000 })
    await twin.commit((block) => block.create('u_first', 'name', ['price']))
    const setReadOnly = (value: string) =>
      system === 'mysql'
        ? runSql(databases(), undefined, `SET GLOBAL read_only = ${value}`)
        : runSql(
            databases(),
            undefined,
            `ALTER DATABASE ${twin.name} SET default_transaction_read_only = ${value}`,
            `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '${twin.name}'`,
          )
    await setReadOnly('ON')
    const pending = twin.commit((block) => {
      block.create('u_t', 'name', ['price'])
      block.insert('u_t', 'apple', { price: '5' })
    })
    await eventually(() => expect(twin.warnings.join()).toContain('reason'))
    await setReadOnly('OFF')
    await pending
    expect(await twin.query('SELECT price FROM u_t')).toEqual([['5']])
    expect(await twin.incompleteTables()).toEqual([])
  })
}
