import { indexFilesIn, indexOf } from '@bcos-ts/chain-data/internal'
import {
  chainSource,
  type ChainSourceInit,
  createIndexer,
  createThreadedIndexer,
  type Indexer,
  indexFolder,
  type IndexerInit,
} from '@bcos-ts/indexer/internal'
import type { BlockStore, StoreCipher } from '@bcos-ts/protocol/ports'
import type { StorageWithHistory } from '@bcos-ts/storage-crud/history'
import type { GroupSettings } from '../config/group-settings.ts'
import { openChain } from '../execution.ts'
import { reportsIn } from '../parts/database-storage.ts'
import { archivePlaceOf } from './archive-of.ts'
import type { GroupContext } from './group-components.ts'
import { stageOf } from './group-threads.ts'

/** The index of a group, unless `index.enable` is off. */
export function openIndex(
  { settings, parts, components }: GroupContext,
  { chain, storage: rows }: { readonly chain: BlockStore; readonly storage: StorageWithHistory },
): Indexer | undefined {
  if (settings.config.index?.isOn === false) return undefined
  const { genesis, config, dataFolder } = settings
  const { suite, encryption, contracts, signatures } = components
  const { virtualMachine } = parts
  const logger = components.logger.child('INDEX')
  const execution = { suite, genesis, ...contracts, virtualMachine, evm: config.execution.evm }
  const isWithoutPlan = config.execution.isWithoutPlan === true
  // With a database server, the index can replay blocks. The history of state is in the data folder, so another machine that takes over the
  // database does not have it.
  const replay: ChainSourceInit['replay'] = config.storage.database && {
    path: `${indexOf(dataFolder)}.replay`,
    sizeMax: config.storage.historyBlocks === 0 ? 0 : (config.index?.replayMax ?? 0),
    openChain: (storage) => openChain({ ...execution, isWithoutPlan, storage }),
    logger,
  }
  const source = chainSource({ chain, store: chain, rows, suite, signatures, genesis, replay })
  const thread = stageOf(settings, components, { role: 'index', settings })
  if (thread !== undefined) return createThreadedIndexer({ source, logger, ...thread })
  return createIndexer({ source, logger, ...indexPlaceOf(settings, encryption?.entries), suite })
}

export function indexPlaceOf(
  settings: GroupSettings,
  cipher: StoreCipher | undefined,
): Omit<IndexerInit, 'source' | 'suite'> {
  const { config, dataFolder, genesis } = settings
  const { database, keptBlocks } = config.storage
  const place = archivePlaceOf(settings)
  return {
    archive:
      place === undefined
        ? undefined
        : indexFilesIn({ groupId: genesis.groupId, place, keptBlocks, cipher }),
    place: indexFolder(indexOf(dataFolder), cipher),
    reports: database && config.index?.hasTables !== false ? reportsIn(database) : undefined,
    replacesOtherChain: true,
  }
}
