/**
 * Nodes with the shipping Raft, pool and synchronisation, whose links and disks a test controls.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { createSimulatedSuite, SimulatedCluster, type Site } from '@bcos-ts/testing/simulator'
import { identitiesOf } from '../src/model/identity.ts'
import type { ModelMessage } from '../src/model/message.ts'
import { ModelNode } from '../src/model/node.ts'
import { raftOn } from '../src/model/other-engines.ts'
import { modelTransaction } from '../src/model/transaction.ts'
import { bytesOf } from '../src/run/machine.ts'
import { PausedProcess } from './paused-process.ts'
import { asCppSealer } from './raft-cpp-sealer.ts'

const suite = createSimulatedSuite()

export interface RaftGroupInit {
  readonly size: number
  /** @default 1 */
  readonly seed?: number
  /** @default fast disks and links */
  readonly site?: Site | undefined
  /** The machines that behave as C++ sealers. */
  readonly cpp?: readonly number[]
}

export class RaftGroup {
  readonly cluster: SimulatedCluster<ModelMessage, ModelNode>
  readonly machines: readonly number[]
  readonly sealers: readonly string[]
  /** Forks, and errors that have stopped a node. */
  readonly faults: string[] = []
  readonly #processes = new Map<number, PausedProcess<ModelMessage>>()
  readonly #hashes = new Map<number, string>()
  readonly #mined = new Set<string>()
  #nonce = 0

  constructor({ size, seed = 1, site, cpp = [] }: RaftGroupInit) {
    const identities = identitiesOf(size, suite)
    const sealers = (this.sealers = identities.map(({ nodeId }) => nodeId))
    this.machines = [...sealers.keys()]
    this.cluster = new SimulatedCluster<ModelMessage, ModelNode>({
      seed,
      size,
      ...(site && {
        disks: site.disks,
        links: { ...site, bytesOf: (message) => bytesOf({ group: 0, message }) },
      }),
      createNode: (machine) => {
        const process = new PausedProcess(machine)
        this.#processes.set(machine.index, process)
        const own = process.environment
        const heightOf = (): number => this.cluster.node(own.index)?.chain.height() ?? 0
        const { environment, step } = cpp.includes(own.index)
          ? asCppSealer(own, heightOf)
          : { environment: own, step: undefined }
        return new ModelNode({
          environment,
          identities,
          suite,
          membering: () => ({ sealers }),
          companion: 'shipping',
          isRaft: true,
          createEngine: (host) => raftOn(host, environment.prng, { step }),
          onCommitted: ({ header: { number }, transactions }, hash) => {
            const first = this.#hashes.get(number) ?? toHex(hash)
            this.#hashes.set(number, first)
            if (first !== toHex(hash)) this.faults.push(`two blocks ${number}`)
            for (const { hashText } of transactions) this.#mined.add(hashText)
          },
          onFailure: (error) => {
            if (environment.isAlive()) this.faults.push(error.message)
          },
        })
      },
    })
    this.cluster.startAll()
  }

  pass(ms: number): Promise<void> {
    return this.cluster.world.pass(ms)
  }

  /** Pauses the process of a node again and again, until the returned function is called. */
  pauseOften(machine: number, pauseMs: number, runMs: number): () => void {
    return this.#processes.get(machine)!.pauseOften(pauseMs, runMs)
  }

  /** Waits for a node that leads, by its own account. */
  async leader(): Promise<number> {
    const { world } = this.cluster
    const find = (): number | undefined =>
      this.machines.find(
        (machine) => this.cluster.node(machine)?.engine.status().leader === this.sealers[machine],
      )
    await world.runUntil(() => find() !== undefined, world.nowMs() + 600_000)
    const leader = find()
    if (leader === undefined) throw new Error('no node leads')
    return leader
  }

  /** Sends a transaction to a node, and returns its hash. */
  send(machine: number): string {
    const transaction = modelTransaction(++this.#nonce, suite, { height: this.#hashes.size })
    this.cluster.node(machine)?.submit(transaction)
    return transaction.hashText
  }

  /** The time until a block has a new transaction of this node, or `Infinity` after ten minutes. */
  async commitMs(machine: number): Promise<number> {
    const { world } = this.cluster
    const startMs = world.nowMs()
    const hash = this.send(machine)
    const isMined = await world.runUntil(() => this.#mined.has(hash), startMs + 600_000)
    return isMined ? world.nowMs() - startMs : Infinity
  }
}
