// @module-tag long
/** Transactions of clients for a group on its own thread, beside the same ones for a group without. */
import { to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { signTransaction, type TransactionFields } from '@bcos-ts/protocol'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

/** Emits a log with topic 1 while it is created. */
const EMITTING = Uint8Array.of(0x60, 1, 0x60, 0, 0x60, 0, 0xa1)

function signed(nonce: number, fields: Partial<TransactionFields> = {}): string {
  const { standard } = suites
  const { raw } = signTransaction(
    {
      nonce: BigInt(nonce),
      gasPrice: 1n,
      gas: 1n,
      blockLimit: 500n,
      to: undefined,
      value: 0n,
      data: EMITTING,
      chainId: 1n,
      groupId: 1n,
      extraData: new Uint8Array(0),
      ...fields,
    },
    standard.keyPair(new Uint8Array(32).fill(1 + (nonce % 3))),
    standard,
  )
  return to0x(raw)
}

const request = (method: string, ...params: readonly unknown[]): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [1, ...params] })

describe('a group with its own thread', { tags: 'long' }, () => {
  const clusters = [[], [0]].map(
    (ownThreads) => new Cluster({ size: 1, groups: { 1: [0] }, ownThreads }),
  )

  beforeAll(() => Promise.all(clusters.map((cluster) => cluster.start())))
  afterAll(() => Promise.all(clusters.map((cluster) => cluster.stop())))

  async function submit(node: ClusterNode, refusals: 'now' | 'later', first: number) {
    const good = Array.from({ length: 150 }, (_, i) => signed(first + i))
    const refused = [
      good[0]!,
      signed(first + 1, { gas: 2n }),
      signed(first + 200, { blockLimit: 5000n }),
      signed(first + 201, { groupId: 2n }),
    ]
    const texts = [...good.slice(0, 5), ...refused, '0x00', ...good.slice(5)]
    const receipts = new Map<number, JsonObject>()
    const answers = await Promise.all(
      texts.map((text, i) =>
        node.handle(
          request(i === 2 ? 'sendRawTransactionAndGetProof' : 'sendRawTransaction', text),
          {
            refusals,
            onReceipt: (receipt) => void receipts.set(i, receipt),
          },
        ),
      ),
    )
    const count = good.length + (refusals === 'later' ? refused.length : 0)
    await until('all receipts are pushed', () => receipts.size === count)
    const pushed = [...receipts].toSorted(([a], [b]) => a - b).map(([, receipt]) => receipt)
    const mined = pushed.filter(({ blockNumber }) => blockNumber !== '0x0')
    // Senders take turns by the time that they have used, so only the order of each is fixed.
    for (const sender of new Set(mined.map(({ from }) => from))) {
      const places = mined
        .filter(({ from }) => from === sender)
        .map((one) => 1000 * Number(one['blockNumber']) + Number(one['transactionIndex']))
      expect(places).toEqual(places.toSorted((a, b) => a - b))
    }
    for (const { txProof, receiptProof, ...receipt } of mined) {
      const hash = receipt['transactionHash']
      expect(await node.result('getTransactionReceipt', 1, hash)).toEqual(receipt)
      expect(receipt['logs']).toHaveLength(1)
      if (txProof === undefined) continue
      expect(await node.result('getTransactionByHashWithProof', 1, hash)).toMatchObject({ txProof })
      expect(await node.result('getTransactionReceiptByHashWithProof', 1, hash)).toMatchObject({
        receiptProof,
      })
    }
    return {
      answers,
      receipts: pushed.map(({ from, status, txProof }) => [from, status, txProof !== undefined]),
    }
  }

  it.each([
    ['now', 1000],
    ['later', 2000],
  ] as const)('answers, refuses %s and pushes like one without', async (refusals, first) => {
    const [usual, apart] = await Promise.all(
      clusters.map(({ nodes }) => submit(nodes[0]!, refusals, first)),
    )
    expect(apart).toEqual(usual)
    expect(usual?.answers.filter((text) => text.includes('"error"'))).toHaveLength(
      refusals === 'now' ? 5 : 1,
    )
  })

  it('shows a transaction to the next request of its batch', async () => {
    const raw = signed(3000)
    const batch = [
      request('sendRawTransaction', raw),
      request('sendRawTransactionAndHold', raw),
      request('sendRawTransaction', raw),
    ]
    const answers = await Promise.all(
      clusters.map(({ nodes }) => nodes[0]!.handle(`[${batch.join(',')}]`)),
    )
    for (const answer of answers) {
      expect(JSON.parse(answer)).toMatchObject([
        { result: expect.any(String) },
        {},
        { error: { code: -32_603 } },
      ])
    }
  })
})
