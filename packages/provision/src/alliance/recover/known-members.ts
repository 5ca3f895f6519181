/**
 * The addresses of the other members, which a recovery asks. The node cannot tell them then, because it may be lost.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { endpointOf } from '@bcos-ts/alliance'
import type { AllianceAgent } from '@bcos-ts/alliance/agent'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'

interface KnownMembers {
  /** The length of the log that named them. */
  readonly entries: number
  /** Where each accepts candidates, as `HOST:PORT`. */
  readonly addresses: readonly string[]
}

/** A damaged file names nobody. */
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

/** A node that still fetches the log does not replace newer addresses. */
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
