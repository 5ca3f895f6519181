/** Local nodes that reach each other only through proxies, and what can be done to them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type LocalChain,
  parseHostList,
  prepareChain,
  startNodes,
} from '@bcos-ts/chain-builder/internal'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import { COMMAND, testPorts } from '../../support/chain-kit.ts'
import type { AbusiveClients } from './abusive-clients.ts'
import { fillDisk, flipBit, freeDisk, mountDisk } from './disks.ts'
import { connectByProxies, type FaultProxy } from './fault-proxy.ts'
import { LinkFaults } from './link-faults.ts'
import { type Fault, isClientFault, isLinkFault } from './plan.ts'
import { SeededRandom } from './seeded-random.ts'
import { Victim } from './victim.ts'

const SKEWED_CLOCK = join(import.meta.dirname, 'skewed-clock.mjs')
const SKEW_MS_MAX = 7_200_000

export interface NetworkInit {
  readonly nodeCount: number
  readonly consensus: ConsensusType
  /** Each node has a small disk of its own, which can be filled. Needs the rights of root on Linux. */
  readonly hasOwnDisks?: boolean
}

export class ChaosNetwork {
  readonly folder: string
  readonly victims: readonly Victim[]
  readonly linkFaults: LinkFaults
  readonly #proxies: readonly FaultProxy[]
  readonly #unmounts: (() => void)[]
  readonly #ends = new Map<Fault, () => void>()
  /** Before they are there, clients are kind. */
  clients: AbusiveClients | undefined

  private constructor(init: {
    readonly folder: string
    readonly chain: LocalChain
    readonly linkFaults: LinkFaults
    readonly proxies: readonly FaultProxy[]
    readonly unmounts: (() => void)[]
  }) {
    this.folder = init.folder
    this.victims = init.chain.nodes.map(
      (node, index) => new Victim(node, init.chain.endpoints[index]!.rpc),
    )
    this.linkFaults = init.linkFaults
    this.#proxies = init.proxies
    this.#unmounts = init.unmounts
  }

  static async make({
    nodeCount,
    consensus,
    hasOwnDisks = false,
  }: NetworkInit): Promise<ChaosNetwork> {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-chaos-'))
    const chain = await prepareChain({
      folder: join(folder, 'nodes'),
      command: COMMAND,
      print: () => {},
      nodeCount,
      nodeFlags: ['--import', SKEWED_CLOCK],
      options: {
        ports: await testPorts(nodeCount),
        hosts: parseHostList(`127.0.0.1:${nodeCount}`),
        consensus,
      },
    })
    const linkFaults = new LinkFaults()
    const proxies = await connectByProxies(chain, linkFaults)
    const unmounts = hasOwnDisks ? chain.nodes.map((node) => mountDisk(node.folder)) : []
    return new ChaosNetwork({ folder, chain, linkFaults, proxies, unmounts })
  }

  async start(): Promise<void> {
    await startNodes(this.victims.map(({ node }) => node))
  }

  async begin(fault: Fault): Promise<void> {
    const { kind, nodes, flows } = fault
    if (isLinkFault(kind)) return this.linkFaults.begin(kind, flows)
    const victims = nodes.map((index) => this.victims[index]!)
    const ends = await Promise.all(victims.map((victim) => this.#trouble(fault, victim)))
    this.#ends.set(fault, () => {
      for (const end of ends) end()
    })
  }

  end(fault: Fault): void {
    if (isLinkFault(fault.kind)) return this.linkFaults.end(fault.kind, fault.flows)
    this.#ends.get(fault)?.()
    this.#ends.delete(fault)
  }

  /** Gives what ends it. */
  async #trouble({ kind, atMs, lastsMs }: Fault, victim: Victim): Promise<() => void> {
    const { folder } = victim.node
    if (isClientFault(kind)) return this.clients?.begin(kind, victim) ?? (() => {})
    switch (kind) {
      case 'stop one':
      case 'stop two':
        victim.freeze()
        return () => victim.thaw()
      case 'full disk':
        victim.burden()
        fillDisk(folder)
        return () => {
          freeDisk(folder)
          victim.unburden()
        }
      case 'wrong clock': {
        const offset = new SeededRandom(atMs, `clock ${lastsMs}`).fraction() * 2 - 1
        const file = join(folder, 'clock-offset')
        writeFileSync(file, String(Math.round(offset * SKEW_MS_MAX)))
        return () => writeFileSync(file, '0')
      }
      case 'flipped bit':
        await victim.kill()
        flipBit(folder, new SeededRandom(atMs, `bit ${lastsMs}`))
        return () => victim.revive()
      default:
        await victim.kill()
        return () => victim.revive()
    }
  }

  /** SIGKILL for all: also stopped ones end, and at once. */
  abandon(): void {
    for (const { node } of this.victims) void node.kill()
  }

  async stop(): Promise<void> {
    await Promise.all(this.victims.map(({ node }) => node.stop()))
    for (const proxy of this.#proxies) proxy.close()
  }

  /** To be called when all nodes have ended. */
  unmount(): void {
    for (const unmount of this.#unmounts.splice(0)) unmount()
  }

  remove(): void {
    this.unmount()
    rmSync(this.folder, { recursive: true })
  }
}
