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

const GIB = 2 ** 30

/** One result per disk. */
export async function checkDisks(groups: readonly GroupSettings[]): Promise<Finding[]> {
  const folders = groups.map((group) => group.dataFolder).filter((folder) => existsSync(folder))
  const byDisk = new Map(folders.map((folder) => [statSync(folder).dev, folder]))
  return Promise.all(Array.from(byDisk.values(), checkDisk))
}

async function checkDisk(folder: string): Promise<Finding> {
  const check = 'disk'
  const error = await whyNoRoom(folder)
  const code = systemCodeOf(error)
  if (code === 'EACCES' || code === 'EPERM') {
    return skipped(check, `this user may not write to ${folder}`)
  }
  if (error !== undefined) {
    return wrong(check, `${folder} takes nothing: ${systemReasonOf(error)} (${code})`, MAKE_ROOM)
  }
  const { bavail, bsize } = await statfs(folder)
  const free = `${((bavail * bsize) / GIB).toFixed(1)} GiB free for data`
  return bavail * bsize < GIB ? warning(check, free, ADD_ROOM) : ok(check, free)
}

const MAKE_ROOM =
  'Free space, or repair the file system and mount it for writing. A running node continues by itself; start a node that has ended.'
const ADD_ROOM = 'Add room before it is full: the database grows with each block.'
