/**
 * Parts of statements that earlier releases ignore: writers, standbys, new root keys and extensions. They count only
 * when all members know them, so that all compute the same state.
 * @module
 */
import type { ExtensionName } from '@bcos-ts/protocol'
import { extensionListsOf, EXTENSIONS, extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { Content, GroupProposed } from './content.ts'
import { notesOf, SINCE } from './notes.ts'
import type { AllianceState, Member } from './state.ts'

export const NEEDS_CLOSED_ALLIANCE =
  'this needs a closed alliance; all members run "bcos-ts group close 1" first'

/** A statement as releases before `SINCE.recovery` read it. Returns the same object when they read all of it. */
function earlierReading(content: Content): Content {
  switch (content.kind) {
    case 'invite': {
      const { replaces, ...rest } = content
      return replaces === undefined ? content : rest
    }
    case 'group': {
      const { writers, hasHiddenTransfers, ...rest } = content
      return writers === undefined && hasHiddenTransfers !== true ? content : rest
    }
    case 'role':
      return content.isWriter === true ? { ...content, isWriter: false } : content
    case 'addNode':
      return content.isStandby === true ? { ...content, isStandby: false } : content
    default:
      return content
  }
}

/** Why the newer parts of a statement would not count. */
export function obstacleTo(state: AllianceState, content: Content): string | undefined {
  if (content.kind === 'group' && content.privateExtensions !== undefined)
    return obstacleIn(state, SINCE.privateExtensions)
  return earlierReading(content) === content ? undefined : obstacleIn(state, SINCE.recovery)
}

function obstacleIn(state: AllianceState, revision: number): string | undefined {
  if (state.protection !== 'closed') return NEEDS_CLOSED_ALLIANCE
  const behind = [...state.members.values()].filter(
    (member) => revisionOf(state, member) < revision,
  )
  if (behind.length === 0) return undefined
  return `the agents of these members must run a newer release first: ${behind.map(({ name }) => name).join(', ')}`
}

/** The latest that a member has named, when it joined or since. */
function revisionOf(
  state: AllianceState,
  { id, revision = 0 }: Pick<Member, 'id' | 'revision'>,
): number {
  return Math.max(revision, notesOf(state).revisions.get(id) ?? 0)
}

/** Those of the members whose agents have not reported a release that knows the extension. */
export function membersUnawareOf(
  state: AllianceState,
  name: ExtensionName,
  members: readonly string[],
): readonly string[] {
  return members.filter(
    (id) => revisionOf(state, state.members.get(id) ?? { id }) < EXTENSIONS[name].allianceRevision,
  )
}

/**
 * An earlier agent ignores a name in `extensions`, and would write another genesis. So the name counts only if all members
 * of the group know it, and if the group has the extension that it needs. Agents outside of the group may ignore it,
 * because it does not decide which later statements are valid.
 */
function withKnownExtensions(
  state: AllianceState,
  { extensions = [], ...content }: GroupProposed,
  proposer: string,
): GroupProposed {
  // The proposer knows what it names, even if its agent has not reported its release yet.
  const members = [...content.sealers, ...content.observers].filter((id) => id !== proposer)
  const names = new Set(extensionsOf(content))
  if (state.protection === 'closed') names.add('closed_group')
  for (const name of extensions) {
    const { needs, includedIn = needs && [needs] } = EXTENSIONS[name]
    const hasBase = includedIn?.some((base) => names.has(base)) ?? true
    if (hasBase && membersUnawareOf(state, name, members).length === 0) names.add(name)
  }
  return { ...content, ...extensionListsOf(names) }
}

/** How a statement counts, and the state to which it is applied. A revocation makes its member a writer for a moment. */
export function readingOf(
  state: AllianceState,
  content: Content,
  by: string,
): readonly [AllianceState, Content] {
  const [before, read] = readingByAll(state, content)
  return [before, read.kind === 'group' ? withKnownExtensions(state, read, by) : read]
}

/** Leaves out the parts that count only when all members of the alliance know them. */
function readingByAll(state: AllianceState, content: Content): readonly [AllianceState, Content] {
  if (content.kind === 'group' && content.privateExtensions !== undefined) {
    if (obstacleTo(state, content) === undefined)
      return [{ ...state, revisionMin: SINCE.privateExtensions }, content]
    const { privateExtensions: _, ...rest } = content
    return readingByAll(state, rest)
  }
  const earlier = earlierReading(content)
  const isNewer = earlier !== content || content.kind === 'revoke'
  if (!isNewer || obstacleIn(state, SINCE.recovery) !== undefined) return [state, earlier]
  return [{ ...state, revisionMin: state.revisionMin ?? SINCE.recovery }, content]
}
