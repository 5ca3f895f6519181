// @module-tag long
/** PostgreSQL behind PgBouncer. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually } from '@bcos-ts/common/internal/testing'
import { runSql, withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { type DatabaseServer, reservePorts } from '@bcos-ts/testing/servers'
import { expect, it, onTestFinished } from 'vitest'
import { expectExactReports } from './many-rows.ts'
import { Twin } from './twin.ts'

const PROGRAM = ['/usr/sbin/pgbouncer', '/usr/bin/pgbouncer'].find((path) => existsSync(path))
const NOTE = PROGRAM === undefined ? ' (skipped: apt-get install pgbouncer)' : ''

/** Returns its port. */
async function startPooler(server: DatabaseServer, mode: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-pooler-'))
  chmodSync(folder, 0o755)
  const port = await reservePorts(1)
  writeFileSync(join(folder, 'users'), `"${server.user}" "${server.password}"\n`)
  const settings = [
    `[databases]\n* = host=${server.host} port=${server.port}`,
    `[pgbouncer]\nlisten_addr=127.0.0.1\nlisten_port=${port}\nunix_socket_dir=`,
    `auth_type=scram-sha-256\nauth_file=${join(folder, 'users')}\npool_mode=${mode}`,
    // No setting or lock of a session survives a transaction.
    'server_reset_query_always=1',
  ]
  writeFileSync(join(folder, 'ini'), `${settings.join('\n')}\n`)
  const user = process.getuid?.() === 0 ? ['-u', 'nobody'] : []
  const child = spawn(PROGRAM ?? '', [...user, join(folder, 'ini')], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const exit = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await exit
    rmSync(folder, { recursive: true })
  })
  let output = ''
  child.stderr.on('data', (some) => (output += String(some)))
  await eventually(() => expect(output).toContain('process up'))
  return port
}

withEachDatabase(
  'a pooler',
  (databases) => {
    it.skipIf(PROGRAM === undefined)(
      `works in transaction mode, for one process${NOTE}`,
      async () => {
        const port = await startPooler(databases().server, 'transaction')
        // After a login to a missing database, the pooler refuses it for 15 s.
        const database = databases().nameOf(2)
        await runSql(databases(), undefined, `CREATE DATABASE ${database}`)
        const twin = await Twin.start(databases(), { port, database })
        // The settings of the node must hold in every new session.
        await runSql(
          databases(),
          undefined,
          `ALTER DATABASE ${twin.name} SET bytea_output = 'escape'`,
          `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '${twin.name}'`,
        )
        await twin.commit((block) => {
          block.create('c_t', 'key', ['value'])
          block.insert('c_t', 'code', { value: '\u0000\u00ff' })
        })
        const others = [{ port }, {}].map((way) =>
          databases().open(0, { ...way, database: twin.name }),
        )
        const inUse = { code: 'STORAGE_IN_USE' }
        await Promise.all(others.map((other) => expect(other.start()).rejects.toMatchObject(inUse)))
        await twin.commit((block) => block.insert('c_t', 'more', { value: '1' }))
        await twin.restart()
        await twin.expectSameRows()
        await expectExactReports(databases(), { port, database })
      },
    )

    it.skipIf(PROGRAM === undefined)(
      `names statement mode and a wrong password${NOTE}`,
      async () => {
        await runSql(databases(), undefined, `CREATE DATABASE ${databases().nameOf(1)}`)
        const init = {
          port: await startPooler(databases().server, 'statement'),
          startTimeoutMs: 3_600_000,
        }
        await expect(databases().open(1, init).start()).rejects.toThrow(/set pool_mode/)
        const wrong = databases().open(1, { ...init, password: 'wrong' })
        await expect(wrong.start()).rejects.toThrow(/check db_username and the password/)
      },
    )
  },
  { systems: ['postgres'] },
)
