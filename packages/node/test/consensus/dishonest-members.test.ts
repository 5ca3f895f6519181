/** Whole nodes, of which one leads dishonestly, or whose client sends what would stop them. */
import { concatBytes, fromHex, systemClock, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { createPbftEngine } from '@bcos-ts/consensus'
import { Cluster, type ClusterInit, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import type { EngineHost } from '@bcos-ts/node'
import { signTransaction, type Transaction, type TransactionFields } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { afterEach, describe, expect, it } from 'vitest'

const suite = suites.standard
const CLIENT = suite.keyPair(new Uint8Array(32).fill(1))
/** 250 million rounds of BLAKE2, which take minutes. */
const ENDLESS = { to: '9'.padStart(40, '0'), data: fromHex(`0f000000${'00'.repeat(209)}`) }

let cluster: Cluster
let nonce = 0n

afterEach(() => cluster.stop())

async function start(init: Partial<ClusterInit>): Promise<readonly ClusterNode[]> {
  cluster = new Cluster({ size: 4, groups: { 1: [0, 1, 2, 3] }, ...init })
  await cluster.start()
  return cluster.nodes
}

function signed(change: Partial<TransactionFields> = {}): Transaction {
  const empty = new Uint8Array(0)
  const ids = { chainId: 1n, groupId: 1n, nonce: (nonce += 1n), blockLimit: 500n }
  const fields = { ...ids, gasPrice: 1n, gas: 1n, to: undefined, value: 0n, data: empty }
  return signTransaction({ ...fields, extraData: empty, ...change }, CLIENT, suite)
}

const groupOf = (node: ClusterNode | undefined) => node!.running.service.group(1)!

/** Resolves with the pushed outcome. */
function submit(node: ClusterNode | undefined, one: Transaction): Promise<SubmissionOutcome> {
  return new Promise((resolve, reject) => {
    const { status, reason } = groupOf(node).pool.submit(one, resolve)
    if (status !== 0) reject(new Error(reason))
  })
}

describe('transactions that need too much work', () => {
  it.each(['pbft'])('leave all pools of %s, and a sender at an observer learns why', expectDropped)
  it.each(['rpbft', 'raft'])('do the same with %s', { tags: 'long' }, expectDropped)

  async function expectDropped(type: string): Promise<void> {
    const nodes = await start({
      size: 5,
      groups: { 1: [0, 1, 2, 3, 4] },
      alterGenesis: (text) => text.replace('consensus_type=pbft', `consensus_type=${type}`),
    })
    const observer = nodes[4]!
    const data = concatBytes(
      selectorOf('addObserver(string)', suite),
      encodeAbi(['string'], [observer.nodeId]),
    )
    await submit(observer, signed({ to: '1003'.padStart(40, '0'), data }))
    await cluster.allReach(1, 1)
    expect(groupOf(observer).role()).toBe('observer')

    const endless = [signed(ENDLESS), signed(ENDLESS), signed(ENDLESS)]
    const sent = [signed(), ...endless, signed()]
    const outcomes = await Promise.all(sent.map((one) => submit(observer, one)))
    const dropped = { type: 'dropped', status: 27 }
    expect(outcomes).toMatchObject([
      { type: 'mined' },
      dropped,
      dropped,
      dropped,
      { type: 'mined' },
    ])
    await until('all pools are empty', () => nodes.every((node) => groupOf(node).pool.size() === 0))
    const refusal = { error: { message: expect.stringContaining('TransactionTooMuchWork') } }
    const { hash, raw } = endless[0]!
    expect(await observer.ask('getTransactionReceipt', 1, to0x(hash))).toMatchObject(refusal)
    expect(await observer.ask('sendRawTransaction', 1, to0x(raw))).toMatchObject(refusal)
  }
})

describe('a transaction that takes too long', () => {
  it.each(['pbft'])(
    'is proposed by no leader of %s with transaction_time, and pauses its sender',
    expectGivenUp,
  )
  it.each(['rpbft', 'raft'])('ends the same way with %s', { tags: 'long' }, expectGivenUp)

  it('is committed by default, and its sender goes on', async () => {
    const [, node] = await start({ alterSettings: (text) => `${text}\n[shares]\ntable_time=100\n` })
    const sent = [signed({ data: fromHex('60008080f050'.repeat(25)) }), signed()]
    const outcomes = await Promise.all(sent.map((one) => submit(node, one)))
    expect(outcomes).toMatchObject([{ type: 'mined' }, { type: 'mined' }])
  })

  async function expectGivenUp(type: string): Promise<void> {
    const nodes = await start({
      speed: 2,
      alterGenesis: (text) => text.replace('consensus_type=pbft', `consensus_type=${type}`),
      alterSettings: (text) =>
        `${text}\n[shares]\ntable_time=100\ntransaction_time=400\npause=600\n`,
    })
    const contracts = signed({ data: fromHex('60008080f050'.repeat(25)) })
    expect(await submit(nodes[1], contracts)).toMatchObject({ type: 'dropped', status: 27 })
    await until('all pools are empty', () => nodes.every((node) => groupOf(node).pool.size() === 0))
    await expect(submit(nodes[1], signed())).rejects.toThrow('SenderPaused')
    expect(groupOf(nodes[1]).chain.transaction(contracts.hashText)).toBeUndefined()
  }
})

describe('one dishonest leader of four', { tags: 'long' }, () => {
  it('cannot have a payment executed twice, or move the time', async () => {
    let lie: Partial<{ again: Transaction; aheadMs: number }> = {}
    let lies = 0
    let engines = 0
    const dishonest = ({ pool, blockClock, ...host }: EngineHost): EngineHost => ({
      ...host,
      blockClock: { nowMs: () => blockClock.nowMs() + (lie.aheadMs ?? 0) },
      pool: {
        get: (hash) => pool.get(hash),
        import: (transaction, from) => pool.import(transaction, from),
        size: () => pool.size(),
        onAdded: (listener) => pool.onAdded(listener),
        checkProposal: () => undefined,
        dropForWork: () => {},
        hasCppMembers: () => false,
        disputedHazards: () => [],
        fetch: (...terms) => {
          const honest = pool.fetch(...terms)
          if (honest.length > 0) lies += 1
          return honest.length === 0 || lie.again === undefined ? honest : [...honest, lie.again]
        },
      },
    })
    const nodes = await start({
      engine: (host) =>
        createPbftEngine(engines++ === 0 ? dishonest(host) : host, { minBlockGenerationMs: 50 }),
    })
    const payment = signed()
    await submit(nodes[1], payment)
    for (const next of [{ again: payment }, { aheadMs: 3_600_000 }]) {
      lie = next
      lies = 0
      // oxlint-disable-next-line no-unmodified-loop-condition -- the leader counts its proposals
      while (lies === 0) await submit(nodes[1], signed())
      await submit(nodes[1], signed())
    }
    const { chain } = groupOf(nodes[1])
    const blocks = Array.from({ length: chain.height() }, (_, i) => chain.block(i + 1))
    const hashes = blocks.flatMap((block) => block?.transactions.map((one) => one.hashText))
    expect(hashes.filter((hash) => hash === payment.hashText)).toHaveLength(1)
    expect(Number(chain.head().timestamp)).toBeLessThan(systemClock.nowMs() + 15_000)
  })
})
