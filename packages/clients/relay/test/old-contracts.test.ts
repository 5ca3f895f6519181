// @module-tag long
/** Contracts of version 1, as earlier releases have deployed them. */
import { createLogger } from '@bcos-ts/common'
import { connectOldChains, startChain } from '@bcos-ts/fixtures/relay/old-chains'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import {
  compiledHostile,
  deploy,
  Mode,
  numberOf,
  relayer,
  restrictDeployment,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { expect, it, onTestFinished } from 'vitest'
import { messengerOf } from '../src/connect.ts'
import { ChannelControl, connectChains, findOldContracts, Relay } from '../src/index.ts'

const payloadOf = (mode: number, tag: number) => encodeAbi(['uint8', 'uint256'], [mode, tag])

it(
  'a relay serves contracts of version 1, warns of them, and does not repeat an undone delivery',
  { tags: 'long' },
  async () => {
    const [a, b] = await connectOldChains(await startChain('a'), await startChain('b'))
    const receiver = await deploy(b, await compiledHostile())
    const send = (mode: number, tag: number) =>
      messengerOf(a).send('send', 0, receiver.address, payloadOf(mode, tag), 0, 300_000)
    await send(Mode.works, 1)
    await send(Mode.fails, 2)
    expect(await relayAll([a, b])).toEqual([])
    expect(await messengerOf(a).call('progressOf', 0)).toMatchObject([
      2n,
      0n,
      2n,
      expect.anything(),
    ])
    expect(await numberOf(receiver, 'effects', 1)).toBe(1)
    await expect(new ChannelControl(a, 0).pause()).rejects.toMatchObject({
      code: 'RELAY_OLD_CONTRACTS',
    })

    await restrictDeployment(b.client)
    await send(Mode.creates, 3)
    const lines: string[] = []
    const logger = createLogger({
      isOn: () => true,
      write: ({ fields }) => lines.push(String(fields['code'])),
    })
    const end = new AbortController()
    const chains = [a, { ...b, account: relayer }]
    const running = new Relay({ chains, logger, pollMs: 20 }).run(end.signal)
    onTestFinished(() => end.abort())
    await expect.poll(() => lines).toContain('RELAY_DELIVERY_UNDONE')
    end.abort()
    await running
    expect(lines.filter((code) => code === 'RELAY_OLD_CONTRACTS')).toHaveLength(2)
    expect(await numberOf(receiver, 'effects', 3)).toBe(1)
  },
)

it(
  'a messenger of version 1 is recognised, and works with a current one',
  { tags: 'long' },
  async () => {
    const [old] = await connectOldChains(await startChain('old'), await startChain('other'))
    const ends = await connectChains({ ...old, relays: [relayer.address] }, await startChain('new'))
    expect(await findOldContracts(ends)).toMatchObject([{ details: { chain: 'old' } }])
    for (const end of ends)
      await messengerOf(end).send('send', end.channel, relayer.address, '0x', 0, 0)
    expect(await relayAll(ends)).toEqual([])
    for (const end of ends) {
      expect((await messengerOf(end).call('progressOf', end.channel)).slice(0, 3)).toEqual([
        1n,
        1n,
        1n,
      ])
    }
  },
)
