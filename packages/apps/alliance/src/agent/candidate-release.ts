/**
 * Rejects a candidate whose release is too old for a group that it would join, because it would compute a different
 * block 0. The inviting agent checks this. The log's own rules cannot, because the log has only the hash of group 1's
 * genesis file.
 * @module
 */
import type { ExtensionName } from '@bcos-ts/protocol'
import { extensionNames, EXTENSIONS, isListedExtension } from '@bcos-ts/protocol/internal/groups'
import { RefusedError } from '../errors.ts'
import type { Asked } from '../log/content.ts'
import type { AllianceState } from '../log/state.ts'

/**
 * Throws `ALLIANCE_REFUSED` unless the candidate's release knows all extensions of the groups that it would join.
 * `genesis` is the text of group 1's genesis file.
 */
export function assertKnowsExtensions(
  state: AllianceState,
  { invitation, revision = 0 }: Pick<Asked, 'invitation' | 'revision'>,
  genesis: string,
): void {
  // A candidate that replaces a member's root key also joins all groups of that member.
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

/**
 * Finds the extensions in a genesis file. bcos-ts has generated the file, so it is enough to look for `NAME=true`
 * lines.
 */
function listedExtensionsIn(genesis: string): readonly ExtensionName[] {
  const lines = new Set(genesis.split('\n').map((line) => line.trim()))
  return extensionNames().filter((name) => isListedExtension(name) && lines.has(`${name}=true`))
}
