// @module-tag platform
import { systemClock, toHex, utf8 } from '@bcos-ts/common'
import { eventually } from '@bcos-ts/common/internal/testing'
import { reservePorts } from '@bcos-ts/testing/servers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CHART, type Files, hasHelm, Pod, runTool } from './pod.ts'

const NOTE = hasHelm
  ? ''
  : ' (skipped: install helm and kubernetes-validate, or name their folder in BCOS_TS_HELM)'
const SOON = { timeout: 120_000, interval: 500 }
const WITHOUT = '--without-backups'
const HOST = '127.0.0.1'
/** The script of a container prints it last. */
const STARTED = '==> alliance/agent/nohup.out'

async function install(
  member: object,
  secrets: Files,
  values = {},
  volumes: Readonly<Record<string, Files>> = {},
) {
  const p2p = await reservePorts(5)
  const ports = { p2p, channel: p2p + 1, rpc: p2p + 2, reception: p2p + 3, web: p2p + 4 }
  const web = { passwordSecret: 'password' in secrets ? 'web' : '' }
  const pod = new Pod(
    {
      member: { options: [WITHOUT], ...member, host: HOST },
      ports,
      web,
      listenAddress: HOST,
      ...values,
    },
    secrets,
    volumes,
  )
  onTestFinished(() => pod.dispose())
  pod.start()
  return Object.assign(pod, { ports })
}

const statusOf = (pod: Pod) => async () => (await pod.fetch()).status
const metricsOf = (pod: Pod) => async () => (await pod.fetch('/metrics')).text()
const ask = (pod: Pod, command: string) => pod.exec('bcos-ts', 'console', 'alliance', '-c', command)

/** Whether a block has the statement with the copy of this pod's node key. Its port must allow reads. */
async function hasKeyCopy(pod: Pod): Promise<boolean> {
  const request = async (method: string, ...params: readonly unknown[]): Promise<string> => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [1, ...params] })
    return (await pod.fetch('/', { method: 'POST', body })).text()
  }
  const nodeId = (await pod.exec('cat', 'alliance/node0/conf/node.nodeid')).trim()
  const mark = toHex(utf8(`"kind":"keyCopy","nodeId":"${nodeId}"`))
  for (
    let number = Number(JSON.parse(await request('getBlockNumber')).result);
    number > 0;
    number--
  )
    if ((await request('getBlockByNumber', `${number}`, true)).includes(mark)) return true
  return false
}

describe.skipIf(!hasHelm)(`the Helm chart${NOTE}`, () => {
  it('needs a name or an invitation', () => {
    runTool(
      'helm',
      'lint',
      '--strict',
      CHART,
      '--set',
      `member.name=bank-a,member.options={${WITHOUT}}`,
    )
    expect(() => runTool('helm', 'template', CHART)).toThrow('set either member.name')
  })

  it('installs no member without a word on its backups, and upgrades one', () => {
    const render = (values: string, ...more: string[]) =>
      runTool('helm', 'template', CHART, '--set', `member.name=a${values}`, ...more)
    expect(() => render('')).toThrow('--without-backups into member.options')
    expect(() => render(',recover.keySecret=root,recover.from=b:30400')).toThrow(
      '--without-backups into recover.options',
    )
    expect(render('', '--is-upgrade')).toContain('StatefulSet')
    expect(render(',recover.secret=file')).toContain('StatefulSet')
  })

  it('plans for its own cores, and needs both values for a recovery', () => {
    const render = (value: string) =>
      runTool(
        'helm',
        'template',
        CHART,
        '--set',
        `member.name=a,member.options={${WITHOUT}},${value}`,
      )
    for (const [cpu, cores] of Object.entries({ '100m': 1, '2500m': 3, '4': 4 }))
      expect(render(`resources.requests.cpu=${cpu}`)).toContain(`BCOS_TS_CORES, value: "${cores}"`)
    expect(render('web.oidcSecret=sso,resources.limits.memory=3Gi')).toContain(
      '{"limits":{"memory":"4096Mi"},"requests":{"cpu":"2100m","memory":"2304Mi"}}',
    )
    expect(render('resources=null')).not.toContain('BCOS_TS_CORES')
    expect(() => render('recover.from=b:30400')).toThrow('set both recover.keySecret')
  })

  it('keeps the passphrase of backups off the volume', async () => {
    const values = 'member.name=a,member.options={--backup-to=backups}'
    expect(() => runTool('helm', 'template', CHART, '--set', values)).toThrow(
      'set member.passphraseSecret',
    )
    const pod = await install(
      { name: 'bank-a', options: ['--backup-to=backups'], passphraseSecret: 'words' },
      { passphrase: 'a passphrase that is long enough for backups\n' },
    )
    await pod.exec('touch', 'found')
    await expect.poll(() => pod.output, SOON).toContain('Recovery file:')
    const names = (await pod.exec('ls')).split('\n')
    expect(names).toContain('bank-a.recovery')
    expect(names).not.toContain('passphrase')
  })

  it('starts nothing in maintenance', async () => {
    const pod = await install({ name: 'bank-a' }, {}, { maintenance: true })
    await expect.poll(() => pod.output, SOON).toContain('Nothing starts')
    expect([await pod.passes('livenessProbe'), await pod.passes('readinessProbe')]).toEqual([
      true,
      false,
    ])
  })

  it('runs members that found an alliance, join, restart, recover and leave', async () => {
    const a = await install({ name: 'bank-a' }, { password: 'a long password\n' })
    await expect.poll(() => a.output, SOON).toContain('touch found')
    expect(await a.passes('readinessProbe')).toBe(false)
    await a.exec('touch', 'found')
    await expect.poll(() => a.output, SOON).toContain(STARTED)
    expect(await a.exec('ls')).not.toContain('found')
    await expect
      .poll(async () => (await fetch(`http://${HOST}:${a.ports.web}`)).ok, SOON)
      .toBe(true)
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: [1] })
    expect(await (await a.fetch('/', { method: 'POST', body })).json()).toHaveProperty('error')

    // An agent refuses until it has read the log.
    const invitation = await eventually(() => a.exec('bcos-ts', 'alliance', 'invite', 'bank-b'))
    const b = await install(
      { invitationSecret: 'invitation' },
      { invitation },
      { rpc: { anonymousMethods: 'metrics,read' } },
    )
    const words = () => /Your words: (.*)\n/.exec(b.output)?.[1]?.split(' ') ?? []
    await expect.poll(words, SOON).toHaveLength(4)
    expect(await b.passes('livenessProbe')).toBe(true)
    await expect.poll(() => a.exec('bcos-ts', 'alliance', 'approve'), SOON).toContain('bank-b asks')
    await a.exec('bcos-ts', 'alliance', 'approve', 'bank-b', ...words())
    await expect.poll(() => b.output, SOON).toContain(STARTED)
    await expect
      .poll(async () => (await ask(a, 'getSealerList')).match(/\w{128}/g), SOON)
      .toHaveLength(2)
    // The recovery below needs this copy, which the agent posts a moment after its admission.
    await expect.poll(() => hasKeyCopy(b), SOON).toBe(true)

    await b.stop()
    expect(await b.passes('livenessProbe')).toBe(false)
    await expect.poll(statusOf(a), SOON).toBe(503)
    expect(await a.passes('livenessProbe')).toBe(true)
    expect(await a.passes('readinessProbe')).toBe(true)
    const metrics = await metricsOf(a)()
    expect(metrics).toContain('bcos_group_stopped{group="1"} 1\n')
    expect(metrics).toContain('bcos_agent_up 1\n')
    expect(metrics).toMatch(/^bcos_disk_free_bytes\{folder="data"\} [1-9]/m)
    const expiry = Number(/_seconds\{certificate="node"\} (\d+)/.exec(metrics)?.[1])
    expect((expiry - systemClock.nowMs() / 1000) / 86_400).toBeCloseTo(365, -1)

    // Without its key the node cannot start. The container stays for a repair.
    const key = await b.exec('cat', 'alliance/cert/ca.key')
    await b.exec('rm', 'alliance/node0/conf/node.key')
    b.start()
    await expect.poll(() => b.output, SOON).toContain('The start has failed')
    expect([await b.passes('livenessProbe'), await b.passes('readinessProbe')]).toEqual([
      true,
      false,
    ])
    await b.stop()

    // The member returns on an empty volume, with TLS.
    const newPair =
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=b -keyout -'
    const pair = runTool('openssl', ...newPair.split(' '))
    const recover = { keySecret: 'root', options: [WITHOUT], from: `${HOST}:${a.ports.reception}` }
    const c = await install(
      { invitationSecret: 'invitation' },
      {},
      { recover, rpc: { tlsSecret: 'tls', trustedProxies: ['10.0.0.0/8'] } },
      { 'secrets-recover': { key }, 'secrets-tls': { 'tls.crt': pair, 'tls.key': pair } },
    )
    await expect.poll(() => c.output, SOON).toContain(STARTED)
    expect(await c.passes('readinessProbe')).toBe(true)
    expect(await (await c.fetch('/metrics')).text()).toContain('{certificate="rpc"}')
    await expect.poll(() => c.exec('bcos-ts', 'alliance', 'members'), SOON).toContain('bank-a')
    await expect.poll(statusOf(a), SOON).toBe(200)
    await c.exec('bcos-ts', 'alliance', 'leave')
    await expect.poll(async () => (await c.fetch()).text(), SOON).toContain('not a member')
    expect(await ask(c, 'getBlockHashByNumber 1')).toBe(await ask(a, 'getBlockHashByNumber 1'))
  })
})
