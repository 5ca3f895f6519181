/**
 * Saves the other members' addresses in a file, so that a recovery can contact them even if the node is lost.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { endpointOf } from '@bcos-ts/alliance/internal'
import type { AllianceAgent } from '@bcos-ts/alliance/internal/agent'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'

interface KnownMembers {
  /** How many entries the alliance log had when these addresses were saved. */
  readonly entries: number
  /** Each member's reception port, where its agent accepts candidates, as `HOST:PORT`. */
  readonly addresses: readonly string[]
}

/** Parses the saved addresses. A missing or damaged file gives an empty list. */
export function parseKnownMembers(text: string | undefined): KnownMembers {
  try {
    const { entries, addresses }: KnownMembers = JSON.parse(text ?? '')
    return { entries, addresses: [...addresses] }
  } catch {
    return { entries: 0, addresses: [] }
  }
}

export function readKnownMembers(folder: string): KnownMembers {
  const file = memberPath(folder, 'knownMembers')
  return parseKnownMembers(existsSync(file) ? readFileSync(file, 'utf8') : undefined)
}

/**
 * Saves the other members' addresses if they have changed. Does nothing unless the agent's log is longer than at the
 * last save, so that a node which is catching up cannot overwrite newer addresses.
 */
export function saveKnownMembers(
  folder: string,
  { state, self, entries }: Pick<AllianceAgent, 'state' | 'self' | 'entries'>,
): void {
  const addresses = [...state.members.values()]
    .filter(({ id }) => id !== self)
    .map(({ place }) => endpointOf({ host: place.host, port: place.reception }))
  const before = readKnownMembers(folder)
  if (
    entries.length <= before.entries ||
    (before.entries > 0 && String(addresses) === String(before.addresses))
  )
    return
  writeMemberFile(
    folder,
    'knownMembers',
    `${JSON.stringify({ entries: entries.length, addresses })}\n`,
  )
}
