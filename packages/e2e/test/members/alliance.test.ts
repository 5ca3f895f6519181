// @module-tag long
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeInvitation, encodeInvitation, type HistoryEvent } from '@bcos-ts/alliance/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { createSoftToken, HAS_OPENSC, SOFTHSM } from '@bcos-ts/fixtures/crypto/soft-token'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { setKeys } from '../support/node-files.ts'
import { createMachines, type Machine, type Machines } from './machines.ts'

const note = process.platform === 'linux' ? '' : ' (skipped: only Linux has addresses 127.0.1.x)'

/** Waits until each of these members has what any of them has written to the log. */
async function shareLog(members: readonly Machine[]): Promise<void> {
  const heights = () =>
    Promise.all(members.map(async (one) => Number((await one.ask('getBlockNumber', 1)) ?? 0)))
  const highest = Math.max(...(await heights()))
  await until('all have the log', async () => Math.min(...(await heights())) >= highest)
}

/** Admits a candidate with the approval of these members, who type its words. */
async function admit(
  candidate: Machine,
  { words, name, by }: { words: string; name: string; by: readonly Machine[] },
): Promise<void> {
  await shareLog(by)
  await Promise.all(by.map((member) => member.do('alliance', 'approve', name, ...words.split(' '))))
  expect(await candidate.joined()).toMatchObject({ exitCode: 0 })
}

/** The sealers of a group according to a node. */
async function sealersOf(machine: Machine, group: number): Promise<readonly unknown[]> {
  const sealers = await machine.ask('getSealerList', group)
  return Array.isArray(sealers) ? sealers : []
}

function configOf({ folder }: Machine): string {
  return readFileSync(join(folder, 'alliance', 'node0', 'config.ini'), 'utf8')
}

describe.skipIf(note !== '')(`an alliance${note}`, () => {
  let machines: Machines
  let a: Machine, b: Machine, c: Machine, d: Machine, e: Machine, stranger: Machine
  beforeAll(async () => {
    machines = await createMachines()
    ;[a, b, c, d, e, stranger] = machines.all as [
      Machine,
      Machine,
      Machine,
      Machine,
      Machine,
      Machine,
    ]
  })
  afterAll(() => machines.dispose())
  /** Both keys of bank-b are in a token, where SoftHSM is installed. */
  let keysOfB: readonly string[] = []
  beforeAll(() => {
    if (SOFTHSM === undefined || !HAS_OPENSC) return undefined
    const token = createSoftToken()
    keysOfB = ['organisation-key', 'node-key'].flatMap((one) => [
      `--${one}`,
      token.generateKey(one),
    ])
    return () => token.dispose()
  })
  let invitations: readonly string[] = []

  it('and a group of three organisations need ten commands and no copied file', async () => {
    await a.create('bank-a', '--title', 'Trade Finance', '--display-name', 'Bank of China')
    invitations = (await a.do('alliance', 'invite', 'bank-b', 'bank-c')).trim().split('\n')
    const [ofB, ofC] = await Promise.all([
      b.startJoining(invitations[0]!, '--display-name', '招商银行', ...keysOfB),
      c.startJoining(invitations[1]!),
    ])
    const wrong = await a.run('alliance', 'approve', 'bank-b', ...ofC.split(' '))
    expect(wrong).toMatchObject({ exitCode: 1, err: expect.stringContaining('not the words') })
    expect(wrong.err + (await a.do('alliance', 'approve'))).not.toContain(ofB)
    await admit(b, { words: ofB, name: 'bank-b', by: [a] })
    await admit(c, { words: ofC, name: 'bank-c', by: [a, b] })
    await a.do('group', 'create', 'loans', '--with', 'bank-b,bank-c')
    await shareLog([a, b, c])
    const answers = await Promise.all([b, c].map((one) => one.do('group', 'accept', 'loans')))
    expect(answers.join('')).toContain('loans is group 2')
    for (const machine of [a, b, c]) {
      await until('the group runs everywhere', async () => {
        return (await sealersOf(machine, 2)).length === 3
      })
    }
  })

  it('registers the account of a console beside the folder, and refuses it after that is taken back', async () => {
    const port = /jsonrpc_listen_port=(\d+)/.exec(configOf(a))?.[1] ?? ''
    const create = (name: string) =>
      a.run(
        'console',
        '--url',
        `http://127.0.0.1:${port}`,
        '-g',
        '2',
        '-c',
        `create table ${name} (k varchar, v varchar, primary key (k))`,
      )
    const first = await create('first')
    expect(first).toMatchObject({
      exitCode: 0,
      err: expect.stringContaining('registered the account'),
    })
    const [account = ''] = /0x\w{40}/.exec(await a.do('account', 'registered')) ?? []
    expect(await a.do('account', 'unregister', account)).toContain('loans')
    expect(await create('second')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining(`${account} is retired`),
    })
    expect(await a.do('group', 'list')).toMatch(/loans.*running.*closed.*bank-a, bank-/)
  })

  it('names organisations and accounts, withdraws an invitation, and tells its history', async () => {
    expect((await c.run('alliance', 'rename', 'Bank', '0f', 'China')).err).toContain(
      'the name of bank-a',
    )
    const account = `0x${'ab'.repeat(20)}`
    await b.do('account', 'register', account, '--label', 'payroll')
    await b.do('account', 'unregister', account)
    expect((await a.run('account', 'register', account)).err).toContain(
      'stays attributed to bank-b in group 2',
    )
    const line = await a.do('alliance', 'invite', 'bank-x')
    await a.do('alliance', 'withdraw', 'bank-x')
    expect((await stranger.join(line)).err).toContain('the invitation was withdrawn')
    expect(await a.do('alliance', 'members')).toMatch(/Bank of China[^]*bank-b, 招商银行/)
    const lines = (await a.do('alliance', 'history', '--json')).trim().split('\n')
    const events: readonly HistoryEvent[] = lines.map((one) => JSON.parse(one))
    expect(events.filter(({ block }) => block === undefined)).toEqual([])
    const { block, timeMs, ...last } = events.at(-1)!
    expect(last).toMatchObject({ text: 'bank-a withdrew the invitation of bank-x' })
    expect(await a.ask('getBlockByNumber', 1, String(block), false)).toMatchObject({
      timestamp: `0x${timeMs.toString(16)}`,
    })
  })

  it('lets a further node observe the groups of its member, until it is removed', async () => {
    const [, nodeId = ''] = /node id (\w+)/.exec(await b.do('add-node', 'alliance')) ?? []
    await until('it has the blocks of the group', async () => {
      const { out } = await b.run('console', 'alliance-2', '-g', '2', '-c', 'getBlockNumber')
      return /[1-9]/.test(out)
    })
    expect(await a.ask('getObserverList', 2)).toEqual([nodeId])
    expect(await sealersOf(a, 2)).toHaveLength(3)
    const { out: findings } = await b.run('doctor', 'alliance-2', '--production')
    expect(findings).not.toContain('--folder alliance-2')
    expect(readdirSync(join(b.folder, 'alliance-2'), { recursive: true })).not.toContain(
      'cert/ca.key',
    )
    expect(await b.do('alliance', 'members', '-d', 'alliance-2')).toMatch(
      /bank-b.*further node.*online/,
    )
    await b.do('alliance', 'remove-node', nodeId.slice(0, 8))
    await until('the others drop it', async () => {
      return !configOf(a).includes(nodeId) && String(await a.ask('getObserverList', 2)) === ''
    })
    await b.script('../alliance-2/stop_all.sh')
  })

  it('gives its folder to the commands for nodes', async () => {
    expect(await a.do('doctor', 'alliance')).toMatch(/agent of the alliance[^]*\(bank-b\)/)
    expect(await a.do('backup', 'alliance', '--to', 'backups')).toContain('group 2')
    expect(await a.do('replay', 'alliance')).toMatch(
      /group 2: executing blocks 1 to \d+ gives the stored state/,
    )
    expect(await a.do('cert', 'renew', 'alliance')).toContain('node.crt')
    expect(await a.do('node-id', 'alliance')).toContain(a.nodeId())
    for (const group of [1, 2]) {
      expect(
        readFileSync(join(b.folder, `alliance/node0/conf/group.${group}.ini`), 'utf8'),
      ).toMatch(/history=all[^]*snapshot_from=0/)
    }
  })

  it('works with two members behind NAT, whose own group needs a tunnel and says so', async ({
    skip,
  }) => {
    const cuts = [
      [a, '10.77.0.3'],
      [b, '10.77.0.3'],
      [c, '10.77.0.2'],
    ] as const
    skip(
      !machines.areSeparate || !cuts.every(([machine, address]) => machine.cutOff(address, 'add')),
      'network namespaces need root and the ip command: apt-get install iproute2',
    )
    const restartWith = async (hasTunnels: boolean): Promise<void> => {
      await c.script('node0/stop.sh')
      setKeys(join(c.folder, 'alliance/node0/config.ini'), {
        'p2p.enable_tunnels': String(hasTunnels),
      })
      await c.script('node0/start.sh')
    }
    await restartWith(false)
    await until('one hears the other', async () =>
      (await b.do('alliance', 'members')).includes('online through others'),
    )
    expect((await a.run('doctor', 'alliance')).out).toMatch(
      /OK .*\(bank-c\).*connected from its side/,
    )
    expect((await b.run('group', 'create', 'pair', '--with', 'bank-c')).err).toContain(
      'no direct connection to bank-c',
    )
    await until(
      'the other one knows the group',
      async () => (await c.run('group', 'accept', 'pair')).exitCode === 0,
    )
    await until('only that group has stopped', async () => {
      const list = await b.do('group', 'list')
      return (
        list.includes('pair has stopped: bank-c is running without a connection') &&
        /loans.*running/.test(list)
      )
    })
    await restartWith(true)
    await until('the pair is connected', async () =>
      /pair[^\n:]*running/.test(await b.do('group', 'list')),
    )
    await b.do('account', 'register', `0x${'cd'.repeat(20)}`, '--groups', 'pair')
    await until('it has made a block', async () => Number(await c.ask('getBlockNumber', 3)) > 0)
    for (const [machine, address] of cuts) machine.cutOff(address, 'del')
  })

  it('refuses strangers, and invitations that are used, altered or of another alliance', async () => {
    const open = await a.do('alliance', 'invite', 'bank-d')
    const invitation = decodeInvitation(open.trim().split(' ').at(-1)!)
    const other = encodeInvitation({ ...invitation, alliance: '0123456789abcdef' })
    const forged = encodeInvitation({ ...invitation, fingerprint: '00'.repeat(16) })
    const refused = [
      [invitations[0]!, 'the invitation was already used'],
      [invitations[0]!.slice(0, -1), 'it is incomplete or was altered'],
      [`bcos-ts alliance join ${other}`, 'is for another alliance'],
      [`bcos-ts alliance join ${forged}`, 'is not the member'],
    ] as const
    const outcomes = await Promise.all(refused.map(([line]) => stranger.join(line)))
    for (const [index, [, reason]] of refused.entries()) {
      expect(outcomes[index]).toMatchObject({
        exitCode: 1,
        err: expect.stringContaining(reason),
      })
    }
    expect(readdirSync(stranger.folder)).toEqual([])
    const before = await sealersOf(a, 1)
    const [words] = await Promise.all([d.startJoining(open), connectStranger()])
    expect(await sealersOf(a, 1)).toEqual(before)
    await admit(d, { words, name: 'bank-d', by: [a, b] })
  })

  /** A node that knows all public files of a member, but whose authority is not in the list. */
  async function connectStranger(): Promise<void> {
    await stranger.create('stranger')
    // Its agent would correct the files.
    await stranger.script('agent/stop.sh')
    const node = join(stranger.folder, 'alliance', 'node0')
    const peer = /node\.0=(.*)/.exec(configOf(a))?.[1] ?? ''
    const authorities = join(node, 'conf', 'ca.crt')
    const others = readFileSync(join(a.folder, 'alliance', 'node0', 'conf', 'ca.crt'), 'utf8')
    writeFileSync(authorities, readFileSync(authorities, 'utf8') + others)
    writeFileSync(
      join(node, 'config.ini'),
      configOf(stranger).replace('[p2p]', `[p2p]\n    node.9=${peer}`),
    )
    writeFileSync(join(node, 'config.ini.reload_network'), '')
    const log = join(node, 'log')
    const refusal = new RegExp(`Connect failed.*${peer}`)
    await until('the member refuses the stranger', () =>
      readdirSync(log).some((name) => refusal.test(readFileSync(join(log, name), 'utf8'))),
    )
    await stranger.script('stop_all.sh')
  }

  it('admits a fifth member while one node is down', async () => {
    const invitation = await c.do('alliance', 'invite', 'bank-e')
    const words = await e.startJoining(invitation)
    await until('the fourth is a sealer', async () => (await sealersOf(a, 1)).length === 4)
    await b.script('node0/stop.sh')
    await admit(e, { words, name: 'bank-e', by: [a, c, d] })
    await until('the fifth is a sealer', async () => (await sealersOf(e, 1)).length === 5)
    await b.script('node0/start.sh')
  })

  it('refuses a revoked certificate, and counts the next node of its organisation in', async () => {
    const old = c.nodeId()
    expect(await a.do('alliance', 'revoke', 'bank-c')).toContain('1 of 3 members')
    expect(await c.do('alliance', 'revoke', 'bank-c')).toContain('The certificate is revoked')
    await until('all nodes refuse the certificate', () =>
      [a, b, d, e].every((one) => new RegExp(`crl\\.0=${old}`).test(configOf(one))),
    )
    await until('its organisation has another node', () => c.nodeId() !== old)
    const next = c.nodeId()
    for (const group of [1, 2]) {
      await until(`the next node is a sealer of group ${group}`, async () => {
        return (await sealersOf(a, group)).includes(next)
      })
      expect(await sealersOf(a, group)).not.toContain(old)
    }
    expect(await a.ask('getNodeIDList', 1)).not.toContain(old)
    await until('its organisation reads the log again', async () => {
      const { exitCode, out } = await c.run('alliance', 'members')
      return exitCode === 0 && out.includes(next.slice(0, 8)) && !out.includes('Problem')
    })
  })

  it('finds a member again whose address has changed', async ({ skip }) => {
    skip(
      !machines.areSeparate,
      'network namespaces need root and the ip command: apt-get install iproute2',
    )
    c.readdress('10.77.0.3', '10.77.0.33')
    await until('the others use the new address', () => configOf(a).includes('=10.77.0.33:'))
    expect(configOf(a)).not.toContain('=10.77.0.3:')
  })

  it('closes the connections of a removed member, and lets another one leave', async () => {
    expect(await a.do('alliance', 'remove', 'bank-e')).toContain('1 of 3')
    await Promise.all([b, c].map((one) => one.do('alliance', 'remove', 'bank-e')))
    const removed = e.nodeId()
    await until('the removed node is not allowed any more', () =>
      [a, b, c, d].every((machine) => !configOf(machine).includes(removed)),
    )
    expect(await sealersOf(a, 1)).toHaveLength(4)
    expect(await d.do('alliance', 'leave')).toContain('You have left')
    await expect.poll(() => a.do('alliance', 'members')).not.toContain('bank-d')
  })
})
