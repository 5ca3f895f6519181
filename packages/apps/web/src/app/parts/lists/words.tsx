import type { Refusal } from '../../state/causes.ts'
import { useLanguage } from '../../state/language.ts'
import { isOpenState } from '../business/cause-text.ts'
import { Cause } from '../business/cause.tsx'
import { TRANSLATORS } from './causes.ts'

export type { ListText } from './causes.ts'

export const useListText = () => TRANSLATORS[useLanguage()]

/** Why a check has refused a row. If an invoice is the cause, it also says what the user can change in the list. */
export function RowCause(refusal: Refusal) {
  const l = useListText()
  const { reason, state, choice } = refusal.invoice ?? {}
  return (
    <>
      <Cause {...refusal} code="SERVICE_INVALID_REQUEST" />
      {reason === 'reference' && isOpenState(state) && <p>{l('adviceInvoiceColumn')}</p>}
      {choice !== undefined && choice !== 'paysInFull' && <p>{l(`advice_${choice}`)}</p>}
    </>
  )
}
