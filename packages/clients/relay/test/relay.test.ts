// @module-tag system
import { readdir } from 'node:fs/promises'
import {
  numbersOf,
  sendMessages,
  startTwoChains,
  type TwoChains,
} from '@bcos-ts/fixtures/relay/message-run'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { type AbiValue, signatureOf } from '@bcos-ts/protocol/abi'
import { REMOTE_ACCOUNT_ABI } from '@bcos-ts/sdk/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CONTROL_ABI, COURIER_ABI, LIGHT_CLIENT_ABI, MESSENGER_ABI, TRUST_ABI } from '../src/abi.ts'
import { hashesOf } from '../src/backlog.ts'
import { ChainPort } from '../src/chain-port.ts'
import { compiledContract, contractSources, explainMessage, Relay } from '../src/index.ts'
import { relay } from '../src/relay-round.ts'
import { findRoutes } from '../src/routes.ts'

describe('messages between two chains', () => {
  let setting: TwoChains
  beforeAll(async () => {
    setting = await startTwoChains()
  })
  afterAll(() => setting.stop())

  it('are explained at every stage', async () => {
    const { chains } = setting
    const [one] = chains
    const explain = (sequence: number) =>
      explainMessage(chains, { chain: 'one', channel: one.channel, sequence })
    expect((await explain(0)).join(' ')).toMatch(/was not sent/)
    await one.recorder.send('send', 10)
    expect((await explain(9)).join(' ')).toMatch(/9 messages before it.*the other chain refuses it/)
    const end = new AbortController()
    const running = new Relay({ chains, pollMs: 20 }).run(end.signal)
    await expect.poll(async () => (await numbersOf(one))['answered'], { timeout: 150_000 }).toBe(10)
    end.abort()
    await running
    expect((await explain(0)).join(' ')).toMatch(/has handled it.*The answer has returned/)
    expect((await explain(9)).join(' ')).toMatch(/deadline had passed.*The answer has returned/)
    const elsewhere = await explainMessage(chains, { chain: 'one', channel: 7, sequence: 0 })
    expect(elsewhere).toEqual([expect.stringMatching(/no channel 7/)])
  })

  it('arrive after a long pause', async () => {
    const [one, other] = setting.chains
    const port = new ChainPort(one)
    for (let blocks = 0; blocks < 320; blocks++) await port.makeBlock()
    await one.recorder.send('send', 10)
    expect(await relayAll(setting.chains)).toEqual([])
    expect(await numbersOf(other)).toMatchObject({ received: 18, disorder: 0 })
  })

  it('arrive exactly once and in order while relays are killed', async () => {
    await sendMessages(setting, { count: 100, kills: 2 })
    const [one, other] = await Promise.all(setting.chains.map(numbersOf))
    expect(one).toEqual({ sent: 120, received: 90, answered: 120, refunded: 12, disorder: 0 })
    expect(other).toEqual({ sent: 100, received: 108, answered: 100, refunded: 10, disorder: 0 })
  })

  it('arrive from a long backlog whose receipts are too long', async () => {
    const [one, other] = setting.chains
    const target = new ChainPort(other)
    Object.assign(target.limits, { backlog: 2, part: 2, receiptBytes: 1500 })
    const route = (await findRoutes([new ChainPort(one), target])).at(-1)!
    await one.recorder.send('send', 5)
    for (const messages of [2, 2, 1])
      expect(await relay(route)).toMatchObject({ messages, refusals: [] })
  })

  it('cannot be forged with an earlier head', async () => {
    const [one, other] = setting.chains
    const [source, target] = [new ChainPort(one), new ChainPort(other)]
    Object.assign(target.limits, { part: 1 })
    await one.recorder.send('send', 2)
    await relay((await findRoutes([source, target])).at(-1)!)
    const { received: first } = await target.progress(0)
    const [head] = await target.messenger.call('inboxHead', 0, false)
    const hashes = hashesOf(await source.contents(0, { isAnswers: false, first, count: 1 }))
    const refusalOf = (...args: readonly AbiValue[]) =>
      target.refusalOf(target.messengerCall('proveEarlier', 0, ...args))
    expect(await refusalOf(false, first, head, hashes)).toBeUndefined()
    for (const forged of [
      [true, first, head, hashes],
      [false, first + 1, head, hashes],
      [false, first, hashes, hashes],
      [false, first, head, head],
      [false, first + 5, new Uint8Array(32), '0x'],
    ])
      expect(await refusalOf(...forged)).toBe('MESSENGER_NOT_PROVEN')
  })

  it('arrive after somebody has opened a channel without a light client', async () => {
    const [one, other] = setting.chains
    for (const [here, there] of [
      [one, other],
      [other, one],
    ] as const) {
      const { messenger } = new ChainPort(here)
      await messenger.send('open', here.courier, there.messenger)
      await messenger.send('connect', 1, 1)
    }
    expect(await relayAll(setting.chains)).toEqual([])
  })

  it('are explained when their deadline is no date', async () => {
    const [one, other] = setting.chains
    const { messenger } = new ChainPort(one)
    const { values } = await messenger.send('send', 0, other.courier, '0x', 2n ** 256n - 1n, 0)
    const name = { chain: 'one', channel: 0, sequence: Number(values[0]) }
    expect((await explainMessage(setting.chains, name)).join(' ')).toMatch(/relay start/)
  })
})

describe('the contracts', () => {
  it.each([
    ['Messenger', MESSENGER_ABI],
    ['LightClient', LIGHT_CLIENT_ABI],
    ['Messenger', CONTROL_ABI],
    ['LightClient', TRUST_ABI],
    ['Courier', COURIER_ABI],
    ['RemoteAccount', REMOTE_ACCOUNT_ABI],
  ])('%s has the functions that relays and clients call', async (name, abi) => {
    const compiled = await compiledContract(name)
    const known = compiled.abi.flatMap((item) =>
      item.type === 'constructor' ? [] : signatureOf(item),
    )
    expect(known).toEqual(expect.arrayContaining(abi.map(signatureOf)))
  })

  it('are all shipped', async () => {
    const names = await readdir(new URL('../contracts', import.meta.url))
    expect([...(await contractSources()).keys()].toSorted()).toEqual(names.toSorted())
  })
})
