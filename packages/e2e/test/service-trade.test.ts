// @module-tag long
/** The services of three members with their agents: invoices, cheating parties, and accounts with other keys. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { serviceInitOf } from '@bcos-ts/provision/internal/organisation'
import { LOCAL_ACTOR, ServiceClient, ServiceGateway } from '@bcos-ts/service/internal'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { createSoftToken, HAS_OPENSC, SOFTHSM, SOFTHSM_HINT } from '../../crypto/test/soft-token.ts'
import { HoldingLink, quickTime } from '../../service/test/support.ts'
import { TestAlliance } from './alliance/fixture.ts'
import { type Answer, type Member, NO_KEEP_ALIVE, startMembers } from './service/members.ts'

const PRICE = { receivable: 1, amount: '900.50', asset: 'cny' }

const alliance = await TestAlliance.open()
let members: Member[]
let [bank, buyer, supplier] = [] as Member[] as [Member, Member, Member]
let keys = 0

async function upload(content: string, key: string, to = 'buyer,BANK'): Promise<Answer> {
  const response = await fetch(
    `${supplier.url}/api/v1/groups/trade/documents?name=发票.txt&to=${to}&wait=60`,
    {
      method: 'POST',
      headers: {
        ...NO_KEEP_ALIVE,
        Authorization: `Bearer ${supplier.token}`,
        'Idempotency-Key': key,
      },
      body: content,
    },
  )
  return response.status === 202
    ? upload(content, key)
    : { status: response.status, json: await response.json() }
}

/** A write by a member whose node has all blocks. */
async function write(by: Member, path: string, body: object): Promise<Answer['json']> {
  const heightOf = async (member: Member) => Number(await member.askNode('getBlockNumber'))
  const height = await heightOf(bank)
  await until('the member has all blocks', async () => (await heightOf(by)) >= height)
  return by.write(path, body, `key-${keys++}`)
}

async function expectBalances(of: Member, items: readonly object[]): Promise<void> {
  await expect.poll(async () => (await of.ask('balances')).json.items).toMatchObject(items)
}

beforeAll(async () => {
  members = await startMembers(alliance, ['bank', 'buyer', 'supplier'])
  ;[bank, buyer, supplier] = [members[0]!, members[1]!, members[2]!]
  await write(bank, 'assets', { name: 'cny', decimals: 2 })
  await write(bank, 'issues', { asset: 'cny', amount: '5000' })
})
afterAll(() => alliance.dispose())

describe('the services of an alliance', () => {
  it('send a document once, and refuse other content for its key and the path of a file', async () => {
    const [first, again] = [
      await upload('1,000 yuan', 'invoice'),
      await upload('1,000 yuan', 'invoice'),
    ]
    expect([first.status, again]).toEqual([200, first])
    expect((await upload('9,000 yuan', 'invoice')).status).toBe(409)
    expect((await upload('1 yuan', 'own', 'buyer,supplier')).json.message).toContain(
      'supplier is the sender',
    )
    for (const path of ['/home/ann/17.pdf', 'C:\\invoices\\17.pdf'])
      expect((await upload(JSON.stringify(path), 'path')).json.message).toContain(
        'the path of a file',
      )
    await expect
      .poll(async () => (await buyer.ask('documents')).json.items)
      .toMatchObject([{ name: '发票.txt' }])
    expect(readdirSync(supplier.pathOf('service/local/uploads'))).toEqual([])
  })

  it('let only the debtor confirm an invoice, and only once', async () => {
    const claim = { document: '0', debtor: 'buyer' }
    await expect(write(bank, 'receivables', claim)).rejects.toThrow('has not sent that document')
    for (const receivable of [1, 2])
      expect((await write(supplier, 'receivables', claim)).result).toEqual({ receivable })
    await expect(write(bank, 'offers', PRICE)).rejects.toThrow('buyer has not confirmed')
    await expect(write(supplier, 'confirmations', { receivable: 1 })).rejects.toThrow(
      'only buyer confirms',
    )
    await write(buyer, 'confirmations', { receivable: 1 })
    await expect(write(buyer, 'confirmations', { receivable: 2 })).rejects.toThrow(
      'confirmed receivable 1 for the same invoice',
    )
  })

  it('confirm no second copy of an invoice, but another one of the same name and size', async () => {
    for (const [content, key] of [
      ['1,000 yuan', 'copy'],
      ['3,000 yuan', 'other'],
    ] as const)
      await write(supplier, 'receivables', {
        document: (await upload(content, key)).json.result.document,
        debtor: 'buyer',
      })
    await expect(write(buyer, 'confirmations', { receivable: 3 })).rejects.toThrow(
      'receivable 1 for an invoice with the same content',
    )
    await write(buyer, 'confirmations', { receivable: 4 })
  })

  it('confirm only one of two copies that two accounts confirm at once', async () => {
    await write(buyer, 'accounts', { name: 'plant' })
    await until('the supplier knows the account', async () =>
      JSON.stringify((await supplier.ask('parties')).json).includes('buyer/plant'),
    )
    const { document } = (await upload('5,000 yuan', 'twice')).json.result
    const requests: object[] = []
    for (const account of ['main', 'plant']) {
      const { result } = await write(supplier, 'receivables', {
        document,
        debtor: `buyer/${account}`,
      })
      requests.push({ ...result, account })
    }
    await until('the buyer has both', async () => (await buyer.ask('receivables/6')).status === 200)
    const outcomes = await Promise.allSettled(
      requests.map((one) => write(buyer, 'confirmations', one)),
    )
    expect(outcomes.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
  })

  it('keep the money of an offer until its receiver declines it', async () => {
    const { offer } = (await write(bank, 'offers', { ...PRICE, amount: '1' })).result
    await expectBalances(bank, [{ amount: '4999.00', locked: '1.00' }])
    await expect(write(bank, 'releases', { offer })).rejects.toThrow(
      'only its receiver can end the offer',
    )
    await expect(write(supplier, 'acceptances', PRICE)).rejects.toThrow('bank offers 1.00 cny')
    await write(supplier, 'releases', { offer })
    await expectBalances(bank, [{ amount: '5000.00' }])
  })

  it('sell a receivable once, and tell the seller of each step in order', async () => {
    for (const _ of ['first', 'second']) await write(bank, 'offers', PRICE)
    await write(supplier, 'acceptances', PRICE)
    await expect(write(supplier, 'acceptances', PRICE)).rejects.toThrow('belongs to bank')
    await expectBalances(supplier, [{ amount: '900.50' }])
    const kindsOf = async (member: Member) =>
      (await member.ask('messages')).json.items
        .map(({ kind }: { kind: string }) => kind)
        .filter((kind: string) => kind !== 'receipt')
    await expect.poll(() => kindsOf(supplier)).toEqual(['offer', 'offer', 'offer', 'payment'])
    await expect
      .poll(() => kindsOf(buyer))
      .toEqual(['document', 'document', 'document', 'document', 'receivable'])
  })

  it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
    `pay from an account in an HSM${SOFTHSM_HINT}`,
    async () => {
      const token = createSoftToken()
      onTestFinished(() => token.dispose())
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
      await expectBalances(supplier, [{ amount: '920.50' }])
      expect(readFileSync(buyer.pathOf('keys/service/vault.pem'), 'utf8')).toMatch(/^pkcs11:/)
    },
  )

  it('name a retired account, and go on with the others', async () => {
    const { address } = (await write(bank, 'accounts', { name: 'old', asset: 'cny' })).result
    await bank.machine.do('account', 'retire', address)
    await expect
      .poll(async () => (await bank.ask('balances')).json)
      .toMatchObject({
        items: [{ account: 'main' }],
        gaps: [expect.stringContaining('the account old is retired')],
      })
    await expect(
      write(bank, 'payments', { to: 'bank/old', amount: '1', asset: 'cny' }),
    ).rejects.toThrow('bank/old is retired')
    expect((await bank.ask('offers')).json.gaps).toEqual([
      expect.stringContaining('old is retired'),
    ])
    const query = { contract: 'Receivables', function: 'claims', arguments: ['1'], account: 'old' }
    expect((await bank.ask('queries', query)).json.message).toContain('the account old is retired')
  })

  it('sign with the successor of a replaced account, and still know the earlier operations', async () => {
    const { machine } = supplier
    const addresses = () =>
      readdirSync(machine.folder, { recursive: true })
        .join()
        .match(/(?<=[/\\])0x[\da-f]{40}(?=\.pem)/g) ?? []
    const [old = ''] = addresses()
    await machine.do('account', 'new')
    const next = addresses().find((one) => one !== old) ?? ''
    await machine.do('account', 'replace', old, next)
    const sent = await upload('1,000 yuan', 'invoice')
    expect(sent.json.result.document).toBe((await supplier.ask('documents/0')).json.id)
    await until('the service knows the successor', async () =>
      (await supplier.ask('parties')).json.items.some(
        ({ name, address }: Answer['json']) => name === 'supplier' && address === next,
      ),
    )
    const { status, json } = await upload('2,000 yuan', 'second-invoice')
    expect([status, json.message]).toEqual([200, undefined])
    expect(await supplier.askNode('getTransactionByHash', json.transaction)).toMatchObject({
      from: next,
    })
  })

  it('deliver a document whose transaction has waited longer than the node keeps its upload', async () => {
    await supplier.killConsole()
    const open = (shiftMs: number) => {
      const transport = new HoldingLink(supplier.nodeUrl, supplier.localToken())
      const time = { ...quickTime, nowMs: () => quickTime.nowMs() + shiftMs }
      const init = { ...serviceInitOf(supplier.pathOf(''))!, parts: { transport, time } }
      return {
        transport,
        client: new ServiceClient(new ServiceGateway(init, { hasThread: false }), LOCAL_ACTOR),
      }
    }
    const before = open(0)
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

    const { client } = open(2 * 86_400_000)
    const outcome = () =>
      client.call('getOperation', { group: 'trade', id, wait: 5 }).catch(() => undefined)
    await until('the document is sent', async () => (await outcome())?.state === 'succeeded')
    await client.gateway.close()
    await supplier.startConsole()
    await expect
      .poll(async () => (await buyer.ask('documents')).json.items?.[0])
      .toMatchObject({ name: 'late.txt', size: 4 })
  })

  it('keep a new approval rule through the loss of secret and settings', async () => {
    const { machine } = bank
    for (const name of ['ann', 'bo']) await bank.addUser(name)
    await bank.killConsole()
    await bank.startConsole('--users', 'users')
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
