/**
 * Founds an alliance in one step: the founder names its partners, and gets their invitations.
 * @module
 */
import { RefusedError } from '../errors.ts'
import type { Expected, MemberKind } from '../log/content.ts'
import { canLoseOne } from '../log/plan.ts'
import { isName, NAME_RULE, sameName } from '../names.ts'
import type { AllianceControl, NewInvitation } from './control.ts'

/** What a founder specifies: the names of its partners by kind, and their first business group. */
export interface Founding {
  readonly founder: string
  /** The name of the business group that all partners will join. */
  readonly group: string
  readonly banks: readonly string[]
  readonly regulators: readonly string[]
  readonly participants: readonly string[]
  readonly witnesses: readonly string[]
}

/**
 * Lists the founder's partners with their kinds. The first regulator also becomes a witness (it seals) if the group
 * could otherwise not survive the loss of one sealer. Throws `ALLIANCE_REFUSED` for an invalid or repeated name.
 */
export function partnersOf(founding: Founding): readonly Expected[] {
  const { founder, group, banks, regulators, participants, witnesses } = founding
  const needsWitness = !canLoseOne(1 + banks.length + witnesses.length)
  const as = (memberKind: MemberKind, names: readonly string[]): readonly Expected[] =>
    names.map((name, index) => {
      const isWitness =
        memberKind === 'witness' || (memberKind === 'regulator' && index === 0 && needsWitness)
      return isWitness ? { name, memberKind, isWitness } : { name, memberKind }
    })
  const partners = [
    ...banks.map((name) => ({ name })),
    ...as('regulator', regulators),
    ...as('witness', witnesses),
    ...as('participant', participants),
  ]
  const names = [founder, ...partners.map(({ name }) => name)]
  const wrong = [...names, group].find((name) => !isName(name))
  if (wrong !== undefined) throw new RefusedError(`"${wrong}" is not a name: ${NAME_RULE}`)
  const twice = names.find((name, at) => names.slice(0, at).some((one) => sameName(one, name)))
  if (twice !== undefined) throw new RefusedError(`${twice} is named twice; a member has one role`)
  return partners
}

/**
 * Proposes the first business group, and invites all partners. The group starts when all have joined, and the banks
 * have accepted it.
 */
export async function invitePartners(
  control: AllianceControl,
  founding: Founding,
  hours: number,
): Promise<readonly NewInvitation[]> {
  const expected = partnersOf(founding)
  const { group: name } = founding
  await control.proposeGroup({ name, sealers: [], observers: [], expected, isBusiness: true })
  const invitations: NewInvitation[] = []
  for (const partner of expected) invitations.push(await invitePartner(control, partner, hours))
  return invitations
}

/** Invites one partner, as a bank or as the kind of member that `memberKind` names. */
export function invitePartner(
  control: AllianceControl,
  { name, memberKind, isWitness }: Expected,
  hours: number,
): Promise<NewInvitation> {
  return memberKind === undefined
    ? control.invite({ name, hours })
    : control.inviteAs({ name, hours, memberKind, isWitness })
}
