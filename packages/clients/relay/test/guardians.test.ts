// @module-tag long
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import {
  relayAs,
  DAY_MS,
  FUNDS,
  inMs,
  MINUTE_MS,
  Mode,
  numberOf,
  operator,
  relayer,
  type RestrictedChains,
  sendTo,
  type Side,
  startRestrictedChains,
  stranger,
  user,
  routeOf,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import { refresh } from '../src/follow.ts'
import { ChannelControl, connectChains, describeChannels, explainMessage } from '../src/index.ts'

let setting: RestrictedChains
let a: Side
let b: Side
beforeAll(async () => {
  setting = await startRestrictedChains()
  ;[a, b] = setting.sides
})
afterAll(() => setting.stop())

const drain = () => relayAll([a.chain, b.chain])
const transfer = async (amount: number): Promise<number> =>
  Number((await a.token.send('transferAcross', user.address, amount, 0)).values[0])
const balances = () =>
  Promise.all([a, b].map(({ token }) => numberOf(token, 'balanceOf', user.address)))
const why = async (sequence: number): Promise<string> =>
  (await explainMessage([a.chain, b.chain], { chain: 'a', channel: 0, sequence })).join(' ')

it('one guardian pauses a channel, and only a majority resumes it', async () => {
  const [second, third] = [1, 2].map(() => generateAccount(user.suite))
  const controlOf = (account = stranger) => new ChannelControl({ ...b.chain, account }, 0)
  await expect(controlOf().pause()).rejects.toThrow(/NOT_GUARDIAN/)
  await expect(controlOf(relayer).setLimit(0, 1)).rejects.toThrow(/NOT_GUARDIAN/)
  await b.control.setGuardians([operator.address, second!.address, third!.address])
  const sequence = await transfer(10)
  await controlOf(third).pause()
  expect(await drain()).toEqual(['MESSENGER_PAUSED'])
  expect(await why(sequence)).toMatch(/b\/0 is paused/)
  await expect(b.token.send('transferAcross', user.address, 1, 0)).rejects.toThrow(/PAUSED/)
  expect([await b.control.resume(), await b.control.resume()]).toEqual([false, false])
  expect(await controlOf(third).setLimit(0, 1)).toBe(false)
  expect(await controlOf(second).resume()).toBe(true)
  expect(await drain()).toEqual([])
  expect(await balances()).toEqual([FUNDS - 10, FUNDS + 10])
  await b.control.setGuardians([operator.address])
  expect(await controlOf(second).setGuardians([`0x${operator.address.toUpperCase()}`])).toBe(true)
})

it('messages above the limit of a channel wait, and amounts above that of a token return', async () => {
  await b.control.setLimit(2, 10 * MINUTE_MS)
  await b.token.as(operator).send('setLimit', 100, DAY_MS)
  await expect(b.token.send('setLimit', 0, 0)).rejects.toThrow(/only the creator/)
  for (const amount of [60, 50, 30]) await transfer(amount)
  const last = await transfer(10)
  expect(await drain()).toContain('MESSENGER_LIMIT')
  expect(await balances()).toEqual([FUNDS - 110, FUNDS + 100])
  expect(await why(last)).toMatch(/reached its limit/)
  setting.wait(10 * MINUTE_MS)
  expect(await drain()).toEqual([])
  expect(await balances()).toEqual([FUNDS - 110, FUNDS + 110])
  await b.control.setLimit(0, 0)
  await b.token.as(operator).send('setLimit', 0, 0)
})

it('a light client expires unless a relay refreshes it, and guardians replace it after a day', async () => {
  const [there, back] = [await routeOf(a, b), await routeOf(b, a)]
  setting.wait(20 * DAY_MS)
  await expect(refresh(await routeOf(b, a, operator), inMs(0))).rejects.toMatchObject({
    code: 'RELAY_ACCOUNT_HAS_RIGHTS',
  })
  expect(await refresh(back, inMs(0))).toEqual([])
  const blocks = await b.chain.client.getBlockNumber()
  await refresh(back, inMs(0))
  expect(await b.chain.client.getBlockNumber()).toBe(blocks)
  setting.wait(20 * DAY_MS)
  await transfer(5)
  expect((await relayAs(relayer, a, b)).refusals).toContain('LIGHT_EXPIRED')

  await expect(b.control.replaceClient(b.token.address, a.chain)).rejects.toMatchObject({
    code: 'RELAY_NOT_REPAIRABLE',
  })
  const client = await b.control.deployClient(a.chain, { trustLevel: 'quorum', trustDays: 7 })
  expect(client).not.toBe(there.client)
  await b.control.replaceClient(client, a.chain)
  await expect(b.control.resume()).rejects.toThrow(/MESSENGER_WAITS/)
  expect((await describeChannels([a.chain, b.chain])).join('\n')).toMatch(
    new RegExp(`b/0: paused\n.*\n.*0x${client} follows a.*\n.*level quorum`),
  )
  setting.wait(DAY_MS)
  await b.control.resume()
  expect(await drain()).toEqual([])
  expect(await balances()).toEqual([FUNDS - 115, FUNDS + 115])
})

it('the proofs of a replaced light client no longer count', async () => {
  await b.control.setLimit(0, DAY_MS)
  await sendTo(a, b, Mode.works)
  await relayAs(relayer, a, b)
  expect(await numberOf(b.messenger, 'provenNext', 0, false, 1)).toBe(1)
  await b.control.replaceClient(await b.control.deployClient(a.chain), a.chain)
  expect(await numberOf(b.messenger, 'provenNext', 0, false, 1)).toBe(0)
})

it('a day after a channel was closed, a payment returns once and the token uses the successor', async () => {
  const sequence = await transfer(500)
  await expect(a.control.decideAnswer(sequence, false)).rejects.toThrow(/NOT_CLOSED/)
  const [here, there] = await connectChains(a.chain, b.chain)
  await b.control.close(there.channel)
  await a.control.close(here.channel)
  await expect(a.control.resume()).rejects.toThrow(/NOT_PAUSED/)
  await expect(a.control.decideAnswer(sequence, false)).rejects.toThrow(/MESSENGER_WAITS/)
  await expect(a.token.send('useSuccessor')).rejects.toThrow(/MESSENGER_WAITS/)
  setting.wait(DAY_MS)
  for (const { token } of [a, b]) await token.send('useSuccessor')
  await expect(a.control.decideAnswer(0, false)).rejects.toThrow(/MESSENGER_ANSWERED/)
  await a.control.decideAnswer(sequence, false)
  await new ChannelControl(a.chain, 0).settle(sequence)
  await expect(a.control.decideAnswer(sequence, false)).rejects.toThrow(/MESSENGER_ANSWERED/)
  expect(await balances()).toEqual([FUNDS - 115, FUNDS + 115])

  await transfer(1)
  await relayAs(relayer, { ...a, chain: here }, { ...b, chain: there })
  expect(await balances()).toEqual([FUNDS - 116, FUNDS + 116])
  expect(await new ChainPort(b.chain).stateOf(0)).toMatchObject({ phase: 'closed' })
})
