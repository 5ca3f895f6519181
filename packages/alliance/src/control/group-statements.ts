/**
 * Turns what people ask about groups into statements of the log.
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

/** What a business group has. Any ten years fit into its days. */
const BUSINESS = {
  extensions: ['hidden_settlement', 'documents', 'table_owners'],
  documentDays: 3653,
} as const

/** Throws `ALLIANCE_REFUSED`. */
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
  // The log leaves out an included extension that a member does not know. A chosen one must not get lost like that.
  const chosen = [...extensions].filter(
    (one) =>
      one === 'ethereum' || (isListedExtension(one) && EXTENSIONS[one].includedIn === undefined),
  )
  assertUpdated(state, others, chosen)
  return extensions
}

/** Binds the answer to the groups that have these names now, if the log needs a release that knows this anyway. */
export function answerStatement(
  state: AllianceState,
  { groups, isYes }: Omit<GroupsAnswered, 'kind'>,
): GroupsAnswered {
  const isKnown = (state.revisionMin ?? 0) >= SINCE.memberKinds
  const proposalCount = isKnown ? proposalsNamed(state, groups) : 0
  return { kind: 'answer', groups, isYes, ...(proposalCount > 0 && { proposalCount }) }
}

/** Group 1 has a statement of its own, because the banks of the whole alliance decide there. Throws `ALLIANCE_REFUSED`. */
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
