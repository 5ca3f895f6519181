import { dirname } from 'node:path'
import { type DataJob, entryCipherOf, historyOf, serveDataJob } from '@bcos-ts/chain-data'
import type { WorkerChannel } from '@bcos-ts/common'
import { type Served, serveThread } from '@bcos-ts/common/threads'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type IndexOwner, serveIndexThread } from '@bcos-ts/indexer'
import type { NativeContract } from '@bcos-ts/precompiled'
import { type CryptoSuite, DEFAULT_RULES } from '@bcos-ts/protocol'
import type { StorageEngine, StoragePlace, StorageReader } from '@bcos-ts/protocol/ports'
import { levelEngine, serveLevelWriter } from '@bcos-ts/storage-crud/level'
import {
  type GroupOwner,
  type GroupThreadData,
  type LaneThreadData,
  openLane,
} from '@bcos-ts/workers'
import { chainContracts, stateHashOf } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { DatabaseConfig } from '../config/storage-config.ts'
import { worldOf } from '../execution.ts'
import type { OwnThreadData } from '../groups/open-worker-group.ts'
import { type LoadedParts, loadParts } from '../parts/load-parts.ts'

/** A thread is a lane, unless it has a job, a group, or the storage or the index of one. */
interface ThreadData extends LaneThreadData {
  /** It only loads the parts. */
  readonly isProbe?: boolean
  readonly database?: DatabaseConfig | undefined
  /** The storage, or the index of a group with these settings. */
  readonly stage?: 'storage' | GroupSettings
  readonly job?: DataJob
  readonly group?: GroupThreadData
  readonly own?: OwnThreadData
}

/**
 * Runs a lane, or a whole group, on this thread. A program that passes its contracts to `chainContracts` has a module
 * that calls this function with them. A module of parts needs no such module.
 */
export async function serveLane(extensions: readonly NativeContract[] = []): Promise<void> {
  await serveThread<ThreadData, GroupOwner & IndexOwner>((data, owner) =>
    open(data, extensions, owner),
  )
}

async function open(
  data: ThreadData,
  extensions: readonly NativeContract[],
  owner: WorkerChannel<GroupOwner & IndexOwner>,
): Promise<Served<object>> {
  const { path, dataKey, isFreeStorage, rules = DEFAULT_RULES, job, group, own, evm } = data
  const parts = data.parts === undefined ? undefined : await loadParts(new URL(data.parts))
  if (data.isProbe === true) return {}
  const suites = await createNodeSuites()
  const suite = suites[data.suiteName]
  const place = { path, cipher: dataKey && entryCipherOf(suite, dataKey) }
  if (data.stage !== undefined) return serveStage(data.stage, { ...place, suite }, owner)
  const { virtualMachine } = parts ?? {}
  const storage = await engineOf(data, parts)
  const openReader = (at: StoragePlace): StorageReader => storage.openReader!(at)
  if (job !== undefined) return serveDataJob(job, place, openReader)
  const custom = [...new Set([...(parts?.contracts ?? []), ...extensions])]
  const contracts = chainContracts(suites, custom, own && new URL(own.entry))
  if (group !== undefined && own !== undefined) {
    // Lanes do not need the parts of a whole group.
    const { serveOwnThread } = await import('./serve-own-thread.ts')
    return serveOwnThread({ ...group, ...own, dataKey, suite, parts, contracts }, owner)
  }
  const world = await worldOf(
    { suite, rules, isFreeStorage },
    { ...contracts, virtualMachine, evm },
  )
  const history = { ...place, path: historyOf(dirname(path)) }
  const stateHash = stateHashOf(suite, rules)
  return openLane({ reader: openReader(place), world, stateHash, history })
}

async function engineOf(
  { database, rules = DEFAULT_RULES }: ThreadData,
  parts: LoadedParts | undefined,
): Promise<StorageEngine> {
  if (database === undefined) return parts?.storage ?? levelEngine
  return (await import('../parts/database-storage.ts')).databaseEngine(database, rules)
}

async function serveStage(
  stage: NonNullable<ThreadData['stage']>,
  place: StoragePlace & { readonly suite: CryptoSuite },
  owner: WorkerChannel<IndexOwner>,
): Promise<Served<object>> {
  if (stage === 'storage') return serveLevelWriter(place)
  const { indexPlaceOf } = await import('../groups/open-index.ts')
  return serveIndexThread({ ...indexPlaceOf(stage, place.cipher), suite: place.suite }, owner)
}
