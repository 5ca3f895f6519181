/**
 * The services of a bank, a buyer and its supplier: invoices, cheating parties, and accounts with other keys.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import type { Document, Message, Operation, Page, Party, Problem } from '@bcos-ts/service/internal'
import { expect } from 'vitest'
import { startAlliance } from '../alliances.ts'
import { Machine, type MachineName, PASSPHRASE } from '../machine.ts'
import { Model } from '../model.ts'
import { type Answer, Office } from '../office.ts'
import { within } from '../system.ts'
import { GROUP_NUMBERS } from '../world.ts'
import { errorOf, eventually, newAccount, outputOf, trace } from './support.ts'

const PRICE = { receivable: 1, amount: '900.50', asset: 'cny' }

const officeOf = (name: MachineName) => new Office(new Machine(name, trace), new Model(), trace)
const bank = officeOf('bank')
const buyer = officeOf('buyer')
const supplier = officeOf('supplier')
const chainOf = ({ machine }: Office) => machine.client(GROUP_NUMBERS.business, standardSuite)

const read = async <T>(of: Office, path: string): Promise<T> =>
  (await of.ask<T>('erp', `business/${path}`)).body
const listOf = async <T>(of: Office, path: string) => (await read<Page<T>>(of, path)).items
const expectList = (of: Office, path: string, items: readonly object[]) =>
  eventually(async () => expect(await listOf(of, path)).toMatchObject(items))

/** Repeats a request as the guide says, and also while what it needs from other members is on its way. */
async function post(by: Office, path: string, body: object | string, key: string) {
  let answer!: Answer<Operation & Partial<Problem>>
  await within(60, async () => {
    answer = await by.ask('erp', `business/${path}`, body, key)
    return ![202, 404, 429, 503].includes(answer.status) && answer.body.code !== 'SERVICE_NOT_READY'
  })
  return answer
}

const upload = (content: string, key: string, to = 'buyer,BANK') =>
  post(supplier, `documents?name=${encodeURIComponent('发票.txt')}&to=${to}&wait=60`, content, key)

/** A write by a member whose node has all blocks. It rejects with the answer of the service. */
async function write(by: Office, path: string, body: object): Promise<Operation> {
  const height = await chainOf(bank).getBlockNumber()
  await eventually(async () =>
    expect(await chainOf(by).getBlockNumber()).toBeGreaterThanOrEqual(height),
  )
  const answer = await post(by, `${path}?retry=true`, body, randomUUID())
  if (answer.status !== 200) throw new Error(answer.text)
  return answer.body
}

async function kindsOfMessages(of: Office): Promise<readonly string[]> {
  const messages = await listOf<Message>(of, 'messages')
  return messages.map(({ kind }) => kind).filter((kind) => kind !== 'receipt')
}

export const TRADE = {
  async startTrade(): Promise<void> {
    await startAlliance({ shape: 'trade', suite: 'standard' }, trace)
    for (const one of [bank, buyer, supplier]) {
      for (const name of ['ann', 'bo', 'erp'] as const) await one.addUser(name)
      await one.open()
    }
    await write(bank, 'assets', { name: 'cny', decimals: 2 })
    await write(bank, 'issues', { asset: 'cny', amount: '5000' })
  },

  async sendDocument(): Promise<void> {
    const first = await upload('1,000 yuan', 'invoice')
    expect(first).toMatchObject({ status: 200 })
    expect(await upload('1,000 yuan', 'invoice')).toEqual(first)
    expect(await upload('9,000 yuan', 'invoice')).toMatchObject({ status: 409 })
    expect((await upload('1 yuan', 'own', 'buyer,supplier')).body.message).toContain(
      'supplier is the sender',
    )
    for (const path of ['/home/ann/17.pdf', 'C:\\invoices\\17.pdf'])
      expect((await upload(JSON.stringify(path), 'path')).body.message).toContain(
        'the path of a file',
      )
    await expectList(buyer, 'documents', [{ name: '发票.txt' }])
    expect(readdirSync(join(supplier.machine.folder, 'service/local/uploads'))).toEqual([])
  },

  async confirmInvoice(): Promise<void> {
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
  },

  async confirmCopy(): Promise<void> {
    for (const content of ['1,000 yuan', '3,000 yuan']) {
      const { result } = (await upload(content, randomUUID())).body
      await write(supplier, 'receivables', { document: result?.document, debtor: 'buyer' })
    }
    await expect(write(buyer, 'confirmations', { receivable: 3 })).rejects.toThrow(
      'receivable 1 for an invoice with the same content',
    )
    await write(buyer, 'confirmations', { receivable: 4 })
  },

  async confirmAtOnce(): Promise<void> {
    await write(buyer, 'accounts', { name: 'plant' })
    await eventually(async () =>
      expect(JSON.stringify(await read(supplier, 'parties'))).toContain('buyer/plant'),
    )
    const document = (await upload('5,000 yuan', 'twice')).body.result?.document
    const requests: object[] = []
    for (const account of ['main', 'plant']) {
      const { result } = await write(supplier, 'receivables', {
        document,
        debtor: `buyer/${account}`,
      })
      requests.push({ ...result, account })
    }
    await eventually(async () =>
      expect(await read(buyer, 'receivables/6')).toMatchObject({ number: 6 }),
    )
    const outcomes = await Promise.allSettled(
      requests.map((one) => write(buyer, 'confirmations', one)),
    )
    expect(outcomes.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
  },

  async declineOffer(): Promise<void> {
    const offer = (await write(bank, 'offers', { ...PRICE, amount: '1' })).result?.offer
    await expectList(bank, 'balances', [{ amount: '4999.00', locked: '1.00' }])
    await expect(write(bank, 'releases', { offer })).rejects.toThrow(
      'only its receiver can end the offer',
    )
    await expect(write(supplier, 'acceptances', PRICE)).rejects.toThrow('bank offers 1.00 cny')
    await write(supplier, 'releases', { offer })
    await expectList(bank, 'balances', [{ amount: '5000.00' }])
  },

  async sellReceivable(): Promise<void> {
    for (const _ of ['first', 'second']) await write(bank, 'offers', PRICE)
    await write(supplier, 'acceptances', PRICE)
    await expect(write(supplier, 'acceptances', PRICE)).rejects.toThrow('belongs to bank')
    await expectList(supplier, 'balances', [{ amount: '900.50' }])
    await eventually(async () => {
      expect(await kindsOfMessages(supplier)).toEqual(['offer', 'offer', 'offer', 'payment'])
      expect(await kindsOfMessages(buyer)).toEqual([
        'document',
        'document',
        'document',
        'document',
        'receivable',
      ])
    })
  },

  async retireAccount(): Promise<void> {
    const { result } = await write(bank, 'accounts', { name: 'old', asset: 'cny' })
    await outputOf(bank.machine, `account retire ${result?.address}`)
    await eventually(async () =>
      expect(await read(bank, 'balances')).toMatchObject({
        items: [{ account: 'main' }],
        gaps: [expect.stringContaining('the account old is retired')],
      }),
    )
    await expect(
      write(bank, 'payments', { to: 'bank/old', amount: '1', asset: 'cny' }),
    ).rejects.toThrow('bank/old is retired')
    expect((await read<Page<unknown>>(bank, 'offers')).gaps).toEqual([
      expect.stringContaining('old is retired'),
    ])
    const query = { contract: 'Receivables', function: 'claims', arguments: ['1'], account: 'old' }
    const { body } = await bank.ask<Problem>('erp', 'business/queries', query)
    expect(body.message).toContain('the account old is retired')
  },

  async replaceAccount(): Promise<void> {
    const addressOfSupplier = async () =>
      (await listOf<Party>(supplier, 'parties')).find(({ name }) => name === 'supplier')?.address
    const old = await addressOfSupplier()
    const next = (await newAccount(supplier.machine)).address0x
    await outputOf(supplier.machine, `account replace ${old} ${next}`)
    const { result } = (await upload('1,000 yuan', 'invoice')).body
    expect(result).toMatchObject({ document: (await read<Document>(supplier, 'documents/0')).id })
    await eventually(async () => expect(await addressOfSupplier()).toBe(next))
    const { status, body } = await upload('2,000 yuan', 'second-invoice')
    expect([status, body.message]).toEqual([200, undefined])
    expect(await chainOf(supplier).request('getTransactionByHash', body.transaction)).toMatchObject(
      { from: next },
    )
  },

  async loseRule(): Promise<void> {
    const { machine } = bank
    const recover = `recover ${machine.recoveryFile} ${PASSPHRASE}`
    await bank.must('business/approval-rule', { people: ['ann', 'bo'], limits: [] })
    await bank.close()
    for (const path of ['service', 'keys/service.secret'])
      rmSync(join(machine.folder, path), { recursive: true })
    expect(await errorOf(machine, 'pay supplier 1 cny')).toContain('service.secret is lost')
    await outputOf(machine, recover)
    const { code, printed } = await machine.run('pay supplier 1 cny')
    expect([code, printed.output]).toEqual([3, expect.stringContaining('awaits a second person')])
    writeFileSync(join(machine.folder, 'service/settings.json'), '{}')
    await outputOf(machine, recover)
    expect((await machine.run('pay supplier 2 cny')).code).toBe(3)
  },
}
