// @module-tag system
import { spawnSync } from 'node:child_process'
import { chownSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setWebPassword } from '@bcos-ts/web'
import { afterAll, expect, it } from 'vitest'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'bcos-power-')))
afterAll(() => rmSync(folder, { recursive: true }))

const hasStrace = spawnSync('strace', ['true']).status === 0
const isRoot = process.geteuid?.() === 0

const PROGRAM = `
import { TokenFolder } from '@bcos-ts/rpc/internal'
import { createAccountFile } from '@bcos-ts/shell'
import { addWebToken, removeWebToken, removeWebUser, setWebPassword } from '@bcos-ts/web'
const folder = process.argv[1]
const steps = [
  () => addWebToken(folder + '/web', { name: 'erp' }),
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

it.skipIf(!hasStrace)(
  `a change of tokens, users or accounts is on disk when it returns${hasStrace ? '' : ' (skipped: apt-get install strace)'}`,
  () => {
    const trace = join(folder, 'trace')
    const calls = 'trace=/^(open|rename|link|unlink|mkdir|fsync|chdir)'
    const node = [process.execPath, '--input-type=module', '--eval', PROGRAM, folder]
    const { status, stderr } = spawnSync(
      'strace',
      ['-fyz', '--seccomp-bpf', '-e', calls, '-o', trace, ...node],
      { cwd: import.meta.dirname },
    )
    expect(status, String(stderr)).toBe(0)
    const steps = readFileSync(trace, 'utf8').split('chdir(".")').slice(0, -1)
    expect(steps.filter((step) => step.includes(folder))).toHaveLength(8)
    expect(steps.map(unsyncedAfter)).toEqual(steps.map(() => []))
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
