import { compareBytes, EMPTY_BYTES, every, toHex } from '@bcos-ts/common/internal'
import {
  type HashText,
  type NodeId,
  signTransaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import type { CryptoSuite, KeyPair, SyncedBlockEvidence } from '@bcos-ts/protocol/ports'
import { createSimulatedSuite, World } from '../simulator/index.ts'
import { type CreateTestedEngine, type EngineGroup, EngineNode } from './engine-node.ts'

export const SEALERS = 4
/** Simulated time for each step of a test. */
const LIMIT_MS = 60_000
const SYNC_MS = 700

const ZEROS = { gasPrice: 0n, gas: 0n, value: 0n, data: EMPTY_BYTES, extraData: EMPTY_BYTES }
const FIELDS = { ...ZEROS, blockLimit: 1000n, to: ZERO_ADDRESS, chainId: 1n, groupId: 1n }

/** Four sealers and an observer, which is the last node. */
export class TestGroup implements EngineGroup {
  readonly world: World = new World({ startMs: 1_700_000_000_000, turns: 0 })
  readonly suite: CryptoSuite
  readonly failures: unknown[] = []
  readonly nodes: EngineNode[] = []
  readonly sealers: readonly NodeId[]
  readonly observers: readonly NodeId[]
  readonly submitted: HashText[] = []
  /** The keys of a client, which is no member. */
  readonly stranger: KeyPair
  readonly stopSync: () => void

  /** Groups with different seeds have different keys. */
  constructor(create: CreateTestedEngine, seed = 0, suite: CryptoSuite = createSimulatedSuite()) {
    this.suite = suite
    const keyOf = (index: number) => this.suite.keyPair(new Uint8Array(32).fill(16 * seed + index))
    const keys = Array.from({ length: SEALERS + 1 }, (_, i) => keyOf(i + 1)).toSorted((a, b) =>
      compareBytes(a.publicKey, b.publicKey),
    )
    const ids = keys.map(({ publicKey }) => toHex(publicKey))
    this.sealers = ids.slice(0, SEALERS)
    this.observers = ids.slice(SEALERS)
    this.stranger = keyOf(15)
    for (const own of keys) this.nodes.push(new EngineNode(this, own, create))
    this.stopSync = every(this.world, SYNC_MS, () => {
      for (const node of this.connected) this.#synchronise(node)
    })
  }

  get observer(): EngineNode {
    return this.nodes[SEALERS]!
  }

  get connected(): readonly EngineNode[] {
    return this.nodes.filter(({ isConnected }) => isConnected)
  }

  /** Starts or stops engines, and lets time pass until they have done so. */
  async run(action: 'start' | 'stop', nodes: readonly EngineNode[] = this.nodes): Promise<void> {
    let left = nodes.length
    for (const { engine } of nodes) {
      void (async () => engine[action]())()
        .catch((error: unknown) => this.failures.push(error))
        .finally(() => left--)
    }
    await this.#until(`${action}() resolves`, () => left === 0)
  }

  disconnect(node: EngineNode): void {
    node.isConnected = false
    for (const peer of this.connected)
      peer.connections.emit({ nodeId: node.id, isConnected: false })
  }

  /** Gives new transactions to all pools, one pool after the other, as gossip does. */
  submit(count: number): void {
    for (let i = 0; i < count; i++) {
      const nonce = BigInt(this.submitted.length + 1)
      const transaction = signTransaction({ ...FIELDS, nonce }, this.stranger, this.suite)
      this.submitted.push(transaction.hashText)
      for (const [position, node] of this.connected.entries()) {
        this.world.after(3 * ((position + i) % this.nodes.length), () => node.add(transaction))
      }
    }
  }

  /** Submits transactions in rounds. After each, every connected node must have them in its chain. */
  async order(rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      this.submit(5)
      await this.#until('all nodes commit the submitted transactions', () =>
        this.connected.every((node) => transactionsOf(node).length >= this.submitted.length),
      )
    }
  }

  /** What the connected nodes say about a height. */
  evidenceOn(number: number, source: EngineNode): SyncedBlockEvidence {
    const claims = new Map<NodeId, HashText>()
    for (const { id, blocks } of this.connected) {
      if (blocks[number] !== undefined) claims.set(id, toHex(blocks[number].hash))
    }
    const own = claims.get(source.id)
    return { claims, proof: own === undefined ? undefined : source.engine.commitProof?.(own) }
  }

  #synchronise(node: EngineNode): void {
    for (const source of this.connected) {
      const { block, hash } = source.blocks[node.blocks.length] ?? {}
      if (block === undefined || hash === undefined || !node.isNext(block)) continue
      const evidence = this.evidenceOn(block.header.number, source)
      const verdict = node.engine.checkSyncedBlock(block, hash, evidence)
      if (verdict.isDecided !== true) continue
      node.commit(node.execute(block), verdict.signatures, verdict.proof)
    }
  }

  async #until(goal: string, isDone: () => boolean): Promise<void> {
    const isOver = (): boolean => this.failures.length > 0 || isDone()
    await this.world.runUntil(isOver, this.world.nowMs() + LIMIT_MS)
    if (this.failures.length > 0) throw new Error('an engine failed', { cause: this.failures[0] })
    if (!isDone()) throw new Error(`expected that ${goal} within a simulated minute`)
  }
}

export function transactionsOf({ blocks }: EngineNode): readonly HashText[] {
  return blocks.flatMap(({ block }) => block.transactions.map(({ hashText }) => hashText))
}
