import {
  type ExecuteAgainInit,
  type Recording,
  type ReplayProgress,
  replayRecording,
  type ReplayReport,
} from '@bcos-ts/chain-data/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { EthereumContracts, NativeContracts } from '@bcos-ts/protocol/ports'
import { contractsOfParts } from './chain-crypto.ts'
import { type ChainInit, openChain } from './execution.ts'
import type { NodeFolder } from './node-folder.ts'
import { loadParts } from './parts/load-parts.ts'

/** The parts of a node that the replay uses. */
export interface ReplayComponents {
  readonly suites: { readonly standard: CryptoSuite; readonly guomi: CryptoSuite }
  readonly native: NativeContracts
  readonly ethereum: EthereumContracts
  readonly virtualMachine?: ChainInit['virtualMachine']
}

/** The default parts for execution, with those of a module of parts. */
export async function defaultComponents(module?: string | URL): Promise<ReplayComponents> {
  const suites = await createNodeSuites()
  const parts = module === undefined ? undefined : await loadParts(module)
  return { suites, ...contractsOfParts(suites, parts), virtualMachine: parts?.virtualMachine }
}

/** Executes a recording block by block from its genesis and compares every part of the blocks. */
export function replay(
  recording: Recording,
  components: ReplayComponents,
  onProgress: ReplayProgress = () => {},
): Promise<ReplayReport> {
  const suite = components.suites[recording.isGuomi ? 'guomi' : 'standard']
  const init = { ...components, suite, genesis: recording.genesis }
  return replayRecording(
    recording,
    async (storage) => ({ suite, ...(await openChain({ ...init, storage })) }),
    onProgress,
  )
}

/** How a group of a node executes its blocks, for `executeAgain` of `@bcos-ts/chain-data`. */
export async function executionOf(
  { suite, parts, registry, encryption }: NodeFolder,
  groupId: number,
): Promise<Pick<ExecuteAgainInit, 'openChain' | 'cipher'>> {
  const { genesis, config } = registry.read(groupId)
  const contracts = contractsOfParts(await createNodeSuites(), parts)
  const init = { ...contracts, suite, genesis, virtualMachine: parts?.virtualMachine }
  const isWithoutPlan = config.execution.isWithoutPlan === true
  const open = (storage: ChainInit['storage']) => openChain({ ...init, storage, isWithoutPlan })
  return { openChain: open, cipher: encryption?.entries }
}
