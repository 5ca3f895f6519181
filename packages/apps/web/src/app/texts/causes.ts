import type { Reason } from '@bcos-ts/service/internal'
import type { Texts } from '../state/translator.ts'
import { INVOICE_TEXTS } from './invoice-causes.ts'
import { LIST_TEXTS } from './list-causes.ts'
import { PAYMENT_TEXTS } from './payment-causes.ts'

/** The text of each reason of the service. The values of a refusal fill its `{names}`. */
export const CAUSE_TEXTS: Texts<Reason> = { ...INVOICE_TEXTS, ...LIST_TEXTS, ...PAYMENT_TEXTS }
