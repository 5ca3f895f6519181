// @module-tag system
/** Hidden payments that are verified together, or ahead of their block, have the results of those that are verified alone. */
import { Emitter, silentLogger } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type Party, partyOf, suites } from '@bcos-ts/fixtures/node/closed-chain'
import { chainContracts, type ChainInit, openChain } from '@bcos-ts/node'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import {
  type Block,
  GENESIS_DEFAULTS,
  type Transaction,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import type { WorkWatch } from '@bcos-ts/protocol/internal/ports'
import { createProofThread, type ProofClaim } from '@bcos-ts/workers/internal'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { HiddenGroup } from './hidden-group.ts'

const INVALID = 'the proof is invalid'
const EXPIRY = 1_000_000

async function prepare(suite: CryptoSuite) {
  const parties = [1, 2, 3, 4, 5, 6].map((digit) => partyOf(digit, suite))
  const [a, b, c, d, e, f] = parties as [Party, Party, Party, Party, Party, Party]
  const group = await HiddenGroup.open({ sealers: [a], isOpen: true, suite })
  await group.fund(a, 'cny', ...parties)
  await group.fund(a, 'gold', a, d)
  const price = { asset: 'gold', amount: 2n }
  const swap = await group
    .wallet(a)
    .offerSwap({ to: d.address, amount: 9n, expiresAt: EXPIRY, price })

  /** The transaction that an operation would send now. A forged one has another bit in its proof. */
  async function unsent(
    by: Party,
    operate: (wallet: (asset?: string) => HiddenWallet) => Promise<unknown>,
    isForged = false,
  ): Promise<Transaction> {
    const made: Transaction[] = []
    const write: ReturnType<typeof group.client>['write'] = async ({ signature, values }) => {
      const changed = values.map((value) =>
        isForged && value instanceof Uint8Array && value.length > 1000
          ? value.map((byte, at) => (at === value.length - 1 ? byte ^ 1 : byte))
          : value,
      )
      made.push(group.chain.transaction(by, [HIDDEN_ASSET_ADDRESS, signature, ...changed]))
      return undefined as never
    }
    const contract = { ...group.client(by), write }
    await operate(
      (asset = 'cny') => new HiddenWallet({ contract, asset, viewingKey: by.keys.secretKey }),
    )
    return made[0]!
  }

  const delivery = { contract: f.address, signature: 'sell(bytes32)', values: [] }
  const honest = [
    await unsent(a, (own) => own().pay(b.address, 1n)),
    await unsent(b, (own) => own().withdraw(2n)),
    await unsent(c, (own) =>
      own().offer({ to: a.address, amount: 3n, expiresAt: EXPIRY, delivery }),
    ),
    await unsent(d, (own) =>
      own().takeSwap(swap.id, { amount: 9n, price: { wallet: own('gold'), amount: 2n } }),
    ),
  ]
  const forged = await unsent(e, (own) => own().pay(a.address, 4n), true)
  // Its proof is valid in the committed state, but not after the first payment of its sender.
  const spentTwice = await unsent(a, (own) => own().pay(c.address, 91n))
  const links: Transaction[] = []
  const chained = new HiddenWallet<unknown>({
    hasQueue: true,
    contract: {
      ...group.client(f),
      write: async ({ signature, values }) =>
        links.push(group.chain.transaction(f, [HIDDEN_ASSET_ADDRESS, signature, ...values])),
    },
    asset: 'cny',
    viewingKey: f.keys.secretKey,
  })
  await Promise.all([a, f, b].map(({ address }) => chained.pay(address, 5n)))
  const head = group.chain.chain.store.head()
  const header = {
    ...head,
    number: head.number + 1,
    parentHash: group.chain.chain.store.headHash(),
  }
  const genesis: ChainInit['genesis'] = {
    ...GENESIS_DEFAULTS,
    groupId: 1,
    sealers: [a.nodeId],
    timestamp: 1n,
    epochSealerCount: 1,
    rules: withHiddenTransfers(),
    extensions: ['ownership'],
    privateExtensions: ['hidden_settlement'],
  }

  /** Another node with the same state. It notes the batches that it verifies, and whether they had no new invalid proof. */
  async function openNode(hasBatches = true) {
    const contracts = chainContracts(suites)
    const batches: [size: number, isValid: boolean][] = []
    const verifyAhead = (claims: readonly ProofClaim[]): boolean => {
      batches.push([claims.length, contracts.proofs!.verifyAhead(claims)])
      return batches.at(-1)![1]
    }
    const proofs = hasBatches ? { ...contracts.proofs!, verifyAhead } : undefined
    const chain = await openChain({
      suite,
      storage: group.chain.storage,
      genesis,
      ...contracts,
      proofs,
    })
    return { ...chain, proofs, batches }
  }

  const blockOf = (transactions: readonly Transaction[]): Block => ({
    header,
    transactions,
    receipts: [],
    signatures: [],
  })
  return { group, links, honest, forged, spentTwice, openNode, blockOf }
}

function noteWork(counted: number[]): WorkWatch {
  let index = 0
  return {
    laneMs: 0,
    startPass: () => {},
    begin: (next) => void (index = next),
    note: (work) => void (counted[index] = work),
  }
}

describe.each([suites.standard, suites.guomi])('hidden payments on a $name chain', (suite) => {
  let story: Awaited<ReturnType<typeof prepare>>
  beforeAll(async () => void (story = await prepare(suite)))

  it('of each kind are predicted, and pass in one batch', async () => {
    const { executor, batches } = await story.openNode()
    const { block } = executor.execute(story.blockOf(story.honest))
    expect(block.receipts.map(({ status }) => status)).toEqual([0, 0, 0, 0])
    expect(batches).toEqual([[4, true]])
  })

  it('of one account pass in one batch as a chain', async () => {
    const { executor, batches } = await story.openNode()
    const { block } = executor.execute(story.blockOf(story.links.toSpliced(1, 0, story.honest[0]!)))
    expect(block.receipts.map(({ status }) => status)).toEqual([0, 0, 0, 0])
    expect(batches).toEqual([[4, true]])
  })

  it('fail exactly where they fail alone, with the same hash and work', async () => {
    const { honest, forged, spentTwice, group, openNode } = story
    const block = story.blockOf([honest[0]!, forged, spentTwice, ...honest.slice(1)])
    const [alone, together] = [await openNode(false), await openNode()]
    const [expectedWork, work]: [number[], number[]] = [[], []]
    const expected = alone.executor.execute(block, {
      isWorkLimited: true,
      watch: noteWork(expectedWork),
    })
    const proposed = together.executor.execute(block, {
      isWorkLimited: true,
      watch: noteWork(work),
    })
    const results = proposed.block.receipts.map((one) => group.chain.resultOf(one))
    expect(results).toEqual([0, INVALID, INVALID, 0, 0, 0])
    expect([proposed.hash, work]).toEqual([expected.hash, expectedWork])
    // A synchronised block has no watch. This one finds the verdicts of the proposal.
    expect(together.executor.execute(block).hash).toEqual(expected.hash)
    expect(together.batches).toEqual([
      [6, false],
      [6, true],
    ])
  })

  it('cannot spend twice, although both proofs are remembered as valid', async () => {
    const { honest, spentTwice, blockOf } = story
    const { executor } = await story.openNode()
    const statuses = (...all: Transaction[]) =>
      executor.execute(blockOf(all)).block.receipts.map(({ status }) => status === 0)
    expect(statuses(spentTwice, honest[0]!)).toEqual([true, false])
    expect(statuses(honest[0]!, spentTwice)).toEqual([true, false])
  })

  it('get their verdicts from the thread while they wait in the pool', async () => {
    const { honest, forged, blockOf } = story
    const { executor, batching, proofs, batches } = await story.openNode()
    const [added, timers] = [new Emitter<Transaction>(), new ManualClock()]
    const thread = createProofThread({
      ...batching!,
      entry: chainContracts(suites).laneEntry!,
      data: { role: 'proofs', verdicts: proofs!.shareVerdicts() },
      pool: {
        has: () => true,
        onAdded: (listener) => added.on((one) => listener(one, undefined)),
      },
      suite,
      timers,
      logger: silentLogger,
    })
    onTestFinished(() => thread.stop())
    executor.execute(blockOf(honest.slice(0, 1)))
    for (const one of [forged, ...honest]) added.emit(one)
    timers.advance(10)
    // The timer for the idle thread is set when the batch is done.
    await expect.poll(() => timers.pending).toBe(1)
    const { block } = executor.execute(blockOf([forged, ...honest]))
    expect(block.receipts.map(({ status }) => status === 0)).toEqual([
      false,
      true,
      true,
      true,
      true,
    ])
    expect(batches.at(-1), 'the invalid proof is not new').toEqual([5, true])
  })
})
