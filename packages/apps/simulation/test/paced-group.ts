/**
 * Four shipping nodes with a model of execution that takes no time, so every millisecond is one of waiting.
 * @module
 */
import { createLogger, toHex } from '@bcos-ts/common'
import type { PbftHost, PbftOptions } from '@bcos-ts/consensus'
import type { Block } from '@bcos-ts/protocol'
import {
  createSimulatedSuite,
  HEALTHY_LINKS,
  SimulatedCluster,
} from '@bcos-ts/testing/internal/simulator'
import { identitiesOf } from '../src/model/identity.ts'
import type { ModelMessage } from '../src/model/message.ts'
import { ModelNode } from '../src/model/node.ts'
import { modelTransaction } from '../src/model/transaction.ts'
import { bytesOf } from '../src/run/machine.ts'

const MACHINES = [0, 1, 2, 3]
const WRITE_MS = { min: 2, max: 2 }

export interface PacedGroupInit {
  readonly options?: Partial<PbftOptions>
  readonly seed?: number
  /** @default 2 */
  readonly roundTripMs?: number
  /** `tx_count_limit` for the block after this height. @default 1000 */
  readonly limitAfter?: (height: number) => number
}

export class PacedGroup {
  readonly cluster: SimulatedCluster<ModelMessage, ModelNode>
  /** The blocks from 1 on, with the time of their first commit. */
  readonly blocks: { readonly block: Block; readonly hash: string; readonly atMs: number }[] = []
  readonly faults: string[] = []
  /** The warnings in the logs of all nodes. */
  readonly warnings: string[] = []
  readonly #suite = createSimulatedSuite()
  #nonce = 0

  constructor({
    options = { isPaceAutomatic: true },
    seed = 1,
    roundTripMs = 2,
    limitAfter,
  }: PacedGroupInit = {}) {
    const suite = this.#suite
    const identities = identitiesOf(MACHINES.length, suite)
    const sealers = identities.map(({ nodeId }) => nodeId)
    const alterHost = (host: PbftHost): PbftHost => {
      const systemConfig: PbftHost['chain']['systemConfig'] = (key) =>
        key === 'tx_count_limit' && limitAfter !== undefined
          ? { value: `${limitAfter(host.chain.head().number)}`, enableNumber: 0 }
          : undefined
      return { ...host, chain: { ...host.chain, systemConfig } }
    }
    const logger = createLogger({
      isOn: (level) => level === 'warn',
      write: ({ message }) => void this.warnings.push(message),
    })
    this.cluster = new SimulatedCluster<ModelMessage, ModelNode>({
      seed,
      size: MACHINES.length,
      disks: MACHINES.map(() => ({ latencyMs: WRITE_MS })),
      links: {
        bytesPerMs: MACHINES.map(() => 2500),
        delayMs: MACHINES.map(() => roundTripMs / 4),
        bytesOf: (message) => bytesOf({ group: 0, message }),
      },
      createNode: (environment) =>
        new ModelNode({
          environment,
          identities,
          suite,
          options,
          alterHost,
          logger,
          membering: () => ({ sealers }),
          companion: 'shipping',
          onCommitted: (block, hash) => this.#note(block, toHex(hash)),
          onFailure: (error) => void this.faults.push(error.message),
        }),
    })
    this.cluster.network.setFaults({ ...HEALTHY_LINKS, delayMs: { min: 0, max: 0 } })
    this.cluster.startAll()
  }

  get nowMs(): number {
    return this.cluster.world.nowMs()
  }

  pass(ms: number): Promise<unknown> {
    return this.cluster.world.run(this.nowMs + ms)
  }

  /** Returns whether that node still waits for the transaction. */
  submit(machine: number): () => boolean {
    const node = this.cluster.node(machine)!
    const transaction = modelTransaction(++this.#nonce, this.#suite, {
      height: node.chain.height(),
    })
    node.submit(transaction)
    return () => node.companion.isWaiting(transaction)
  }

  /** Calls per second of a client that waits for each receipt. */
  async sequentialRate(count: number): Promise<number> {
    const fromMs = this.nowMs
    for (let i = 0; i < count; i++) {
      const isWaiting = this.submit(0)
      await this.cluster.world.runUntil(() => !isWaiting(), this.nowMs + 5000)
    }
    return (1000 * count) / (this.nowMs - fromMs)
  }

  /** The median time to a receipt, while all nodes get transactions at this rate for some seconds. */
  async steadyLatencyMs(perSecond: number): Promise<number> {
    const times: number[] = []
    let open: { readonly fromMs: number; readonly isWaiting: () => boolean }[] = []
    for (let ms = 0, sent = 0; ms < 4000; ms += 5) {
      for (; sent < (ms * perSecond) / 1000; sent++)
        open.push({ fromMs: this.nowMs, isWaiting: this.submit(sent % 4) })
      await this.pass(5)
      for (const one of open) if (!one.isWaiting()) times.push(this.nowMs - one.fromMs)
      open = open.filter(({ isWaiting }) => isWaiting())
    }
    return times.toSorted((a, b) => a - b)[times.length >> 1]!
  }

  #note(block: Block, hash: string): void {
    const first = (this.blocks[block.header.number - 1] ??= { block, hash, atMs: this.nowMs })
    if (first.hash !== hash) this.faults.push(`two blocks ${block.header.number}`)
  }
}
