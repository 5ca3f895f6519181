/**
 * Keeps members with different releases in agreement. Newer parts of statements (writers, witnesses, standbys, new root
 * keys and extensions) are ignored by agents of a lower revision. So they take effect only once all members have reported a
 * revision that knows them.
 * @module
 */
import { decodeExtensionProposal, type ExtensionName } from '@bcos-ts/protocol/internal'
import {
  extensionListsOf,
  EXTENSIONS,
  extensionsOf,
  extensionsToKnow,
} from '@bcos-ts/protocol/internal/groups'
import type { AboutConsent, Content, ExtensionsProposed, GroupProposed } from './content.ts'
import { notesOf, SINCE } from './notes.ts'
import type { AllianceState, Member } from './state.ts'

export const NEEDS_CLOSED_ALLIANCE =
  'this needs a closed alliance; all members run "bcos-ts group close 1" first'

/** Strips the fields that releases before `SINCE.recovery` ignore. Returns the same object if it has none of them. */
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

/** The fields that revision `SINCE.memberKinds` added to existing statements. Its new statements follow below. */
const KIND_FIELDS: ReadonlySet<string> = new Set([
  'memberKind',
  'isWitness',
  'witnesses',
  'expected',
  'documentDays',
  'proposalCount',
])
const KIND_STATEMENTS: ReadonlySet<Content['kind']> = new Set(['witness', 'assign'])

/** Whether a statement is about members' recovery keys, trustees or node lists. */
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

/** Whether releases before `SINCE.timedProposals` cannot read some of these proposals of extensions. */
function needsTimedProposals({ proposals }: Pick<ExtensionsProposed, 'proposals'>): boolean {
  return proposals
    .flatMap((text) => decodeExtensionProposal(text) ?? [])
    .some((one) => extensionsToKnow(one).includes('safe_rules_2'))
}

/**
 * Returns why the log cannot accept these proposals of extensions yet. Every agent must be able to read them, also one
 * outside their group.
 */
export function obstacleToProposals(
  state: AllianceState,
  proposed: Pick<ExtensionsProposed, 'proposals'>,
): string | undefined {
  return needsTimedProposals(proposed) ? missingUpgrades(state, SINCE.timedProposals) : undefined
}

/**
 * Returns why a statement of a newer kind cannot be accepted yet. Lower revisions reject such a statement entirely, so
 * this one must too.
 */
export function obstacleToKind(state: AllianceState, content: Content): string | undefined {
  if (content.kind === 'extensions') return obstacleToProposals(state, content)
  const isNew = KIND_STATEMENTS.has(content.kind) || isAboutConsent(content)
  return isNew ? obstacleTo(state, content) : undefined
}

/** Returns why the newer parts of a statement would have no effect yet, or `undefined` if they would work. */
export function obstacleTo(state: AllianceState, content: Content): string | undefined {
  if (isAboutConsent(content)) return obstacleIn(state, revisionNeededBy(content))
  if (needsMemberKinds(content)) return obstacleIn(state, SINCE.memberKinds)
  if (content.kind === 'group' && content.privateExtensions !== undefined)
    return obstacleIn(state, SINCE.privateExtensions)
  return earlierReading(content) === content ? undefined : obstacleIn(state, SINCE.recovery)
}

/**
 * Returns why the features of `revision` cannot be used yet: the alliance is not closed, or some members have not
 * upgraded.
 */
export function obstacleIn(state: AllianceState, revision: number): string | undefined {
  return state.protection === 'closed' ? missingUpgrades(state, revision) : NEEDS_CLOSED_ALLIANCE
}

function missingUpgrades(state: AllianceState, revision: number): string | undefined {
  const behind = [...state.members.values()].filter(
    (member) => revisionOf(state, member) < revision,
  )
  if (behind.length === 0) return undefined
  return `the agents of these members must run a newer release first: ${behind.map(({ name }) => name).join(', ')}`
}

/**
 * The highest revision that a member has named, in its request to join or its latest report. Once the log requires
 * `SINCE.memberKinds`, the result is at least the log's minimum, so no member can switch a feature off by reporting an
 * older revision.
 */
function revisionOf(
  state: AllianceState,
  { id, revision = 0 }: Pick<Member, 'id' | 'revision'>,
): number {
  const { revisionMin = 0 } = state
  const least = revisionMin >= SINCE.memberKinds ? revisionMin : 0
  return Math.max(least, revision, notesOf(state).revisions.get(id) ?? 0)
}

/** Whether some member has joined with a release that reports its revision, and has not sent that report yet. */
export function isReportExpected(state: AllianceState): boolean {
  const { revisions } = notesOf(state)
  return [...state.members.values()].some(
    ({ id, revision }) => revision !== undefined && !revisions.has(id),
  )
}

/** The ids among `members` whose agents have not reported a revision that knows the extension `name`. */
export function membersUnawareOf(
  state: AllianceState,
  name: ExtensionName,
  members: readonly string[],
): readonly string[] {
  // With `approvals=1` and `consent`, a chain replaces no root key without a mandate. The log accepts mandates only
  // once all members support them, so check the whole alliance.
  const needsAll = name === 'consent' && state.approvals === 1
  return [...new Set([...members, ...(needsAll ? state.members.keys() : [])])].filter(
    (id) => revisionOf(state, state.members.get(id) ?? { id }) < EXTENSIONS[name].allianceRevision,
  )
}

/**
 * Drops from a group proposal the extensions that cannot take effect: those that a member of the group does not know,
 * since it would write a different genesis, and those whose prerequisite is missing. Agents outside the group need not
 * know them, because extensions do not affect which later statements are valid.
 */
function withKnownExtensions(
  state: AllianceState,
  { extensions = [], ...content }: GroupProposed,
  proposer: string,
): GroupProposed {
  // Skip the proposer: it evidently knows these extensions, even if it has not reported its revision yet.
  const members = [...content.sealers, ...content.observers].filter((id) => id !== proposer)
  const names = new Set(extensionsOf(content))
  if (state.protection === 'closed') names.add('closed_group')
  for (const name of extensions) {
    const { needs, includedIn = needs && [needs] } = EXTENSIONS[name]
    const hasBase = includedIn?.some((base) => names.has(base)) ?? true
    const isPossible = hasBase && (needs === undefined || names.has(needs))
    if (isPossible && membersUnawareOf(state, name, members).length === 0) names.add(name)
  }
  return { ...content, ...extensionListsOf(names) }
}

/**
 * Returns the state to which a statement is applied, and the statement without the parts that some members do not
 * understand yet. Using a newer feature raises the state's `revisionMin`. So does a revocation, because it makes its
 * member a writer while the node is replaced.
 */
export function readingOf(
  state: AllianceState,
  content: Content,
  by: string,
): readonly [AllianceState, Content] {
  const [before, read] = readingByAll(state, content)
  return [before, read.kind === 'group' ? withKnownExtensions(state, read, by) : read]
}

/**
 * Strips the parts of a statement that not all members of the alliance understand yet, and raises `revisionMin` for
 * those that stay.
 */
function readingByAll(state: AllianceState, content: Content): readonly [AllianceState, Content] {
  const needing = (revision: number): AllianceState => ({
    ...state,
    revisionMin: Math.max(state.revisionMin ?? 0, revision),
  })
  if (isAboutConsent(content)) return [needing(revisionNeededBy(content)), content]
  if (content.kind === 'extensions') {
    // Only a closed alliance has a minimum, because any minimum also changes how its groups are run.
    const isRaised = state.protection === 'closed' && needsTimedProposals(content)
    return [isRaised ? needing(SINCE.timedProposals) : state, content]
  }
  if (needsMemberKinds(content)) {
    if (obstacleTo(state, content) === undefined) return [needing(SINCE.memberKinds), content]
    const kept = Object.entries(content).filter(([key]) => !KIND_FIELDS.has(key))
    // The cast is safe: the removed fields are optional in every statement that gets here, because `obstacleToKind` has
    // rejected the others.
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
