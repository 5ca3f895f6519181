import { until } from '@bcos-ts/common/internal/testing'
// @module-tag system
import { describe, expect, it } from 'vitest'
import {
  Contract,
  DagTransfer,
  failoverTransport,
  generateAccount,
  InvalidAnswerError,
  isNeverCommitted,
  isOutcomeUnknown,
  NativeAddress,
  NoConnectionError,
  type Transport,
} from '../src/internal.ts'
import { atEnd, clientOf, NOTES_ABI, notesCode, transportTo, TRANSPORTS } from './support.ts'
import { suiteOf, testGroup, type TestGroup } from './test-chain.ts'
import { startTestNode, type TestNode } from './test-node.ts'

const account = generateAccount(suiteOf('standard'))

async function nodeWith(...groups: readonly TestGroup[]): Promise<TestNode> {
  const node = await startTestNode({ groups })
  atEnd(() => node.stop())
  return node
}

/** A transport that notes what goes over it, and answers as it is told. */
class ScriptedTransport implements Transport {
  readonly asked: string[] = []
  readonly #answer: (method: string, params: readonly unknown[]) => unknown

  constructor(answer: (method: string, params: readonly unknown[]) => unknown) {
    this.#answer = answer
  }

  request(method: string, params: readonly unknown[]): Promise<unknown> {
    this.asked.push(method)
    return Promise.resolve().then(() => this.#answer(method, params))
  }

  close = (): Promise<void> => Promise.resolve()
}

const gone = (wasSent: boolean) => () => {
  throw new NoConnectionError('test', 'gone', { wasSent })
}

const at = (height: number) => (method: string) => (method === 'getGroupList' ? [1] : `0x${height}`)

it('leaves a node that stays one block behind in a quiet group', async () => {
  let nowMs = 0
  const nodes = [new ScriptedTransport(at(4)), new ScriptedTransport(at(5))]
  const transport = failoverTransport(nodes, { clock: { nowMs: () => nowMs } })
  const height = () => transport.request('getBlockNumber', [1])
  expect([await height(), await height()]).toEqual(['0x4', '0x4'])
  nowMs += 4000
  await height()
  expect(await height()).toBe('0x5')
})

describe('a node with unreadable answers', () => {
  const spoiling = (spoilt: RegExp, honest: Transport): Transport =>
    new ScriptedTransport((method, params) => {
      if (spoilt.test(method)) throw new InvalidAnswerError(method, 'it is no object')
      return honest.request(method, params)
    })

  it.each([/./, /^send|Receipt/])(
    'to %s does not keep a client from the next one',
    async (spoilt) => {
      const honest = transportTo(await nodeWith(await testGroup()), 'http')
      const client = clientOf(failoverTransport([spoiling(spoilt, honest), honest]))
      await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode())
      expect(await client.getBlockNumber()).toBe(1)
    },
  )

  it('may have made a change, so the next one does not get it', async () => {
    const next = new ScriptedTransport(at(1))
    const answer = failoverTransport([spoiling(/./, next), next]).request('stopGroup', [1])
    await expect(answer).rejects.toMatchObject({ code: 'SDK_INVALID_ANSWER' })
    expect(next.asked).toEqual([])
  })
})

describe.each(TRANSPORTS)('two nodes over %s', (name) => {
  it('serve as one while one of them is away', async () => {
    const group = await testGroup()
    const [first, second] = [await nodeWith(group), await nodeWith(group)]
    const transport = failoverTransport([transportTo(first, name), transportTo(second, name)])
    const client = clientOf(transport)
    const notes = await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode())
    const [blocks, keys]: [number[], bigint[]] = [[], []]
    client.watchBlocks((number) => void blocks.push(number), { from: 0 })
    notes.events('Noted', ({ args }) => void keys.push(args.key), { from: 0, onError: () => {} })
    for (let key = 1n; key <= 20n; key++) {
      if (key === 8n) await first.stop()
      await notes.send('note', key, 0)
    }
    await until('all came', () => blocks.length >= 22 && keys.length >= 20)
    expect(blocks).toEqual(Array.from({ length: 22 }, (_, i) => i))
    expect(keys).toEqual(Array.from({ length: 20 }, (_, i) => BigInt(i + 1)))
  })
})

describe.each(TRANSPORTS)('a halted node over %s', (name) => {
  const payment = { to: NativeAddress.dagTransfer, data: new Uint8Array(0) }

  async function haltedNode() {
    const group = await testGroup()
    group.halt()
    return { pool: group.group.pool, transport: transportTo(await nodeWith(group), name) }
  }

  it.each([1, 2])('refuses with cause and remedy when all %i nodes have halted', async (count) => {
    const nodes = await Promise.all(Array.from({ length: count }, haltedNode))
    const client = clientOf(failoverTransport(nodes.map(({ transport }) => transport)))
    const error: unknown = await client.send(account, payment).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({
      code: 'SDK_TRANSACTION_REFUSED',
      details: {
        status: 29,
        reason: expect.stringMatching(/EXECUTION_DIFFERS.*use another node$/),
      },
    })
    // A refusal is no permission to sign the payment anew.
    expect([isOutcomeUnknown(error), isNeverCommitted(error)]).toEqual([true, false])
    for (const { pool } of nodes) expect(pool.size()).toBe(0)
  })

  it('leaves each transaction to the next node, which executes it once', async () => {
    const halted = await haltedNode()
    const healthy = transportTo(await nodeWith(await testGroup()), name)
    const client = clientOf(failoverTransport([halted.transport, healthy]))
    await client.waitForReceipt(await client.submit(account, payment))
    expect(await client.transact(account, payment)).toMatchObject({ blockNumber: 2 })
    expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 2 })
    expect(halted.pool.size()).toBe(0)
  })
})

describe('several nodes', () => {
  it('are asked about the groups that they have', async () => {
    const [one, two] = [await testGroup('standard', 1), await testGroup('standard', 2)]
    const nodes = [await nodeWith(one), await nodeWith(two)]
    const transport = failoverTransport(nodes.map((node) => transportTo(node, 'channel')))
    const client = clientOf(transport)
    for (const groupId of [1, 2]) {
      const dag = new DagTransfer({ client: client.group(groupId), account })
      expect(await dag.userAdd('a', groupId)).toMatchObject({ code: 0 })
      expect(await dag.userBalance('a')).toBe(BigInt(groupId))
      await client.group(groupId).watchEvents({ from: 0, to: 1 }, () => {}).ended
    }
    await expect(client.group(3).getBlockNumber()).rejects.toMatchObject({
      details: { rpcCode: -40_001 },
    })
  })

  it('are asked in the order of the caller, those that lag or failed after the others', async () => {
    const [slow, good, spare] = [at(10), at(100), at(100)].map(
      (answer) => new ScriptedTransport(answer),
    )
    if (slow === undefined || good === undefined || spare === undefined) throw new Error('three')
    let nowMs = 0
    const transport = failoverTransport([slow, good, spare], { clock: { nowMs: () => nowMs } })
    await transport.request('getBlockNumber', [1])
    await until('all were asked', () => spare.asked.length === 2)
    for (const each of [slow, good, spare]) each.asked.length = 0
    nowMs = 1
    await transport.request('getPbftView', [1])
    expect([slow.asked, good.asked, spare.asked]).toEqual([[], ['getPbftView'], []])
    // What is about a node goes to the first.
    await transport.request('getPeers', [1])
    expect(slow.asked).toEqual(['getPeers'])
  })

  it('are tried one after the other when that cannot do anything twice', async () => {
    const read = async (first: Transport, method: string) => {
      const second = new ScriptedTransport(at(1))
      const transport = failoverTransport([first, second])
      await transport.request(method, [1, '0x']).catch(() => {})
      return second.asked.includes(method)
    }
    const [silent, unreachable] = [gone(true), gone(false)]
    expect(await read(new ScriptedTransport(silent), 'getCode')).toBe(true)
    expect(await read(new ScriptedTransport(unreachable), 'sendRawTransaction')).toBe(true)
    const busy = new ScriptedTransport((method) =>
      method === 'sendRawTransaction' ? silent() : at(1)(method),
    )
    expect(await read(busy, 'sendRawTransaction')).toBe(false)
  })

  it('that are all away end in an error', async () => {
    const transport = failoverTransport([
      new ScriptedTransport(gone(false)),
      new ScriptedTransport(gone(false)),
    ])
    await expect(transport.request('getBlockNumber', [1])).rejects.toMatchObject({
      code: 'SDK_NO_CONNECTION',
    })
    await expect(failoverTransport([]).request('getPeers', [])).rejects.toThrow(/no node was given/)
  })
})
