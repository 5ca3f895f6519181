import { ManualClock, until } from '@bcos-ts/common/internal/testing'
// @module-tag system
/** Subscriptions across a restore: a node comes back at the same address with the first blocks of its chain. */
import { describe, expect, it } from 'vitest'
import { type Client, Contract, generateAccount } from '../src/index.ts'
import { atEnd, clientOf, NOTES_ABI, notesCode, setup, transportTo } from './support.ts'
import { suiteOf, type TestGroup, testGroup } from './test-chain.ts'
import { startTestNode } from './test-node.ts'

const account = generateAccount(suiteOf('standard'))
const abandoned = (blockNumber: number) => ({
  code: 'SDK_ABANDONED_BLOCK',
  details: { blockNumber },
})

describe.each(['http', 'websocket'] as const)('a subscription over %s', (name) => {
  /** Block 1 has the contract, and blocks 2 to 4 have the notes 1 to 3. */
  async function start() {
    const first = await testGroup()
    let node = await startTestNode({ groups: [first] })
    atEnd(() => node.stop())
    const reader = clientOf(transportTo(node, name))
    const client = clientOf(transportTo(node, 'http'))
    const writer = await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode())
    const notes = new Contract(writer.address, { client: reader, abi: NOTES_ABI })
    const write = async (...keys: number[]) => {
      for (const key of keys) await writer.send('note', key, 0)
    }
    const copy = async (group: TestGroup, last: number) => {
      for (let number = group.group.chain.height() + 1; number <= last; number++)
        await group.mine(first.group.chain.block(number)!.transactions)
    }
    const restore = async (last: number) => {
      const group = await testGroup()
      await copy(group, last)
      const httpPort = Number(new URL(node.httpUrl).port)
      await node.stop()
      node = await startTestNode({ groups: [group], httpPort })
      // The writer may not have seen yet that its kept connections are closed.
      await until('the writer reaches the new node', () =>
        client.getBlockNumber().then(Boolean, () => false),
      )
      return group
    }
    const watch = (options: { from?: number; after?: string | undefined }) => {
      const keys: number[] = []
      const { ended } = notes.events(
        'Noted',
        ({ args }) => void keys.push(Number(args.key)),
        options,
      )
      return { keys, failure: ended.catch((error: unknown) => error) }
    }
    await write(1, 2, 3)
    const positions = (await notes.pastEvents('Noted')).map(({ position }) => position)
    const running = watch({ from: 0 })
    await until('three events came', () => running.keys.length === 3)
    return { first, write, copy, restore, watch, positions, running }
  }

  it('ends when the block of its last event is abandoned, and resumes from an earlier one', async () => {
    const { write, restore, watch, positions, running } = await start()
    await restore(2)
    const early = watch({ after: positions[2] })
    await write(4, 5, 6)
    for (const one of [running, early, watch({ after: positions[2] })])
      expect(await one.failure).toMatchObject(abandoned(4))
    expect([running.keys, early.keys]).toEqual([[1, 2, 3], []])
    const { keys } = watch({ after: positions[0] })
    await expect.poll(() => keys).toEqual([4, 5, 6])
  })

  it('reads the successors of abandoned blocks that had no events', async () => {
    const { first, write, restore, running } = await start()
    for (let count = 0; count < 3; count++) await first.mine()
    await new Promise((resolve) => void setTimeout(resolve, 200))
    await restore(4)
    await write(4, 5)
    await expect.poll(() => running.keys).toEqual([1, 2, 3, 4, 5])
  })

  it('waits for a node that is only behind', async () => {
    const { write, copy, restore, watch, positions, running } = await start()
    const group = await restore(2)
    const resumed = watch({ after: positions[2] })
    await new Promise((resolve) => void setTimeout(resolve, 600))
    await copy(group, 4)
    await write(4)
    await expect.poll(() => [running.keys, resumed.keys]).toEqual([[1, 2, 3, 4], [4]])
  })
})

it('a subscription notices a restore between two polls, without an error, a pause or a lower height', async () => {
  const [before, after] = [await setup(), await setup()]
  const deployed = await Contract.deploy(
    { client: before.client, account, abi: NOTES_ABI },
    notesCode(),
  )
  const notesOn = (client: Client) =>
    new Contract(deployed.address, { client, account, abi: NOTES_ABI })
  await after.group.mine(before.group.group.chain.block(1)!.transactions)
  await deployed.send('note', 1, 0)
  for (const key of [2, 3]) await notesOn(after.client).send('note', key, 0)

  let { transport } = before.client
  const reader = clientOf(
    { request: (method, params) => transport.request(method, params), close: async () => {} },
    { clock: new ManualClock() },
  )
  const keys: number[] = []
  const { ended } = notesOn(reader).events(
    'Noted',
    ({ args }) => {
      keys.push(Number(args.key))
      transport = after.client.transport
    },
    { from: 0, to: 3 },
  )
  await expect(ended).rejects.toMatchObject(abandoned(2))
  expect(keys).toEqual([1])
})
