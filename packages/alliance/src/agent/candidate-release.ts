/**
 * Keeps out a candidate whose release would compute another block 0 for a group that it gets with its admission. The log
 * cannot refuse its request, because it has only the hash of the genesis file of group 1.
 * @module
 */
import type { ExtensionName } from '@bcos-ts/protocol'
import { extensionNames, EXTENSIONS, isListedExtension } from '@bcos-ts/protocol/internal/groups'
import { RefusedError } from '../errors.ts'
import type { Asked } from '../log/content.ts'
import type { AllianceState } from '../log/state.ts'

/** `genesis` is the text of the genesis file of group 1. Throws `ALLIANCE_REFUSED`. */
export function assertKnowsExtensions(
  state: AllianceState,
  { invitation, revision = 0 }: Pick<Asked, 'invitation' | 'revision'>,
  genesis: string,
): void {
  // The new root key of a member also gets the roles of that member.
  const replaced = state.invitations.get(invitation)?.replaces ?? ''
  const ofRoles = [...state.groups.values()]
    .filter(({ status, roles }) => status === 'running' && roles.has(replaced))
    .flatMap(({ extensions = [] }) => extensions)
  const unknown = [...listedExtensionsIn(genesis), ...ofRoles].find(
    (name) => revision < EXTENSIONS[name].allianceRevision,
  )
  if (unknown === undefined) return
  throw new RefusedError(
    `this alliance needs a newer release of bcos-ts, which knows the extension ${unknown}`,
  )
}

/** The founder's program has written the file, so each of these extensions has the line `NAME=true`. */
function listedExtensionsIn(genesis: string): readonly ExtensionName[] {
  const lines = new Set(genesis.split('\n').map((line) => line.trim()))
  return extensionNames().filter((name) => isListedExtension(name) && lines.has(`${name}=true`))
}
