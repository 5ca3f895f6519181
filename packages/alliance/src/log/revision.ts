/**
 * Parts of statements that earlier releases ignore: writers, witnesses, standbys, new root keys and extensions. They
 * count only when all members know them, so that all compute the same state.
 * @module
 */
import type { ExtensionName } from '@bcos-ts/protocol'
import { extensionListsOf, EXTENSIONS, extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { AboutConsent, Content, GroupProposed } from './content.ts'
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

/** The fields and statements that came with `SINCE.memberKinds`. */
const KIND_FIELDS: ReadonlySet<string> = new Set([
  'memberKind',
  'isWitness',
  'witnesses',
  'expected',
  'documentDays',
  'proposalCount',
])
const KIND_STATEMENTS: ReadonlySet<Content['kind']> = new Set(['witness', 'assign'])

/** Whether a statement came with `SINCE.consent`, or adds to those. */
export function isAboutConsent(content: Content): content is AboutConsent {
  return ['mandate', 'consent', 'nodes', 'mandateVote', 'dismiss'].includes(content.kind)
}

function revisionNeededBy({ kind }: AboutConsent): number {
  return kind === 'dismiss' ? SINCE.dismissal : SINCE.consent
}

function needsMemberKinds(content: Content): boolean {
  return (
    KIND_STATEMENTS.has(content.kind) || Object.keys(content).some((key) => KIND_FIELDS.has(key))
  )
}

/** Why a statement of a kind that earlier releases do not know is refused, as they refuse it. */
export function obstacleToKind(state: AllianceState, content: Content): string | undefined {
  const isNew = KIND_STATEMENTS.has(content.kind) || isAboutConsent(content)
  return isNew ? obstacleTo(state, content) : undefined
}

/** Why the newer parts of a statement would not count. */
export function obstacleTo(state: AllianceState, content: Content): string | undefined {
  if (isAboutConsent(content)) return obstacleIn(state, revisionNeededBy(content))
  if (needsMemberKinds(content)) return obstacleIn(state, SINCE.memberKinds)
  if (content.kind === 'group' && content.privateExtensions !== undefined)
    return obstacleIn(state, SINCE.privateExtensions)
  return earlierReading(content) === content ? undefined : obstacleIn(state, SINCE.recovery)
}

/** Why the log cannot use what came with a revision. */
export function obstacleIn(state: AllianceState, revision: number): string | undefined {
  if (state.protection !== 'closed') return NEEDS_CLOSED_ALLIANCE
  const behind = [...state.members.values()].filter(
    (member) => revisionOf(state, member) < revision,
  )
  if (behind.length === 0) return undefined
  return `the agents of these members must run a newer release first: ${behind.map(({ name }) => name).join(', ')}`
}

/**
 * The latest that a member has named, when it joined or since. Once the log needs `SINCE.memberKinds`, no member can
 * switch a feature off by reporting an earlier release.
 */
function revisionOf(
  state: AllianceState,
  { id, revision = 0 }: Pick<Member, 'id' | 'revision'>,
): number {
  const { revisionMin = 0 } = state
  const least = revisionMin >= SINCE.memberKinds ? revisionMin : 0
  return Math.max(least, revision, notesOf(state).revisions.get(id) ?? 0)
}

/** Whether a member has joined with a release that reports its revision, and has not done so yet. */
export function isReportExpected(state: AllianceState): boolean {
  const { revisions } = notesOf(state)
  return [...state.members.values()].some(
    ({ id, revision }) => revision !== undefined && !revisions.has(id),
  )
}

/** Those of the members whose agents have not reported a release that knows the extension. */
export function membersUnawareOf(
  state: AllianceState,
  name: ExtensionName,
  members: readonly string[],
): readonly string[] {
  // Such a chain replaces no root key without a mandate, and the log takes mandates only when all members know them.
  const needsAll = name === 'consent' && state.approvals === 1
  return [...new Set([...members, ...(needsAll ? state.members.keys() : [])])].filter(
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
  const needing = (revision: number): AllianceState => ({
    ...state,
    revisionMin: Math.max(state.revisionMin ?? 0, revision),
  })
  if (isAboutConsent(content)) return [needing(revisionNeededBy(content)), content]
  if (needsMemberKinds(content)) {
    if (obstacleTo(state, content) === undefined) return [needing(SINCE.memberKinds), content]
    const kept = Object.entries(content).filter(([key]) => !KIND_FIELDS.has(key))
    // The fields are optional in all statements that get here, because `obstacleToKind` has refused the others.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return readingByAll(state, Object.fromEntries(kept) as Content)
  }
  if (content.kind === 'group' && content.privateExtensions !== undefined) {
    if (obstacleTo(state, content) === undefined) return [needing(SINCE.privateExtensions), content]
    const { privateExtensions: _, ...rest } = content
    return readingByAll(state, rest)
  }
  const earlier = earlierReading(content)
  const isNewer = earlier !== content || content.kind === 'revoke'
  if (!isNewer || obstacleIn(state, SINCE.recovery) !== undefined) return [state, earlier]
  return [needing(SINCE.recovery), content]
}
