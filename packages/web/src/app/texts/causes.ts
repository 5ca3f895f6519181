import type { Reason } from '@bcos-ts/service/internal'
import type { CauseTexts } from '../state/causes.ts'
import { INVOICE_TEXTS } from './invoice-causes.ts'
import { LIST_TEXTS } from './list-causes.ts'
import { PAYMENT_TEXTS } from './payment-causes.ts'

/** The text of each reason of the service. */
export const CAUSE_TEXTS: CauseTexts<Reason> = { ...INVOICE_TEXTS, ...LIST_TEXTS, ...PAYMENT_TEXTS }
