/**
 * Checks whether the disks of a node accept writes.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { whyNoRoom } from '@bcos-ts/chain-data'
import type { GroupSettings } from '@bcos-ts/node'
import { systemCodeOf, systemReasonOf } from '@bcos-ts/shell'
import { type Finding, ok, skipped, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

const GIB = 2 ** 30

/** One result per disk. */
export async function checkDisks(groups: readonly GroupSettings[]): Promise<Finding[]> {
  const folders = groups.map((group) => group.dataFolder).filter((folder) => existsSync(folder))
  const byDisk = new Map(folders.map((folder) => [statSync(folder).dev, folder]))
  return Promise.all(Array.from(byDisk.values(), checkDisk))
}

async function checkDisk(folder: string): Promise<Finding> {
  const check = say('diskCheck')
  const error = await whyNoRoom(folder)
  const code = systemCodeOf(error)
  if (code === 'EACCES' || code === 'EPERM') {
    return skipped(check, say('diskForbidden', { folder }))
  }
  if (error !== undefined) {
    return wrong(check, say('diskFull', { folder, reason: systemReasonOf(error), code }), MAKE_ROOM)
  }
  const { bavail, bsize } = await statfs(folder)
  const free = say('diskFree', { size: ((bavail * bsize) / GIB).toFixed(1) })
  return bavail * bsize < GIB ? warning(check, free, ADD_ROOM) : ok(check, free)
}

const MAKE_ROOM = say('diskFullRemedy')
const ADD_ROOM = say('diskLowRemedy')
