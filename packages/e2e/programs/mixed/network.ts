/** Networks of local processes in which some nodes are of this package and some are C++ nodes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type LocalChain,
  parseHostList,
  type Ports,
  prepareChain,
  startNodes,
  until,
} from '@bcos-ts/chain-builder/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import type { Client } from '@bcos-ts/sdk'
import { connectByProxies, type FaultProxy } from '../../test/consensus/chaos/fault-proxy.ts'
import type { LinkFaults } from '../../test/consensus/chaos/link-faults.ts'
import { hasten, Journal, Member } from '../../test/consensus/scenario/network.ts'
import { COMMAND, testPorts } from '../../test/support/chain-kit.ts'

const CATCH_UP_MS = 180_000
/** What a block is on one chain and another, apart from who signed it. */
const FACTS = ['hash', 'stateRoot', 'dbHash', 'receiptsRoot', 'transactionsRoot'] as const

export type Kind = 'C++' | 'ts'

export interface MixedNode {
  /** `node0 (C++)` */
  readonly title: string
  readonly kind: Kind
  readonly member: Member
}

export interface MixedSetup {
  /** What runs each node. */
  readonly kinds: readonly Kind[]
  /** The program of a C++ node. */
  readonly program: string
  /** The first so many are sealers of the genesis block, the others nobody. */
  readonly sealers: number
  /** Blocks as soon as there is a transaction. */
  readonly isHasty: boolean
  /** `compatibility.supported_version` of the chain. */
  readonly supportedVersion: string
  /** National cryptography, also in the TLS between nodes. */
  readonly isGuomi: boolean
  /**
   * The first port of each kind.
   * @default free ones
   */
  readonly ports?: Ports
  /** @default 'pbft' */
  readonly consensus?: ConsensusType | undefined
  /** With it, the nodes reach each other through proxies. */
  readonly linkFaults?: LinkFaults | undefined
}

export class MixedNetwork {
  readonly nodes: readonly MixedNode[]
  readonly journal = new Journal()
  readonly folder: string
  readonly suite: CryptoSuite
  #proxies: readonly FaultProxy[] = []

  private constructor(
    { folder, suite }: Pick<LocalChain, 'folder' | 'suite'>,
    nodes: (journal: Journal) => readonly MixedNode[],
  ) {
    this.folder = folder
    this.suite = suite
    this.nodes = nodes(this.journal)
  }

  /** Folders of `build-chain`, the same for both kinds; listening on this machine only. */
  static async make(setup: MixedSetup): Promise<MixedNetwork> {
    const { kinds, program, sealers, isHasty, supportedVersion, isGuomi, ports } = setup
    const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-mixed-'))
    const nodeCount = kinds.length
    const chain = await prepareChain({
      folder: join(parent, 'nodes'),
      command: COMMAND,
      print: () => {},
      nodeCount,
      programOf: (index) => (kinds[index] === 'C++' ? program : undefined),
      options: {
        ports: ports ?? (await testPorts(nodeCount)),
        hosts: parseHostList(`127.0.0.1:${nodeCount}`),
        consensus: setup.consensus ?? 'pbft',
        supportedVersion,
        hasCppMembers: true,
        isGuomi,
        isGuomiChannel: isGuomi,
      },
    })
    const network = new MixedNetwork({ folder: parent, suite: chain.suite }, (journal) =>
      chain.nodes.map((node, index) => ({
        title: `${node.name} (${kinds[index] ?? ''})`,
        kind: kinds[index] ?? 'ts',
        member: new Member({ process: node, ports: chain.endpoints[index]!, journal }),
      })),
    )
    const strangers = network.nodes.slice(sealers).map(({ member }) => member.nodeId)
    for (const { member, kind } of network.nodes) {
      change(join(member.process.folder, 'config.ini'), (text) =>
        // Only our most talkative level tells which packets were dropped.
        text
          .replaceAll('=0.0.0.0', '=127.0.0.1')
          .replace('level=info', kind === 'ts' ? 'level=trace' : 'level=info'),
      )
      change(join(member.conf, 'group.1.genesis'), (text) => without(text, strangers))
      if (isHasty) hasten(join(member.conf, 'group.1.ini'))
    }
    // Two C++ nodes that dial each other at the same moment can lose both connections.
    if (setup.linkFaults !== undefined)
      network.#proxies = await connectByProxies(chain, setup.linkFaults, (from, to) => to < from)
    return network
  }

  async start(): Promise<void> {
    await startNodes(this.nodes.map(({ member }) => member.process))
  }

  get clients(): readonly Client[] {
    return this.nodes.map(({ member }) => member.process.client)
  }

  /** The nodes that run. */
  get alive(): readonly MixedNode[] {
    return this.nodes.filter(({ member }) => member.process.isRunning)
  }

  /** The height of the highest node. */
  async height(): Promise<number> {
    return Math.max(...(await Promise.all(this.alive.map(({ member }) => member.heightOf(1)))))
  }

  /** Waits until all nodes that run are at one height; which one. */
  async evenHeight(): Promise<number> {
    let height = -1
    await until('all nodes are at one height', CATCH_UP_MS, async () => {
      const heights = await Promise.all(this.alive.map(({ member }) => member.heightOf(1)))
      height = Math.max(...heights)
      return height >= 0 && heights.every((one) => one === height)
    })
    return height
  }

  /** Blocks after the given one on which nodes do not agree, with what they say. */
  async disagreements(from: number, to: number): Promise<readonly string[]> {
    const complaints: string[] = []
    for (let number = from; number <= to; number++) {
      const name = `0x${number.toString(16)}`
      const said = await Promise.all(
        this.alive.map(async ({ member, title }) => {
          const block = await member.ask('getBlockByNumber', 1, name, false)
          return { title, facts: FACTS.map((fact): unknown => Object(block)[fact]) }
        }),
      )
      if (new Set(said.map(({ facts }) => JSON.stringify(facts))).size > 1) {
        complaints.push(`block ${number}: ${JSON.stringify(said)}`)
      }
    }
    return complaints
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map(({ member }) => member.process.stop()))
    for (const proxy of this.#proxies) proxy.close()
  }

  remove(): void {
    rmSync(this.folder, { recursive: true })
  }
}

function change(file: string, edit: (text: string) => string): void {
  writeFileSync(file, edit(readFileSync(file, 'utf8')))
}

function without(text: string, words: readonly string[]): string {
  return text
    .split('\n')
    .filter((line) => !words.some((word) => line.includes(word)))
    .join('\n')
}
