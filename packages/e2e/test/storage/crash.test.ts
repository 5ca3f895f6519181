import { allConnected, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  account,
  allReach,
  DAG_TRANSFER,
  expectEqualBlocks,
  heightOf,
  Load,
} from '../support/load.ts'
import { startGroup, type TestGroup } from '../support/shared-chain.ts'

let group: TestGroup

beforeAll(async () => {
  group = await startGroup()
})

afterAll(() => group.dispose())

describe('four nodes under load', () => {
  for (const victim of [0, 3])
    it(
      `go on when node${victim} is killed, and it catches up when it is back`,
      { tags: victim === 0 ? [] : 'long' },
      async () => {
        const load = new Load(group)
        const other = victim === 0 ? 1 : 0
        await until('blocks come', HANG_MS, async () => (await heightOf(group, other)) >= 2)
        await group.nodes[victim]!.kill()
        const before = await heightOf(group, other)
        await until(
          'three more blocks',
          HANG_MS,
          async () => (await heightOf(group, other)) >= before + 3,
        )
        group.nodes[victim]!.start()
        await allConnected(group.nodes)
        await load.stop()
        const height = await heightOf(group, other)
        await allReach(group, height)
        await expectEqualBlocks(group, height)
        expect(load.delivered.size).toBeGreaterThan(0)
      },
    )

  it('lose no transaction that others hold when the node that took it is killed', async () => {
    const [taker, other] = group.nodes
    const held: string[] = []
    const transaction = { to: DAG_TRANSFER, data: new Uint8Array(4) }
    const state = { isSending: true }
    const senders = Array.from({ length: 4 }, async () => {
      while (state.isSending) {
        // On a busy machine, some are not acknowledged in time.
        const hash = await taker!.client
          .submit(account, transaction, { isHeld: true })
          .catch(() => undefined)
        if (hash !== undefined) held.push(hash)
      }
    })
    await until('some are acknowledged', HANG_MS, async () => held.length >= 20)
    await taker!.kill()
    state.isSending = false
    await Promise.all(senders)
    await until('all acknowledged ones are in blocks', HANG_MS, async () => {
      const receipts = held.map((hash) => other!.client.getTransactionReceipt(hash))
      return (await Promise.all(receipts)).every((receipt) => receipt !== undefined)
    })
    taker!.start()
    await allConnected(group.nodes)
  })

  it('lose nothing that was acknowledged when all are killed at once', async () => {
    const load = new Load(group)
    const start = await heightOf(group, 0)
    await until(
      'five blocks under load',
      HANG_MS,
      async () => (await heightOf(group, 0)) >= start + 5,
    )
    await Promise.all(group.nodes.map((node) => node.kill()))
    const acknowledged = new Map(load.delivered)
    for (const node of group.nodes) node.start()
    await allConnected(group.nodes)
    await load.stop()
    await allReach(group, Math.max(...acknowledged.values()))
    for (const [hash, blockNumber] of acknowledged) {
      for (const { client } of group.nodes) {
        expect((await client.getTransactionReceipt(hash))?.blockNumber, hash).toBe(blockNumber)
      }
    }
    expect(acknowledged.size).toBeGreaterThan(0)
    const height = await heightOf(group, 0)
    await allReach(group, height)
    await expectEqualBlocks(group, height)
    const after = await group.nodes[2]!.client.send(account, {
      to: DAG_TRANSFER,
      data: new Uint8Array(4),
    })
    expect(after.blockNumber).toBeGreaterThan(height - 1)
  })
})
