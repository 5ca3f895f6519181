/**
 * Checks that an agent makes before it agrees to a group with extensions. The log's rules cannot make them, because
 * stored logs can have such statements, and all members must compute the same state.
 * @module
 */
import type { SuiteName } from '@bcos-ts/crypto'
import type { ExtensionName } from '@bcos-ts/protocol'
import { RefusedError } from '../errors.ts'
import { nameOf } from '../log/notes.ts'
import { membersUnawareOf } from '../log/revision.ts'
import type { AllianceState } from '../log/state.ts'

/**
 * Throws `ALLIANCE_REFUSED` unless the agents of all `members` know these extensions. An agent of a lower revision would write a
 * different genesis file.
 */
export function assertUpdated(
  state: AllianceState,
  members: readonly string[],
  extensions: Iterable<ExtensionName>,
): void {
  for (const extension of extensions) {
    const behind = membersUnawareOf(state, extension, members)
    if (behind.length === 0) continue
    const names = behind.map((id) => nameOf(state, id)).join(', ')
    throw new RefusedError(
      `a group with the extension ${extension} needs this release, which the agent of ${names} has not reported yet`,
    )
  }
}

/**
 * Throws `ALLIANCE_REFUSED` unless a group can have the extension `ethereum` with this chain id. `running` lists the
 * chain ids that this organisation's node already uses.
 */
export function assertPossible(
  state: AllianceState,
  { name, chainId }: { readonly name: string; readonly chainId: number },
  suite: SuiteName,
  running: readonly { readonly group: number; readonly chainId: number }[],
): void {
  if (suite !== 'standard')
    throw new RefusedError('a national chain cannot have the extension ethereum')
  if (state.protection === 'committee') {
    throw new RefusedError(
      'this alliance admits C++ nodes, which cannot run the extension ethereum',
    )
  }
  // A chain id belongs to the first group that named it, unless that group ended without ever starting.
  const first = [...state.groups.values()].find(
    (one) =>
      one.ethereumChainId === chainId && (one.status !== 'ended' || one.number !== undefined),
  )
  const isOwn = first?.name === name && first.status !== 'ended'
  const other =
    first !== undefined && !isOwn
      ? first.name
      : running.find((one) => one.chainId === chainId && one.group !== first?.number)?.group
  if (other === undefined) return
  throw new RefusedError(
    `group ${other} has the chain id ${chainId}, so each signed transaction would run in both groups; choose another id`,
  )
}
