/**
 * Resolves the names of an alliance's groups. The agent saves them in a file, so that commands also work while it is
 * stopped.
 * @module
 */
import { existsSync } from 'node:fs'
import { isBcosError } from '@bcos-ts/common'
import { memberPath, UsageError, writeMemberFile } from '@bcos-ts/shell/internal'
import { connectAgent } from './connect-agent.ts'
import { readJson } from './settings.ts'

/** A group of the alliance that has started, apart from group 1. */
export interface KnownGroup {
  readonly number: number
  readonly name: string
  /** Whether the group is running, and this organisation takes part in it. */
  readonly isOwn: boolean
}

const folded = (name: string): string => name.normalize('NFKC').trim().toLowerCase()

/**
 * Merges `groups` into the saved ones. No saved group is dropped, because an agent that is still reading the log knows
 * only some.
 */
function withSaved(folder: string, groups: readonly KnownGroup[]): readonly KnownGroup[] {
  const all = new Map([...savedGroups(folder), ...groups].map((one) => [one.number, one]))
  return [...all.values()].toSorted((a, b) => a.number - b.number)
}

/** Reads the saved list of all groups that the agent has ever seen. */
export function savedGroups(folder: string): readonly KnownGroup[] {
  try {
    const saved = existsSync(memberPath(folder, 'knownGroups'))
      ? readJson<readonly KnownGroup[]>(memberPath(folder, 'knownGroups'))
      : []
    return Array.isArray(saved) ? saved : []
  } catch (error) {
    // Treat a damaged file as empty. The agent will write it again.
    if (!isBcosError(error)) throw error
    return []
  }
}

/** Adds `groups` to the saved list, and writes the file only if that changes it. */
export function saveGroups(folder: string, groups: readonly KnownGroup[]): void {
  const text = JSON.stringify(withSaved(folder, groups))
  if (text !== JSON.stringify(savedGroups(folder)))
    writeMemberFile(folder, 'knownGroups', `${text}\n`)
}

/** Lists the groups by ascending number. Asks the agent if it is running, and otherwise reads the saved list. */
export async function knownGroups(folder: string): Promise<readonly KnownGroup[]> {
  try {
    const { groups, self } = await connectAgent(folder).view()
    const started = groups.flatMap(({ number, name, status, members }) => {
      const isOwn = status === 'running' && members.some((one) => one.name === self)
      return number === undefined ? [] : [{ number, name, isOwn }]
    })
    return withSaved(folder, started)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return savedGroups(folder)
  }
}

/**
 * Replaces the name of a group, in any letter case, by its number. A number is returned as it is, and a name that several
 * groups have had means the latest one. `option` names the input in the error. Throws `CLI_USAGE`.
 */
export async function resolveGroup(folder: string, text: string, option: string): Promise<string> {
  if (!Number.isNaN(Number(text))) return text
  const groups = await knownGroups(folder)
  const found = groups.findLast(({ name }) => folded(name) === folded(text))
  if (found !== undefined) return String(found.number)
  const known = ['1', ...groups.map(({ name, number }) => `${name} (${number})`)].join(', ')
  const hint = groups.length === 0 ? '; its agent must have run since the group started' : ''
  throw new UsageError(option, `there is no group ${text}; ${folder} knows ${known}${hint}`)
}
