/**
 * Founds an alliance in one step: the founder names its partners, and gets their invitations.
 * @module
 */
import { RefusedError } from '../errors.ts'
import type { Expected, MemberKind } from '../log/content.ts'
import { canLoseOne } from '../log/plan.ts'
import { isName, NAME_RULE, sameName } from '../names.ts'
import type { AllianceControl, NewInvitation } from './control.ts'

/** The organisations that a founder names, and their first group. */
export interface Founding {
  readonly founder: string
  /** Name of the first group. */
  readonly group: string
  readonly banks: readonly string[]
  readonly regulators: readonly string[]
  readonly participants: readonly string[]
  readonly witnesses: readonly string[]
}

/**
 * What each partner will be. The first regulator also seals while the others are too few to lose one. Throws
 * `ALLIANCE_REFUSED` for a wrong or repeated name.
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

/** Proposes the first group, and invites its organisations. The group starts when all have joined, and the banks have accepted it. */
export async function invitePartners(
  control: Required<AllianceControl>,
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

/** Invites an organisation with its kind. */
export function invitePartner(
  control: Required<AllianceControl>,
  { name, memberKind, isWitness }: Expected,
  hours: number,
): Promise<NewInvitation> {
  return memberKind === undefined
    ? control.invite({ name, hours })
    : control.inviteAs({ name, hours, memberKind, isWitness })
}
