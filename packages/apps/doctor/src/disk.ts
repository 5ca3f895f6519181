/**
 * Checks whether the disks of a node accept writes.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { daysUntilFull, whyNoRoom } from '@bcos-ts/chain-data/internal'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'
import type { GroupSettings } from '@bcos-ts/node'
import { systemCodeOf, systemReasonOf } from '@bcos-ts/shell/internal'
import { type Finding, ok, skipped, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

const GIB = 2 ** 30
/** A company needs weeks to order a disk. */
const DAYS_MIN = 60
/** A longer forecast says nothing. */
const DAYS_SHOWN = 3650

/** One result per disk. */
export async function checkDisks(
  groups: readonly GroupSettings[],
  nowMs: number,
): Promise<Finding[]> {
  const folders = groups.map((group) => group.dataFolder).filter((folder) => existsSync(folder))
  const byDisk = new Map(folders.map((folder) => [statSync(folder).dev, folder]))
  const checks = Array.from(byDisk, ([disk, folder]) => {
    const ofDisk = folders.filter((one) => statSync(one).dev === disk)
    return checkDisk(
      folder,
      Math.min(...ofDisk.map((one) => daysUntilFull(one, nowMs) ?? Infinity)),
    )
  })
  return Promise.all(checks)
}

async function checkDisk(folder: string, days: number): Promise<Finding> {
  const check = say('diskCheck')
  const error = await whyNoRoom(folder)
  const code = systemCodeOf(error)
  if (code === 'EACCES' || code === 'EPERM') {
    return skipped(check, say('diskForbidden', { folder }))
  }
  if (error !== undefined) {
    return wrong(check, say('diskFull', { folder, reason: systemReasonOf(error), code }), MAKE_ROOM)
  }
  const bytes = diskSpaceOf(await statfs(folder)).free
  const size = (bytes / GIB).toFixed(1)
  const free =
    days < DAYS_SHOWN
      ? say('diskFilling', { size, days: Math.floor(days) })
      : say('diskFree', { size })
  return bytes < GIB || days < DAYS_MIN ? warning(check, free, ADD_ROOM) : ok(check, free)
}

const MAKE_ROOM = say('diskFullRemedy')
const ADD_ROOM = say('diskLowRemedy')
