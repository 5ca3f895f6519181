/**
 * Lets a node keep serving the old blocks of a group that its organisation has left. The agent normally stops such a
 * group, unless the marker file `group.N.past` exists.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import { UsageError } from '@bcos-ts/shell/internal'
import { connectAgent } from './connect-agent.ts'
import { filesOf } from './settings.ts'

export const pastFileOf = (folder: string, group: number): string =>
  join(filesOf(folder).conf, `group.${group}.past`)

/**
 * Creates or removes the marker file that keeps a left group readable. Resolves with the group's number. Throws
 * `CLI_USAGE` and `ALLIANCE_NO_AGENT`.
 */
export async function servePast(folder: string, name: string, isOn: boolean): Promise<number> {
  const { groups } = await connectAgent(folder).view()
  const own = groups.filter(({ number }) =>
    existsSync(join(filesOf(folder).conf, `group.${number}.genesis`)),
  )
  const number = own.findLast((one) =>
    [String(one.number), one.name.toLowerCase()].includes(name.toLowerCase()),
  )?.number
  if (number === undefined)
    throw new UsageError(
      name,
      `this node has never run such a group; it has ${own.map((one) => one.name).join(', ') || 'none'}`,
    )
  if (isOn) replaceFile(pastFileOf(folder, number), '')
  else removeFile(pastFileOf(folder, number))
  return number
}
