// @module-tag system
/** The file of a partner is newer than its restored chain. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { balancesOf } from '../src/partners/index.ts'
import { NO_WAIT, type Side, TwoChains } from './partner-sides.ts'

const chains = new TwoChains()
let bank: Side
let shop: Side

const termsOf = (name: string, isIssuer: boolean) => ({ name, supply: 1000n, isIssuer })
const share = (name: string) =>
  Promise.all([bank.token(termsOf(name, true)), shop.token(termsOf(name, false))])
const balances = async () =>
  Object.fromEntries((await bank.use(balancesOf)).map(({ token, own }) => [token, own]))

/** Notes a step that no block has. Its contract has the address of the points. */
const noteLostStep = (step: string, token?: string) =>
  bank.use((partner) => {
    const { steps, tokens } = partner.state
    const points = tokens['points']!
    const done = { hash: `0x${'ab'.repeat(32)}`, block: 99, address: points.address!, result: 0 }
    return partner.save({
      steps: { ...steps, [step]: done },
      tokens: { ...tokens, ...(token && { [token]: points }) },
    })
  })

beforeAll(async () => {
  await chains.start()
  ;[bank, shop] = await chains.exchangeLines()
  await Promise.all([bank.connect(), shop.connect()])
  await share('points')
})
afterAll(() => chains.stop())

describe('a member whose chain has lost steps', { concurrent: false }, () => {
  it('does not take another contract for a lost token, and keeps a channel that works', async () => {
    await noteLostStep('token stamps', 'stamps')
    expect(await balances()).toStrictEqual({ points: 1000n, stamps: undefined })
    await expect(bank.send(1n, NO_WAIT, { token: 'stamps' })).rejects.toThrow('has lost this token')
    expect(await bank.repair(NO_WAIT)).toMatchObject({ keepsChannel: true })
    expect(await balances()).toStrictEqual({ points: 1000n })
  })

  it('is told of a lost transfer before the same command makes a new one', async () => {
    const { account } = await shop.use((one) => one.here())
    await noteLostStep(`transfer 5 points to 0x${account.address}`)
    await expect(bank.send(5n, NO_WAIT)).rejects.toThrow('has lost this transfer')
    expect(await bank.balance()).toBe(1000n)
    expect(await bank.send(5n, NO_WAIT)).toMatchObject({ isContinued: false })
  })

  it('cannot use a lost token or issue it again, and neither can its partner', async () => {
    const restore = await chains.backUpFirst()
    await share('miles')
    await restore()
    expect(await balances()).toStrictEqual({ points: 995n, miles: undefined })
    await expect(bank.token(termsOf('miles', true))).rejects.toThrow('has lost this token')
    await expect(shop.token(termsOf('miles', false))).rejects.toThrow('has lost the token miles')
    expect((await bank.repair(NO_WAIT)).findings.join()).toContain('miles, which is now forgotten')
    await expect(bank.token(termsOf('miles', true))).rejects.toThrow('your chain has lost')
  })
})
