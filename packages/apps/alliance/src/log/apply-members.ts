import { equalBytes, fromHex, isBcosError } from '@bcos-ts/common'
import { type CryptoSuite } from '@bcos-ts/crypto'
import {
  type Certificate,
  encodeName,
  parseCertificate,
} from '@bcos-ts/crypto/internal/certificate'
import { isPrepared, problemOfNextMandate } from '@bcos-ts/protocol/internal/groups'
import { isConfusable } from '../display-names.ts'
import { sameName } from '../names.ts'
import { endMembership, joinFirstGroup, passMembership } from './apply-groups.ts'
import {
  consentOf,
  holdersOfNames,
  isProtectedMember,
  readMandate,
  withAccepted,
} from './consent.ts'
import type { Asked, Founded, Invited, Moved, Organisation, Removal, Voted } from './content.ts'
import { notesOf } from './notes.ts'
import {
  type AllianceState,
  isProtected,
  type JoinRequest,
  type Member,
  removalVotesNeeded,
  votersOf,
  admissionRule,
  type OpenInvitation,
  standingOf,
  withEntry,
  without,
} from './state.ts'
import { idOf, proofDigest, type Statement } from './statement.ts'

/** The result of applying a statement: the next state, or one sentence that says why it was rejected. */
export type Change = AllianceState | string

/** A statement with the time at which it entered the log. */
export interface Stated extends Statement {
  /** Time of its block, milliseconds since 1970. */
  readonly timeMs: number
}

export function applyFounded(
  state: AllianceState,
  content: Founded,
  { id, by, publicKey }: Stated,
): Change {
  if (state.id !== '') return 'the alliance exists already'
  const { title, approvals, genesis, log, protection, organisation } = content
  const problem = problemOf(organisation, publicKey)
  if (problem !== undefined) return problem
  const members = new Map([[by, { ...organisation, id: by }]])
  return {
    ...state,
    id,
    title,
    approvals,
    genesis,
    log,
    members,
    ...(protection && { protection }),
  }
}

export function applyInvited(state: AllianceState, content: Invited, { by }: Stated): Change {
  const { invitation, name, untilMs, replaces } = content
  if (state.invitations.has(invitation)) return 'the invitation exists already'
  const problem =
    nameProblem(state, content) ?? (replaces && replacementProblem(state, replaces, by))
  if (problem !== undefined) return problem
  const invited = holdersOfNames(state).find(({ id }) => id === replaces) ?? content
  const isObserver = invited.isObserver === true && isProtected(state)
  const open = {
    by,
    name,
    untilMs,
    usedBy: undefined,
    ...(isObserver && { isObserver, ...standingOf(invited) }),
    ...(replaces && { replaces }),
  }
  return { ...state, invitations: withEntry(state.invitations, invitation, open) }
}

function replacementProblem(state: AllianceState, member: string, by: string): string | undefined {
  if (member === by) return 'another member must send this invitation'
  if (isProtectedMember(state, member) && !isPrepared(consentOf(state).mandates.get(member)))
    return 'one bank admits members here, so a new root key needs the consent of a recovery key or a trustee, and this member has named neither; it can join under another name'
  const others = votersOf(state).filter((id) => id !== member)
  return others.length < removalVotesNeeded(state, member)
    ? 'of two members, neither can replace the root key of the other'
    : undefined
}

export function applyAsked(
  state: AllianceState,
  content: Asked,
  { id, by, publicKey, timeMs }: Stated,
  suite: CryptoSuite,
): Change {
  const { invitation, proof, organisation } = content
  const invited = state.invitations.get(invitation)
  if (invited === undefined) return 'no member has sent this invitation'
  const signer = suite.recover(fromHex(proof), proofDigest(state.id, by, suite))
  if (signer === undefined || idOf(signer, suite) !== invitation) {
    return 'the candidate does not have the secret of the invitation'
  }
  if (invited.usedBy !== undefined) return 'the invitation was already used'
  if (timeMs > invited.untilMs) return 'the invitation has expired'
  if (!state.members.has(invited.by)) return 'the member that sent the invitation has left'
  if (organisation.name !== invited.name) return `the invitation is for ${invited.name}`
  const candidate = candidateOf(by, content, invited)
  const terms =
    nameProblem(state, candidate) ??
    problemOf(organisation, publicKey) ??
    candidateProblem(state, candidate) ??
    mandateOfRequest(state, candidate, content, suite)
  if (typeof terms === 'string') return terms
  const request = {
    ...terms,
    id,
    candidate,
    invitedBy: invited.by,
    votesFor: new Set<string>(),
    votesAgainst: new Set<string>(),
  }
  return {
    ...state,
    invitations: withEntry(state.invitations, invitation, {
      ...invited,
      usedBy: organisation.place.nodeId,
    }),
    requests: withEntry(state.requests, id, request),
  }
}

function mandateOfRequest(
  state: AllianceState,
  { id, replaces }: Member,
  { mandate }: Asked,
  suite: CryptoSuite,
): Pick<JoinRequest, 'signed'> | string {
  const { mandates } = consentOf(state)
  // A root key that has a mandate cannot rejoin. Under another name it would give up its reserved name, and would still
  // be the trustee of others.
  if (isPrepared(mandates.get(id))) return 'this root key has been a member; join with a new one'
  if (replaces === undefined || !isProtectedMember(state, replaces)) return {}
  const signed = mandate && readMandate(state, mandate, id, suite)
  if (signed?.mandate.former !== replaces)
    return 'this member is replaced only with its consent, and the request has no mandate for that'
  return problemOfNextMandate(mandates, signed.mandate) ?? { signed }
}

function candidateOf(
  id: string,
  { organisation, revision, viewingKey }: Asked,
  invited: OpenInvitation,
): Member {
  const { isObserver, replaces } = invited
  return {
    ...organisation,
    id,
    ...(isObserver && { isObserver }),
    ...standingOf(invited),
    ...(viewingKey && { viewingKey }),
    ...(revision !== undefined && { revision }),
    ...(replaces && { replaces }),
  }
}

function candidateProblem(state: AllianceState, candidate: Member): string | undefined {
  const { id, place } = candidate
  if (state.members.has(id)) return 'the organisation is a member already'
  if (hasNode(state, place.nodeId)) return 'its node belongs to another member'
  if (state.revoked.has(place.nodeId)) return 'the certificate of its node is revoked'
  return isTooOld(state, candidate) ? 'this alliance needs a newer release of bcos-ts' : undefined
}

function isTooOld({ revisionMin = 0 }: AllianceState, { revision = 0 }: Member): boolean {
  return revision < revisionMin
}

export function applyVoted(state: AllianceState, content: Voted, { by, timeMs }: Stated): Change {
  const request = state.requests.get(content.request)
  if (request === undefined) return 'there is no such request, or it was decided'
  const { voters, needed } = admissionRule(state, request.candidate)
  if (!voters.includes(by)) return 'the other members decide about this root key'
  const others = (votes: ReadonlySet<string>): string[] =>
    [...votes].filter((id) => id !== by && voters.includes(id))
  const votesFor = new Set([...others(request.votesFor), ...(content.isFor ? [by] : [])])
  const votesAgainst = new Set([...others(request.votesAgainst), ...(content.isFor ? [] : [by])])
  if (votesAgainst.size > voters.length - needed) return decide(state, request.id, false)
  return settleRequest(state, { ...request, votesFor, votesAgainst }, timeMs)
}

/**
 * Admits a candidate whose request has enough votes, and the consent if it needs one. Otherwise stores the request as
 * pending.
 */
export function settleRequest(state: AllianceState, request: JoinRequest, timeMs: number): Change {
  const { voters, needed } = admissionRule(state, request.candidate)
  const hasVotes = voters.filter((id) => request.votesFor.has(id)).length >= needed
  const lacksConsent = request.signed !== undefined && request.signed.consent === undefined
  if (hasVotes && !lacksConsent) return admit(state, request, timeMs)
  return { ...state, requests: withEntry(state.requests, request.id, request) }
}

/**
 * Checks the consent to a new root key again at admission, and puts its mandate into force. The replaced member may
 * have named or changed its recovery key or trustee since the request.
 */
function withConsentTo(state: AllianceState, { candidate, signed }: JoinRequest): Change {
  if (signed !== undefined) return withAccepted(state, signed)
  const { replaces } = candidate
  return replaces !== undefined && isProtectedMember(state, replaces) ? 'it has no consent' : state
}

function admit(state: AllianceState, asked: JoinRequest, timeMs: number): Change {
  const { id: request, candidate, votesFor } = asked
  const consented = withConsentTo(state, asked)
  // Check the name again, because another candidate may have taken it since the request.
  const problem = nameProblem(state, candidate)
  if (
    typeof consented === 'string' ||
    problem !== undefined ||
    isTooOld(state, candidate) ||
    hasNode(state, candidate.place.nodeId)
  ) {
    return decide(state, request, false)
  }
  const { id, replaces } = candidate
  const admitted = {
    ...decide(consented, request, true),
    members: withEntry(state.members, id, candidate),
    former: without(state.former, id),
  }
  if (replaces === undefined) return joinFirstGroup(admitted, candidate, timeMs)
  if (state.members.has(id)) return decide(state, request, false)
  return endMember(
    { ...admitted, groups: passMembership(state, [replaces, id], votesFor) },
    replaces,
  )
}

function decide(state: AllianceState, request: string, isAdmitted: boolean): AllianceState {
  return {
    ...state,
    requests: without(state.requests, request),
    decided: withEntry(state.decided, request, isAdmitted),
  }
}

export function applyMoved(state: AllianceState, { place }: Moved, { by }: Stated): Change {
  const member = state.members.get(by)
  if (member === undefined) return 'only members have an address'
  if (member.place.nodeId !== place.nodeId && hasNode(state, place.nodeId)) {
    return 'this node belongs to another member'
  }
  if (member.place.nodeId !== place.nodeId && state.revoked.has(place.nodeId)) {
    return 'the certificate of this node is revoked'
  }
  return { ...state, members: new Map(state.members).set(by, { ...member, place }) }
}

export function applyRemoval(state: AllianceState, { member }: Removal, { by }: Stated): Change {
  if (!state.members.has(member)) return 'there is no such member'
  if (member === by) return 'to end your own membership, leave'
  const voters = votersOf(state).filter((id) => id !== member)
  const needed = removalVotesNeeded(state, member)
  if (voters.length < needed) return 'of two members, neither can remove the other; each can leave'
  const earlier = [...(state.removals.get(member) ?? [])].filter((id) => voters.includes(id))
  const votes = new Set([...earlier, by])
  if (votes.size >= needed) return endMember(state, member)
  return { ...state, removals: withEntry(state.removals, member, votes) }
}

export function applyLeft(state: AllianceState, by: string): Change {
  if (votersOf(state).join() === by) return 'the last member cannot leave; stop its node instead'
  return endMember(state, by)
}

function endMember(state: AllianceState, id: string): AllianceState {
  const member = state.members.get(id)
  if (member === undefined) return state
  return {
    ...state,
    members: without(state.members, id),
    former: withEntry(state.former, id, member),
    removals: without(state.removals, id),
    ...(state.witnessVotes && { witnessVotes: without(state.witnessVotes, id) }),
    groups: endMembership(state.groups, id),
  }
}

function hasNode(state: AllianceState, nodeId: string): boolean {
  if (notesOf(state).nodes.get(nodeId)?.isStandby === true) return true
  return [...state.members.values()].some(({ place }) => place.nodeId === nodeId)
}

function nameProblem(
  state: AllianceState,
  { name, replaces }: Pick<Member, 'name' | 'replaces'>,
): string | undefined {
  const holders = holdersOfNames(state)
  const owner = holders.find((member) => sameName(member.name, name))
  if (replaces !== undefined)
    return owner?.id === replaces ? undefined : `${name} is not a member with that root key`
  if (owner !== undefined) {
    return state.members.has(owner.id)
      ? `a member has the name ${name} already`
      : `the name ${name} belongs to a former member; invite that one with --new-key, or choose another name`
  }
  const similar = holders.find(
    (one) => isProtectedMember(state, one.id) && isConfusable(one.name, name),
  )
  return similar && `${name} can be mistaken for ${similar.name}; choose another name`
}

/**
 * Returns why an organisation's CA certificate is invalid, if it is. The certificate must have the organisation's root
 * key and exactly its name. With two CAs of the same name, nodes could look up the wrong one and reject an honest
 * member.
 */
function problemOf({ name, authority }: Organisation, publicKey: Uint8Array): string | undefined {
  const certificate = readCertificate(authority)
  const subject = encodeName(authorityName(name))
  const isOwn =
    certificate?.key.kind === 'ec' &&
    equalBytes(certificate.key.publicKey, publicKey) &&
    equalBytes(certificate.subject.der, subject) &&
    equalBytes(certificate.issuer.der, subject)
  return isOwn ? undefined : 'the certificate of the authority does not belong to the organisation'
}

/** The X.509 subject of an organisation's CA certificate. */
function authorityName(commonName: string) {
  return { commonName, organization: 'fisco-bcos', organizationalUnit: 'chain' }
}

function readCertificate(digits: string): Certificate | undefined {
  try {
    return parseCertificate(fromHex(digits))
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}
