/** An operation takes effect once for its key, whatever is lost. */
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, HoldingLink, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { decodeTransaction } from '@bcos-ts/protocol'
import { generateAccount } from '@bcos-ts/sdk'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { restoreJournal, type ServiceClient } from '../src/internal.ts'

let members: Members
let bank: ServiceClient
let link: HoldingLink
let receiver: ServiceClient
let paid = { usd: 0, cny: 0 }

const fileOf = (path: string): string => join(members.initOf('bank').folder, path)

async function restart(change: () => void = () => {}): Promise<void> {
  await bank?.gateway.close()
  change()
  link = new HoldingLink(members.nodeUrl)
  bank = members.open('bank', { parts: { transport: link, time: quickTime } })
}

const loseJournal = (): Promise<void> =>
  restart(() => rmSync(fileOf('service/local'), { recursive: true }))
const payment = (amount: number, asset = 'usd') => ({ to: 'shop', amount: String(amount), asset })

/** Leaves a payment signed and durable, with its bytes in the hands of a leader. */
async function hold(amount: number, key: string, asset = 'usd'): Promise<string> {
  const [held, count] = [link.held, link.held.length]
  link.isHolding = true
  const operation = await bank.call('pay', { group, ...payment(amount, asset), wait: 0 }, { key })
  expect(operation.outcome).toBe('unknown')
  await until('the service has sent it', () => held.length > count)
  return held[count]!
}

/** Sends bytes that a leader has kept. The node refuses those whose nonce is used. */
const propose = (raw: string): Promise<unknown> =>
  members.client
    .transactRaw(raw)
    .catch((error: unknown) => expect(isBcosError(error, 'SDK_TRANSACTION_REFUSED')).toBe(true))

async function takeNonceOf(raw: string): Promise<void> {
  const suite = await members.client.suite()
  const { nonce, gas, gasPrice, blockLimit, value, chainId, groupId, to, data, extraData } =
    decodeTransaction(fromHex(raw), suite)
  // The leader copies the mark too.
  const copy = generateAccount(suite).sign({
    nonce,
    gas,
    gasPrice,
    blockLimit,
    value,
    chainId,
    groupId,
    to,
    data,
    extraData,
  })
  await members.client.transactRaw(copy.raw)
}

beforeAll(async () => {
  members = await startMembers(['bank', 'shop'])
  receiver = members.open('shop')
  await restart()
  await write(bank, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
  await write(bank, 'createAsset', { name: 'cny', decimals: 0 })
  for (const asset of ['usd', 'cny']) await write(bank, 'issue', { asset, amount: '1000' })
  await write(receiver, 'openAccount', { name: 'main', asset: 'cny' })
  // The hidden money is collected with this.
  await write(bank, 'pay', payment(1, 'cny'))
  paid = { usd: 0, cny: 1 }
})
beforeEach(() => restart())
afterEach(async () => {
  for (const [asset, amount] of Object.entries(paid))
    await expectBalance(receiver, asset, String(amount))
})
afterAll(() => members.stop())

describe('an idempotency key', () => {
  it('pays once for requests at the same time, and refuses other content', async () => {
    const all = await Promise.all(
      Array.from({ length: 5 }, () => write(bank, 'pay', payment(3), 'a')),
    )
    paid.usd += 3
    expect(new Set(all.map(({ transaction }) => transaction)).size).toBe(1)
    expect(await write(bank, 'pay', { ...payment(3), amount: '03.00' }, 'a')).toEqual(all[0])
    await expect(write(bank, 'pay', payment(30), 'a')).rejects.toMatchObject({
      code: 'SERVICE_KEY_REUSED',
      message: expect.stringContaining('Pay 3 usd to shop'),
    })
  })

  it('is the same with the quotes of the header and without them', async () => {
    const { id } = await write(bank, 'pay', payment(4), String.raw`"order\"17"`)
    paid.usd += 4
    await loseJournal()
    const key = 'order"17'
    expect((await bank.call('listOperations', { group, key })).items).toMatchObject([{ id }])
    const batch = (...keys: string[]) =>
      bank.call('payMany', {
        group,
        payments: keys.map((one) => Object.assign(payment(4), { key: one })),
      })
    expect((await batch(key)).operations).toMatchObject([{ id }])
    await expect(batch('x', '"x"')).rejects.toThrow('the same key')
  })

  it('counts in both spellings if 0.2.0 has stored it with its quotes', async () => {
    // 0.2.0 derived the id from the key with its quotes. Today, a key with two pairs of quotes has that id.
    const { id } = await write(bank, 'pay', payment(4), JSON.stringify('"old"'))
    paid.usd += 4
    await loseJournal()
    for (const key of ['old', '"old"'])
      expect((await write(bank, 'pay', payment(4), key)).id).toBe(id)
  })

  it('continues after a restart without a request', async () => {
    await hold(5, 'b')
    await restart()
    paid.usd += 5
    await bank.call('getMember', {})
    await expect
      .poll(
        async () => (await receiver.call('listBalances', { group, asset: 'usd' })).items[0]?.amount,
      )
      .toBe(String(paid.usd))
  })

  it.each(['usd', 'cny'] as const)(
    'gets its operation in %s back from the chain when the journal is lost',
    async (asset) => {
      const request = { ...payment(7, asset), reference: '订单 7' }
      const first = await write(bank, 'pay', request, `c-${asset}`)
      paid[asset] += 7
      await loseJournal()
      await expect(write(bank, 'pay', payment(8, asset), `c-${asset}`)).rejects.toMatchObject({
        code: 'SERVICE_KEY_REUSED',
      })
      expect(await write(bank, 'pay', request, `c-${asset}`)).toEqual(first)
      expect((await bank.call('listOperations', { group, limit: 1 })).items).toEqual([first])
    },
  )

  it('pays once after a restore from an older copy', async () => {
    await restart(() => cpSync(fileOf('service'), fileOf('../copy'), { recursive: true }))
    await write(bank, 'pay', payment(9), 'd')
    await restart(() => {
      rmSync(fileOf('service'), { recursive: true })
      cpSync(fileOf('../copy'), fileOf('service'), { recursive: true })
    })
    await write(bank, 'pay', payment(9), 'd')
    paid.usd += 9
  })

  it.each(['usd', 'cny'] as const)(
    'pays once in %s when a leader proposes the bytes from before the loss later',
    async (asset) => {
      const raw = await hold(11, `e-${asset}`, asset)
      await loseJournal()
      await write(bank, 'pay', payment(11, asset), `e-${asset}`)
      await propose(raw)
      paid[asset] += 11
    },
  )

  it('takes the outcome of those bytes when they come first, also for other content', async () => {
    const raw = await hold(13, 'f')
    await loseJournal()
    await hold(14, 'f')
    const waiting = write(bank, 'pay', payment(14), 'f').catch((error: unknown) => error)
    await propose(raw)
    link.isHolding = false
    paid.usd += 13
    expect(await waiting).toMatchObject({ code: 'SERVICE_KEY_REUSED' })
    expect(await write(bank, 'pay', payment(13), 'f')).toMatchObject({ state: 'succeeded' })
  })

  it('signs again when a leader takes its nonce, and finds that nonce again after a loss', async () => {
    await takeNonceOf(await hold(15, 'g'))
    const { held } = link
    const request = link.request.bind(link)
    // The node answers the first bytes, and keeps the second ones.
    link.request = (method, params) =>
      params[1] === held[0]
        ? members.client.transport.request(method, params)
        : request(method, params)
    await until('the service has signed again', () => held.length === 2)
    await loseJournal()
    await write(bank, 'pay', payment(15), 'g')
    await propose(held[1]!)
    paid.usd += 15
  })

  it.each(['listOperations', 'listMessages', 'pay'] as const)(
    'cancels a retry from before the loss, before %s reports the earlier failure',
    async (route) => {
      const [key, account] = [`retried-${route}`, route.toLowerCase()]
      const request = { ...payment(2), account }
      await write(bank, 'openAccount', { name: account })
      await expect(write(bank, 'pay', request, key)).rejects.toThrow('only 0 usd')
      await write(bank, 'issue', { asset: 'usd', amount: '5', to: `bank/${account}` })
      const { held } = Object.assign(link, { isHolding: true })
      await bank.call('pay', { group, ...request, retry: true, wait: 0 }, { key })
      await until('the service has sent the retry', () => held.length > 0)
      await loseJournal()
      const told = {
        listOperations: async () => (await bank.call('listOperations', { group })).items,
        listMessages: async () =>
          (await bank.call('listMessages', { group })).items.flatMap((one) => one.operation ?? []),
        pay: () =>
          write(bank, 'pay', request, key).then(
            () => [],
            () => [{ key, outcome: 'never' }],
          ),
      }
      await until('the ending is reported', async () =>
        (await told[route]()).some((one) => one.key === key && one.outcome !== 'unknown'),
      )
      await propose(held[0]!)
      await expectBalance(receiver, 'usd', String(paid.usd))
    },
  )

  it('keeps the outcome "never" until a retry', async () => {
    const request = { ...payment(1), account: 'empty' }
    await write(bank, 'openAccount', { name: 'empty' })
    const refused = { code: 'SERVICE_REFUSED', message: 'the account has only 0 usd' }
    await expect(write(bank, 'pay', request, 'h')).rejects.toMatchObject(refused)
    await write(bank, 'issue', { asset: 'usd', amount: '5', to: 'bank/empty' })
    await expect(write(bank, 'pay', request, 'h')).rejects.toMatchObject(refused)
    for (const lose of [restart, restart, loseJournal]) {
      await lose()
      expect(await write(bank, 'pay', { ...request, retry: true }, 'h')).toMatchObject({
        state: 'succeeded',
      })
    }
    paid.usd += 1
  })
})

describe('a chain of hidden payments', () => {
  const payAll = (name: string, amounts: readonly number[], retry = false) =>
    Promise.allSettled(
      amounts.map((amount) =>
        write(bank, 'pay', { ...payment(amount, 'cny'), retry }, `${name}-${amount}`),
      ),
    )

  it.each([
    ['restart', restart, false],
    ['lost journal', loseJournal, true],
  ] as const)(
    'pays each key once after a %s, when a leader has kept its links',
    async (name, lose, retry) => {
      const [amounts, key] = [[1, 2, 4, 8], name.replace(' ', '-')]
      const first = await hold(16, key, 'cny')
      for (const amount of amounts)
        await bank.call(
          'pay',
          { group, ...payment(amount, 'cny'), wait: 0 },
          { key: `${key}-${amount}` },
        )
      await propose(first)
      const { held } = link
      await until('the service has sent all links', () => held.length === 5)
      await propose(held[3]!)
      await propose(held[1]!)
      await lose()
      await payAll(key, amounts, retry)
      for (const raw of held) await propose(raw)
      paid.cny += 31
    },
  )

  it('goes on after a payment that the balance does not cover', async () => {
    const outcomes = await payAll('short', [1, 2, 3, 5000, 4, 5])
    expect(outcomes[3]).toMatchObject({ reason: { message: expect.stringContaining('has only') } })
    paid.cny += 15
  })
})

describe('a journal from a backup', () => {
  /** Resolves with a function that loses the journal, and restores this backup. */
  async function backUp(): Promise<(height?: number) => Promise<number>> {
    const [from, to] = [fileOf('../backup'), fileOf('service/local/journal')]
    await until('the index has all blocks', async () => {
      const { indexedBlock, latestBlock } = await members.client.index.status()
      return indexedBlock === latestBlock
    })
    await bank.call('listMessages', { group })
    rmSync(from, { recursive: true, force: true })
    await restart(() => cpSync(to, from, { recursive: true }))
    return async (height = Infinity) => {
      await loseJournal()
      return restoreJournal({ from, to, heights: new Map([[1, height]]), onCount: () => {} })
    }
  }

  it('knows earlier keys without the chain, and finds the later ones there', async () => {
    const earlier = await write(bank, 'pay', payment(1), 'earlier')
    const restore = await backUp()
    const later = await write(bank, 'pay', payment(2), 'later')
    paid.usd += 3
    expect(await restore(earlier.block! - 1)).toBe(0)
    await restore()
    const requests = vi.spyOn(link, 'request')
    expect(await write(bank, 'pay', payment(2), 'later')).toEqual(later)
    expect(await write(bank, 'pay', payment(1), 'earlier')).toEqual(earlier)
    expect(JSON.stringify(requests.mock.calls)).not.toContain(earlier.transaction)
  })

  it('does not continue an open retry, but knows its nonce, also after a second restore', async () => {
    const request = { ...payment(2), account: 'restored' }
    await loseJournal()
    await write(bank, 'openAccount', { name: 'restored' })
    await expect(write(bank, 'pay', request, 'open')).rejects.toThrow('only 0 usd')
    await write(bank, 'issue', { asset: 'usd', amount: '5', to: 'bank/restored' })
    const { held } = Object.assign(link, { isHolding: true })
    await bank.call('pay', { group, ...request, retry: true, wait: 0 }, { key: 'open' })
    await until('the service has sent the retry', () => held.length > 0)
    const restore = await backUp()
    await restore()
    rmSync(fileOf('../backup'), { recursive: true })
    cpSync(fileOf('service/local/journal'), fileOf('../backup'), { recursive: true })
    await restore()
    await expect(write(bank, 'pay', request, 'open')).rejects.toThrow(
      'before the journal was restored',
    )
    await write(bank, 'pay', { ...request, retry: true }, 'open')
    await propose(held[0]!)
    paid.usd += 2
  })
})

describe('the mark of a transaction', () => {
  it('shows neither the request nor the length of a hidden amount', async () => {
    const marks: string[] = []
    for (const amount of [1, 100]) {
      const { transaction = '' } = await write(
        bank,
        'pay',
        { ...payment(amount, 'cny'), reference: 'batteries' },
        `i${String(amount).padStart(3, '0')}`,
      )
      marks.push(toHex((await members.client.getTransactionByHash(transaction))!.extraData))
      paid.cny += amount
    }
    expect(marks[0]).toHaveLength(marks[1]!.length)
    expect(marks.join()).not.toContain(toHex(utf8('batteries')))
  })
})

describe('a service that could pay twice', () => {
  it.each([
    ['keys/service.secret', /is not the secret that made transaction/],
    ['service/settings.json', /settings\.json cannot be read/],
  ])('refuses without %s', async (path, message) => {
    const content = readFileSync(fileOf(path))
    await restart(() =>
      [path, 'service/local'].forEach((one) => rmSync(fileOf(one), { recursive: true })),
    )
    await expect(write(bank, 'pay', payment(3), 'a')).rejects.toMatchObject({
      code: 'SERVICE_DAMAGED',
      message: expect.stringMatching(message),
    })
    await restart(() => writeFileSync(fileOf(path), content))
    expect(await write(bank, 'pay', payment(3), 'a')).toMatchObject({ state: 'succeeded' })
  })
})

it.each(['middle', 'last'])(
  'refuses to pay with a changed bit in the %s record of its journal, and pays once after the way on that it names',
  async (record) => {
    const [key, journal] = [`damaged-${record}`, fileOf('service/local/journal')]
    await restart()
    const { transaction } = await write(bank, 'pay', payment(3), key)
    paid.usd += 3
    await restart(() => {
      const log = `${journal}/${readdirSync(journal).find((name) => name.endsWith('.log'))}`
      const bytes = readFileSync(log)
      bytes[record === 'last' ? bytes.length - 1 : bytes.length >> 1]! ^= 1
      writeFileSync(log, bytes)
    })
    await expect(write(bank, 'pay', payment(3), key)).rejects.toMatchObject({
      code: 'SERVICE_DAMAGED',
      message: expect.stringContaining('move that whole folder away'),
    })
    await restart(() => renameSync(journal, `${journal}.${record}`))
    expect(transaction).toBeDefined()
    expect(await write(bank, 'pay', payment(3), key)).toMatchObject({
      state: 'succeeded',
      transaction,
    })
  },
)

it('refuses to pay with a secret that has one other digit', async () => {
  const file = fileOf('keys/service.secret')
  const secret = readFileSync(file, 'utf8')
  await restart(() => writeFileSync(file, (secret.startsWith('0') ? '1' : '0') + secret.slice(1)))
  await expect(write(bank, 'pay', payment(3), 'a')).rejects.toMatchObject({
    code: 'SERVICE_DAMAGED',
  })
  await restart(() => writeFileSync(file, secret))
})

describe('a second process', () => {
  it('uses the running service, and takes over when that ends', async () => {
    await bank.call('getMember', {})
    const second = members.open('bank')
    const first = await write(second, 'pay', payment(2), 'j')
    paid.usd += 2
    await bank.gateway.close()
    expect(await write(second, 'pay', payment(2), 'j')).toEqual(first)
    await second.gateway.close()
  })
})
