/**
 * Plans the transactions that copy the members' mandates (recovery key and trustee) and node lists from the alliance
 * log to a group's chain.
 * @module
 */
import {
  decodeMandates,
  isPrepared,
  mayWrite,
  nodeListOf,
  withMandate,
} from '@bcos-ts/protocol/internal/groups'
import { trusteeLineOf } from './consent.ts'
import type { SignedText } from './content.ts'
import type { ActualRoles } from './plan.ts'
import type { ConsentState, SignedMandate } from './state.ts'

/** A transaction that submits a member's signed mandate or node list to a chain. */
export interface ConsentStep extends SignedText {
  readonly kind: 'mandate' | 'nodes'
  readonly member: string
  /** The signature of a recovery key or a trustee. */
  readonly consent?: string | undefined
  /**
   * Whether only a vote of the sealers brings the text to the chain. Otherwise its member sends it, and the sealers
   * send it only if that member is slow.
   */
  readonly isVote: boolean
}

/** For each member of a group: whether it may write, and so can send its own texts. */
type Members = ReadonlyMap<string, boolean>

/**
 * The transactions that `self` should send to bring a chain's mandates and node lists up to date. A sealer sends all of
 * them. A writer sends only its own, and only those that need no vote.
 */
export function consentSteps(
  state: ConsentState | undefined,
  actual: ActualRoles,
  self: string,
): readonly ConsentStep[] {
  const { closed, mandates } = actual
  if (state === undefined || closed === undefined || mandates === undefined) return []
  const own = closed.members.find(({ member }) => member === self)
  if (own === undefined || !mayWrite(own)) return []
  const members = new Map(closed.members.map((one) => [one.member, mayWrite(one)]))
  return [...mandateSteps(state, mandates, members), ...nodeSteps(state, actual, members)].filter(
    ({ member, isVote }) => own.role === 'sealer' || (member === self && !isVote),
  )
}

/**
 * The next mandates to send to a chain. It first gets the latest mandate of each key that it does not know, and then
 * later changes in log order. It also gets those of replaced keys outside the group, because they may be trustees,
 * and those of trustees outside the group that have changed theirs, so that no older one can take that place.
 */
function mandateSteps(
  { accepted, mandates, changed }: ConsentState,
  row: string,
  members: Members,
): readonly ConsentStep[] {
  const onChain = decodeMandates(row)
  const latest = new Map(accepted.map((one) => [one.mandate.member, one]))
  const missing = [...latest].filter(([id, { mandate }]) => isPrepared(mandate) && !onChain.has(id))
  const first = missing
    .filter(([id]) => members.has(id) || mandates.get(id)?.next !== undefined)
    .map(([id, signed]) => stepOf(signed, members.get(id) !== true))
  if (first.length > 0) return first
  const trustees = new Set([...members.keys()].flatMap((id) => trusteeLineOf(mandates, id)))
  // Agents of revision 9 cast no such vote, so later changes do not wait for it.
  const ofTrustees = missing
    .filter(([id]) => trustees.has(id) && changed.has(id))
    .map(([, signed]) => stepOf(signed, true))
  const next = accepted.find(
    ({ mandate, consent }) =>
      consent && typeof withMandate(onChain, mandate, consent.by) !== 'string',
  )
  if (next === undefined) return ofTrustees
  return [...ofTrustees, { ...stepOf(next, true), consent: next.consent?.signature }]
}

function stepOf({ text, signature, mandate }: SignedMandate, isVote: boolean): ConsentStep {
  return { kind: 'mandate', member: mandate.member, text, signature, isVote }
}

function nodeSteps(
  { nodeLists }: ConsentState,
  { nodeLists: row }: ActualRoles,
  members: Members,
): readonly ConsentStep[] {
  if (row === undefined) return []
  return [...nodeLists.values()]
    .filter(({ alliance, member, number }) => {
      const stored = nodeListOf(row, member)
      return members.has(member) && (stored?.alliance !== alliance || number > stored.number)
    })
    .map(({ member, text, signature }) => ({
      kind: 'nodes',
      member,
      text,
      signature,
      isVote: members.get(member) !== true,
    }))
}
