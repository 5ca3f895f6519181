// @module-tag long
/** Two partners after a restore of one chain. Neither can write to the other chain. */
import { systemClock } from '@bcos-ts/common'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { messengerOf } from '../src/connect.ts'
import { burnSurplus, suppliesOf } from '../src/partners/index.ts'
import { relayChainsIn } from '../src/settings/index.ts'
import { NO_WAIT, type Side, TwoChains } from './partner-sides.ts'

const DAY_MS = 86_400_000
const chains = new TwoChains()
const points = { name: 'points', supply: 1000n }
const realNowMs = systemClock.nowMs.bind(systemClock)
let bank: Side
let shop: Side
let restore: () => Promise<void>
let days = 0

const relayDuringTest = () => Promise.all([bank.relayDuringTest(), shop.relayDuringTest()])
const balances = () => Promise.all([bank.balance(), shop.balance()])
const burn = (amount: bigint) => bank.use((one) => burnSurplus(one, { token: 'points', amount }))

beforeAll(async () => {
  await chains.start()
  ;[bank, shop] = await chains.exchangeLines()
  await Promise.all([bank.connect(), shop.connect()])
  await Promise.all([
    bank.token({ ...points, isIssuer: true }),
    shop.token({ ...points, isIssuer: false }),
  ])
})
afterAll(async () => {
  vi.restoreAllMocks()
  await chains.stop()
})

function passDay(): void {
  days += 1
  vi.spyOn(systemClock, 'nowMs').mockImplementation(() => realNowMs() + days * DAY_MS)
}

describe('two partners', { concurrent: false }, () => {
  it('cannot repair a channel that works', async () => {
    await relayDuringTest()
    await bank.send(100n)
    await expect(bank.repair()).rejects.toThrow('neither stopped nor expired')
    restore = await chains.backUpFirst()
    await bank.send(25n)
    await shop.send(10n)
  })

  it('lose no further token after a restore, and are not told that a lost transfer has arrived', async () => {
    await bank.send(3n, NO_WAIT)
    await shop.send(7n, NO_WAIT)
    await restore()
    for (const [side, amount] of [
      [bank, 1n],
      [shop, 1n],
      [bank, 3n],
    ] as const)
      await expect(side.send(amount)).rejects.toThrow(/contradict.*relay repair/)
    expect(await balances()).toEqual([900n, 108n])
  })

  it('close the channel, whatever other accounts have sent on it', async () => {
    const here = await shop.use((one) => one.here())
    await messengerOf(here).send('send', 0, here.account.address, '0x', 0, 0)
    expect((await bank.repair(NO_WAIT)).waitsFor).toContain('has not begun')
    expect((await shop.repair(NO_WAIT)).waitsFor).toContain('bank has begun')
    const [, { waitsFor }] = await Promise.all([bank.repair(), shop.repair()])
    expect(waitsFor).toContain('Go on after')
  })

  it('return what has not arrived after a day, and what was lost after another one', async () => {
    passDay()
    expect((await shop.repair()).waitsFor).toContain('Lost transfers return')
    expect((await shop.repair()).waitsFor).toContain('Lost transfers return')
    expect((await bank.repair()).waitsFor).toContain('shop has transfers left')
    expect(await balances()).toEqual([900n, 115n])
    passDay()
    const [ofShop, ofBank] = [await shop.repair(), await bank.repair()]
    expect([ofShop.waitsFor, ofBank.waitsFor]).toEqual([undefined, undefined])
    expect(ofShop.findings.at(-1)).toMatch(/transfer of 7 points .* has returned/)
    expect(ofBank.findings.join()).toMatch(
      /that bank has lost: 25 .*does not have the transfer of 3/,
    )
    expect(await balances()).toEqual([900n, 125n])
  })

  it('destroy no more than the surplus, and send again', async () => {
    await expect(burn(26n)).rejects.toThrow('the surplus is only 25')
    await burn(25n)
    await expect(burn(25n)).rejects.toThrow('the surplus is only 0')
    await relayDuringTest()
    expect(await bank.send(3n)).toEqual({
      isDelivered: true,
      isContinued: false,
      message: 'bank/1/0',
    })
    await shop.send(8n)
    expect(await balances()).toEqual([880n, 120n])
    expect(await shop.use(suppliesOf)).toMatchObject({
      supplies: [{ total: 1000n, issued: 1000n }],
    })
    const watched = await bank.use((one) => relayChainsIn(one.file))
    expect(watched.map(({ channels }) => channels)).toEqual([[1], [1]])
  })
})
