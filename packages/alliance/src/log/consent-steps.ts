/**
 * The transactions that tell a chain the mandates and the lists of nodes in the log.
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

/** Hands a signed text of a member to a chain. */
export interface ConsentStep extends SignedText {
  readonly kind: 'mandate' | 'nodes'
  readonly member: string
  /** The signature of a recovery key or a trustee. */
  readonly consent?: string | undefined
  /** Whether it needs most sealers. Otherwise one member sends it for all. */
  readonly isVote: boolean
}

/** A sealer takes all steps, and a writer those for itself that need no vote. */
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
 * A chain begins with the latest mandate of each key, and gets later ones in the order of the log. It also learns of
 * replaced keys outside the group, because they may be trustees.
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
