import { Archiver, recordDiskUse } from '@bcos-ts/chain-data/internal'
import { type Startable, stopAll } from '@bcos-ts/common'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import { whyNot } from '../parts/features.ts'
import type { GroupParts } from '../parts/group-parts.ts'
import { archivePlaceOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'
import { threadProgramOf } from './group-threads.ts'
import type { OpenStorage } from './open-storage.ts'

/** Starts the regular work on the data of a group. Stop it before the storage. */
export function startUpkeep(
  settings: GroupSettings,
  parts: GroupParts,
  components: GroupComponents,
  data: Pick<OpenStorage, 'database' | 'storage'> & { readonly chain: BlockStore },
): Startable {
  const all = [recordDiskUse(settings.dataFolder, { ...components, ...data })]
  const { keptBlocks } = settings.config.storage
  const place = archivePlaceOf(settings)
  const isOffered = whyNot('archiving while running', parts) === undefined
  if (keptBlocks !== undefined && place !== undefined && isOffered) {
    const { groupId } = settings.genesis
    const thread = threadProgramOf(settings, components)
    const init = { ...settings, groupId, place, keptBlocks, thread, self: components.self }
    all.push(new Archiver(init, { ...components, ...data }))
  }
  // Both start synchronously.
  for (const part of all) void part.start()
  return { start: () => {}, stop: () => stopAll(all) }
}
