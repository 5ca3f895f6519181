/**
 * Builds the inbox items for the pending decisions in the alliance log in which this organisation has a say.
 * @module
 */
import { extensionsOf, trusteeOf } from '@bcos-ts/protocol/internal/groups'
import type { AllianceControl } from '../control/control.ts'
import type { OwnState } from '../control/find-by-name.ts'
import { agreedGroups } from '../log/agreed-group.ts'
import { awaitedTrustee, consentOf, mandateRule } from '../log/consent.ts'
import {
  fieldsOfRole,
  type FullRole,
  fullRoleOf,
  regulatorsOf,
  roleOfVote,
} from '../log/group-roles.ts'
import { isUninvited, nameOf } from '../log/notes.ts'
import {
  admissionRule,
  ALLIANCE_GROUP,
  type AllianceGroup,
  type AllianceState,
  type JoinRequest,
  type Member,
  removalVotesNeeded,
  roleVotesNeeded,
  votersAbout,
  votersOf,
} from '../log/state.ts'
import { endpointOf } from '../names.ts'
import { publicIdOf } from '../phrase.ts'
import { type Phrase, phrase, type PhraseName } from './item.ts'
import type { Pending } from './ports.ts'
import { proposedTrusteeItem, type TrusteeAnswers, unchosenTrusteeItem } from './trustee-items.ts'

/** The control methods that carry out the decision on an item. The dedicated commands use the same ones. */
export type LogControl = Pick<
  AllianceControl,
  'vote' | 'answer' | 'changeRole' | 'remove' | 'revoke' | 'closeGroup'
> & { approveMandate(init: { text: string; isTrustee: boolean }): Promise<void> }

interface Source extends OwnState {
  readonly control: LogControl
  readonly trustees: TrusteeAnswers
}

const JOINS = {
  participant: 'joinAsParticipant',
  regulator: 'joinAsRegulator',
  witness: 'joinAsWitness',
} as const
const ROLE_PHRASES: Readonly<Record<FullRole, PhraseName>> = {
  sealer: 'toSealer',
  writer: 'toWriter',
  witness: 'toWitness',
  observer: 'toObserver',
  none: 'toNone',
}
const LISTS = [
  ['sealer', 'sealers'],
  ['witness', 'witnesses'],
  ['writer', 'writers'],
  ['observer', 'observers'],
] as const
const ROLES: readonly FullRole[] = ['sealer', 'writer', 'witness', 'observer', 'none']

/**
 * Lists the log's pending decisions for this organisation, including those that it has answered. Order matters:
 * requests to join and the proposed trustee come before groups, because a group waits for its candidates, and once it
 * runs, the first mandate no longer waits for the trustee.
 */
export function logItems(source: Source): readonly Pending[] {
  const { state, self } = source
  const groups = [...state.groups.values()].filter(({ status }) => status !== 'ended')
  const others = [...state.members.values()].filter(({ id }) => id !== self)
  return [
    ...requests(source),
    ...proposedTrusteeItem(source),
    ...groups.flatMap((group) => groupItem(source, group)),
    ...groups.flatMap((group) => roleItems(source, group)),
    ...others.flatMap((member) => memberItems(source, member)),
    ...others.flatMap((member) => mandateItem(source, member)),
    ...closings(source),
    ...unchosenTrusteeItem(source),
  ]
}

/**
 * The items for requests to join, in the order of their invitations, so that the order does not depend on who joined
 * first.
 */
function requests({ state, self, control }: Source): readonly Pending[] {
  const invited = Array.from(state.invitations.values(), ({ usedBy }) => usedBy)
  const placeOf = ({ place }: Member): number => invited.lastIndexOf(place.nodeId)
  return [...state.requests.values()]
    .toSorted((a, b) => placeOf(a.candidate) - placeOf(b.candidate))
    .flatMap((asked): Pending | [] => {
      const { id, candidate, invitedBy, votesFor, votesAgainst } = asked
      const { voters, needed } = admissionRule(state, candidate)
      const isVoter = voters.includes(self)
      const isTrustee = awaitedTrustee(state, asked) === self
      if (!isVoter && !isTrustee && asked.signed?.consent?.by !== self) return []
      const [request, by] = [publicIdOf(id), nameOf(state, invitedBy)]
      const isWithdrawn = isUninvited(state, candidate)
      return {
        key: `request ${request}`,
        kind: 'request',
        phrases: [
          ...candidatePhrases(candidate),
          ...consentPhrases(asked, isTrustee),
          phrase('invitedBy', { by, endpoint: endpointOf(candidate.place) }),
          ...(isWithdrawn ? [phrase('withdrawn')] : []),
        ],
        by,
        name: candidate.name,
        votes: voters.filter((one) => votesFor.has(one)).map((one) => nameOf(state, one)),
        votesNeeded: needed,
        isAnswered: votesAgainst.has(self) || (!isTrustee && (!isVoter || votesFor.has(self))),
        isWithdrawn,
        approve: (words) => control.vote({ request, isFor: true, words }),
        decline: isVoter ? () => control.vote({ request, isFor: false }) : undefined,
      }
    })
}

function consentPhrases({ candidate, signed }: JoinRequest, isTrustee: boolean): readonly Phrase[] {
  if (candidate.replaces === undefined) return []
  if (signed === undefined) return [phrase('needsNoConsent')]
  if (isTrustee) return [phrase('asTrustee')]
  return [phrase(signed.consent === undefined ? 'lacksConsent' : 'hasConsent')]
}

/**
 * The item for another member's pending change of recovery key or trustee. Its trustee can approve that alone. The
 * banks are asked only after the member's recovery key has signed.
 */
function mandateItem({ state, self, control }: Source, { id, name }: Member): readonly Pending[] {
  const { mandates, waiting } = consentOf(state)
  const next = waiting.get(id)
  if (next === undefined) return []
  const {
    text,
    mandate: { recoveryKey, trustee },
  } = next
  const isTrustee = trusteeOf(mandates, id) === self
  const { voters, needed } = isTrustee ? { voters: [self], needed: 1 } : mandateRule(state, id)
  if (!voters.includes(self) || (!isTrustee && next.consent === undefined)) return []
  const votes = voters.filter((one) => next.votes.includes(one))
  return [
    {
      key: text,
      kind: 'mandate',
      phrases: [
        phrase('mandate', { name }),
        recoveryKey ? phrase('recoveryKey', { key: `0x${recoveryKey}` }) : phrase('noRecoveryKey'),
        trustee ? phrase('trustee', { name: nameOf(state, trustee) }) : phrase('noTrustee'),
        phrase('confirmByCall', { name }),
      ],
      by: name,
      name,
      votes: votes.map((one) => nameOf(state, one)),
      votesNeeded: needed,
      isAnswered: votes.includes(self),
      approve: () => control.approveMandate({ text, isTrustee }),
    },
  ]
}

function candidatePhrases(candidate: Member): readonly Phrase[] {
  const { name, replaces, isObserver, memberKind, isWitness } = candidate
  if (replaces !== undefined) return [phrase('newKey', { name })]
  if (isObserver !== true) return [phrase('joinAsBank', { name })]
  const first = phrase(memberKind === undefined ? 'joinAsObserver' : JOINS[memberKind], { name })
  return isWitness === true && memberKind !== 'witness' ? [first, phrase('alsoSeals')] : [first]
}

function groupItem({ state, self, control }: Source, group: AllianceGroup): readonly Pending[] {
  const { name, status, roles, waiting, expected = [] } = group
  const isNew = status === 'proposed'
  if (!waiting.has(self) && !(isNew && roles.has(self))) return []
  const by = nameOf(state, group.proposedBy)
  const phrases = [
    phrase(isNew ? 'newGroup' : 'runningGroup', { by, group: name }),
    ...partPhrases(state, group),
    ...termPhrases(group),
  ]
  return [
    {
      key: `group ${JSON.stringify(phrases)}`,
      kind: 'group',
      phrases,
      by,
      group: name,
      votes: Array.from(roles.keys(), (id) => nameOf(state, id)),
      votesNeeded: roles.size + (isNew ? waiting.size + expected.length : 1),
      isAnswered: !waiting.has(self),
      approve: () => control.answer({ groups: [name], isYes: true }),
      decline: () => control.answer({ groups: [name], isYes: false }),
    },
  ]
}

/**
 * Describes who takes part in a group. An organisation that has yet to join is listed in its future role, so the
 * sentence, and with it the item's id, stays the same when it joins.
 */
function partPhrases(state: AllianceState, group: AllianceGroup): readonly Phrase[] {
  const { expected = [], documentDays } = group
  const roles = new Map([...group.roles, ...group.waiting])
  const parts = [
    ...Array.from(roles, ([id, role]) => ({
      name: nameOf(state, id),
      role: fullRoleOf(group, id, role),
    })),
    ...expected.map(({ name, memberKind, isWitness }) => ({
      name,
      role: roleOfVote({
        role: memberKind === undefined ? 'sealer' : 'observer',
        isWriter: memberKind === 'participant',
        isWitness,
      }),
    })),
  ]
  const regulators = [
    ...regulatorsOf(state, { ...group, roles }).map((id) => nameOf(state, id)),
    ...expected.flatMap(({ name, memberKind }) => (memberKind === 'regulator' ? name : [])),
  ]
  const has = extensionsOf(group)
  const isAudited =
    group.genesis === undefined
      ? documentDays && regulators.length > 0 && has.has('hidden_transfers') && has.has('ownership')
      : group.genesis.terms?.auditor
  return [
    ...LISTS.flatMap(([role, list]) =>
      listPhrase(
        list,
        parts.flatMap((one) => (one.role === role ? one.name : [])),
      ),
    ),
    ...listPhrase('regulators', has.has('documents') ? regulators : []),
    ...(isAudited && has.has('documents') ? [phrase('audited')] : []),
  ]
}

function termPhrases(group: AllianceGroup): readonly Phrase[] {
  const { documentDays = 0, ethereumChainId, protection } = group
  const has = extensionsOf(group)
  return [
    ...(has.has('documents') ? [phrase('documentDays', { days: String(documentDays) })] : []),
    ...listPhrase('extensions', [...has]),
    ...(ethereumChainId === undefined ? [] : [phrase('chainId', { id: String(ethereumChainId) })]),
    ...(protection === 'closed' ? [] : [phrase('notClosed')]),
  ]
}

function listPhrase(name: PhraseName, names: readonly string[]): readonly Phrase[] {
  return names.length === 0 ? [] : [phrase(name, { names: names.toSorted().join(', ') })]
}

interface Ballot extends Pick<Pending, 'kind' | 'approve' | 'votesNeeded'> {
  readonly phrase: PhraseName
  readonly values: { readonly name?: string; readonly group?: string; readonly node?: string }
  /** Identifies exactly what the vote is about, for the item's id. The names in the sentence may be ambiguous. */
  readonly subject: string
  /** The ids of the members that have voted, earliest first. This may include members that have since lost their vote. */
  readonly cast: Iterable<string> | undefined
  readonly voters: readonly string[]
}

function ballotItem({ state, self }: Source, ballot: Ballot): readonly Pending[] {
  const { kind, values, subject, cast = [], voters, votesNeeded, approve } = ballot
  const ids = [...cast].filter((id) => voters.includes(id))
  const votes = ids.map((id) => nameOf(state, id))
  const [by] = votes
  if (by === undefined || !voters.includes(self)) return []
  const { node: _, ...about } = values
  const phrases = [phrase(ballot.phrase, { by, ...values })]
  const key = `${kind} ${subject} ${JSON.stringify(phrases)}`
  const isAnswered = ids.includes(self)
  return [{ key, kind, phrases, by, ...about, votes, votesNeeded, isAnswered, approve }]
}

function roleItems(source: Source, group: AllianceGroup): readonly Pending[] {
  const { state, control } = source
  return [...group.votes].flatMap(([key, cast]) => {
    const [member = '', word] = key.split(' ')
    const role = ROLES.find((one) => one === word) ?? 'observer'
    // A role that was offered but not yet accepted also counts as the current one, because the vote on it is over.
    const present = fullRoleOf(group, member, group.waiting.get(member) ?? group.roles.get(member))
    if (!state.members.has(member) || present === role) return []
    return ballotItem(source, {
      kind: 'role',
      phrase: ROLE_PHRASES[role],
      values: { name: nameOf(state, member), group: group.name },
      subject: `${group.number} ${member} ${present}`,
      cast,
      voters: votersAbout(group, member),
      votesNeeded: roleVotesNeeded(state.approvals, group, member),
      approve: () => control.changeRole({ groups: [group.name], member, ...fieldsOfRole(role) }),
    })
  })
}

function memberItems(source: Source, { id, name, place, isWitness }: Member): readonly Pending[] {
  const { state, control } = source
  const { nodeId } = place
  const common = {
    subject: id,
    voters: votersOf(state).filter((one) => one !== id),
    votesNeeded: removalVotesNeeded(state, id),
  }
  const seat = { groups: [String(ALLIANCE_GROUP)], member: id, isWitness: isWitness !== true }
  const ballots: readonly Ballot[] = [
    {
      ...common,
      kind: 'role',
      phrase: seat.isWitness ? 'toWitness' : 'toObserver',
      values: { name, group: 'group 1' },
      cast: state.witnessVotes?.get(id),
      approve: () => control.changeRole({ ...seat, role: 'observer' }),
    },
    {
      ...common,
      kind: 'removal',
      phrase: 'removal',
      values: { name },
      cast: state.removals.get(id),
      approve: () => control.remove({ member: id }),
    },
    {
      ...common,
      kind: 'revocation',
      phrase: 'revocation',
      values: { name, node: `${nodeId.slice(0, 8)}…` },
      subject: nodeId,
      cast: state.revocations.get(nodeId),
      approve: () => control.revoke({ node: nodeId }),
    },
  ]
  return ballots.flatMap((ballot) => ballotItem(source, ballot))
}

function closings(source: Source): readonly Pending[] {
  return agreedGroups(source.state).flatMap((agreed) => {
    const { number: group, name, members, closingVotes } = agreed
    const voters = members.flatMap(({ member, role }) => (role === 'sealer' ? member : []))
    return (['closed', 'committee'] as const)
      .filter((protection) => agreed.protection !== protection && agreed.protection !== 'closed')
      .flatMap((protection) =>
        ballotItem(source, {
          kind: 'closing',
          phrase: protection === 'closed' ? 'closing' : 'committee',
          values: { group: name },
          subject: `${group} ${JSON.stringify(members)}`,
          cast: [...closingVotes].flatMap(([id, one]) => (one.protection === protection ? id : [])),
          voters,
          votesNeeded: voters.length,
          approve: () => source.control.closeGroup({ group, protection }),
        }),
      )
  })
}
