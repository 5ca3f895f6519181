import { toHex } from '@bcos-ts/common'
import { type Block, hashHeader, transactionsRoot } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { SEALERS, TestGroup, transactionsOf } from './engine-group.ts'
import type { CreateTestedEngine } from './engine-node.ts'

/** What an engine promises beyond the port. */
export interface ConsensusEngineOptions {
  /** Its blocks have signatures of sealers, and it refuses synchronised blocks without them. @default false */
  readonly signsBlocks?: boolean
  /** How many of four sealers must sign a block. @default 3 */
  readonly quorum?: number
}

/**
 * What every `ConsensusEngine` must do. Four sealers and an observer run in simulated time, with simulated
 * cryptography. An engine whose status has a `maxFaulty` above 0 must also continue without one sealer.
 *
 * @example
 * ```ts
 * describeConsensusEngine('PBFT', (host) => createPbftEngine(host), { signsBlocks: true })
 * ```
 */
export function describeConsensusEngine(
  name: string,
  create: CreateTestedEngine,
  { signsBlocks = false, quorum = 3 }: ConsensusEngineOptions = {},
): void {
  describe(`ConsensusEngine compliance: ${name}`, () => {
    it('commits the same blocks on all nodes, with each transaction once', async () => {
      const group = await started(create)
      await group.order(SEALERS + 1)
      expectAgreement(group)
    })

    it('continues without the sealer of the last block, if it tolerates a fault', async () => {
      const group = await started(create)
      await group.order(1)
      const leader = group.nodes[Number(group.observer.head.block.header.sealer)]!
      if (leader.engine.status().maxFaulty === 0) return
      await group.run('stop', [leader])
      group.disconnect(leader)
      await group.order(SEALERS)
      expectAgreement(group)
    })

    it('accepts its own committed blocks from synchronisation', async () => {
      const group = await withLateObserver(create, 3)
      const { observer } = group
      const source = group.nodes[0]!
      for (const { block, hash } of source.blocks.slice(1)) {
        const evidence = group.evidenceOn(block.header.number, source)
        const verdict = observer.engine.checkSyncedBlock(block, hash, evidence)
        expect(verdict.refusal).toBeUndefined()
        expect(verdict.isDecided).toBe(true)
        // The node stores these signatures, and serves the block with them.
        const signatures = verdict.refusal === undefined ? verdict.signatures : []
        if (signsBlocks) expect(signatures.length).toBeGreaterThanOrEqual(quorum)
        observer.commit(observer.execute(block), signatures)
      }
    })

    if (signsBlocks) testForgedBlocks(create, quorum)

    it('reports the sealers, its place among them and the height in progress', async () => {
      const group = await started(create)
      await group.order(2)
      await group.world.pass(100)
      for (const [index, { engine, blocks }] of group.nodes.entries()) {
        const isSealer = index < SEALERS
        expect(engine.status()).toMatchObject({
          nodeCount: SEALERS,
          sealers: group.sealers,
          isSealer,
          index: isSealer ? index : 65_535,
          consensusNumber: blocks.length,
        })
      }
    })

    it('leaves no handler, sends nothing and commits nothing after stop', async () => {
      const group = await started(create)
      await group.order(1)
      group.stopSync()
      await group.run('stop')
      const activity = () => group.nodes.map(({ actions, handlers }) => [actions, handlers.size])
      const before = group.nodes.map(({ actions }) => [actions, 0])
      group.submit(5)
      await group.world.pass(30_000)
      expect(activity()).toEqual(before)
      await group.run('stop')
    })
  })
}

function testForgedBlocks(create: CreateTestedEngine, quorum: number): void {
  type Forge = (block: Block, group: TestGroup) => Block | Promise<Block>
  const forgeries: Readonly<Record<string, Forge>> = {
    'without signatures': (block) => ({ ...block, signatures: [] }),
    'with one signature too few': (block) => ({
      ...block,
      signatures: block.signatures.slice(0, quorum - 1),
    }),
    'whose signatures are repeated to fill the quorum': (block) => {
      const few = block.signatures.slice(0, quorum - 1)
      return { ...block, signatures: [...few, ...few, ...few] }
    },
    'that a stranger has signed': (block, { suite, stranger }) => {
      const signature = suite.sign(hashHeader(block.header, suite), stranger)
      return { ...block, signatures: block.signatures.map(({ index }) => ({ index, signature })) }
    },
    'that was changed after it was signed': (block) => ({
      ...block,
      header: { ...block.header, timestamp: block.header.timestamp + 1n },
    }),
    'of other sealers': async (_, { suite }) => {
      const other = new TestGroup(create, 1, suite)
      await other.run('start')
      await other.order(1)
      return other.observer.blocks[1]!.block
    },
  }
  it.each(Object.keys(forgeries))('refuses a synchronised block %s', async (title) => {
    const group = await withLateObserver(create, 1)
    const { id, blocks } = group.nodes[0]!
    const block = await forgeries[title]!(blocks[1]!.block, group)
    const hash = hashHeader(block.header, group.suite)
    const claims = new Map([[id, toHex(hash)]])
    const { refusal } = group.observer.engine.checkSyncedBlock(block, hash, { claims })
    expect(refusal).toBeTypeOf('string')
  })
}

async function started(create: CreateTestedEngine): Promise<TestGroup> {
  const group = new TestGroup(create)
  await group.run('start')
  return group
}

/** The sealers have committed blocks, and the observer has none. */
async function withLateObserver(create: CreateTestedEngine, rounds: number): Promise<TestGroup> {
  const group = await started(create)
  group.disconnect(group.observer)
  await group.order(rounds)
  return group
}

function expectAgreement({ connected, submitted, suite }: TestGroup): void {
  const height = Math.min(...connected.map(({ blocks }) => blocks.length))
  const chains = connected.map(({ blocks }) =>
    blocks.slice(0, height).map(({ hash }) => toHex(hash)),
  )
  for (const [position, node] of connected.entries()) {
    expect(chains[position], 'block hashes').toEqual(chains[0])
    expect(transactionsOf(node).toSorted()).toEqual(submitted.toSorted())
    for (const { block } of node.blocks.slice(1)) {
      const root = transactionsRoot(block.transactions, suite)
      expect(toHex(block.header.transactionsRoot), 'transactions root').toBe(toHex(root))
    }
  }
}
