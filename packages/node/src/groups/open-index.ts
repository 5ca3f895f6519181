import { indexOf } from '@bcos-ts/chain-data'
import { indexFilesIn } from '@bcos-ts/chain-data/internal'
import {
  chainSource,
  type ChainSourceInit,
  createIndexer,
  createThreadedIndexer,
  type Indexer,
  indexFolder,
  type IndexerInit,
} from '@bcos-ts/indexer'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import { openChain } from '../execution.ts'
import { reportsIn } from '../parts/database-storage.ts'
import { archivePlaceOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'
import { stageOf } from './group-threads.ts'

/** The index of a group, unless `index.enable` is off. */
export function openIndex(
  settings: GroupSettings,
  components: GroupComponents & ChainSourceInit,
): Indexer | undefined {
  if (settings.config.index?.isOn === false) return undefined
  const { genesis, config, dataFolder } = settings
  const { suite, encryption, contracts, virtualMachine } = components
  const logger = components.logger.child('INDEX')
  const execution = { suite, genesis, ...contracts, virtualMachine, evm: config.execution.evm }
  const isWithoutPlan = config.execution.isWithoutPlan === true
  // The history of state is in the folder, so another machine that takes over the database has none.
  const replay: ChainSourceInit['replay'] = config.storage.database && {
    path: `${indexOf(dataFolder)}.replay`,
    sizeMax: config.storage.historyBlocks === 0 ? 0 : (config.index?.replayMax ?? 0),
    openChain: (storage) => openChain({ ...execution, isWithoutPlan, storage }),
    logger,
  }
  const chain = { source: chainSource({ ...components, genesis, replay }), logger }
  const thread = stageOf(settings, components, { role: 'index', settings })
  if (thread !== undefined) return createThreadedIndexer({ ...chain, ...thread })
  return createIndexer({ ...chain, ...indexPlaceOf(settings, encryption?.entries), suite })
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
