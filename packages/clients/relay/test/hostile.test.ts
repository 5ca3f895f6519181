/** One test for each way in which the rules of 2.x let a user, a receiver or a relay cheat (protocol/contracts-on-2x). */
import { systemRandom } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import {
  relayAs,
  committee,
  dataOf,
  DAY_MS,
  deploy,
  fateOf,
  FUNDS,
  HERE,
  inMs,
  MINUTE_MS,
  Mode,
  newTag,
  numberOf,
  operator,
  relayer,
  type RestrictedChains,
  sendTo,
  type Side,
  startRestrictedChains,
  Status,
  stranger,
  user,
  routeOf,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { TransactionStatus } from '@bcos-ts/protocol'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import {
  Contract,
  ContractLifeCycle,
  NativeAddress,
  Permission,
  SystemConfig,
  TransactionRefusedError,
} from '@bcos-ts/sdk/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import { encodeContents } from '../src/encode.ts'
import { followUpTo, isFollowedBy, verifiedHeight } from '../src/follow.ts'
import { compiledContract, connectAccounts, explainMessage } from '../src/index.ts'
import { relay } from '../src/relay-round.ts'
import type { ContractCall } from '../src/target-port.ts'

let setting: RestrictedChains
let a: Side
let b: Side
beforeAll(async () => {
  setting = await startRestrictedChains()
  ;[a, b] = setting.sides
})
afterAll(() => setting.stop())

const drain = async () => expect(await relayAll([a.chain, b.chain])).toEqual([])

async function owned({ address }: { readonly address: string }): Promise<number> {
  const [here, there] = await Promise.all(
    [a, b].map(({ token }) => numberOf(token, 'balanceOf', address)),
  )
  return here! + there!
}

describe('a user without permissions', () => {
  it('creates no tokens with a transfer that a refused CREATE has undone', async () => {
    const data = await dataOf('BridgedToken', 'transferAcross', a.hostile.address, 400, 0)
    const { receipt } = await a.hostile.send('undo', a.token.address, data)
    expect(receipt.logs).toHaveLength(2)
    const publish = await dataOf('Messenger', 'publish', 0)
    await expect(a.hostile.send('undo', a.messenger.address, publish)).rejects.toThrow(/NOT_DIRECT/)
    await a.token.send('transferAcross', user.address, 30, 0)
    await drain()
    expect(await numberOf(b.token, 'balanceOf', user.address)).toBe(FUNDS + 30)
    expect(await owned(a.hostile)).toBe(2 * FUNDS)
  })

  it('neither gains nor stops the channel by keeping only the first writes of a transfer', async () => {
    const data = await dataOf('BridgedToken', 'transferAcross', b.hostile.address, 1, 0)
    const before = await numberOf(a.messenger, 'progressOf', 0)
    const cuts = 14
    for (let kept = 0; kept < cuts; kept++) await a.hostile.send('cut', kept, a.token.address, data)
    const sent = (await numberOf(a.messenger, 'progressOf', 0)) - before
    // The cuts fall on both sides of the write that sends the message.
    expect(sent).toBeGreaterThan(1)
    expect(sent).toBeLessThan(cuts - 2)
    await a.token.send('transferAcross', user.address, 5, 0)
    await drain()
    expect(await numberOf(b.token, 'balanceOf', b.hostile.address)).toBe(FUNDS + sent)
    expect(await numberOf(a.token, 'balanceOf', a.hostile.address)).toBe(FUNDS - (cuts - 1))
    expect(await numberOf(b.token, 'balanceOf', user.address)).toBe(FUNDS + 35)
  })

  it(
    'cannot damage a light client by keeping only the first writes of an update',
    { tags: 'long' },
    async () => {
      const route = await routeOf(a, b)
      await route.source.port.makeBlock()
      const newest = await a.chain.client.getBlockNumber()
      const update = await followUpTo(route, newest)
      const [{ to, data }] = (update as unknown as { calls: [ContractCall] }).calls
      for (let kept = 1; (await verifiedHeight(route)) < newest; kept++) {
        await b.hostile.send('cut', kept, to, data)
        expect(await isFollowedBy(route.source.port, route.target.port, to)).toBe(true)
      }
    },
  )

  it('cannot call Swap through a contract', async () => {
    const swap = await deploy(a.chain, await compiledContract('Swap'))
    const secret = systemRandom.bytes(32)
    const lock = [a.token.address, stranger.address, 20, sha256(secret)] as const
    await a.token.send('approve', swap.address, 20)
    // Programs for Ethereum give seconds.
    const seconds = Math.floor(inMs(DAY_MS) / 1000)
    const { events } = await swap.send('lock', ...lock, seconds)
    expect(events).toMatchObject([{ name: 'Locked', args: { deadline: BigInt(1000 * seconds) } }])
    for (const data of [
      await dataOf('Swap', 'lock', ...lock, seconds),
      await dataOf('Swap', 'claim', user.address, secret),
      await dataOf('Swap', 'refund', user.address, sha256(secret)),
    ]) {
      await expect(a.hostile.send('forward', swap.address, data)).rejects.toThrow(/NOT_DIRECT/)
    }
    await expect(swap.send('refund', user.address, sha256(secret))).rejects.toThrow(/not before/)
    const claimed = await swap.as(stranger).send('claim', user.address, secret)
    expect(claimed.events).toMatchObject([{ name: 'Claimed' }])
    expect(await numberOf(a.token, 'balanceOf', stranger.address)).toBe(20)
  })

  it(
    'reaches neither system contracts nor the messenger through a RemoteAccount',
    { tags: 'long' },
    async () => {
      const [here, there] = await connectAccounts({ ...a.chain, account: user }, b.chain)
      const { abi } = await compiledContract('RemoteAccount')
      const remote = new Contract(here, { client: a.chain.client, account: user, abi })
      const back = encodeAbi(['address', 'bytes'], [a.token.address, '0x'])
      const first = await numberOf(a.messenger, 'progressOf', 0)
      for (const [target, data] of [
        [b.messenger.address, await dataOf('Messenger', 'send', 0, here, back, 0, 100_000)],
        [NativeAddress.cns, '0x12345678'],
        [b.token.address, await dataOf('BridgedToken', 'balanceOf', there)],
      ] as const) {
        await remote.send('callAcross', target, data, 0, 500_000)
      }
      await drain()
      const fates = [0, 1, 2].map((at) => fateOf(b, { sequence: first + at, tag: 0 }))
      expect((await Promise.all(fates)).map(([status]) => status)).toEqual([1, 1, 0])
    },
  )
})

describe('a receiver', () => {
  it('that tries to create a contract fails without a trace, and other messages arrive once', async () => {
    const modes = [Mode.creates, Mode.works, Mode.createsAndFails, Mode.works, Mode.runsOutOfGas]
    const sent = []
    for (const mode of modes) sent.push(await sendTo(a, b, mode))
    await drain()
    expect(await Promise.all(sent.map((one) => fateOf(b, one)))).toEqual(
      modes.map((mode) => (mode === Mode.works ? [Status.done, 1] : [Status.failed, 0])),
    )
  })

  it('that is a native contract has not handled its message', async () => {
    const { values } = await a.messenger.send('send', 0, NativeAddress.cns, '0x', 0, 200_000)
    await drain()
    expect(await fateOf(b, { sequence: Number(values[0]), tag: 0 })).toEqual([Status.failed, 0])
  })

  it(
    'that needs more gas than a transaction has is skipped after a minute, and never runs with less',
    { tags: 'long' },
    async () => {
      const config = new SystemConfig({ client: b.chain.client, account: committee })
      await config.setValueByKey('tx_gas_limit', '3000000')
      const [large, next] = [
        await sendTo(a, b, Mode.works, 3_000_000),
        await sendTo(a, b, Mode.works),
      ]
      expect(await relayAs(relayer, a, b)).toMatchObject({ refusals: ['MESSENGER_WAITS'] })
      const name = { chain: 'a', channel: 0, sequence: next.sequence }
      expect((await explainMessage([a.chain, b.chain], name)).join()).toMatch(/not be delivered/)
      setting.wait(MINUTE_MS)
      expect(await relayAs(stranger, a, b)).toMatchObject({ refusals: ['MESSENGER_WAITS'] })
      await drain()
      await config.setValueByKey('tx_gas_limit', '300000000')
      expect([await fateOf(b, large), await fateOf(b, next)]).toEqual([
        [Status.failed, 0],
        [Status.done, 1],
      ])
    },
  )

  it('whose transactions the nodes drop blocks no channel for ever, even without named relays', async () => {
    const [first, heavy] = [await sendTo(a, b, Mode.works), await sendTo(a, b, Mode.works)]
    class Dropping extends ChainPort {
      override async run(calls: readonly ContractCall[]): Promise<readonly string[]> {
        const { received } = await this.progress(0)
        const contents = encodeContents(
          await new ChainPort(a.chain).contents(0, {
            isAnswers: false,
            first: received,
            count: heavy.sequence + 1 - received,
          }),
        )
        const runsHeavy = this.messengerCall(
          'deliverSome',
          0,
          contents,
          heavy.sequence + 1 - received,
        )
        if (String(calls[0]?.data) !== String(runsHeavy.data)) return super.run(calls)
        throw new TransactionRefusedError('0x', TransactionStatus.transactionRefused)
      }
    }
    const port = new Dropping({ ...b.chain, account: stranger })
    const route = { ...(await routeOf(a, b, stranger)), target: { port, channel: 0 } }
    expect(await relay(route)).toMatchObject({ messages: 1 })
    expect(await relay(route)).toMatchObject({ messages: 0, refusals: ['MESSENGER_WAITS'] })
    setting.wait(DAY_MS)
    expect(await relay(route)).toMatchObject({ messages: 1, refusals: [] })
    expect([await fateOf(b, first), await fateOf(b, heavy)]).toEqual([
      [Status.done, 1],
      [Status.failed, 0],
    ])
  })
})

it(
  'a sender that tries to create a contract gets its answer once, from settle',
  { tags: 'long' },
  async () => {
    await a.hostile.send('setAnswerMode', Mode.creates)
    await a.token.send('transferAcross', user.address, 7, 1)
    const sequence = await numberOf(a.messenger, 'progressOf', 0)
    const data = await dataOf('Messenger', 'send', 0, stranger.address, '0x', 0, 0)
    await a.hostile.send('forward', a.messenger.address, data)
    await a.token.send('transferAcross', user.address, 7, 1)
    const before = await owned(user)
    await drain()
    expect(await owned(user)).toBe(before + 14)
    expect(await numberOf(a.hostile, 'answers', sequence)).toBe(0)
    await a.hostile.send('setAnswerMode', Mode.works)
    await a.control.settle(sequence, [b.chain])
    await expect(a.control.settle(sequence, [b.chain])).rejects.toMatchObject({
      code: 'RELAY_NOT_REPAIRABLE',
    })
    expect(await numberOf(a.hostile, 'answers', sequence)).toBe(1)
  },
)

it('an answer that no transaction can pass on is left for settle', { tags: 'long' }, async () => {
  const config = new SystemConfig({ client: a.chain.client, account: committee })
  const before = await owned(user)
  const { values } = await a.token.send('transferAcross', user.address, 9, 1)
  await config.setValueByKey('tx_gas_limit', '1000000')
  expect(await relayAll([a.chain, b.chain])).toContain('MESSENGER_WAITS')
  setting.wait(MINUTE_MS)
  await drain()
  await config.setValueByKey('tx_gas_limit', '300000000')
  expect(await owned(user)).toBe(before - 9)
  await a.control.settle(Number(values[0]), [b.chain])
  expect(await owned(user)).toBe(before)
})

describe('a relay', () => {
  it('does not deliver with an account that has permissions', async () => {
    const sent = await sendTo(a, b, Mode.creates)
    for (const account of [operator, committee]) {
      await expect(relayAs(account, a, b)).rejects.toMatchObject({
        code: 'RELAY_ACCOUNT_HAS_RIGHTS',
      })
    }
    expect(await fateOf(b, sent)).toEqual([undefined, 0])
    await drain()
  })

  it('without write permission cannot make a message fail', async () => {
    const permission = new Permission({ client: b.chain.client, account: operator })
    await permission.grantContractWrite(b.hostile.address, relayer.address)
    const sent = await sendTo(a, b, Mode.works)
    await relayAs(stranger, a, b)
    setting.wait(10 * MINUTE_MS)
    expect(await relayAs(stranger, a, b)).toMatchObject({ refusals: ['MESSENGER_WAITS'] })
    await drain()
    await permission.revokeContractWrite(b.hostile.address, relayer.address)
    expect(await fateOf(b, sent)).toEqual([Status.done, 1])
  })

  it(
    'cannot make a failure final after another call in its transaction',
    { tags: 'long' },
    async () => {
      const [first, second] = [await sendTo(a, b, Mode.works), await sendTo(a, b, Mode.fails)]
      expect(await relayAs(relayer, a, b)).toMatchObject({ messages: 1 })
      expect(await fateOf(b, first)).toEqual([Status.done, 1])
      const range = { isAnswers: false, first: second.sequence, count: 1 }
      const contents = encodeContents(await new ChainPort(a.chain).contents(0, range))
      const data = await dataOf('Messenger', 'deliver', 0, contents)
      await expect(
        b.hostile.as(relayer).send('forward', b.messenger.address, data),
      ).rejects.toThrow(/NOT_DIRECT/)
      await drain()
      expect(await fateOf(b, second)).toEqual([Status.failed, 0])
      await expect(b.messenger.send('deliver', 0, contents)).rejects.toThrow(/NOT_PROVEN/)
    },
  )
})

describe('JointWrite', () => {
  /** A write with a part on each chain, which both have prepared. Returns its number and its tag. */
  async function prepared(atCommit: number = Mode.works): Promise<readonly [number, number]> {
    const tag = newTag()
    const dataWith = (mode: number) => encodeAbi(['uint8', 'uint8', 'uint256'], [0, mode, tag])
    const number = Number((await a.joint.send('begin', inMs(DAY_MS))).values[0])
    await a.joint.send(
      'add',
      number,
      HERE,
      a.joint.address,
      a.hostile.address,
      dataWith(Mode.works),
    )
    await a.joint.send('add', number, 0, b.joint.address, b.hostile.address, dataWith(atCommit))
    await drain()
    return [number, tag]
  }
  const commitsOf = (tag: number) =>
    Promise.all([a, b].map(async ({ hostile }) => Number((await hostile.call('parts', tag))[3])))

  it('sends a decision again that has failed, and again on request after a pause', async () => {
    const life = new ContractLifeCycle({ client: b.chain.client, account: operator })
    const [number, tag] = await prepared()
    await a.control.pause()
    const { events } = await a.joint.send('complete', number)
    expect(events.map(({ name }) => name)).toEqual(['Decided', 'Undelivered'])
    await a.control.resume()
    await life.freeze(b.joint.address)
    await a.joint.as(stranger).send('resend', number)
    await relayAs(relayer, a, b)
    expect(await commitsOf(tag)).toEqual([1, 0])
    await life.unfreeze(b.joint.address)
    await drain()
    expect(await commitsOf(tag)).toEqual([1, 1])
  })

  it('stores a decision that the relay may not carry out', { tags: 'long' }, async () => {
    const [number, tag] = await prepared(Mode.creates)
    await a.joint.send('complete', number)
    await drain()
    const [id = ''] = await b.hostile.call('parts', tag)
    await expect(b.joint.send('repeat', id)).rejects.toThrow(/CALL_UNDONE/)
    await b.joint.as(operator).send('repeat', id)
    expect(await commitsOf(tag)).toEqual([1, 1])
  })
})
