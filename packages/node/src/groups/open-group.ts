/**
 * Wires the parts of one group. Each call names the parts that it depends on. The settings, and the components that all
 * groups share, travel together as the `context`.
 * @module
 */
import { type Startable, stopAll } from '@bcos-ts/common'
import { intrinsicGas } from '@bcos-ts/executor/internal'
import { createGroup, type Group, logRefusals } from '@bcos-ts/ledger/internal'
import { recordBlocks } from '@bcos-ts/telemetry'
import type { GroupSettings } from '../config/group-settings.ts'
import { groupPartsOf } from '../parts/group-parts.ts'
import { allowFormerMemberReads } from './former-member.ts'
import type { GroupComponents, GroupContext } from './group-components.ts'
import { createConsensus, startVoting } from './group-consensus.ts'
import { contractUpkeep, createVersionExchange } from './group-contracts.ts'
import {
  createClock,
  createDocuments,
  createIdleBlockClient,
  createPool,
  createSync,
} from './group-services.ts'
import { openBackups, openGroupCalls, proofThreadsOf } from './group-threads.ts'
import { startUpkeep } from './group-upkeep.ts'
import { openExecution } from './open-execution.ts'
import { openIndex } from './open-index.ts'
import { stopLimitOf } from './outage.ts'
import { startStorage } from './start-storage.ts'

/**
 * Opens the data of a group and creates its parts. Throws `LEDGER_OTHER_GENESIS` when the data folder contains another
 * chain, and `STORAGE_OPEN_FAILED` when another process uses it.
 */
export async function openGroup(init: GroupSettings, components: GroupComponents): Promise<Group> {
  const shared = { ...components, logger: components.logger.child(`g:${init.genesis.groupId}`) }
  const context = { settings: init, components: shared, parts: groupPartsOf(init, shared) }
  const resources: Startable[] = []
  try {
    return allowFormerMemberReads(await wireGroup(context, resources), init)
  } catch (error) {
    await stopAll(resources)
    throw error
  }
}

/** Adds every part that holds files or threads to `resources`. They stop in reverse order, after the group's services. */
async function wireGroup(context: GroupContext, resources: Startable[]): Promise<Group> {
  const { groupId } = context.settings.genesis
  const { self, suite, clock, metrics, traces } = context.components

  // Storage: the rows, the stored votes, and the threads (lanes) that read the rows.
  const data = await startStorage(context, resources)
  const { storage, database, lanes, prefetcher, votes, knownBlock } = data

  // Execution: the stored blocks, and the executor of the next block.
  const execution = await openExecution(context, { storage, database, lanes, prefetcher, votes })
  const { chain, executor, times, inspected, batching } = execution
  const voting = await startVoting(context, { chain, votes, knownBlock })
  const calls = openGroupCalls(context, { chain, executor, inspected })
  const peerClock = createClock(context, { chain })
  const backups = openBackups(context, { chain, storage })
  resources.push(calls, backups, startUpkeep(context, { chain, storage, database }))
  resources.push(contractUpkeep(context, chain), logRefusals(chain, context.components))

  // Services: `createGroup` creates the pool, the synchronisation and the consensus, in this order.
  const group: Group = createGroup({
    id: groupId,
    self,
    chain,
    executor,
    intrinsicGas,
    callAsync: (request, client) => calls.call(request, client),
    runSoloAsync: calls.runSolo,
    inspector: calls.inspector,
    clockOffsetMs: () => peerClock.offsetMs(),
    timesOf: (hash) => times.of(hash),
    backup: (since) => backups.read(since),
    rowsOf: data.rowsOf,
    rowsOfKey: (table, key) => storage.select(table, key),
    index: openIndex(context, { chain, storage }),
    storage: { stop: () => stopAll(resources) },
    stopLimit: stopLimitOf(context),
    pool: (checks) =>
      createPool(context, { ...checks, chain, executor, prefetcher, sync: () => group.sync }),
    sync: (services) => createSync(context, { chain, executor, storage, peerClock }, services),
    consensus: (services) =>
      createConsensus(context, { chain, executor, peerClock, voting }, services),
    contractVersions: createVersionExchange(context, chain),
    documents: ({ pool, sync }) => createDocuments(context, { chain, pool, sync }),
    clients: ({ pool }) => [createIdleBlockClient(context, { chain, pool })],
  })

  // Observers: they prepare waiting transactions, or measure.
  const { pool } = group
  times.watch(group)
  traces?.watch(groupId, times)
  resources.push(...proofThreadsOf(context, { batching, pool }))
  prefetcher?.follow({ suite, pool, executor: execution.untimedExecutor }, storage)
  if (metrics !== undefined) recordBlocks(group, { metrics, clock, times, reads: data.counts })
  return group
}
