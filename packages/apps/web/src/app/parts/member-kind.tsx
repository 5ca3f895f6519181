import type { MemberStanding } from '@bcos-ts/alliance/internal'
import { type TextName, useText } from '../state/language.ts'
import { Badge } from './layout.tsx'

type Kinded = MemberStanding & { readonly isObserver?: boolean }

/** The texts of the four kinds of member. */
const KINDS = {
  bank: 'kindBank',
  participant: 'kindParticipant',
  regulator: 'kindRegulator',
  witness: 'kindWitness',
} as const

function kindName({ memberKind, isObserver }: Kinded): TextName {
  return memberKind === undefined && isObserver === true
    ? 'onlyObserves'
    : KINDS[memberKind ?? 'bank']
}

/** What a member, a candidate or an expected organisation is. */
export function MemberKind({ of }: { readonly of: Kinded }) {
  const t = useText()
  return (
    <>
      <Badge>{t(kindName(of))}</Badge>
      {of.isWitness === true && of.memberKind !== 'witness' && <Badge>{t('kindWitness')}</Badge>}
    </>
  )
}
