/**
 * Whom a new member is offered as its trustee, and which key its answer stands for.
 * @module
 */
import { bareHex } from '@bcos-ts/common'
import { isPrepared, trusteeOf } from '@bcos-ts/protocol/internal/groups'
import { consentOf } from '../log/consent.ts'
import { regulatorsOf } from '../log/group-roles.ts'
import { everyMember, nameOf, openInvitations } from '../log/notes.ts'
import type { AllianceState, Member } from '../log/state.ts'
import { ownSuccessorOf } from '../log/trustees.ts'
import { sameName } from '../names.ts'

/** The trustee that an organisation has asked for. A name alone makes nobody a trustee, because the banks give names away. */
export interface TrusteeChoice {
  readonly name: string
  /** The address of its root key, 40 digits. */
  readonly key?: string | undefined
  /** For one that had no key yet: the id of its invitation. */
  readonly invitation?: string | undefined
}

/** Keeps the choice until the log has it. */
export interface ChoiceStore {
  load(): TrusteeChoice | undefined
  save(choice: TrusteeChoice | undefined): void
}

/** What a candidate knows about its possible trustees before it asks to join. */
export interface TrusteeOffer {
  /** The other members, the candidates, and the organisations that are invited. */
  readonly parties: readonly TrusteeChoice[]
  /** The regulator among them. */
  readonly proposed?: TrusteeChoice | undefined
  /** Whether the regulator becomes the trustee of a member that has no recovery file and chooses nobody. */
  readonly hasStandIn: boolean
  /** For the new root key of a protected member, which cannot choose: the trustee that it keeps, if there is one. */
  readonly kept?: readonly TrusteeChoice[]
}

/** `invitation` is the id of that of the candidate. */
export function trusteeOffer(
  state: AllianceState,
  invitation: string,
  nowMs: number,
): TrusteeOffer {
  const { name: own = '', replaces = '' } = state.invitations.get(invitation) ?? {}
  const candidates = Array.from(state.requests.values(), ({ candidate }) => candidate)
  const all = [
    ...[...state.members.values(), ...candidates.filter((one) => one.replaces === undefined)].map(
      ({ name, id: key, memberKind }) => ({ party: { name, key }, memberKind }),
    ),
    ...openInvitations(state, nowMs)
      .filter(([, one]) => one.replaces === undefined)
      .map(([id, { name, memberKind }]) => ({ party: { name, invitation: id }, memberKind })),
  ].filter(({ party }) => !sameName(party.name, own))
  const parties: readonly TrusteeChoice[] = all.map(({ party }) => party)
  const regulator = firstRegulatorOf(state)
  const proposed =
    parties.find(({ key }) => key !== undefined && key === regulator) ??
    all.find(({ memberKind }) => memberKind === 'regulator')?.party
  const { mandates } = consentOf(state)
  const kept = [trusteeOf(mandates, replaces) ?? []].flat()
  return {
    parties,
    proposed: state.protection === 'closed' ? proposed : undefined,
    hasStandIn: state.approvals !== 1,
    ...(isPrepared(mandates.get(replaces)) && {
      kept: kept.map((key) => ({ name: nameOf(state, key), key })),
    }),
  }
}

/** Whether a text is the name or the root key of this party. */
export function isNamedBy({ name, key }: TrusteeChoice, text: string): boolean {
  return sameName(name, text) || key === bareHex(text)
}

/** The regulator of the earliest group that has one, or else the earliest one of the alliance. */
function firstRegulatorOf(state: AllianceState): string | undefined {
  const ofGroups = [...state.groups.values()].flatMap((group) => regulatorsOf(state, group))
  const byKind = [...state.members.values()].find(({ memberKind }) => memberKind === 'regulator')
  return ofGroups[0] ?? byKind?.id
}

/** The trustee of a member that the vote alone could replace otherwise. With `approvals=1`, no vote can. */
export function standInFor(state: AllianceState, self: string): string | undefined {
  const regulator = state.approvals === 1 ? undefined : firstRegulatorOf(state)
  return regulator === self ? undefined : regulator
}

/** The present member that a choice stands for, if that is certain. */
export function chosenMemberOf(
  state: AllianceState,
  choice: TrusteeChoice | undefined,
): string | undefined {
  const first = choice && (choice.key ?? holderOfInvitation(state, choice)?.id)
  const key = first === undefined ? undefined : ownSuccessorOf(state, first)
  return key !== undefined && state.members.has(key) ? key : undefined
}

/** Whether the key of a choice has been a member. The choice then never stands for another party. */
export function isBound(state: AllianceState, { key }: TrusteeChoice): boolean {
  return everyMember(state).some(({ id }) => id === key)
}

/** The member that has the name of a choice, which only a person can accept for it. */
export function namesakeOf(state: AllianceState, choice: TrusteeChoice): string | undefined {
  if (isBound(state, choice)) return undefined
  return [...state.members.values()].find(({ name }) => sameName(name, choice.name))?.id
}

/** The log knows the user of an invitation by its node, which a candidate with another invitation can name too. */
function holderOfInvitation(
  state: AllianceState,
  { name, invitation = '' }: TrusteeChoice,
): Member | undefined {
  const nodeId = state.invitations.get(invitation)?.usedBy
  const uses = [...state.invitations.values()].filter(({ usedBy }) => usedBy === nodeId)
  const [holder, second] = everyMember(state).filter((one) => sameName(one.name, name))
  const isCertain = nodeId !== undefined && uses.length === 1 && second === undefined
  return isCertain && holder?.place.nodeId === nodeId ? holder : undefined
}
