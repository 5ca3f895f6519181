import { dirname } from 'node:path'
import { entryCipherOf, historyOf } from '@bcos-ts/chain-data/internal/reader'
import type { WorkerChannel } from '@bcos-ts/common/internal'
import { type Served, serveThread } from '@bcos-ts/common/internal/threads'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { IndexOwner } from '@bcos-ts/indexer/internal'
import type { NativeContract } from '@bcos-ts/precompiled'
import { createHiddenTransferVerifier } from '@bcos-ts/privacy'
import { DEFAULT_RULES } from '@bcos-ts/protocol/internal'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { levelEngine, serveLevelWriter } from '@bcos-ts/storage-crud/internal/level'
import { type GroupOwner, openLane } from '@bcos-ts/workers/internal'
import { chainContracts, stateHashOf, threadContracts } from '../chain-crypto.ts'
import type { GroupData, ThreadData } from '../config/thread-data.ts'
import { worldOf } from '../execution.ts'
import { type LoadedParts, loadParts } from '../parts/load-parts.ts'

/**
 * Runs a lane, or a whole group, on this thread. A program that passes its contracts to `chainContracts` has a module
 * that calls this function with them. A module of parts needs no such module.
 */
export async function serveLane(custom: readonly NativeContract[] = []): Promise<void> {
  await serveThread<ThreadData, GroupOwner & IndexOwner>((data, owner) => open(data, custom, owner))
}

async function open(
  data: ThreadData,
  ofProgram: readonly NativeContract[],
  owner: WorkerChannel<GroupOwner & IndexOwner>,
): Promise<Served<object>> {
  if (data.role === 'proofs') return createHiddenTransferVerifier(data.verdicts)
  const parts = data.parts === undefined ? undefined : await loadParts(new URL(data.parts))
  if (data.role === 'probe') return {}
  const { path, dataKey, isFreeStorage, rules = DEFAULT_RULES, evm } = data
  const suites = await createNodeSuites()
  const suite = suites[data.suiteName]
  const place = { path, cipher: dataKey && entryCipherOf(suite, dataKey) }
  const custom = [...new Set([...(parts?.contracts ?? []), ...ofProgram])]
  switch (data.role) {
    case 'storage':
      return serveLevelWriter(place)
    case 'index': {
      const { serveIndexThread } = await import('@bcos-ts/indexer/internal')
      const { indexPlaceOf } = await import('../groups/open-index.ts')
      return serveIndexThread({ ...indexPlaceOf(data.settings, place.cipher), suite }, owner)
    }
    case 'job': {
      const { serveDataJob } = await import('@bcos-ts/chain-data/internal')
      const storage = await engineOf(data, parts)
      return serveDataJob(data.job, { ...place, rules }, (at) => storage.openReader!(at), suite)
    }
    case 'group': {
      // Imported only here, because lanes do not need the parts of a whole group.
      const { serveOwnThread } = await import('./serve-own-thread.ts')
      const contracts = chainContracts(suites, custom, new URL(data.own.entry))
      return serveOwnThread({ ...data.group, ...data.own, dataKey, suite, parts, contracts }, owner)
    }
    case undefined: {
      const execution = {
        ...threadContracts(suites, custom, data.verdicts),
        virtualMachine: parts?.virtualMachine,
        evm,
      }
      const engine = await engineOf(data, parts)
      return openLane({
        reader: engine.openReader!(place),
        isRemote: engine.remote !== undefined,
        world: await worldOf({ suite, rules, isFreeStorage }, execution),
        stateHash: stateHashOf(suite, rules),
        history: { ...place, path: historyOf(dirname(path)) },
      })
    }
  }
}

async function engineOf(
  { database, rules = DEFAULT_RULES }: GroupData,
  parts: LoadedParts | undefined,
): Promise<StorageEngine> {
  // The reader of either embedded engine opens both kinds of folder.
  if (database === undefined) return parts?.storage ?? levelEngine
  return (await import('../parts/database-storage.ts')).databaseEngine(database, rules)
}
