/**
 * A second process for a node whose groups are in database servers.
 * @module
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { SoleSealerFiles, votesFolder } from '@bcos-ts/chain-data/internal'
import { type Clock, isBcosError, messageOf, monotonicClock } from '@bcos-ts/common/internal'
import { BEAT_MS, type DatabaseState, noteHeight } from '@bcos-ts/storage-crud/internal/server'
import { FeatureNotOfferedError } from './errors.ts'
import { readNodeFolder } from './groups/node-folder.ts'
import type { NodeFiles } from './node-files.ts'
import { inspectDatabase } from './parts/database-storage.ts'

const POLL_MS = 500
/**
 * How long a standby must have seen a process hold the databases for their release to count as a takeover. By then the holder has waited
 * for its observers, and the rest of its lease has passed.
 */
const SETTLED_MS = 30_000

export interface SharedDatabase {
  readonly groupId: number
  readonly settingsFile: string
  readonly inspect: () => Promise<DatabaseState>
  /** Is called when the database passes from a running process to this one, without an outage of its server. */
  readonly onTakeOver: () => void
}

/**
 * Calls `start` when no process holds a database of this node, and again when another standby was faster. `report` gets
 * each new reason to wait. Throws `NODE_FEATURE_NOT_OFFERED` for a group with the embedded database, whose votes a second
 * process would not know.
 */
export async function startAsStandby<T>(
  configFile: string,
  start: () => Promise<T>,
  report: (reason: string) => void,
): Promise<T> {
  for (;;) {
    await waitForDatabases(sharedDatabases(configFile), report)
    try {
      return await start()
    } catch (error) {
      if (!isBcosError(error, 'STORAGE_IN_USE')) throw error
    }
  }
}

/** The databases of all groups. Throws `NODE_FEATURE_NOT_OFFERED` for a group without one. */
export function sharedDatabases(configFile: string): readonly SharedDatabase[] {
  const { registry } = readNodeFolder(configFile)
  return registry.ids().map((groupId) => {
    const { config, settingsFile, dataFolder, genesis } = registry.read(groupId)
    const { database } = config.storage
    if (database !== undefined)
      return {
        groupId,
        settingsFile,
        inspect: async () => noteHeight(dataFolder, await inspectDatabase(database)),
        onTakeOver: () =>
          new SoleSealerFiles(votesFolder(dataFolder, genesis.consensusType)).noteTakeOver(),
      }
    throw new FeatureNotOfferedError(settingsFile, {
      feature: 'standby',
      reason: 'the data of the group are inside the node',
      remedy: 'move them to a database server',
    })
  })
}

async function holderOf(databases: readonly SharedDatabase[]): Promise<string | undefined> {
  const states = await Promise.all(databases.map(({ inspect }) => inspect()))
  return states.find(({ holder }) => holder !== undefined)?.holder
}

/** Resolves when no process holds one of the databases, or when `signal` aborts. */
export async function waitForDatabases(
  databases: readonly SharedDatabase[],
  report: (reason: string) => void,
  signal?: AbortSignal,
  clock: Clock = monotonicClock,
): Promise<void> {
  let reported = ''
  let heldSinceMs = Infinity
  for (let notBeforeMs = 0; ; await sleep(POLL_MS)) {
    if (signal?.aborted === true) return
    let reason: string | undefined
    try {
      const holder = await holderOf(databases)
      if (holder === undefined && clock.nowMs() >= notBeforeMs) break
      heldSinceMs = holder === undefined ? Infinity : Math.min(heldSinceMs, clock.nowMs())
      reason = holder && `${holder} uses the database`
    } catch (error) {
      if (!isBcosError(error, 'STORAGE_UNAVAILABLE')) throw error
      reason = messageOf(error)
      heldSinceMs = Infinity
      // After an outage of the server, the standby waits longer. The process that holds the database could not extend its lease meanwhile,
      // and may need to open its groups again.
      notBeforeMs = clock.nowMs() + 3 * BEAT_MS
    }
    if (reason !== undefined && reason !== reported) report((reported = reason))
  }
  if (clock.nowMs() - heldSinceMs >= SETTLED_MS) for (const one of databases) one.onTakeOver()
}

export function withFixedGroups({ config, ...files }: NodeFiles): NodeFiles {
  const warnings = [...config.warnings, 'With a standby, groups cannot be managed at run time']
  const rpc = { ...config.rpc, disableDynamicGroup: true }
  return { ...files, config: { ...config, rpc, warnings } }
}
