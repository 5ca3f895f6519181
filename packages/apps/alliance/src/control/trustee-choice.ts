/**
 * Helps a new member choose its trustee: the other member that can consent to replacing its root key. Lists the
 * options, and resolves the choice to a root key.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { isPrepared, trusteeOf } from '@bcos-ts/protocol/internal/groups'
import { consentOf } from '../log/consent.ts'
import { regulatorsOf } from '../log/group-roles.ts'
import { everyMember, nameOf, openInvitations } from '../log/notes.ts'
import type { AllianceState, Member } from '../log/state.ts'
import { ownSuccessorOf } from '../log/trustees.ts'
import { sameName } from '../names.ts'

/**
 * The trustee that an organisation has asked for. A name alone never makes anyone a trustee, because the banks decide
 * who gets a name.
 */
export interface TrusteeChoice {
  readonly name: string
  /** The address of the trustee's root key, as 40 hexadecimal digits. */
  readonly key?: string | undefined
  /** The id of the trustee's invitation, if it had not joined yet and so had no known key. */
  readonly invitation?: string | undefined
}

/** Stores the organisation's choice of a trustee until it is recorded in the log. */
export interface ChoiceStore {
  load(): TrusteeChoice | undefined
  save(choice: TrusteeChoice | undefined): void
}

/** What a candidate knows about its possible trustees before it asks to join. */
export interface TrusteeOffer {
  /** The other members, the candidates, and the organisations that are invited. */
  readonly parties: readonly TrusteeChoice[]
  /** The suggested trustee: the regulator among `parties`, if there is one. */
  readonly proposed?: TrusteeChoice | undefined
  /** Whether the regulator becomes the trustee of a member that has no recovery file and chooses nobody. */
  readonly hasStandIn: boolean
  /**
   * Set if the candidate replaces the root key of a protected member, and so cannot choose: the trustee that it keeps,
   * or an empty list.
   */
  readonly kept?: readonly TrusteeChoice[]
}

/** Lists the possible trustees for the candidate that holds the invitation with the id `invitation`. */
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

/** The id of the regulator of the earliest group that has one, or else of the alliance's earliest regulator. */
function firstRegulatorOf(state: AllianceState): string | undefined {
  const ofGroups = [...state.groups.values()].flatMap((group) => regulatorsOf(state, group))
  const byKind = [...state.members.values()].find(({ memberKind }) => memberKind === 'regulator')
  return ofGroups[0] ?? byKind?.id
}

/**
 * The default trustee, a regulator, for a member that a vote alone could otherwise replace. With `approvals=1` there is
 * none, because a replacement then always needs consent.
 */
export function standInFor(state: AllianceState, self: string): string | undefined {
  const regulator = state.approvals === 1 ? undefined : firstRegulatorOf(state)
  return regulator === self ? undefined : regulator
}

/** The id of the current member that a choice of trustee refers to, or `undefined` if that is not certain. */
export function chosenMemberOf(
  state: AllianceState,
  choice: TrusteeChoice | undefined,
): string | undefined {
  const first = choice && (choice.key ?? holderOfInvitation(state, choice)?.id)
  const key = first === undefined ? undefined : ownSuccessorOf(state, first)
  return key !== undefined && state.members.has(key) ? key : undefined
}

/** Whether the chosen key is or was a member's. If so, the choice can never be matched to another organisation by name. */
export function isBound(state: AllianceState, { key }: TrusteeChoice): boolean {
  return everyMember(state).some(({ id }) => id === key)
}

/** The id of the member that merely has the chosen trustee's name. A person must confirm that it is the right one. */
export function namesakeOf(state: AllianceState, choice: TrusteeChoice): string | undefined {
  if (isBound(state, choice)) return undefined
  return [...state.members.values()].find(({ name }) => sameName(name, choice.name))?.id
}

/**
 * The member that joined with the chosen invitation, if that is unambiguous. The log records only the node that used an
 * invitation, and a candidate with another invitation could name the same node.
 */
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
