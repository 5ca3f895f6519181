// @module-tag system
/** Chains that are away, light clients that expire, and a node that lacks blocks. */
import { systemClock } from '@bcos-ts/common'
import { startChain } from '@bcos-ts/fixtures/relay/old-chains'
import { DAY_MS, operator } from '@bcos-ts/fixtures/relay/restricted-chains'
import { startRelay } from '@bcos-ts/fixtures/relay/running-relay'
import { plainHttp } from '@bcos-ts/fixtures/sdk/plain-http'
import { Client, NoConnectionError, type Transport } from '@bcos-ts/sdk/internal'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import { findProblemsAndPauses } from '../src/channel-problems.ts'
import { type ConnectedChain, messengerOf } from '../src/connect.ts'
import {
  ChannelControl,
  connectChains,
  describeChannels,
  findChannelProblems,
} from '../src/index.ts'
import { relay } from '../src/relay-round.ts'
import { findRoutes } from '../src/routes.ts'

const send = (end: ConnectedChain) => messengerOf(end).send('send', 0, operator.address, '0x', 0, 0)
const answeredAt = async (end: ConnectedChain) => (await new ChainPort(end).progress(0)).answered
const clientOf = (request: Transport['request']) =>
  new Client({ transport: { request, close: async () => {} } })

it('serves a pair beside chains that are away or hang, and warns before its channel expires', async () => {
  const ends = await connectChains(await startChain('bank'), await startChain('shop'))
  const failure = new NoConnectionError('port', 'it is stopped', { wasSent: false })
  const away = { ...ends[1], name: 'port', client: clientOf(() => Promise.reject(failure)) }
  let release = (): void => {}
  const hanging = new Promise<never>((_, reject) => (release = () => reject(failure)))
  const { metrics } = startRelay([
    away,
    { ...away, name: 'mill', client: clientOf(() => hanging) },
    ...ends,
  ])
  onTestFinished(release)
  await send(ends[0])
  await expect.poll(() => answeredAt(ends[0])).toBe(1)
  expect(metrics.snapshot()).toMatchObject({
    'relay_chain_up{chain="port"}': 0,
    'relay_chain_up{chain="bank"}': 1,
    'relay_channel_stopped{channel="bank/0"}': 0,
    'relay_client_expiring{channel="bank/0"}': 0,
  })
  expect((await describeChannels([away, ...ends])).join('\n')).toMatch(
    /^port cannot be read: .*RELAY_CHAIN_AWAY\nbank\/0: open[^]*shop\/0: open/,
  )

  const codesAfter = async (days: number) => {
    const clock = { nowMs: () => systemClock.nowMs() + days * DAY_MS }
    return (await findChannelProblems(ends, clock)).map(({ code }) => code)
  }
  expect(await codesAfter(14)).toEqual([])
  expect(await codesAfter(16)).toEqual(['RELAY_CLIENT_EXPIRES', 'RELAY_CLIENT_EXPIRES'])
})

it('an expired channel refuses to send, and says so while the other chain is away', async () => {
  const ends = await connectChains(await startChain('bank'), await startChain('shop'))
  const realNowMs = systemClock.nowMs.bind(systemClock)
  const clock = vi.spyOn(systemClock, 'nowMs').mockImplementation(() => realNowMs() + 31 * DAY_MS)
  onTestFinished(() => clock.mockRestore())
  await expect(send(ends[0])).rejects.toThrow(/LIGHT_EXPIRED/)
  expect((await describeChannels([ends[0]]))[0]).toBe('bank/0: expired')
  const { codes, metrics } = startRelay([ends[0]])
  await expect.poll(() => codes).toEqual(['RELAY_CLIENT_EXPIRED'])
  expect(metrics.snapshot()).toMatchObject({ 'relay_client_expiring{channel="bank/0"}': 1 })
})

it('raises no alert for an expired channel that is not among its own', async () => {
  const ends = await connectChains(await startChain('bank'), await startChain('shop'))
  const realNowMs = systemClock.nowMs.bind(systemClock)
  const clock = vi.spyOn(systemClock, 'nowMs').mockImplementation(() => realNowMs() + 31 * DAY_MS)
  onTestFinished(() => clock.mockRestore())
  const { codes, metrics } = startRelay([{ ...ends[0], channels: [1] }])
  await expect.poll(() => codes).toEqual(['RELAY_CLIENT_EXPIRED'])
  expect(Object.keys(metrics.snapshot()).join()).not.toContain('bank/0')
})

it('calls a channel stopped at both ends as soon as a chain has replaced its only sealer', async () => {
  const bank = await startChain('bank')
  const transport = plainHttp(bank.url)
  let isReplaced = false
  const client = clientOf((method, params) =>
    isReplaced && method === 'getSealerList'
      ? Promise.resolve(['ab'.repeat(64)])
      : transport.request(method, params),
  )
  const ends = await connectChains({ ...bank, client }, await startChain('shop'))
  isReplaced = true
  expect(await findChannelProblems(ends)).toMatchObject([
    { code: 'RELAY_CLIENT_STOPPED', details: { channel: 'shop/0' } },
  ])
  expect((await describeChannels(ends)).join('\n')).toMatch(/^bank\/0: stopped[^]*shop\/0: stopped/)
  const { codes, metrics } = startRelay(ends)
  await expect.poll(() => codes).toEqual(['RELAY_CLIENT_STOPPED', 'RELAY_CLIENT_STOPPED'])
  expect(metrics.snapshot()).toMatchObject({
    'relay_channel_stopped{channel="bank/0"}': 1,
    'relay_channel_stopped{channel="shop/0"}': 1,
  })
  await expect(new ChannelControl(ends[1], 0).deployClient(ends[0])).rejects.toThrow(
    'refuse the next one',
  )
})

it('shows at one end what guardians have done with the other one', async () => {
  const ends = await connectChains(await startChain('bank'), await startChain('shop'))
  const control = new ChannelControl(ends[1], 0)
  await control.pause()
  expect((await describeChannels(ends))[0]).toBe('bank/0: paused')
  expect(await findChannelProblems(ends)).toEqual([])
  expect(await findProblemsAndPauses(ends, systemClock)).toMatchObject([
    { code: 'RELAY_END_PAUSED' },
  ])
  await control.close()
  expect((await describeChannels(ends))[0]).toBe('bank/0: stopped')
  expect(await findChannelProblems(ends)).toMatchObject([{ code: 'RELAY_END_ALONE' }])
})

it('carries nothing in either direction while one node lacks a verified block', async () => {
  const bank = await startChain('bank')
  const transport = plainHttp(bank.url)
  let isBehind = false
  const client = clientOf((method, params) =>
    isBehind && method === 'getBlockNumber'
      ? Promise.resolve('0x1')
      : transport.request(method, params),
  )
  const ends = await connectChains({ ...bank, client }, await startChain('shop'))
  const routes = await findRoutes(ends.map((end) => new ChainPort(end)))
  for (const end of ends) await send(end)
  isBehind = true
  for (const route of routes) {
    await expect(relay(route)).rejects.toMatchObject({ code: 'RELAY_CONTRADICTION' })
  }
  isBehind = false
  for (const route of routes) expect(await relay(route)).toMatchObject({ messages: 1 })
})
