import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type ChainOptions,
  type LocalChain,
  type Ports,
  prepareChain,
  startNodes,
} from '@bcos-ts/chain-builder/internal'
import { sharedRsaKey } from '@bcos-ts/fixtures/chain-builder/plans'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { reservePorts } from '@bcos-ts/testing/servers'

/** The built command: nodes run as processes, as users run them. */
export const BUILT_COMMAND = join(folderOf('cli'), 'bin/bcos-ts.js')
/** The same code, which starts faster when a test run has bundled it. */
export const COMMAND = process.env['BCOS_TS_TEST_COMMAND'] ?? BUILT_COMMAND

const BLOCK_MS = 50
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
  /** No owner and no extension, although all members run bcos-ts: a chain as release 0.5.0 built it. */
  readonly hasRulesOf2x?: boolean
  /** The Node.js that runs a node, by position. */
  readonly runtimeOf?: (index: number) => string | undefined
  /** @default that of this checkout */
  readonly command?: string
  /** Changes files before the nodes start. */
  readonly prepare?: (chain: LocalChain) => void | Promise<void>
}

/** Four nodes on free ports in a folder of their own, connected to each other. */
export async function startTestChain(setup: TestChainSetup = {}): Promise<TestChain> {
  const { prepare, runtimeOf, command = COMMAND, hasRulesOf2x = false, ...given } = setup
  const options = { ports: await testPorts(), newRsaKey: sharedRsaKey, ...given }
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-chain-'))
  const chain = await prepareChain({
    folder: join(parent, 'nodes'),
    command,
    print: () => {},
    options,
    ...(runtimeOf && { runtimeOf }),
  })
  for (const { folder } of hasRulesOf2x ? chain.nodes : []) {
    const file = join(folder, 'conf', 'group.1.genesis')
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^ *(?:owner|consensus)=.*\n/gm, ''))
  }
  if (hasRulesOf2x) rmSync(join(chain.folder, 'owner.pem'))
  for (const { folder } of chain.nodes) shortenBlocks(folder)
  await prepare?.(chain)
  await startNodes(chain.nodes)
  return {
    ...chain,
    dispose: async () => {
      await Promise.all(chain.nodes.map((node) => node.stop()))
      rmSync(parent, { recursive: true })
    },
  }
}

/** Blocks of one transaction need not wait half a second for more. */
function shortenBlocks(folder: string): void {
  for (const name of readdirSync(join(folder, 'conf'))) {
    if (/^group\.\d+\.ini$/.test(name)) setBlockInterval(join(folder, 'conf', name), BLOCK_MS)
  }
}

export function setBlockInterval(settings: string, intervalMs: number): void {
  const text = readFileSync(settings, 'utf8')
  writeFileSync(settings, text.replace(/(min_block_generation_time)=\d*/, `$1=${intervalMs}`))
}

/** Clients can manage groups over HTTP without a token. */
export function allowManagement(folder: string): void {
  const file = join(folder, 'config.ini')
  writeFileSync(file, readFileSync(file, 'utf8').replace('management=token', 'management=open'))
}
