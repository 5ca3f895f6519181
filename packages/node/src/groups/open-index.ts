import { indexOf } from '@bcos-ts/chain-data'
import {
  chainSource,
  type ChainSourceInit,
  createIndexer,
  type Indexer,
  indexFolder,
} from '@bcos-ts/indexer'
import type { GroupSettings } from '../config/group-settings.ts'
import { reportsIn } from '../parts/database-storage.ts'
import type { GroupComponents } from './group-components.ts'

/** The index of a group, unless `index.enable` is off. */
export function openIndex(
  { config, dataFolder }: GroupSettings,
  components: GroupComponents & ChainSourceInit,
): Indexer | undefined {
  if (config.index?.isOn === false) return undefined
  const { database } = config.storage
  return createIndexer({
    source: chainSource(components),
    place: indexFolder(indexOf(dataFolder), components.encryption?.entries),
    suite: components.suite,
    reports: database && config.index?.hasTables !== false ? reportsIn(database) : undefined,
    replacesOtherChain: true,
    logger: components.logger.child('INDEX'),
  })
}
