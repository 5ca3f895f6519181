import { indexOf } from '@bcos-ts/chain-data'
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
import { reportsIn } from '../parts/database-storage.ts'
import type { GroupComponents } from './group-components.ts'
import { stageOf } from './group-threads.ts'

/** The index of a group, unless `index.enable` is off. */
export function openIndex(
  settings: GroupSettings,
  components: GroupComponents & ChainSourceInit,
): Indexer | undefined {
  if (settings.config.index?.isOn === false) return undefined
  const { suite, encryption } = components
  const chain = { source: chainSource(components), logger: components.logger.child('INDEX') }
  const thread = stageOf(settings, components, settings)
  if (thread !== undefined) return createThreadedIndexer({ ...chain, ...thread })
  return createIndexer({ ...chain, ...indexPlaceOf(settings, encryption?.entries), suite })
}

export function indexPlaceOf(
  { config, dataFolder }: GroupSettings,
  cipher: StoreCipher | undefined,
): Omit<IndexerInit, 'source' | 'suite'> {
  const { database } = config.storage
  return {
    place: indexFolder(indexOf(dataFolder), cipher),
    reports: database && config.index?.hasTables !== false ? reportsIn(database) : undefined,
    replacesOtherChain: true,
  }
}
