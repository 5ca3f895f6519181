// @module-tag system
import { spawnSync } from 'node:child_process'
import { chownSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { hasRocksDb, rocksDbNote } from '@bcos-ts/fixtures/storage-crud/rocks-library'
import { setWebPassword } from '@bcos-ts/web/internal'
import { afterAll, describe, expect, it } from 'vitest'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'bcos-power-')))
afterAll(() => rmSync(folder, { recursive: true }))

const hasStrace = spawnSync('strace', ['true']).status === 0
const isRoot = process.geteuid?.() === 0

const PROGRAM = `
import { TokenFolder } from '@bcos-ts/rpc/internal'
import { createAccountFile } from '@bcos-ts/shell/internal'
import { addWebToken, removeWebToken, removeWebUser, setWebPassword } from '@bcos-ts/web/internal'
const folder = process.argv[1]
const steps = [
  () => addWebToken(folder + '/web', { name: 'erp', role: 'application' }),
  () => addWebToken(folder + '/web', { name: 'erp', role: 'auditor' }),
  () => removeWebToken(folder + '/web', 'erp'),
  () => setWebPassword(folder + '/users', { name: 'ann', password: 'a long password' }),
  () => removeWebUser(folder + '/users', 'ann'),
  () => new TokenFolder(folder).create({ name: 'erp', methods: ['read'] }),
  () => new TokenFolder(folder).revoke('erp'),
  () => createAccountFile({ folder: folder + '/accounts', suite: 'standard', format: 'pem' }),
]
for (const step of steps) {
  await step()
  // This call marks the end of a step in the trace.
  process.chdir('.')
}`

const JOURNAL = fileOf('service', 'dist/store/journal.js')
/** After the start, its steps write a small block, a large block and a record of the service. */
const WRITES = `
import { randomBytes } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { Journal } from '${JOURNAL.href}'
const [, folder, library] = process.argv
mkdirSync(folder)
const storage = createLevelStorage({ path: folder + '/block', library })
await storage.start()
const journal = await Journal.open(folder + '/journal', () => {})
process.chdir('.')
for (const [blockNumber, size] of [100, 40_000].entries()) {
  const fields = new Map([['value', randomBytes(size).toString('latin1')]])
  const rows = [{ id: blockNumber + 1, blockNumber, isRemoved: false, fields }]
  await storage.commit({ blockNumber, writes: [{ table: SystemTableName.hashToBlock, key: 'hash' + size, rows }] })
  process.chdir('.')
}
await journal.write([['key', 'value']])
process.chdir('.')
await Promise.all([storage.stop(), journal.close()])`

/** The files and folders that these system calls change, and do not sync afterwards. */
function unsyncedAfter(calls: string): readonly string[] {
  const unsynced = new Set<string>()
  for (const call of calls.split('\n').filter((line) => line.includes(folder))) {
    unsynced.delete(/fsync\(\d+<(.*)>/.exec(call)?.[1] ?? '')
    if (!/O_CREAT|\b(?:rename|link|unlink|mkdir)\w*\(/.test(call)) continue
    for (const [, path = ''] of call.matchAll(/"(.*?)"/g)) {
      unsynced.add(dirname(path))
      if (call.includes('O_CREAT')) unsynced.add(path)
    }
  }
  return [...unsynced]
}

/** The logs and block files that these system calls write, by extension, each with whether its last write is synced. */
function writtenBy(calls: string, syncedDescriptors: ReadonlySet<string>): Record<string, boolean> {
  const written: Record<string, boolean> = {}
  for (const [, call = '', descriptor = '', path = ''] of calls.matchAll(
    /\b(\w+)\((\d+<(.*?)>)/g,
  )) {
    const name = /\.(?:log|blocks)$/.exec(path)?.[0]
    if (name !== undefined)
      written[name] = call.includes('sync') || syncedDescriptors.has(descriptor)
  }
  return written
}

/** The system calls of each step of a program. */
function traceSteps(program: string, calls: string, ...args: readonly string[]): string[] {
  const trace = join(folder, 'trace')
  const node = [process.execPath, '--input-type=module', '--eval', program, ...args]
  const { status, stderr } = spawnSync(
    'strace',
    ['-fyz', '--seccomp-bpf', '-e', `trace=/^(${calls}|chdir)`, '-o', trace, ...node],
    { cwd: import.meta.dirname },
  )
  expect(status, String(stderr)).toBe(0)
  return readFileSync(trace, 'utf8').split('chdir(".")').slice(0, -1)
}

describe.skipIf(!hasStrace)(
  `after a power failure${hasStrace ? '' : ' (skipped: apt-get install strace)'}`,
  () => {
    it('a change of tokens, users or accounts is on disk when it returns', () => {
      const steps = traceSteps(PROGRAM, 'open|rename|link|unlink|mkdir|fsync', folder)
      expect(steps.filter((step) => step.includes(folder))).toHaveLength(8)
      expect(steps.map(unsyncedAfter)).toEqual(steps.map(() => []))
    })

    for (const library of ['leveldb', 'rocksdb']) {
      const isMissing = library === 'rocksdb' && !hasRocksDb
      it.skipIf(isMissing)(
        `a block in ${library}, and a record of the service, are on disk when their write returns${isMissing ? rocksDbNote : ''}`,
        () => {
          const steps = traceSteps(
            WRITES,
            'open|p?write|f(data)?sync',
            join(folder, library),
            library,
          )
          const opened = steps.join('').matchAll(/O_SYNC.* = (\d+<.*>)/g)
          const synced = new Set(Array.from(opened, ([, descriptor = '']) => descriptor))
          expect(steps.slice(1).map((step) => writtenBy(step, synced))).toEqual([
            { '.log': true },
            { '.log': true, '.blocks': true },
            { '.log': true },
          ])
        },
      )
    }
  },
)

it.skipIf(!isRoot)(
  `root keeps the owner of the file of users${isRoot ? '' : ' (skipped: needs root)'}`,
  async () => {
    const file = join(folder, 'owned')
    await setWebPassword(file, { name: 'ann', password: 'a long password' })
    chownSync(file, 1234, 5678)
    await setWebPassword(file, { name: 'bob', password: 'a long password' })
    expect(statSync(file)).toMatchObject({ uid: 1234, gid: 5678, mode: 0o100_600 })
  },
)
