// @module-tag long
/** A bank with twins pays in a group of two sealers, which needs its vote for every block. Pauses are reported. `BCOS_TS_TWIN_SERVER` selects another server. */
import { execFile } from 'node:child_process'
import { lstatSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { systemClock } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import {
  type AnyServer,
  startServer,
  type System,
  whyNoServer,
} from '@bcos-ts/fixtures/node/use-database'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { isWaiting } from '@bcos-ts/provision/internal/twin'
import { compiledContract } from '@bcos-ts/relay'
import { Client, Contract, everyItem, generateAccount } from '@bcos-ts/sdk'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { type Cable, layCable } from './cable.ts'
import { TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'
import { Payments } from './payments.ts'

const SYSTEM = (process.env['BCOS_TS_TWIN_SERVER'] ?? 'postgres') as System
const [FIRST, SECOND, PARTNER] = ['a/alliance', 'a/alliance-2', 'b/alliance'] as const
const SITES: readonly string[] = [FIRST, SECOND, PARTNER]
const payer = generateAccount(standardSuite)

let alliance: TestAlliance
let a: Machine, b: Machine
let server: AnyServer
let cable: Cable
let payments: Payments
let token: string

const slotOf = (site: string): number => [FIRST, PARTNER, SECOND].findIndex((one) => one === site)
const portsOf = (site: string): number[] => alliance.portsOf(slotOf(site))
const read = (site: string, file: string): string =>
  readFileSync(join(alliance.folder, site, file), 'utf8').trim()
const script = (site: string, name: string) =>
  promisify(execFile)('sh', [join(alliance.folder, site, name)])
const viewOf = (site: string) => connectAgent(join(alliance.folder, site)).view()
const waits = (site: string): boolean =>
  isWaiting(join(alliance.folder, site, 'node0'), systemClock.nowMs())

function clientOf(site: string): Client {
  const transport = alliance.transportOf(slotOf(site), join(alliance.folder, site))
  return new Client({ transport, groupId: 2, suite: standardSuite })
}

function editTwin(from: string, to: string): void {
  const file = 'node0/conf/group.1.ini'
  writeFileSync(join(alliance.folder, SECOND, file), read(SECOND, file).replace(from, to))
}

/** One payment may have had its votes already. */
async function paymentsGoOn(): Promise<void> {
  const count = payments.acknowledged.length
  await until('payments go on', () => payments.acknowledged.length > count + 1)
}

const obstacle = whyNoServer(SYSTEM)
const note = obstacle === undefined ? '' : ` (skipped: ${obstacle})`

/** A twin gets its own `config.ini` in place of a symbolic link, even when none of its settings differs. */
async function expectOwnConfig(add: readonly string[]): Promise<void> {
  const addWithSamePorts = [...add.slice(0, -1), portsOf(FIRST).join(), '--output', 'copy']
  const configOf = (name: string): string => join(a.folder, name, 'node0/config.ini')
  const shared = join(a.folder, 'config.ini')
  await a.do(...addWithSamePorts)
  renameSync(configOf('copy'), shared)
  rmSync(join(a.folder, 'copy'), { recursive: true })
  rmSync(configOf('alliance'))
  symlinkSync(shared, configOf('alliance'))
  await a.do(...addWithSamePorts)
  expect(lstatSync(configOf('copy')).isFile()).toBe(true)
}

describe.skipIf(note !== '')(`twins${note}`, () => {
  beforeAll(async () => {
    alliance = await TestAlliance.open()
    ;[a, b] = [alliance.addMachine('a'), alliance.addMachine('b')]
    ;[server] = await Promise.all([startServer(SYSTEM), a.create('bank-a')])
    cable = await layCable(alliance.sparePortOf(0), server.port)
  })

  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return
    const logs = SITES.flatMap((site) =>
      ['node0', 'agent'].map((one) => read(site, `${one}/nohup.out`).slice(-900)),
    )
    throw new Error(logs.join('\n---\n'))
  })

  afterAll(async () => {
    payments?.abort()
    cable.setCut(false)
    await alliance.dispose()
    cable.close()
    await server.dispose()
  })

  it('start only on one shared database', async () => {
    const add = ['add-node', 'alliance', '--twin', '--no-start', '--ports', portsOf(SECOND).join()]
    expect((await a.run(...add)).err).toContain('group 1 is inside the node')
    await script(FIRST, 'node0/stop.sh')
    writeFileSync(join(a.folder, 'password'), server.password)
    const login =
      server.user === '' ? '' : ` --db-username ${server.user} --db-passwd-file password`
    await a.do(
      ...`move alliance --to ${SYSTEM} --db-name twins --db-ip 127.0.0.1 --db-port ${alliance.sparePortOf(0)}${login}`.split(
        ' ',
      ),
    )
    await expectOwnConfig(add)
    expect(await a.do(...add)).toContain('also the root key')
    editTwin(`db_port=${alliance.sparePortOf(0)}`, `db_port=${server.port}`)
    expect((await a.run('move', 'alliance-2', '--to', 'embedded')).err).toContain('twins share')
    editTwin('db_name=twins', 'db_name=other')
    await expect(script(SECOND, 'node0/start.sh')).rejects.toMatchObject({
      stdout: expect.stringContaining('both would sign'),
    })
    editTwin('db_name=other', 'db_name=twins')
    await script(SECOND, 'start_all.sh')
    expect([FIRST, SECOND].map(waits)).toEqual([false, true])
  })

  it('learn of later members and groups while they wait', async () => {
    await alliance.admit(b, 'bank-b')
    await b.do('group', 'create', 'payments', '--with', 'bank-a')
    await until('both are asked', async () =>
      (await Promise.all(SITES.map(viewOf))).every(({ groups }) => groups.length > 0),
    )
    expect((await a.run('group', 'accept', 'payments', '--folder', 'alliance-2')).err).toContain(
      'this twin waits',
    )
    expect(
      (await a.run('group', 'create', 'coins', '--ethereum', '7001', '--folder', 'alliance-2')).err,
    ).toContain('this twin waits')
    await a.do('group', 'accept', 'payments')
    await until(
      'the group runs',
      async () => (await viewOf(PARTNER)).groups[0]?.chain !== undefined,
    )
    await b.do('account', 'register', payer.address)
    const { abi, code } = await compiledContract('Token', 'standard')
    token = (
      await Contract.deploy({ client: clientOf(PARTNER), account: payer, abi }, code, [
        'Yuan',
        10 ** 9,
      ])
    ).address
    payments = new Payments([clientOf(PARTNER)], payer, token)
    expect(await a.do('doctor', 'alliance-2')).toContain('waits')
  })

  // The driver of MongoDB learns the server's own address, and goes around the cable.
  it.skipIf(SYSTEM === 'mongodb')(
    'change over when one loses its database, but still reaches the members',
    async () => {
      cable.setCut(true)
      await paymentsGoOn()
      expect(await clientOf(SECOND).getSealerList()).toContain(a.nodeId())
      cable.setCut(false)
      await until('the first one waits', () => waits(FIRST))
      await until(
        'the members know the address',
        async () =>
          (await viewOf(PARTNER)).members[0]?.endpoint === `127.0.0.1:${portsOf(SECOND)[0]}`,
      )
    },
  )

  it('both get the next key', async () => {
    const old = a.nodeId()
    await connectAgent(join(alliance.folder, waits(FIRST) ? SECOND : FIRST)).revoke({ node: old })
    await until('both have it', () =>
      [FIRST, SECOND].every(
        (site) =>
          read(site, 'node0/conf/node.nodeid') !== old &&
          !read(site, 'agent/memory.json').includes('nextNode'),
      ),
    )
    await until('it seals', async () =>
      (await clientOf(PARTNER).getSealerList()).includes(a.nodeId()),
    )
    expect(read(SECOND, 'node0/conf/node.nodeid')).toBe(a.nodeId())
  })

  it('change over when a site freezes, and that site waits when it returns', async () => {
    await until('one waits', () => waits(FIRST) !== waits(SECOND))
    const [running, next] = waits(FIRST) ? [SECOND, FIRST] : [FIRST, SECOND]
    const pids = ['node0/node.pid', 'agent/agent.pid'].map((file) => Number(read(running, file)))
    for (const pid of pids) process.kill(pid, 'SIGSTOP')
    await paymentsGoOn().finally(() => pids.forEach((pid) => process.kill(pid, 'SIGCONT')))
    await until('it waits', () => waits(running))
    expect(await clientOf(next).getSealerList()).toHaveLength(2)
  })

  it('leave each payment once in the audit, which the partner can read after it has left', async ({
    annotate,
  }) => {
    await payments.stop()
    const client = clientOf(PARTNER)
    const height = await client.getBlockNumber()
    await b.do('group', 'leave', 'payments', '--yes')
    await until(
      'the group is closed',
      async () => (await client.node.queryGroupStatus(2)).status === 'DELETED',
    )
    await b.do('group', 'past', 'Payments')
    await until('the index answers', () =>
      client.index.status().then(
        ({ indexedBlock }) => indexedBlock >= height,
        () => false,
      ),
    )
    const audited = []
    for await (const one of everyItem(client.index.transfers, { token })) audited.push(one)
    const paid = audited.toSorted((x, y) => x.blockNumber - y.blockNumber).slice(1)
    expect(paid.map(({ transactionHash }) => transactionHash.slice(-64))).toEqual(
      payments.acknowledged.map((hash) => hash.slice(-64)),
    )
    await annotate(`pauses in ms: ${payments.waitsMs.filter((ms) => ms > 3000).join(', ')}`)
  })
})
