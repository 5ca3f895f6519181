// @module-tag system
/** A member loses its machine, and has only backups from before its last node key. Real nodes and agents. */
import { execFile } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, expect, it } from 'vitest'
import { until } from '../../common/test/until.ts'
import { Machine } from './alliance/machines.ts'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-recover-'))
const first = await reservePorts(8)
const machine = (name: string, at: number): Machine =>
  new Machine(join(parent, name), undefined, [
    '--host',
    '127.0.0.1',
    '--ports',
    [0, 1, 2, 3].map((one) => first + at + one).join(),
  ])
const [bank, lost, spare] = [machine('bank', 0), machine('lost', 4), machine('spare', 4)]
const stop = (one: Machine) =>
  promisify(execFile)('sh', [join(one.folder, 'alliance', 'stop_all.sh')])

afterAll(async () => {
  await Promise.allSettled([bank, lost, spare].map(stop))
  rmSync(parent, { recursive: true, force: true })
}, 120_000)

it('brings a member back from a backup that is older than its node key', async () => {
  const [backups, old, words] = [
    join(parent, 'backups'),
    join(parent, 'old'),
    join(parent, 'words'),
  ]
  await bank.create('bank')
  const line = await bank.do('alliance', 'invite', 'member', '--observer')
  await bank.do(
    'alliance',
    'approve',
    'member',
    await lost.startJoining(line, '--backup-to', backups),
  )
  writeFileSync(words, /Passphrase: (.*)/.exec((await lost.joined()).out)?.[1] ?? '')
  const [, account = ''] = /(alliance\S+\.pem)\b/.exec(await lost.do('account', 'new')) ?? []
  const key = readFileSync(join(lost.folder, account), 'utf8')
  await lost.do('alliance', 'backup')
  cpSync(backups, old, { recursive: true, filter: (path) => !path.endsWith('.new') })
  const backedUp = lost.nodeId()
  await lost.do('alliance', 'revoke', 'member')
  await until(
    'the node has its next key',
    async () =>
      lost.nodeId() !== backedUp &&
      (await bank.do('console', 'alliance', '--json', '-c', 'getObserverList')).includes(
        lost.nodeId(),
      ),
  )
  const next = lost.nodeId()
  await stop(lost)
  rmSync(backups, { recursive: true })
  renameSync(old, backups)

  const refused = await spare.run(
    'recover',
    backups,
    '--passphrase-file',
    join(lost.folder, account),
  )
  expect([refused.err, existsSync(join(spare.folder, 'alliance'))]).toEqual([
    expect.stringContaining('RECOVERY_PASSPHRASE'),
    false,
  ])
  await spare.do('recover', backups, '--passphrase-file', words, '--keys-to', 'old-keys')
  expect(readdirSync(spare.folder)).not.toContain('alliance')
  expect(readFileSync(join(spare.folder, 'old-keys', basename(account)), 'utf8')).toBe(key)
  expect(readdirSync(join(spare.folder, 'old-keys'))).toContain('viewing.pem')
  expect(readdirSync(join(spare.folder, 'old-keys'))).not.toContain('node.key')
  const said = await spare.do('recover', backups, '--passphrase-file', words)
  expect(said).toMatch(/Lost: the whole machine[^]*The node has a new key and its roles/)
  expect([backedUp, next]).not.toContain(spare.nodeId())
  expect(readFileSync(join(spare.folder, account), 'utf8')).toBe(key)
  expect(await spare.do('alliance', 'backup')).toContain('is written and read back')
}, 300_000)
