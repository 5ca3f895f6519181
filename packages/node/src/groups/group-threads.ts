import { BackupThreads, databaseOf, GroupBackups, type ThreadProgram } from '@bcos-ts/chain-data'
import type { Startable } from '@bcos-ts/common'
import { THREAD_ENTRY } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { GroupData, Stage } from '../config/thread-data.ts'
import { archivePlaceOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'

/** How a thread finds the parts and the data of a group. */
export function threadProgramOf(
  { genesis: { isFreeStorage, rules }, dataFolder, config }: GroupSettings,
  { suite, encryption, parts }: GroupComponents,
): ThreadProgram & { readonly data: GroupData } {
  const path = databaseOf(dataFolder)
  const data = {
    suiteName: suite.name,
    parts: parts?.module,
    path,
    database: config.storage.database,
    dataKey: encryption?.dataKey,
    isFreeStorage,
    evm: config.execution.evm,
    rules,
  }
  return { entry: THREAD_ENTRY, data }
}

/** The thread for the work after a block, if the node has cores for it. It needs none of the own parts. */
export function stageOf(
  settings: GroupSettings,
  components: GroupComponents,
  stage: Stage,
): ThreadProgram | undefined {
  if (components.hasStages !== true) return undefined
  const { entry, data } = threadProgramOf(settings, components)
  return { entry, data: { ...data, ...stage, parts: undefined } }
}

/** The backups of a group whose storage has a reader. Stop them before the storage. */
export function backupsInThreads(
  settings: GroupSettings,
  components: GroupComponents,
): Startable & Pick<GroupBackups, 'read'> {
  const { groupId } = settings.genesis
  const threads = new BackupThreads(threadProgramOf(settings, components), components.timers)
  const archive = archivePlaceOf(settings)
  const backups = new GroupBackups(groupId, (since) => threads.read({ groupId, since, archive }))
  return { start: () => {}, stop: () => threads.stop(), read: (since) => backups.read(since) }
}
