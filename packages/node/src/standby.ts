/**
 * A second process for a node whose groups are in database servers.
 * @module
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { isBcosError, messageOf } from '@bcos-ts/common'
import { BEAT_MS } from '@bcos-ts/storage-crud/server'
import { FeatureNotOfferedError } from './errors.ts'
import { readNodeFolder } from './groups/node-folder.ts'
import { inspectDatabase } from './parts/database-storage.ts'

const POLL_MS = 500

/**
 * Resolves when no process holds a database of this node. `report` gets each new reason to wait. Throws
 * `NODE_FEATURE_NOT_OFFERED` for a group with the embedded database, whose votes a second process would not know.
 */
export async function waitAsStandby(
  configFile: string,
  report: (reason: string) => void,
): Promise<void> {
  const { registry } = readNodeFolder(configFile)
  const databases = registry.ids().map((id) => {
    const { config, settingsFile } = registry.read(id)
    if (config.storage.database !== undefined) return config.storage.database
    const reason = 'the data of the group are inside the node'
    throw new FeatureNotOfferedError(settingsFile, {
      feature: 'standby',
      reason,
      remedy: 'move them to a database server',
    })
  })
  let reported = ''
  for (let notBeforeMs = 0; ; await sleep(POLL_MS)) {
    let reason: string | undefined
    try {
      const holder = (await Promise.all(databases.map(inspectDatabase))).find(
        (one) => one.holder !== undefined,
      )?.holder
      if (holder === undefined && performance.now() >= notBeforeMs) return
      reason = holder && `${holder} uses the database`
    } catch (error) {
      if (!isBcosError(error, 'STORAGE_UNAVAILABLE')) throw error
      reason = messageOf(error)
      // The holder could not extend its lease either, and may need to open its groups again.
      notBeforeMs = performance.now() + 3 * BEAT_MS
    }
    if (reason !== undefined && reason !== reported) report((reported = reason))
  }
}
