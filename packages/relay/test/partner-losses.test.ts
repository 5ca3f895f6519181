// @module-tag system
/** The file of a partner is newer than its restored chain, and nothing has crossed the channel in the lost blocks. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { balancesOf } from '../src/partners/index.ts'
import { NO_WAIT, type Side, TwoChains } from './partner-sides.ts'

const chains = new TwoChains()
let bank: Side
let shop: Side

const termsOf = (name: string, isIssuer: boolean) => ({ name, supply: 1000n, isIssuer })
const share = (name: string) =>
  Promise.all([bank.token(termsOf(name, true)), shop.token(termsOf(name, false))])
const balances = async () => (await bank.use(balancesOf)).map(({ token, own }) => [token, own])

beforeAll(async () => {
  await chains.start()
  ;[bank, shop] = await chains.exchangeLines()
  await Promise.all([bank.connect(), shop.connect()])
  await share('points')
  const restore = await chains.backUpFirst()
  await share('miles')
  await bank.send(5n, NO_WAIT)
  await restore()
})
afterAll(() => chains.stop())

describe('a member whose chain has lost steps', { concurrent: false }, () => {
  it('sees a lost token as lost, also when another token follows it', async () => {
    await share('stamps')
    expect(await balances()).toEqual([
      ['points', 1000n],
      ['miles', undefined],
      ['stamps', 1000n],
    ])
  })

  it('and its partner neither call that token ready nor send it', async () => {
    await expect(bank.token(termsOf('miles', true))).rejects.toThrow('has lost this token')
    await expect(bank.send(1n, NO_WAIT, { token: 'miles' })).rejects.toThrow('has lost this token')
    await expect(shop.token(termsOf('miles', false))).rejects.toThrow('has lost the token miles')
    await expect(shop.send(1n, NO_WAIT, { token: 'miles' })).rejects.toThrow('no longer connected')
  })

  it('is told of a lost transfer before the same command makes a new one', async () => {
    await expect(bank.send(5n, NO_WAIT)).rejects.toThrow('has lost this transfer')
    expect(await bank.balance()).toBe(1000n)
    expect(await bank.send(5n, NO_WAIT)).toMatchObject({ isContinued: false })
  })

  it('forgets the token in a repair, keeps the channel, and cannot issue the token again', async () => {
    expect(await bank.repair(NO_WAIT)).toMatchObject({ keepsChannel: true })
    expect((await balances()).map(([token]) => token)).toEqual(['points', 'stamps'])
    await expect(bank.token(termsOf('miles', true))).rejects.toThrow('your chain has lost')
  })
})
