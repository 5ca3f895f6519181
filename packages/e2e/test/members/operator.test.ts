// @module-tag long
/** One organisation on its way into production: closed ports, names, the doctor, and restarts after a crash. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import { serviceInitOf } from '@bcos-ts/provision/internal/organisation'
import { httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'
import { TestAlliance } from './fixture.ts'

const alliance = await TestAlliance.open()
const bank = alliance.addMachine('bank')
const folder = join(bank.folder, 'alliance')
const url = alliance.rpcUrlOf(0)
const stopAll = () => spawnSync('sh', [join(folder, 'stop_all.sh')])
const textOf = (file: string): string =>
  existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8').trim() : ''
const inGroup = (commands: string) => bank.run('console', 'alliance', '-g', 'TRADE', '-c', commands)
const isUp = async (): Promise<boolean> =>
  existsSync(join(folder, 'agent/control.json')) && (await inGroup('getBlockNumber')).exitCode === 0
let watcher: ReturnType<typeof spawn> | undefined

beforeAll(async () => {
  await bank.create('bank-a')
  // A member from an earlier release has open ports.
  stopAll()
  const config = join(folder, 'node0/config.ini')
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^ *anonymous_methods=none\n/m, ''))
  await bank.script('start_all.sh')
  await eventually(() => serviceInitOf(folder)!.host.groups())
  await bank.do('group', 'create', 'Trade', '--hidden-transfers')
})

afterAll(async () => {
  watcher?.kill('SIGKILL')
  await alliance.dispose()
})

it('says why a member is not ready, and fails only with --production', async () => {
  await bank.do('web', 'alliance', '--add-token', 'erp', '--role', 'application')
  const { exitCode, out } = await bank.run('doctor', 'alliance')
  expect(exitCode).toBe(0)
  expect(out).toMatch(/^bcos-ts \d[^]*bcos-ts web alliance --keep/)
  await bank.do('doctor', 'alliance', '--only-metrics')
  const metrics = await (await fetch(`${url}/metrics`, { headers: { connection: 'close' } })).text()
  for (const sample of ['"node"} 1', '"service"} 0', '"ports"} 0', '"quotas"} 1', '"release"} 1'])
    expect(metrics).toContain(`bcos_production_ready{check=${sample}`)
  expect(out).toMatch(/Not ready for production[^]*promote NAME Trade --witness/)
  expect(out).toMatch(/without a login\n.*bcos-ts close-ports alliance/)
})

it('takes the names of groups while the agent is stopped', async () => {
  stopAll()
  expect(await bank.do('verify', 'alliance', '-g', 'tRADE')).toContain('group 2')
  expect((await bank.run('export', 'alliance', '-g', 'loans', '-t', 'x')).err).toContain(
    'Trade (2)',
  )
  expect((await bank.run('token', 'create', 'alliance', 'shop')).err).toContain(
    'bcos-ts close-ports alliance',
  )
  expect(await bank.do('token', 'list', 'alliance')).toContain('There are no tokens.')
})

it('reports an outage to the service, and no empty alliance, while the agent waits for its node', async () => {
  spawnSync('sh', [join(folder, 'agent/start.sh')])
  const { host } = serviceInitOf(folder)!
  await expect(host.groups()).rejects.toThrow('has not read the log yet')
  await expect(host.members()).rejects.toMatchObject({ code: 'ALLIANCE_NO_AGENT' })
})

it('serves only its own commands after close-ports', async () => {
  expect(await bank.do('close-ports')).toContain('anonymous_methods=none')
  watcher = spawn(process.execPath, [COMMAND, 'run', folder], { stdio: 'ignore' })
  await until('node and agent run', isUp)
  // The agent has started before its node, and knows names only when it has read the log.
  await eventually(() => serviceInitOf(folder)!.host.groups())
  await bank.do('token', 'create', 'alliance', 'shop', '--groups', '1,trade')
  expect(await bank.do('token', 'list', 'alliance')).toContain('1,2')
  expect((await fetch(`${url}/metrics`)).status).toBe(401)
  await expect(httpTransport({ url }).request('getBlockNumber', [2])).rejects.toThrow(/token/)
  expect(await bank.do('console', '--url', url, '-c', 'switch trade')).toContain('group 2')
  expect(await bank.do('index', 'status', '--url', url, '-g', 'trade')).toContain('group 2')
  expect((await bank.run('console', 'alliance', '-c', 'getBlockNumber')).err).toContain(
    'a script starts in group 1',
  )
  const doctor = await bank.run('doctor', 'alliance', '--production')
  expect(doctor).toMatchObject({ exitCode: 1, out: expect.stringContaining('OK ports') })
})

it('takes names of members and assets, and the successor of a retired key', async () => {
  const issued = await inGroup(
    'newViewingKey v.pem; createHiddenAsset gold; openHiddenAccount GOLD v.pem; issueHiddenAsset Gold BANK-A 5; getHiddenBalance gold v.pem',
  )
  expect(issued).toMatchObject({ exitCode: 0, out: expect.stringMatching(/pending\W+5/) })
  const [, old = ''] = /BANK-A is (0x\w+)/.exec(issued.err) ?? []
  // The agent gives this label only some seconds later. Without it, the name would depend on the order of the keys.
  await bank.do('account', 'register', old, '--label', 'main')
  const [, hash = ''] = /(0x[\da-f]{64})\b/.exec(issued.out) ?? []
  await bank.do('evidence', 'export', hash, '--folder', 'alliance', '-g', 'trade')
  await bank.do('account', 'new')
  const names = readdirSync(join(bank.folder, 'account'), { recursive: true }).join()
  const next = names.match(/0x[\da-f]{40}/g)?.find((one) => one !== old) ?? ''
  await bank.do('account', 'register', next, '--label', 'payroll')
  expect((await inGroup('getAccountOwner bank-a')).err).toContain('has 2 accounts')
  expect((await inGroup('getAccountOwner bank-a/Payroll')).err).toContain(`is ${next}`)
  await bank.do('account', 'replace', old, next)
  expect(await inGroup('getCurrentAccount; createHiddenAsset silver')).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining(next),
  })
})

it('keeps a web console, whose link is in no log', async () => {
  await bank.do('web', 'alliance', '--keep', '--port', `${alliance.sparePortOf(0)}`)
  const first = textOf('web/link')
  process.kill(Number(textOf('web/web.pid')), 'SIGKILL')
  await until('the console is back', () => ![first, ''].includes(textOf('web/link')))
  expect(await bank.do('web', 'alliance')).toContain(textOf('web/link'))
  expect(textOf('web/nohup.out')).not.toContain('login')
  const settings = textOf('web/settings.json')
  await bank.do('web', 'alliance', '--keep')
  expect(textOf('web/settings.json')).toBe(settings)
  expect((await bank.run('web', 'alliance', '--port', '0')).err).toContain('add --keep')
})

it('restarts what has crashed, and not what was stopped', async () => {
  spawnSync('sh', [join(folder, 'agent/stop.sh')])
  const crashed = textOf('node0/node.pid')
  process.kill(Number(crashed), 'SIGKILL')
  await until('the node has a new process', () => textOf('node0/node.pid') !== crashed)
  await until('it answers', async () => (await inGroup('getBlockNumber')).exitCode === 0)
  expect(textOf('agent/agent.pid')).toBe('')
  expect(await bank.do('index', 'status', 'alliance', '-g', 'trade')).toContain('group 2')
  watcher?.kill('SIGTERM')
  expect(await once(watcher!, 'exit')).toEqual([0, null])
  expect(textOf('node0/node.pid') + textOf('web/web.pid')).toBe('')
})
