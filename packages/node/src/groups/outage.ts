/**
 * Temporary reasons why the data of a group cannot be written: a full disk, or a database server that does not answer.
 * @module
 */
import { whyNoRoom } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import type { GroupInit } from '@bcos-ts/ledger/internal'
import { diskRefusalOf } from '@bcos-ts/storage-crud/internal/level'
import type { GroupSettings } from '../config/group-settings.ts'
import { inspectDatabase } from '../parts/database-storage.ts'
import type { GroupContext } from './group-components.ts'

/** How long a group with a database server may take to stop. It is longer than the time for which a write is repeated. */
const STOP_MS = 20_000

/**
 * The time limit for stopping a group with a database server. Such a group must close before it can open again, even if a part of it hangs.
 * The lease of the database keeps out any later writes of that part.
 */
export function stopLimitOf({ settings, components }: GroupContext): GroupInit['stopLimit'] {
  const { timers, logger } = components
  const onOverdue = (part: string): void =>
    logger.warn('A part of the group does not stop; its database is closed now', { part })
  return settings.config.storage.database && { ms: STOP_MS, timers, onOverdue }
}

/** The code of a temporary outage, such as a full disk, in an error or its causes. */
export function outageOf(error: unknown): string | undefined {
  for (let one = error; one instanceof Error; one = one.cause) {
    if (isBcosError(one, 'STORAGE_UNAVAILABLE')) return one.code
  }
  return diskRefusalOf(error)
}

/** Whether another process has the database now. It has the key of this node too, so this node must end. */
export function isTakenOver(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const { cause } = error
  return (
    isBcosError(error, 'STORAGE_LEASE_LOST') ||
    isBcosError(error, 'STORAGE_IN_USE') ||
    isTakenOver(cause)
  )
}

/** Why the group cannot continue yet; `undefined` when it can. */
export async function whyNotReady({
  config,
  dataFolder,
}: Pick<GroupSettings, 'config' | 'dataFolder'>): Promise<unknown> {
  const { database } = config.storage
  if (database === undefined) return whyNoRoom(dataFolder)
  try {
    await inspectDatabase(database)
    return undefined
  } catch (error) {
    return error
  }
}
