/**
 * Turns a user's requests about groups into statements for the alliance log.
 * @module
 */
import {
  extensionListsOf,
  EXTENSIONS,
  extensionsOf,
  extensionsOfNewGroup,
  isListedExtension,
  optionalExtensions,
} from '@bcos-ts/protocol/internal/groups'
import { RefusedError } from '../errors.ts'
import { findGroup, proposalsNamed } from '../log/apply-groups.ts'
import type { Content, GroupProposed, GroupsAnswered } from '../log/content.ts'
import { SINCE } from '../log/notes.ts'
import { NEEDS_CLOSED_ALLIANCE } from '../log/revision.ts'
import { ALLIANCE_GROUP, type AllianceState } from '../log/state.ts'
import type { AllianceControl } from './control.ts'
import { assertUpdated } from './ethereum-groups.ts'
import { memberIdOf, type OwnState } from './find-by-name.ts'

type GroupRequest = Parameters<AllianceControl['proposeGroup']>[0]

/** The extensions and document retention of a business group. 3653 days cover any ten years, including leap days. */
const BUSINESS = {
  extensions: ['hidden_settlement', 'documents', 'table_owners'],
  documentDays: 3653,
} as const

/** Builds the statement that proposes a group. Throws `ALLIANCE_REFUSED`. */
export function groupStatement({ state, self }: OwnState, request: GroupRequest): GroupProposed {
  const { name, ethereumChainId, expected = [], isBusiness = false } = request
  const idsOf = (names: readonly string[] = []) => names.map((one) => memberIdOf(state, one))
  const sealers = [...new Set([self, ...idsOf(request.sealers)])]
  const [writers, witnesses] = [idsOf(request.writers), idsOf(request.witnesses)]
  const observers = [...idsOf(request.observers), ...writers, ...witnesses]
  const extensions = checkedExtensions(state, request, [...sealers.slice(1), ...observers])
  return {
    kind: 'group',
    name,
    sealers,
    observers,
    ...(ethereumChainId !== undefined && { ethereumChainId }),
    ...(extensions.has('hidden_transfers') && { hasHiddenTransfers: true }),
    ...extensionListsOf(extensions),
    ...(writers.length > 0 && { writers }),
    ...(witnesses.length > 0 && { witnesses }),
    ...(expected.length > 0 && { expected }),
    ...(isBusiness && { documentDays: BUSINESS.documentDays }),
  }
}

function checkedExtensions(state: AllianceState, request: GroupRequest, others: readonly string[]) {
  const closed = state.protection === 'closed' ? {} : undefined
  const business = request.isBusiness === true ? BUSINESS.extensions : []
  const extensions = extensionsOfNewGroup(
    extensionsOf({ ...request, closed, extensions: business }),
  )
  if (optionalExtensions().some((one) => extensions.has(one)) && closed === undefined)
    throw new RefusedError(NEEDS_CLOSED_ALLIANCE)
  // The log silently drops an extension that some member's release does not know. That is fine for one that is included
  // by default, but one that the user chose must fail here instead.
  const chosen = [...extensions].filter(
    (one) =>
      one === 'ethereum' || (isListedExtension(one) && EXTENSIONS[one].includedIn === undefined),
  )
  assertUpdated(state, others, chosen)
  return extensions
}

/**
 * Builds the statement that accepts or declines groups. `proposalCount` keeps the answer from applying to a later group
 * of the same name. It is added only if the log already requires a release that understands it.
 */
export function answerStatement(
  state: AllianceState,
  { groups, isYes }: Omit<GroupsAnswered, 'kind'>,
): GroupsAnswered {
  const isKnown = (state.revisionMin ?? 0) >= SINCE.memberKinds
  const proposalCount = isKnown ? proposalsNamed(state, groups) : 0
  return { kind: 'answer', groups, isYes, ...(proposalCount > 0 && { proposalCount }) }
}

/**
 * Builds the statements that vote for a member's role in some groups. Group 1 gets a separate `witness` statement,
 * because all banks of the alliance decide there. Throws `ALLIANCE_REFUSED`.
 */
export function roleStatements(
  { state, self }: OwnState,
  request: Parameters<AllianceControl['changeRole']>[0],
): readonly Content[] {
  const { role, isWriter, isWitness = false } = request
  const member = memberIdOf(state, request.member)
  const groups = request.groups.flatMap((text) => {
    const numbered = [...state.groups.values()].find(({ number }) => String(number) === text)
    const name = (findGroup(state, text) ?? numbered)?.name
    return name ?? (text === String(ALLIANCE_GROUP) ? [] : text)
  })
  for (const name of role !== 'none' && member !== self ? groups : [])
    assertUpdated(state, [member], extensionsOf(findGroup(state, name) ?? {}))
  const flags = { ...(isWriter && { isWriter }), ...(isWitness && { isWitness }) }
  const vote = { kind: 'role', groups, member, role, ...flags } as const
  if (groups.length === request.groups.length) return [vote]
  if (role !== 'observer' || isWriter === true) {
    throw new RefusedError(
      'group 1 is the alliance itself: all banks seal it, and another member seals it with --witness',
    )
  }
  return [{ kind: 'witness', member, isWitness }, ...(groups.length > 0 ? [vote] : [])]
}
