import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { reservePorts } from '@bcos-ts/testing/servers'
import type { Ports } from '../../cli/src/build-chain/host-list.ts'
import type { ChainOptions } from '../../cli/src/build-chain/options.ts'
import { type LocalChain, prepareChain } from '../../cli/src/local-chain/local-chain.ts'
import { startNodes } from '../../cli/src/local-chain/node-process.ts'

/** The built command: nodes run as processes, as users run them. */
export const COMMAND = join(import.meta.dirname, '..', '..', 'cli', 'bin', 'bcos-ts.js')

/** The three ports of this many nodes fit into one reservation. */
const NODES_MAX = 21

/** Ports for a chain, with room for as many nodes again. They stay reserved while nodes are stopped. */
export async function testPorts(nodeCount = 4): Promise<Ports> {
  const room = Math.min(2 * nodeCount, NODES_MAX)
  const first = await reservePorts(3 * Math.max(room, nodeCount))
  return { p2p: first, channel: first + room, rpc: first + 2 * room }
}

export interface TestChain extends LocalChain {
  /** Stops every node and removes the folder. */
  dispose(): Promise<void>
}

export interface TestChainSetup extends Partial<
  Pick<
    ChainOptions,
    'isRsaChannel' | 'isGuomi' | 'isGuomiChannel' | 'hosts' | 'consensus' | 'supportedVersion'
  >
> {
  /** The Node.js that runs a node, by position. */
  readonly runtimeOf?: (index: number) => string | undefined
  /** Changes files before the nodes start. */
  readonly prepare?: (chain: LocalChain) => void
}

/** Four nodes on free ports in a folder of their own, connected to each other. */
export async function startTestChain(setup: TestChainSetup = {}): Promise<TestChain> {
  const { prepare, runtimeOf, ...given } = setup
  const options = { ports: await testPorts(), ...given }
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-chain-'))
  const chain = await prepareChain({
    folder: join(parent, 'nodes'),
    command: COMMAND,
    print: () => {},
    options,
    ...(runtimeOf && { runtimeOf }),
  })
  prepare?.(chain)
  await startNodes(chain.nodes)
  return {
    ...chain,
    dispose: async () => {
      await Promise.all(chain.nodes.map((node) => node.stop()))
      rmSync(parent, { recursive: true })
    },
  }
}
