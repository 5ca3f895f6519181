// @module-tag long
/** Each of two relays writes only to its own chain. */
import { systemClock } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Contract } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { LIGHT_CLIENT_ABI, MESSENGER_ABI } from '../src/abi.ts'
import { NO_WAIT, type Side, TwoChains } from './partner-sides.ts'

const DAY_MS = 86_400_000
const chains = new TwoChains()
const points = { name: 'points', supply: 1000n }
let bank: Side
let shop: Side

beforeAll(async () => {
  await chains.start()
  ;[bank, shop] = await chains.exchangeLines()
  await Promise.all([bank.connect(), shop.connect()])
  await Promise.all([
    bank.token({ ...points, isIssuer: true }),
    shop.token({ ...points, isIssuer: false, dailyLimit: 100n }),
  ])
})
afterAll(() => chains.stop())

describe('two partners', { concurrent: false }, () => {
  it('deliver a transfer that has waited, and return one above the limit', async () => {
    await bank.send(25n, NO_WAIT)
    await Promise.all([bank.relayDuringTest(), shop.relayDuringTest()])
    expect(await bank.send(25n)).toEqual({
      isDelivered: true,
      isContinued: true,
      message: 'bank/0/0',
    })
    expect(await bank.send(25n)).toEqual({
      isDelivered: true,
      isContinued: false,
      message: 'bank/0/1',
    })
    await expect(bank.send(51n)).rejects.toMatchObject({ code: 'RELAY_TRANSFER_RETURNED' })
    await expect(shop.send(51n)).rejects.toThrow('you have only 50')
    expect([await bank.balance(), await shop.balance()]).toEqual([950n, 50n])
  })

  it('learn from the own chain that a transfer has arrived, while the partner is away', async () => {
    await Promise.all([bank.relayDuringTest(), shop.relayDuringTest()])
    await shop.send(3n, NO_WAIT)
    const setGroup = (group: number) =>
      shop.use((one) =>
        one.save({
          chains: one.state.chains.map((chain) => (chain.isReadOnly ? { ...chain, group } : chain)),
        }),
      )
    await setGroup(9)
    expect(await shop.send(3n)).toMatchObject({ isDelivered: true })
    await setGroup(1)
    expect([await bank.balance(), await shop.balance()]).toEqual([953n, 47n])
  })

  it('keep a quiet channel from expiring', async () => {
    const here = await shop.use((one) => one.here())
    const [address] = await new Contract(here.messenger, { ...here, abi: MESSENGER_ABI }).call(
      'channelOf',
      0,
    )
    const follower = new Contract(address, { ...here, abi: LIGHT_CLIENT_ABI })
    const newest = await (await bank.use((one) => one.here())).client.getBlockNumber()
    let minutes = 0
    await bank.relayDuringTest({ ...systemClock, nowMs: () => systemClock.nowMs() + 2 * DAY_MS })
    await shop.relayDuringTest({
      ...systemClock,
      nowMs: () => systemClock.nowMs() + 2 * DAY_MS + 60_000 * minutes++,
    })
    await until(
      'the light client has the newest block',
      async () => Number(await follower.read('height')) >= newest,
    )
  })
})
