// @module-tag long
/** Ethereum transactions and heartbeats with every consensus engine. */
import { fromHex, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { decodeAnyTransaction, isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { describe, expect, it, type TestContext } from 'vitest'

const sender = privateKeyToAccount(to0x(new Uint8Array(32).fill(1)) as Hex)
const PAYEE = 'ab'.repeat(20)
const EXTENSION = `\n[extensions]\nethereum=true\nethereum_chain_id=7001\nbalance.0=${sender.address}:100\n`

async function start(test: TestContext, consensus: string, settings = ''): Promise<Cluster> {
  const cluster = new Cluster({
    size: 4,
    groups: { 1: [0, 1, 2, 3] },
    alterGenesis: (text) =>
      text
        .replace('consensus_type=pbft', `consensus_type=${consensus}`)
        .replace('epoch_sealer_num=4', 'epoch_sealer_num=3')
        .replace('epoch_block_num=1000', 'epoch_block_num=2') + EXTENSION,
    alterSettings: (text) => text.replace('[consensus]', `[consensus]\n${settings}`),
  })
  test.onTestFinished(() => cluster.stop())
  await cluster.start()
  return cluster
}

describe.concurrent('a group with the extension ethereum', () => {
  it.for(['pbft', 'rpbft', 'raft'])(
    'seals nonces that reach different nodes in reverse, and confirms them with %s',
    async (consensus, test) => {
      const cluster = await start(test, consensus)
      const groups = cluster.nodes.map(({ running }) => running.service.group(1)!)
      const hashes: string[] = []
      for (const nonce of [3, 2, 1, 0]) {
        const fields = { chainId: 7001, gas: 21_000n, to: `0x${PAYEE}`, value: 5n } as const
        const raw = await sender.signTransaction({ ...fields, type: 'eip1559', nonce })
        const transaction = decodeAnyTransaction(fromHex(raw.slice(2)), suites.standard)
        expect(groups[nonce]!.pool.submit(transaction).reason).toBe('Success')
        hashes.push(transaction.hashText)
      }
      const { chain } = groups[0]!
      await until('the last payment', () => chain.transaction(hashes[0]!) !== undefined)
      const last = chain.transaction(hashes[0]!)!.blockNumber + 5
      await cluster.allReach(1, last)
      expect(new Set(cluster.nodes.map((node) => node.hashAt(1, last))).size).toBe(1)
      expect(chain.accountOf(PAYEE).balance).toBe(20n)
      expect(chain.block(last)?.transactions.filter(isHeartbeat)).toHaveLength(1)
      // With rPBFT, this node must ask the others.
      const watcher = () =>
        groups.find(
          (one) =>
            !one.chain
              .membership()
              .workingSealers.includes(cluster.nodes[groups.indexOf(one)]!.running.service.nodeId),
        ) ?? groups[0]!
      await until('a further confirmation', () => {
        void watcher().wantBlock?.()
        return chain.height() > last
      })
    },
  )

  it('makes blocks without transactions when its sealers ask for them', async (test) => {
    const cluster = await start(test, 'pbft', 'heartbeat_interval=1')
    await cluster.allReach(1, 2)
    expect(cluster.nodes[0]!.blockAt(1, 2)?.transactions.map(isHeartbeat)).toEqual([true])
  })
})
