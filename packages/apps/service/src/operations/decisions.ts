/**
 * What happens to an operation that awaits approval when a person approves or declines it, or when its requester is removed.
 * @module
 */
import { ROUTES } from '../api/routes.ts'
import type { Right } from '../api/types.ts'
import { problemOf, refuse, ServiceError } from '../errors.ts'
import { type Actor, LOCAL_ACTOR } from '../host.ts'
import { explain, type Explanation } from '../refusals/reasons.ts'
import type { StoredRule } from '../store/settings.ts'
import { hasTwoPeople, isListed } from './approval.ts'
import {
  type AwaitingRecord,
  type Ending,
  isKind,
  type OperationRecord,
  shownOperation,
  versionOf,
} from './record.ts'
import type { OperationEvent } from './step.ts'

export interface Decision {
  readonly actor: Actor
  /**
   * The users and API tokens that exist now. If this is `undefined`, nobody is checked for having been removed since
   * requesting or approving.
   */
  readonly knownActors: readonly Actor[] | undefined
}

/**
 * Returns the current users that match an actor and have `right`. Returns `undefined` if that cannot be checked:
 * without a list of users, or for a built-in actor such as `(commands)`, whose name is in parentheses and in no file of
 * users.
 */
function presentUsers(
  { name, origin }: Actor,
  right: Right | undefined,
  known: Decision['knownActors'],
) {
  if (known === undefined || name.startsWith('(')) return undefined
  return known.filter(
    (one) =>
      one.name === name &&
      (origin ?? one.origin) === one.origin &&
      (right === undefined || one.rights?.includes(right) !== false),
  )
}

/**
 * Returns the right that the requester of an operation needs. A request to approve a vote in the alliance needs none
 * here, because the web console checks the user's role when the vote is cast.
 */
const rightToRequest = ({ kind }: AwaitingRecord): Right | undefined =>
  isKind(kind) || kind === 'payList' ? ROUTES[kind].right : undefined

export const declined = (cause: string | Explanation): Ending => ({
  as: 'declined',
  problem: problemOf(new ServiceError('SERVICE_REFUSED', cause)),
})

/**
 * Checks whether an operation that awaits approval is still valid, and returns how to decline it if not. It is invalid
 * if its requester was removed or has lost the right to request it, or if it sets an approval rule with a person whose
 * login has changed since.
 */
export function lapsed(record: AwaitingRecord, known: Decision['knownActors']): Ending | undefined {
  const isOutdated = (person: Actor): boolean =>
    presentUsers(person, undefined, known)?.every((one) => one.credential !== person.credential) ??
    false
  // If a person in the new approval rule has changed their login since the request, they could never approve under that
  // rule.
  const outdated = record.rule?.people.find(isOutdated)
  if (outdated !== undefined) return declined(explain('changedLogin', { name: outdated.name }))
  const [requester] = record.signers
  return requester && presentUsers(requester, rightToRequest(record), known)?.length === 0
    ? declined(explain('removedRequester', { name: requester.name }))
    : undefined
}

/**
 * Whether the approval of a vote in the alliance still holds under the present approval rule and users. Those can have
 * changed, because the requester (`actor`) casts the vote only some time after its approval.
 */
export function isStillApproved(
  { approvedBy }: OperationRecord,
  rule: StoredRule | undefined,
  { actor, knownActors = [] }: Decision,
): boolean {
  const approvers = [...knownActors, LOCAL_ACTOR].filter(
    ({ name, rights }) => approvedBy.includes(name) && rights?.includes('pay') !== false,
  )
  return rule === undefined || hasTwoPeople(rule, [actor, ...approvers])
}

/** Throws `SERVICE_FORBIDDEN` unless the actor is a person whom the approval rule allows to approve and decline operations. */
export function assertMayDecide(rule: StoredRule | undefined, actor: Actor): void {
  if (actor.isPerson && (rule === undefined || isListed(rule, actor))) return
  const people = rule?.people.flatMap(({ name, isPerson }) => (isPerson ? [name] : [])) ?? []
  if (people.includes(actor.name)) refuse('resetPassword', { name: actor.name })
  refuse('notListed', { names: people.join(', ') })
}

/**
 * Checks a person's approval of an operation, and returns the event for the operation's state machine. Throws
 * `SERVICE_FORBIDDEN` if the person may not approve it, and `SERVICE_REFUSED` if the request has changed since the
 * `version` that the person has read.
 */
export function approvalOf(
  record: AwaitingRecord,
  rule: StoredRule | undefined,
  { actor, knownActors }: Decision,
  version: string | undefined,
): OperationEvent {
  if (actor.name === record.requestedBy) refuse('ownRequest')
  assertMayDecide(rule, actor)
  const present = versionOf(record)
  if ((version ?? record.firstVersion ?? present) !== present)
    throw new ServiceError('SERVICE_REFUSED', explain('changedRequest'), shownOperation(record))
  const counts = (right: Right | undefined) => (signer: Actor) =>
    presentUsers(signer, right, knownActors)?.some((one) => one.credential === signer.credential) ??
    true
  const requester = record.signers.slice(0, 1)
  const others = record.signers.slice(1).filter(({ name }) => name !== actor.name)
  const approvers = [...others.filter(counts('pay')), actor]
  const people = [...requester.filter(counts(rightToRequest(record))), ...approvers]
  return {
    type: 'approved',
    basis: record,
    signers: [...requester, ...approvers],
    hasTwoPeople: rule === undefined || hasTwoPeople(rule, people),
  }
}
