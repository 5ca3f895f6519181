// @module-tag long
/** The services of three members with their agents: what needs a kill or an HSM. `member-business.test.ts` has their business rules. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  SOFTHSM_HINT,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { HoldingLink, quickTime } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { TestAlliance } from '../members/fixture.ts'
import { type Answer, type Member, startMembers } from './members.ts'

const alliance = await TestAlliance.open()
let members: Member[]
let [bank, buyer, supplier] = [] as Member[] as [Member, Member, Member]
let keys = 0

/** A write by a member whose node has all blocks. */
async function write(by: Member, path: string, body: object): Promise<Answer['json']> {
  const heightOf = async (member: Member) => Number(await member.askNode('getBlockNumber'))
  const height = await heightOf(bank)
  await until('the member has all blocks', async () => (await heightOf(by)) >= height)
  return by.write(path, body, `key-${keys++}`)
}

beforeAll(async () => {
  members = await startMembers(alliance, ['bank', 'buyer', 'supplier'])
  ;[bank, buyer, supplier] = [members[0]!, members[1]!, members[2]!]
  await write(bank, 'assets', { name: 'cny', decimals: 2 })
  await write(bank, 'issues', { asset: 'cny', amount: '5000' })
})
afterAll(() => alliance.dispose())

describe('the services of an alliance', () => {
  it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
    `pay from an account in an HSM${SOFTHSM_HINT}`,
    async () => {
      const token = createSoftToken()
      onTestFinished(() => token.dispose())
      mkdirSync(buyer.pathOf('keys/service'), { recursive: true, mode: 0o700 })
      writeFileSync(buyer.pathOf('keys/service/vault.pem'), token.generateKey('vault'))
      await buyer.killConsole()
      await buyer.startConsole()
      await write(buyer, 'accounts', { name: 'vault', asset: 'cny' })
      await write(bank, 'payments', { to: 'buyer/vault', amount: '70', asset: 'cny' })
      await write(buyer, 'payments', {
        to: 'supplier',
        amount: '20',
        asset: 'cny',
        account: 'vault',
      })
      await expect
        .poll(async () => (await supplier.ask('balances')).json.items)
        .toMatchObject([{ amount: '20.00' }])
      expect(readFileSync(buyer.pathOf('keys/service/vault.pem'), 'utf8')).toMatch(/^pkcs11:/)
    },
  )

  it('deliver a document whose transaction has waited longer than the node keeps its upload', async () => {
    await supplier.killConsole()
    const partsOf = (shiftMs: number) => ({
      transport: new HoldingLink(supplier.nodeUrl, supplier.localToken()),
      time: { ...quickTime, nowMs: () => quickTime.nowMs() + shiftMs },
    })
    const parts = partsOf(0)
    const before = { ...parts, ...(await supplier.takeService(parts)) }
    // The preparing steps of the account must not be held.
    const prepare = () =>
      before.client.call('openAccount', { group: 'trade', name: 'main' }, { key: 'ready' })
    await until('the account is ready', async () => (await prepare()).state === 'succeeded')
    before.transport.isHolding = true
    const stored = await before.client.gateway.storeUpload(Readable.from([utf8('late')]), 4)
    const request = { group: 'trade', name: 'late.txt', to: 'buyer', wait: 0 }
    const { id } = await before.client.call('sendDocument', request, {
      key: 'late',
      upload: stored,
    })
    await until('the transaction is signed', () => before.transport.held.length > 0)
    await before.client.gateway.close()

    await supplier.killNode()
    const uploads = readdirSync(supplier.pathOf('node0'), {
      recursive: true,
      encoding: 'utf8',
    }).filter((file) => file.endsWith('.upload'))
    expect(uploads).toHaveLength(1)
    rmSync(supplier.pathOf(`node0/${uploads[0]}`))
    await supplier.startNode()

    const client = before.open(partsOf(2 * 86_400_000))
    const outcome = () =>
      client.call('getOperation', { group: 'trade', id, wait: 5 }).catch(() => undefined)
    await until('the document is sent', async () => (await outcome())?.state === 'succeeded')
    await client.gateway.close()
    before.release()
    await supplier.startConsole()
    await expect
      .poll(async () => (await buyer.ask('documents')).json.items?.[0])
      .toMatchObject({ name: 'late.txt', size: 4 })
  })

  it('keep a new approval rule through the loss of secret and settings', async () => {
    const { machine } = bank
    for (const name of ['ann', 'bo']) await bank.addUser(name)
    await bank.killConsole()
    await bank.startConsole('--users', 'users', '--open-node')
    await bank.administer('/api/v1/groups/trade/approval-rule', {
      people: ['ann', 'bo'],
      limits: [],
    })
    await bank.killConsole()
    for (const path of ['service', 'keys/service.secret'])
      rmSync(bank.pathOf(path), { recursive: true })
    const pay = ['pay', 'supplier', '1', 'cny']
    expect((await machine.run(...pay)).err).toContain('service.secret is lost')
    const recover = () =>
      machine.do(
        'recover',
        'bank.recovery',
        '--passphrase-file',
        join(alliance.folder, 'passphrase'),
      )
    await recover()
    expect(await machine.run(...pay)).toMatchObject({
      exitCode: 3,
      out: expect.stringContaining('awaits a second person'),
    })
    writeFileSync(bank.pathOf('service/settings.json'), '{}')
    await recover()
    expect((await machine.run('pay', 'supplier', '2', 'cny')).exitCode).toBe(3)
  })
})
