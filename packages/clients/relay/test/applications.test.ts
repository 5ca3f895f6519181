// @module-tag long
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { startTwoChains, type TwoChains } from '@bcos-ts/fixtures/relay/message-run'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { Chains, Cns, Consensus, Contract, generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import { refresh, verifiedHeight } from '../src/follow.ts'
import { ChannelControl, compiledContract, connectAccounts, Relay } from '../src/index.ts'

let setting: TwoChains
beforeAll(async () => {
  setting = await startTwoChains(4)
})
afterAll(() => setting.stop())

it('a token moves to the other chain, or comes back', async () => {
  const { abi, code } = await compiledContract('BridgedToken')
  const tokens: Contract[] = []
  for (const { messenger, channel, client, account } of setting.chains) {
    const supply = tokens.length === 0 ? 1000 : 0
    const init = { client, account, abi }
    tokens.push(await Contract.deploy(init, code, ['Coin', supply, messenger, channel]))
  }
  const [here, there] = tokens
  if (here === undefined || there === undefined) throw new Error('there are two tokens')
  await here.send('setPeer', there.address)
  await there.send('setPeer', here.address)
  const receiver = generateAccount(standardSuite).address
  const balances = async () => {
    const supplies = [await here.call('totalSupply'), await there.call('totalSupply')]
    return [...supplies, await there.call('balanceOf', receiver)].map(([value]) => value)
  }

  await here.send('transferAcross', receiver, 300, 0)
  expect(await balances()).toEqual([700n, 0n, 0n])
  expect(await relayAll(setting.chains)).toEqual([])
  expect(await balances()).toEqual([700n, 300n, 300n])

  // The deadline has passed before the message arrives.
  await here.send('transferAcross', receiver, 200, 1)
  expect(await balances()).toEqual([500n, 300n, 300n])
  expect(await relayAll(setting.chains)).toEqual([])
  expect(await balances()).toEqual([700n, 300n, 300n])
})

it('an account calls a contract of the other chain, and learns its result', async () => {
  const [one, other] = setting.chains
  const [here, there] = await connectAccounts(one, other)
  const { abi, code } = await compiledContract('Token')
  const { client, account } = other
  const coins = await Contract.deploy({ client, account, abi }, code, ['Coin', 100])
  await coins.send('transfer', there, 60)
  const names = new Cns(other)
  await names.registerCns({
    name: 'Coin',
    version: '1.0',
    address: coins.address,
    abi: JSON.stringify(abi),
  })

  const chains = new Chains([{ ...one, remoteAccounts: { other: here } }, other])
  const remote = await chains.contractFrom('one', 'other.1.Coin')
  const receiver = generateAccount(standardSuite).address
  const end = new AbortController()
  const relay = new Relay({ chains: setting.chains, pollMs: 20 }).run(end.signal)
  onTestFinished(() => {
    end.abort()
    return relay
  })
  expect((await remote.send('transfer', [receiver, 25])).values).toEqual([true])
  expect(await coins.call('balanceOf', receiver)).toEqual([25n])
  await expect(remote.send('transfer', [receiver, 50])).rejects.toMatchObject({
    code: 'SDK_REMOTE_CALL_FAILED',
    message: expect.stringMatching(/^other\.1 has not done transfer: /),
  })
  // Block time is aligned with the peers, so it lags by the delay of their first status messages.
  await expect(
    remote.send('transfer', [receiver, 1], { deadlineMs: -10_000 }),
  ).rejects.toMatchObject({
    code: 'SDK_REMOTE_CALL_FAILED',
    details: { reason: expect.stringMatching(/deadline/) },
  })
  expect(await coins.call('balanceOf', receiver)).toEqual([25n])
  await expect(chains.contractFrom('other', 'one.1.Coin')).rejects.toMatchObject({
    code: 'SDK_UNKNOWN_ADDRESS',
  })
  await expect(chains.contractFrom('other', 'other.1.Coin')).rejects.toMatchObject({
    code: 'SDK_NO_REMOTE_ACCOUNT',
  })
})

it('messages arrive after the chain has changed its sealers', async () => {
  const [one, other] = setting.chains
  const { client, account } = one
  const [first = '', second = ''] = await client.getSealerList()
  const consensus = new Consensus({ client, account })
  for (const change of [
    () => consensus.addObserver(first),
    () => consensus.addObserver(second),
    () => consensus.addSealer(first),
  ]) {
    expect((await change()).code).toBe(1)
    await one.recorder.send('send', 1)
  }
  const [before] = await other.recorder.call('received')
  expect(await relayAll(setting.chains)).toEqual([])
  const [after] = await other.recorder.call('received')
  expect(Number(after) - Number(before)).toBe(3)
})

it('a light client that starts just before a change of the sealers follows that change and the next', async () => {
  const [one, other] = setting.chains
  const sealers = await one.client.getSealerList()
  expect(sealers).toHaveLength(3)
  const consensus = new Consensus(one)
  await consensus.addObserver(sealers[0]!)
  const client = await new ChannelControl(other, other.channel).deployClient(one)
  await consensus.addObserver(sealers[1]!)
  const { receipt } = await one.recorder.send('send', 1)
  const route = {
    source: { port: new ChainPort(one), channel: one.channel },
    target: { port: new ChainPort(other), channel: other.channel },
    client,
  }
  expect(await refresh(route, Infinity)).toEqual([])
  expect(await verifiedHeight(route)).toBe(receipt.blockNumber)
})
