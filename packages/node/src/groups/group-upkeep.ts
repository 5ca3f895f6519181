import { Archiver, recordDiskUse, watchRepairs } from '@bcos-ts/chain-data/internal'
import { type Startable, stopAll } from '@bcos-ts/common'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { whyNot } from '../parts/features.ts'
import { archiveOf, archivePlaceOf } from './archive-of.ts'
import type { GroupContext } from './group-components.ts'
import { threadProgramOf } from './group-threads.ts'
import type { OpenStorage } from './open-storage.ts'

/** Starts the regular work on the data of a group. Stop it before the storage. */
export function startUpkeep(
  { settings, parts, components }: GroupContext,
  {
    chain,
    storage,
    database,
  }: Pick<OpenStorage, 'database' | 'storage'> & { readonly chain: BlockStore },
): Startable {
  const { dataFolder, settingsFile } = settings
  const { self, clock, timers, logger, suite, encryption } = components
  const openArchive = () =>
    archiveOf({ ...settings, neverBlocks: true, suite }, encryption?.entries)
  const all = [
    recordDiskUse(dataFolder, { chain, clock, logger }),
    watchRepairs(dataFolder, { database, openArchive }),
  ]
  const { keptBlocks } = settings.config.storage
  const place = archivePlaceOf(settings)
  const isOffered = whyNot('archiving while running', parts) === undefined
  if (keptBlocks !== undefined && place !== undefined && isOffered) {
    const { groupId } = settings.genesis
    const thread = threadProgramOf(settings, components)
    const init = { dataFolder, settingsFile, groupId, place, keptBlocks, thread, self }
    all.push(new Archiver(init, { chain, storage, database, timers, logger }))
  }
  // All these parts start synchronously.
  for (const part of all) void part.start()
  return { start: () => {}, stop: () => stopAll(all) }
}
