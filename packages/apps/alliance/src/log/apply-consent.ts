/**
 * Applies the statements about mandates, in which a member names the recovery key and the trustee that can consent to
 * replacing its root key (protocol/consent).
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  decodeNodeList,
  isPrepared,
  problemOfNextMandate,
  signerOfText,
  trusteeOf,
} from '@bcos-ts/protocol/internal/groups'
import { type Change, settleRequest, type Stated } from './apply-members.ts'
import { consentOf, mandateRule, readMandate, withAccepted } from './consent.ts'
import type { AboutConsent, SignedText } from './content.ts'
import {
  type AllianceState,
  type SignedMandate,
  type WaitingMandate,
  withEntry,
  without,
} from './state.ts'
import { isDismissalDue } from './trustees.ts'

const NOT_WAITING = 'no such mandate waits: it was decided, or its member has replaced it'

export function applyAboutConsent(
  state: AllianceState,
  content: AboutConsent,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  if (content.kind === 'mandateVote') return applyVote(state, content.text, stated.by)
  if (content.kind === 'dismiss') return applyDismissal(state, content.text, stated)
  const apply = { mandate: applyMandate, consent: applyConsent, nodes: applyNodes }[content.kind]
  return apply(state, content, stated, suite)
}

function applyMandate(
  state: AllianceState,
  content: SignedText,
  { by }: Stated,
  suite: CryptoSuite,
): Change {
  const signed = readMandate(state, content, by, suite)
  const before = consentOf(state).mandates.get(by)
  if (signed?.mandate.number !== (before?.number ?? 0) + 1 || signed.mandate.former !== undefined)
    return 'this is not the next mandate of this member'
  const { trustee } = signed.mandate
  if (trustee !== undefined && trustee !== before?.trustee && !state.members.has(trustee))
    return 'a new trustee must be a member'
  if (!isPrepared(before)) return withAccepted(state, signed)
  const consent = consentOf(state)
  const changed = new Set(consent.changed).add(by)
  return propose({ ...state, consent: { ...consent, changed } }, signed)
}

/**
 * Makes a mandate pending. Proposing the mandate in force withdraws a pending one instead, unless that one had a
 * consent already. Then it is a change like any other.
 */
function propose(state: AllianceState, signed: SignedMandate): Change {
  const before = consentOf(state)
  const { member, recoveryKey, trustee } = signed.mandate
  const present = before.mandates.get(member)
  const earlier = before.waiting.get(member)
  const followsConsent = earlier?.consent !== undefined || earlier?.followsConsent === true
  if (!followsConsent && present?.recoveryKey === recoveryKey && present?.trustee === trustee)
    return { ...state, consent: { ...before, waiting: without(before.waiting, member) } }
  return (
    problemOfNextMandate(before.mandates, signed.mandate) ??
    settle(state, { ...signed, votes: [], followsConsent })
  )
}

/**
 * Applies a consent to a pending mandate or to a new root key. Anyone may submit it, because neither a recovery key nor
 * a trustee that has left can write to the log.
 */
function applyConsent(
  state: AllianceState,
  { text, signature }: SignedText,
  { timeMs }: Stated,
  suite: CryptoSuite,
): Change {
  const consent = { by: signerOfText(text, fromHex(signature), suite) ?? '', signature }
  const request = [...state.requests.values()].find(({ signed }) => signed?.text === text)
  const waiting = waitingWith(state, text)
  const signed = request?.signed ?? waiting
  if (signed === undefined) return NOT_WAITING
  if (signed.consent?.by === consent.by) return 'this key has consented already'
  const trial = withAccepted(state, { ...signed, consent })
  if (typeof trial === 'string') return trial
  return request === undefined
    ? settle(state, { votes: [], ...signed, consent, consentMs: timeMs })
    : settleRequest(state, { ...request, signed: { ...signed, consent } }, timeMs)
}

function applyVote(state: AllianceState, text: string, by: string): Change {
  const waiting = waitingWith(state, text)
  if (waiting === undefined) return NOT_WAITING
  if (waiting.mandate.member === by) return 'the other banks decide about this mandate'
  return settle(state, { ...waiting, votes: [...new Set([...waiting.votes, by])] })
}

/**
 * Puts a trustee's dismissal into force once it is due. It gives nobody more power, so neither the banks nor the
 * trustee must approve.
 */
function applyDismissal(state: AllianceState, text: string, { by, timeMs }: Stated): Change {
  const waiting = consentOf(state).waiting.get(by)
  if (waiting?.text !== text) return NOT_WAITING
  return isDismissalDue(state, waiting, timeMs)
    ? withAccepted(state, waiting)
    : 'this mandate needs an approval, or the end of its notice'
}

function waitingWith(state: AllianceState, text: string): WaitingMandate | undefined {
  return [...consentOf(state).waiting.values()].find((one) => one.text === text)
}

/**
 * Puts a pending mandate into force if it is sufficiently approved, and otherwise stores it. The trustee's consent is
 * enough. The recovery key's consent also needs the banks' votes, because a thief of the recovery file finds the root
 * key in the backups too.
 */
function settle(state: AllianceState, next: WaitingMandate): Change {
  const before = consentOf(state)
  const { member } = next.mandate
  const { voters, needed } = mandateRule(state, member)
  const hasVotes = voters.filter((id) => next.votes.includes(id)).length >= needed
  if (next.consent && (hasVotes || next.consent.by === trusteeOf(before.mandates, member)))
    return withAccepted(state, next)
  return { ...state, consent: { ...before, waiting: withEntry(before.waiting, member, next) } }
}

function applyNodes(
  state: AllianceState,
  { text, signature }: SignedText,
  { by }: Stated,
  suite: CryptoSuite,
): Change {
  const [before, list] = [consentOf(state), decodeNodeList(text)]
  const isNext =
    list?.alliance === state.id &&
    list.member === by &&
    list.number === (before.nodeLists.get(by)?.number ?? 0) + 1 &&
    signerOfText(text, fromHex(signature), suite) === by
  if (!isNext) return 'this is not the next list of the nodes of this member'
  const nodeLists = withEntry(before.nodeLists, by, { ...list, text, signature })
  return { ...state, consent: { ...before, nodeLists } }
}
