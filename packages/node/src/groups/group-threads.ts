import {
  backupStream,
  BackupThreads,
  databaseOf,
  GroupBackups,
  type ThreadProgram,
} from '@bcos-ts/chain-data/internal'
import type { Startable } from '@bcos-ts/common'
import type { LanePool } from '@bcos-ts/executor'
import type { BlockStore, TableStorage, TxPool } from '@bcos-ts/protocol/ports'
import {
  type CallsParts,
  createProofThread,
  createThreadLanes,
  openCalls,
} from '@bcos-ts/workers/internal'
import { threadEntry } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { GroupData, Stage, ThreadData } from '../config/thread-data.ts'
import type { Chain } from '../execution.ts'
import { whyNot, whyOff } from '../parts/features.ts'
import { archivePlaceOf } from './archive-of.ts'
import type { GroupComponents, GroupContext } from './group-components.ts'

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
  return {
    // A getter, because `threadEntry` throws in a bundle, and only a caller that really starts a thread should fail.
    get entry() {
      return threadEntry('worker threads')
    },
    data,
  }
}

/** The threads that execute blocks beside that of the group. */
export function lanesOf(
  { settings, parts, components }: GroupContext,
  storage: TableStorage,
): (LanePool & Startable) | undefined {
  const { laneEntry: entry } = components.contracts
  const count = settings.config.execution.lanes - 1
  if (entry === undefined || count < 1 || whyOff('lanes', parts, settings) !== undefined)
    return undefined
  const verdicts = components.contracts.proofs?.shareVerdicts()
  const thread: GroupData = { ...threadProgramOf(settings, components).data, verdicts }
  const { cores, timers, logger } = components
  return createThreadLanes({ count, cores, entry, thread }, { storage, timers, logger })
}

/** The thread that verifies hidden payments while they wait in the pool, if the node has cores for it. */
export function proofThreadsOf(
  { components }: GroupContext,
  { batching, pool }: Pick<Chain, 'batching'> & { readonly pool: TxPool },
): readonly Startable[] {
  const { proofs } = components.contracts
  if (components.hasStages !== true || proofs === undefined || batching === undefined) return []
  const data: ThreadData = { role: 'proofs', verdicts: proofs.shareVerdicts() }
  const entry = threadEntry('worker threads')
  const { suite, timers, logger } = components
  const { claimsOf, onProofs } = batching
  return [createProofThread({ entry, data, suite, timers, logger, pool, claimsOf, onProofs })]
}

/** Runs read-only calls in threads, within the configured limits. */
export function openGroupCalls(
  { settings, parts, components }: GroupContext,
  {
    chain,
    executor,
    inspected,
  }: Pick<CallsParts, 'executor' | 'inspected'> & { readonly chain: BlockStore },
): ReturnType<typeof openCalls> {
  const { timers, logger } = components
  const { callTimeLimitMs, callMemoryMiB, hasInlineCalls } = settings.config.execution
  const threads = {
    thread: threadProgramOf(settings, components).data,
    entry: whyNot('call threads', parts) === undefined ? components.contracts.laneEntry : undefined,
    limitMs: callTimeLimitMs,
    memoryMiB: callMemoryMiB,
    hasInlineCalls,
    isRemote: parts.storage.remote !== undefined,
  }
  return openCalls(threads, { store: chain, executor, inspected, timers, logger })
}

/** The thread for the work after a block, if the node has cores for it. It needs none of the custom parts. */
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

/** The backups of a group. They are read in threads if a thread can open the storage. */
export function openBackups(
  { settings, parts, components }: GroupContext,
  { chain, storage }: { readonly chain: BlockStore; readonly storage: TableStorage },
): Startable & Pick<GroupBackups, 'read'> {
  if (parts.storage.openReader !== undefined) return backupsInThreads(settings, components)
  const { groupId } = settings.genesis
  const { suite, encryption } = components
  const source = { groupId, storage, chain, dataFolder: settings.dataFolder, suite, encryption }
  const backups = new GroupBackups(groupId, (since) => backupStream(source, since))
  return { start: () => {}, stop: () => {}, read: (since) => backups.read(since) }
}
