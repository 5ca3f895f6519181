import { importCppNode } from '@bcos-ts/chain-data/internal'
import { type Startable, startAll } from '@bcos-ts/common'
import type { LanePool } from '@bcos-ts/executor'
import { checkFeatures } from '../parts/features.ts'
import type { GroupContext } from './group-components.ts'
import { checkContracts } from './group-contracts.ts'
import { lanesOf } from './group-threads.ts'
import { keepParts, openStorage, type OpenStorage } from './open-storage.ts'

export interface StartedStorage extends Pick<
  OpenStorage,
  'storage' | 'database' | 'votes' | 'rowsOf' | 'prefetcher' | 'counts'
> {
  /** The threads that execute blocks beside the thread of the group. */
  readonly lanes: LanePool | undefined
  /** The highest block that the storage has ever held; `undefined` for a new storage. */
  readonly knownBlock: number | undefined
}

/**
 * Starts the storage of a group, after importing the data of a C++ node if the folder has such data. Adds what must be
 * stopped to `resources`. The vote store starts later, in `startVoting`, because its check needs the chain.
 */
export async function startStorage(
  context: GroupContext,
  resources: Startable[],
): Promise<StartedStorage> {
  const { settings, parts, components } = context
  const { dataFolder, genesis } = settings
  const { suite, encryption, logger } = components
  checkFeatures(settings, parts, { isEncrypted: encryption !== undefined, logger })
  await importCppNode({ dataFolder, genesis, suite, encryption, logger, storage: parts.storage })
  keepParts(settings, parts, components)
  const opened = openStorage(settings, parts, components)
  const { lock, storage, database, votes, rowsOf, prefetcher, counts } = opened
  const lanes = lanesOf(context, storage)
  const inOrder = [...lock, storage, ...(lanes === undefined ? [] : [lanes])]
  await startAll(inOrder)
  resources.push(...inOrder, votes)
  await opened.assertNotMoved()
  checkContracts(context, storage.committedBlock() ?? 0)
  // Read before the genesis block is written, so that a new storage can be told from a used one.
  const knownBlock = opened.readKnownBlock()
  return { storage, database, votes, rowsOf, prefetcher, counts, lanes, knownBlock }
}
