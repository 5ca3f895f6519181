import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { reservePorts } from './ports.ts'
import {
  type DatabaseSystem,
  findPrograms,
  findRelease,
  type MysqlRelease,
  type Programs,
} from './programs.ts'

/** A database server on this machine with its data in a temporary folder. */
export interface DatabaseServer {
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  /** Contains the data. */
  readonly folder: string
  /** Process id, to pause the server. */
  readonly pid: number
  readonly isRunning: boolean
  /** Ends it without warning, as a power failure does. */
  kill(): Promise<void>
  /** Starts it again with the same data, on the same port. */
  start(): Promise<void>
  /** Stops it and removes its data. */
  dispose(): Promise<void>
}

/** How a test's own database server differs from a plain one. */
export interface DatabaseServerInit {
  /** Additional options of the server program. */
  readonly options?: readonly string[]
  /** MySQL: this release instead of the system's server. */
  readonly release?: MysqlRelease | undefined
  /** Contents of files in `folder` that only the server may read, such as keys. Options name them as `../NAME`. */
  readonly files?: Readonly<Record<string, string>>
  /** PostgreSQL: start as a standby of this server, with a copy of its data. */
  readonly primary?: DatabaseServer
  /** Megabytes of a disk in memory for the data. Needs the rights of root on Linux. @default the disk of the machine */
  readonly diskMegabytes?: number
}

const USER = 'bcos'
/** Has characters that a configuration file must encode. */
const PASSWORD = 'p&ss w/rd%'
const START_MS = 60_000

/** Starts a server on loopback. Throws when its programs are missing. */
export async function startDatabaseServer(
  system: DatabaseSystem,
  { options = [], primary, diskMegabytes, ...init }: DatabaseServerInit = {},
): Promise<DatabaseServer> {
  const programs = init.release === undefined ? findPrograms(system) : findRelease(init.release)
  if (typeof programs === 'string') throw new Error(programs)
  const folder = mkdtempSync(join(tmpdir(), `bcos-ts-${system}-`))
  const account = accountFor(system)
  if (diskMegabytes !== undefined) {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${diskMegabytes}m`, 'tmpfs', folder])
  }
  if (account !== undefined) chownSync(folder, account.uid, account.gid)
  for (const [name, content] of Object.entries(init.files ?? {})) {
    writeFileSync(join(folder, name), content, { mode: 0o600 })
    if (account !== undefined) chownSync(join(folder, name), account.uid, account.gid)
  }
  const place = { system, programs, folder, account, port: await reservePorts(1), options }
  await (primary === undefined ? initialize(place) : copyData(place, primary))
  let server = await start(place)
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    if (server.exitCode !== null || server.signalCode !== null) return
    const exit = once(server, 'exit')
    server.kill(signal)
    await exit
  }
  return {
    host: '127.0.0.1',
    port: place.port,
    folder,
    user: USER,
    password: PASSWORD,
    get pid() {
      return server.pid ?? 0
    },
    get isRunning() {
      return server.exitCode === null && server.signalCode === null
    },
    kill: () => end('SIGKILL'),
    start: async () => {
      server = await start(place)
    },
    dispose: async () => {
      // For PostgreSQL, this signal does not wait for clients.
      await end(system === 'mysql' ? 'SIGTERM' : 'SIGINT')
      if (diskMegabytes !== undefined) execFileSync('umount', ['--lazy', folder])
      rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}

interface Account {
  readonly uid: number
  readonly gid: number
}

interface Place {
  readonly system: DatabaseSystem
  readonly programs: Programs
  readonly folder: string
  readonly account: Account | undefined
  readonly port: number
  readonly options: readonly string[]
}

/** The servers refuse to run as root, so they run as the user of their package. */
function accountFor(system: DatabaseSystem): Account | undefined {
  if (process.getuid?.() !== 0) return undefined
  const line = readFileSync('/etc/passwd', 'utf8')
    .split('\n')
    .find((one) => one.startsWith(`${system}:`))
  const [, , uid = '65534', gid = '65534'] = line?.split(':') ?? []
  return { uid: Number(uid), gid: Number(gid) }
}

/** At its start, MariaDB deletes all temporary tables in its temporary folder, so servers cannot share that folder. */
const variablesFor = (folder: string): NodeJS.ProcessEnv => ({ ...process.env, TMPDIR: folder })

async function initialize({ system, programs, folder, account }: Place): Promise<void> {
  const data = join(folder, 'data')
  mkdirSync(data, { mode: 0o700 })
  if (account !== undefined) chownSync(data, account.uid, account.gid)
  const secret = join(folder, 'secret')
  const quoted = PASSWORD.replaceAll("'", "''")
  writeFileSync(
    secret,
    system === 'mysql'
      ? `CREATE USER IF NOT EXISTS '${USER}'@'%' IDENTIFIED BY '${quoted}';\nGRANT ALL ON *.* TO '${USER}'@'%' WITH GRANT OPTION;\n`
      : PASSWORD,
  )
  if (account !== undefined) chownSync(secret, account.uid, account.gid)
  const options =
    system === 'mysql'
      ? [...programs.initializeWith, `--datadir=${data}`]
      : [
          '-D',
          data,
          '-U',
          USER,
          '-E',
          'UTF8',
          '--locale=C',
          '--auth=scram-sha-256',
          '--no-sync',
          `--pwfile=${secret}`,
        ]
  const child = spawn(programs.initialize, options, {
    ...account,
    cwd: folder,
    env: variablesFor(folder),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const [out, errors] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  if (child.exitCode !== 0) throw new Error(`${programs.initialize} failed: ${errors}${out}`)
}

async function copyData(
  { programs, folder, account }: Place,
  { host, port, user, password }: DatabaseServer,
): Promise<void> {
  const { copy: program = 'pg_basebackup' } = programs
  const options = ['-h', host, '-p', String(port), '-U', user, '-D', join(folder, 'data')]
  const child = spawn(program, [...options, '--write-recovery-conf', '--checkpoint=fast'], {
    ...account,
    cwd: folder,
    env: { ...process.env, PGPASSWORD: password },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const [errors] = await Promise.all([text(child.stderr), once(child, 'close')])
  if (child.exitCode !== 0) throw new Error(`${program} failed: ${errors}`)
}

async function start(place: Place, clock: Clock = monotonicClock): Promise<ChildProcess> {
  const endMs = clock.nowMs() + START_MS
  for (;;) {
    const outcome = await tryStart(place)
    if (typeof outcome !== 'string') return outcome
    // After a kill, processes of the previous server can exist for a moment.
    if (clock.nowMs() > endMs) throw new Error(`${place.programs.server} ended: ${outcome}`)
    await new Promise((resolve) => void setTimeout(resolve, 500))
  }
}

/** Returns the output of a server that has ended. */
async function tryStart(place: Place): Promise<ChildProcess | string> {
  const { system, programs, folder, account, port } = place
  const data = join(folder, 'data')
  const options =
    system === 'mysql'
      ? [
          '--no-defaults',
          `--datadir=${data}`,
          `--port=${port}`,
          '--bind-address=127.0.0.1',
          `--socket=${join(folder, 'socket')}`,
          `--pid-file=${join(folder, 'pid')}`,
          '--skip-name-resolve',
          '--innodb-buffer-pool-size=64M',
          // The system keeps written data when only the server is killed.
          '--innodb-flush-method=nosync',
          `--init-file=${join(folder, 'secret')}`,
          ...(programs.startWith ?? []),
          ...place.options,
        ]
      : [
          '-D',
          data,
          '-p',
          String(port),
          '-k',
          folder,
          '-c',
          'listen_addresses=127.0.0.1',
          '-c',
          'fsync=off',
          ...place.options,
        ]
  const child = spawn(programs.server, options, {
    ...account,
    cwd: folder,
    env: variablesFor(folder),
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let output = ''
  return new Promise((resolve) => {
    child.once('exit', () => resolve(output))
    child.stderr.setEncoding('utf8').on('data', (some: string) => {
      output = (output + some).slice(-4000)
      if (/ready (?:for|to accept)(?: read-only)? connections/.test(output)) resolve(child)
    })
  })
}
