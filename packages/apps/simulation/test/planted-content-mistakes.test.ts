/** Every rule of the checker can fail. `planted-mistakes.test.ts` has the mistakes in the protocol. */
import { committeeOf, type PbftHost, proposalBlock } from '@bcos-ts/consensus'
import {
  type Block,
  GENESIS_DEFAULTS,
  genesisHeader,
  hashHeader,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import type { ExecutedBlock } from '@bcos-ts/protocol/ports'
import { createSimulatedSuite } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { Checker, type CheckerInit } from '../src/checker.ts'
import { adversaryNamed, ENGINES, FAULT_MIXES, runGroups } from '../src/index.ts'
import { executeModel } from '../src/model/chain.ts'
import { identitiesOf } from '../src/model/identity.ts'
import { modelTransaction } from '../src/model/transaction.ts'
import type { RunOptions } from '../src/run/options.ts'

type Alter = (host: PbftHost) => PbftHost

const withPool =
  (change: (host: PbftHost) => Partial<PbftHost['pool']>): Alter =>
  (host) => {
    const { pool } = host
    const same: PbftHost['pool'] = {
      get: (hash) => pool.get(hash),
      import: (transaction, from) => pool.import(transaction, from),
      fetch: (...terms) => pool.fetch(...terms),
      size: () => pool.size(),
      onAdded: (listener) => pool.onAdded(listener),
      checkProposal: (...terms) => pool.checkProposal(...terms),
      dropForWork: (hash) => pool.dropForWork(hash),
      hasCppMembers: () => false,
      disputedHazards: () => [],
    }
    return { ...host, pool: { ...same, ...change(host) } }
  }

/** Sealers overlook the transactions that `isOverlooked` selects. */
const overlooking = (
  isOverlooked: (one: Transaction, host: PbftHost, all: readonly Transaction[]) => boolean,
) =>
  withPool((host) => ({
    checkProposal: (all) =>
      host.pool.checkProposal(all.filter((one) => !isOverlooked(one, host, all))),
  }))

/** All sealers change the block after its execution, and vote for the result. */
const afterExecution =
  (change: (block: Block, host: PbftHost) => Block): Alter =>
  (host) => ({
    ...host,
    executor: {
      execute: (proposed): ExecutedBlock => {
        const executed = host.executor.execute(proposed)
        const block = change(executed.block, host)
        return { ...executed, block, hash: hashHeader(block.header, host.suite) }
      },
    },
  })

const withHeader = (change: (host: PbftHost) => Partial<Block['header']>): Alter =>
  afterExecution((block, host) => ({ ...block, header: { ...block.header, ...change(host) } }))

const withSignatures =
  (change: (all: Block['signatures']) => Block['signatures']): Alter =>
  (host) => ({
    ...host,
    chain: {
      ...host.chain,
      commit: (block, all, proof) => host.chain.commit(block, change(all), proof),
    },
  })

const heightOf = (host: PbftHost): bigint => BigInt(host.chain.head().number)
/** Transactions of clients have their nonce as their data. */
const isOfClient = ({ nonce, data }: Transaction): boolean =>
  nonce === BigInt(new DataView(data.buffer, data.byteOffset).getUint32(0))
const hasRival = (one: Transaction, all: readonly Transaction[]): boolean =>
  all.some(({ nonce, hashText }) => nonce === one.nonce && hashText !== one.hashText)

const MISTAKES: readonly (readonly [
  finding: string,
  adversary: string | undefined,
  mistake: Alter,
])[] = [
  [
    'repeats a transaction',
    'replaying-leader',
    overlooking((one, _, all) => isOfClient(one) && !hasRival(one, all)),
  ],
  ['repeats a nonce', 'replaying-leader', overlooking((one) => !isOfClient(one))],
  ['of another chain', 'smuggling-leader', overlooking(({ chainId }) => chainId !== 1n)],
  ['of another group', 'smuggling-leader', overlooking(({ groupId }) => groupId !== 1n)],
  ['expired', 'smuggling-leader', overlooking((one, host) => one.blockLimit === heightOf(host))],
  [
    'premature',
    'smuggling-leader',
    overlooking((one, host) => one.blockLimit > heightOf(host) + 1000n),
  ],
  [
    'needs too much work',
    'endless-work',
    (host) => ({ ...host, executor: { execute: (block) => host.executor.execute(block) } }),
  ],
  [
    'is from the future',
    undefined,
    (host) => ({ ...host, blockClock: { nowMs: () => host.clock.nowMs() + 60_000 } }),
  ],
  [
    'is not later than its parent',
    undefined,
    withHeader((host) => ({ timestamp: host.chain.head().timestamp })),
  ],
  ['has a forged header', undefined, withHeader(() => ({ gasLimit: 1n }))],
  ['is not what execution gives', undefined, withHeader(() => ({ dbHash: new Uint8Array(32) }))],
  ['is empty', undefined, afterExecution((block) => ({ ...block, transactions: [] }))],
  ['signatures of block 1 by', undefined, withSignatures((all) => all.toReversed())],
  ['validity: block 1: ', undefined, withSignatures((all) => all.slice(0, 2))],
  [
    'a transaction nobody sent',
    undefined,
    withPool(({ suite }) => ({ fetch: () => [modelTransaction(2 ** 30, suite)] })),
  ],
  [
    'an ordinary transaction was dropped',
    undefined,
    withPool(({ pool }) => ({
      checkProposal: (all) => {
        pool.dropForWork(all[0]?.hashText ?? '')
        return undefined
      },
    })),
  ],
]

async function findingOf(change: Partial<RunOptions>): Promise<string | undefined> {
  const faults = FAULT_MIXES.find(({ name }) => name === 'none')
  const faultyMs = { min: 60_000, max: 60_000 }
  const terms = {
    size: 4,
    adversaries: [],
    faults: faults!,
    faultyMs,
    hours: 0.01,
    engine: ENGINES[0]!,
  }
  for (let seed = 1; seed <= 5; seed++) {
    const { violation } = await runGroups({ ...terms, seed, ...change })
    if (violation !== undefined) return violation.message
  }
  return undefined
}

describe('the simulator finds a block that', () => {
  it.each(MISTAKES)('breaks the rule behind "%s"', async (finding, name, alterHost) => {
    const adversaries = name === undefined ? [] : [adversaryNamed(name)!]
    expect(await findingOf({ adversaries, plant: { alterHost } })).toContain(finding)
  })
})

describe('the checker finds in blocks that it is shown:', () => {
  const suite = createSimulatedSuite()
  const identities = identitiesOf(4, suite)
  const sealers = identities.map(({ nodeId }) => nodeId)
  const [leader] = identities

  /** Reports blocks 1 and 2 of a Raft group, which have no signatures. */
  function findingAfter(change: (second: Block) => Block, epoch?: CheckerInit['epoch']) {
    const init = { suite, membering: () => ({ sealers }), nodeIds: sealers, isSigned: false, epoch }
    const checker = new Checker({
      ...init,
      nowMs: () => 0,
      voteRecord: () => undefined,
      isHonest: () => true,
    })
    const committee = committeeOf({ sealers, workingSealers: sealers }, leader!.nodeId)
    let parent = genesisHeader({ ...GENESIS_DEFAULTS, groupId: 1, sealers, epochSealerCount: 4 })
    for (const number of [1, 2]) {
      const transaction = modelTransaction(number, suite)
      checker.onSubmitted(transaction.hashText)
      const parts = { parent, parentHash: hashHeader(parent, suite), committee, nowMs: 0 }
      const proposed = proposalBlock({ ...parts, transactions: [transaction] }, suite)
      const { block, hash } = executeModel(
        parent,
        number === 1 ? proposed : change(proposed),
        suite,
      )
      checker.onCommitted(0, block, hash)
      parent = block.header
    }
    return checker.violation?.message
  }

  const rotating = (block: Block): Block => {
    const rotation = modelTransaction(9, suite, { change: { to: '1011'.padStart(40, '0') } })
    return { ...block, transactions: [rotation] }
  }
  const otherParent = (block: Block): Block => ({
    ...block,
    header: { ...block.header, parentHash: new Uint8Array(32) },
  })
  const everyBlock = { workers: 4, blocks: 1 }

  it('nothing in honest blocks', () => {
    expect(findingAfter((block) => block)).toBeUndefined()
  })

  it.each([
    ['another parent', otherParent, undefined],
    ['block 2 rotates', rotating, undefined],
    ['block 2 does not rotate', (block: Block) => block, everyBlock],
    ['a stranger rotates', rotating, everyBlock],
  ])('%s', (finding, change, epoch) => {
    expect(findingAfter(change, epoch)).toContain(finding)
  })
})
