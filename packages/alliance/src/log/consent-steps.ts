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
import type { SignedText } from './content.ts'
import type { ActualRoles } from './plan.ts'
import type { ConsentState, SignedMandate } from './state.ts'

/** A transaction that submits a member's signed mandate or node list to a chain. */
export interface ConsentStep extends SignedText {
  readonly kind: 'mandate' | 'nodes'
  readonly member: string
  /** The signature of a recovery key or a trustee. */
  readonly consent?: string | undefined
  /** Whether a majority of the sealers must send the transaction. Otherwise any one member sends it for all. */
  readonly isVote: boolean
}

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
  const members = new Set(closed.members.map(({ member }) => member))
  return [...mandateSteps(state, mandates, members), ...nodeSteps(state, actual, members)].filter(
    ({ member, isVote }) => own.role === 'sealer' || (member === self && !isVote),
  )
}

/**
 * The next mandates to send to a chain. It first gets the latest mandate of each key that it does not know, and then
 * later changes in log order. It also gets those of replaced keys outside the group, because they may be trustees.
 */
function mandateSteps(
  { accepted, mandates }: ConsentState,
  row: string,
  members: ReadonlySet<string>,
): readonly ConsentStep[] {
  const onChain = decodeMandates(row)
  const latest = new Map(accepted.map((one) => [one.mandate.member, one]))
  const first = [...latest]
    .filter(([id, { mandate }]) => isPrepared(mandate) && !onChain.has(id))
    .filter(([id]) => members.has(id) || mandates.get(id)?.next !== undefined)
    .map(([id, signed]) => stepOf(signed, !members.has(id)))
  if (first.length > 0) return first
  const next = accepted.find(
    ({ mandate, consent }) =>
      consent && typeof withMandate(onChain, mandate, consent.by) !== 'string',
  )
  return next === undefined ? [] : [{ ...stepOf(next, true), consent: next.consent?.signature }]
}

function stepOf({ text, signature, mandate }: SignedMandate, isVote: boolean): ConsentStep {
  return { kind: 'mandate', member: mandate.member, text, signature, isVote }
}

function nodeSteps(
  { nodeLists }: ConsentState,
  { nodeLists: row }: ActualRoles,
  members: ReadonlySet<string>,
): readonly ConsentStep[] {
  if (row === undefined) return []
  return [...nodeLists.values()]
    .filter(
      ({ member, number }) =>
        members.has(member) && number > (nodeListOf(row, member)?.number ?? 0),
    )
    .map(({ member, text, signature }) => ({
      kind: 'nodes',
      member,
      text,
      signature,
      isVote: false,
    }))
}
