// @module-tag long
/**
 * Four banks and their regulator go through the guide "When something is lost" under steady payments. The longest pause
 * depends on the load of the machine, so it is reported. `BCOS_TS_DRILL_PAUSE=15` makes it a limit in seconds.
 */
import { execFile } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { systemClock } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import {
  buildEarlierRelease,
  EARLIER_RELEASE,
  hasEarlierRelease,
} from '@bcos-ts/fixtures/releases/earlier-release'
import { issueNodeCertificates } from '@bcos-ts/provision/internal'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { compiledContract } from '@bcos-ts/relay'
import { addressOf, Client, Contract, everyItem, generateAccount } from '@bcos-ts/sdk'
import {
  type DatabaseServer,
  startDatabaseServer,
  whyNoDatabaseServer,
} from '@bcos-ts/testing/servers'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'
import { invitationsIn, TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'
import { Payments } from './payments.ts'

const NAMES = ['bank-a', 'bank-b', 'bank-c', 'bank-d', 'regulator'] as const
const GROUP = 2
const DAY_MS = 86_400_000
const [payer, ofD] = [generateAccount(standardSuite), generateAccount(standardSuite)]

let alliance: TestAlliance
let all: readonly Machine[] = []
let a: Machine, b: Machine, c: Machine, d: Machine, regulator: Machine
let payments: Payments
let token: string
/** All members stop for their upgrade, so only later pauses count. */
let upgradedAtMs = 0
let database: DatabaseServer | undefined

const folderOf = (machine: Machine): string => join(machine.folder, 'alliance')
const viewOf = (machine: Machine) => connectAgent(folderOf(machine)).view()
/** Does not block the payments. */
const script = (machine: Machine, name: string) =>
  promisify(execFile)('sh', [join(folderOf(machine), name)])

function clientOf(machine: Machine, groupId = GROUP): Client {
  const transport = alliance.transportOf(all.indexOf(machine))
  return new Client({ transport, groupId, suite: standardSuite })
}

/** Waits until both groups have exactly these sealers. */
async function sealersAre(nodeIds: readonly string[]): Promise<void> {
  for (const client of [clientOf(a, 1), clientOf(a)]) {
    await until(
      'the group has the sealers',
      async () =>
        (await client.getSealerList().catch((): readonly string[] => [])).toSorted().join() ===
        nodeIds.toSorted().join(),
    )
  }
}

async function follows(machine: Machine): Promise<void> {
  const height = await clientOf(machine === a ? b : a).getBlockNumber()
  const client = clientOf(machine)
  await until(
    'the node gets new blocks',
    async () => (await client.getBlockNumber().catch(() => 0)) > height,
  )
}

const idsOf = (...machines: readonly Machine[]): string[] => machines.map((one) => one.nodeId())

async function formAlliance(): Promise<void> {
  await a.create('bank-a', '--approvals', '1')
  const lines =
    (await a.do('alliance', 'invite', ...NAMES.slice(1, 4))) +
    (await a.do('alliance', 'invite', 'regulator', '--observer'))
  await Promise.all(
    invitationsIn(lines).map((line, at) =>
      alliance.admitInvited(all[at + 1]!, NAMES[at + 1]!, line),
    ),
  )
  await alliance.createGroup(
    'payments',
    '--with',
    NAMES.slice(1, 4).join(),
    '--observers',
    'regulator',
  )
  await sealersAre(idsOf(a, b, c, d))
}

async function startPayments(): Promise<void> {
  for (const [machine, { address }] of [
    [d, ofD],
    [c, payer],
  ] as const) {
    await until(
      'it runs the group',
      async () => (await viewOf(machine)).groups[0]?.chain !== undefined,
    )
    await machine.do('account', 'register', address)
  }
  const { abi, code } = await compiledContract('Token', 'standard')
  const contract = await Contract.deploy({ client: clientOf(c), account: payer, abi }, code, [
    'Yuan',
    10 ** 9,
  ])
  await contract.send('transfer', addressOf(ofD), 777_777)
  token = contract.address
  payments = new Payments([clientOf(a), clientOf(c)], payer, token)
}

/** The database knows its node by a key that is then replaced. */
async function moveToDatabase(machine: Machine): Promise<void> {
  database = await startDatabaseServer('postgres')
  writeFileSync(join(machine.folder, 'password'), database.password)
  const access = `--db-ip 127.0.0.1 --db-port ${database.port} --db-username ${database.user} --db-passwd-file password`
  await machine.do(
    ...`move alliance -g ${GROUP} --to postgres --db-name drill ${access}`.split(' '),
  )
}

const obstacle = hasEarlierRelease
  ? whyNoDatabaseServer('postgres')
  : `the history lacks ${EARLIER_RELEASE}; run git fetch --unshallow`
const note = obstacle === undefined ? '' : ` (skipped: ${obstacle})`

describe.skipIf(note !== '')(`an alliance under steady payments${note}`, () => {
  beforeAll(async () => {
    alliance = await TestAlliance.open()
    const program = buildEarlierRelease(alliance.folder)
    all = NAMES.map((name) => Object.assign(alliance.addMachine(name), { program }))
    ;[a, b, c, d, regulator] = all as [Machine, Machine, Machine, Machine, Machine]
    await formAlliance()
    await startPayments()
  })

  afterEach(({ task }) => {
    if (task.result?.state === 'fail')
      throw new Error(all.map((one) => one.log().slice(-600)).join('\n---\n'))
  })

  afterAll(async () => {
    payments?.abort()
    await alliance.dispose()
    await database?.dispose()
  })

  it(`stops, and continues with the data of ${EARLIER_RELEASE}`, async () => {
    await follows(a)
    await Promise.all(all.map((machine) => script(machine, 'stop_all.sh')))
    for (const machine of all) {
      const launcher = join(folderOf(machine), 'bcos-ts')
      writeFileSync(launcher, `#!/bin/sh\nexec '${process.execPath}' '${COMMAND}' "$@"\n`)
      machine.program = COMMAND
      await script(machine, 'start_all.sh')
    }
    for (const machine of all) {
      await follows(machine)
      expect((await viewOf(machine)).ledger).toHaveProperty('needsAllSealers')
    }
    upgradedAtMs = systemClock.nowMs()
  })

  it('renews a certificate that has expired', async () => {
    await script(d, 'stop_all.sh')
    await issueNodeCertificates(folderOf(d), {
      isGuomi: false,
      nowMs: systemClock.nowMs() - 400 * DAY_MS,
    })
    await script(d, 'start_all.sh')
    await follows(d)
    expect(await clientOf(d).node.getNodeIDList()).not.toEqual([d.nodeId()])
  })

  it('replaces a lost node key', async () => {
    const lost = c.nodeId()
    await script(c, 'stop_all.sh')
    await moveToDatabase(c)
    writeFileSync(join(folderOf(c), 'node0/conf/node.key'), 'damaged')
    expect((await c.run('doctor', 'alliance')).out).toContain('alliance recover')
    rmSync(join(folderOf(c), 'node0/conf/node.key'))
    expect(await c.do('alliance', 'recover')).toContain('The node has a new key')
    expect(c.nodeId()).not.toBe(lost)
    await sealersAre(idsOf(a, b, c, d))
  })

  it('gives the seat of a site that is cut off to its standby', async ({ annotate }) => {
    const added = await b.do(
      'add-node',
      'alliance',
      '--standby',
      '--ports',
      alliance.portsOf(NAMES.length).join(),
    )
    const [, standby = ''] = /node id (\w+)/.exec(added) ?? []
    await until('the standby has the blocks', async () => {
      const { blockNumber, peers } = await clientOf(a).getSyncStatus()
      return peers.some((peer) => peer.nodeId === standby && peer.blockNumber >= blockNumber)
    })
    // A frozen process closes no connection, and later continues as if it were still the sealer.
    const pids = ['node0/node.pid', 'agent/agent.pid'].map((file) =>
      Number(readFileSync(join(folderOf(b), file), 'utf8')),
    )
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    const startMs = performance.now()
    for (const pid of pids) process.kill(pid, 'SIGSTOP')
    await sealersAre([standby, ...idsOf(a, c, d)]).finally(() =>
      pids.forEach((pid) => process.kill(pid, 'SIGCONT')),
    )
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    await annotate(`takeover: ${Math.round(performance.now() - startMs)} ms`)
    await follows(b)
    expect(await clientOf(b).getSealerList()).toHaveLength(4)
  })

  it('warns a member that leaves about its assets, and lets it read its past', async () => {
    expect((await d.run('alliance', 'leave')).err).toContain('move them first, or add --yes')
    expect(await d.run('alliance', 'leave', '--yes')).toMatchObject({
      exitCode: 0,
      err: expect.stringContaining('777777'),
    })
    await script(d, 'agent/stop.sh')
    await script(d, 'agent/start.sh')
    await until('its agent knows the groups', async () => (await viewOf(d)).groups.length > 0)
    expect(await d.do('index', 'payments', 'alliance', '--group', 'payments')).toContain('bank-c')
    const { items } = await clientOf(d).index.balances({ holder: ofD.address })
    expect(items).toMatchObject([{ amount: '777777' }])
  })

  it('has each acknowledged payment once in the audit of the regulator', async ({ annotate }) => {
    await follows(regulator)
    await payments.stop()
    const [{ index }, height] = [clientOf(regulator), await clientOf(a).getBlockNumber()]
    const last = await clientOf(regulator).waitForReceipt(payments.acknowledged.at(-1)!)
    await until(
      'the index is complete',
      async () => (await index.status()).indexedBlock >= Math.max(height, last.blockNumber),
    )
    const audited = []
    for await (const one of everyItem(index.transfers, { token })) audited.push(one)
    const paid = audited.toSorted((x, y) => x.blockNumber - y.blockNumber).slice(2)
    expect(paid.map(({ transactionHash, amount }) => [transactionHash.slice(-64), amount])).toEqual(
      payments.acknowledged.map((hash, at) => [hash.slice(-64), String(at + 1)]),
    )
    const times = paid.map(({ time }) => time).filter((time) => time >= upgradedAtMs)
    const pauseMs = Math.max(...times.slice(1).map((time, at) => time - times[at]!))
    await annotate(`${paid.length} payments, longest pause: ${pauseMs} ms`)
    expect(pauseMs).toBeLessThan(1000 * Number(process.env['BCOS_TS_DRILL_PAUSE'] ?? Infinity))
  })
})
