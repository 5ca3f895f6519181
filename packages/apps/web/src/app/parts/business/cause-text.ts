/**
 * A refusal of the service in the language of the page, and without the commands that it advises.
 * @module
 */
import type { InvoiceStop } from '@bcos-ts/service/internal'
import { isPositive } from '../../state/amounts.ts'
import { type Refusal } from '../../state/causes.ts'
import { type Language, type TextValues, translatorOf } from '../../state/translator.ts'
import type { BUSINESS_TEXTS } from '../../texts/business.ts'
import { CAUSE_TEXTS } from '../../texts/causes.ts'
import { INVOICE_PAGE_TEXTS } from '../../texts/invoices.ts'

interface StopWords {
  readonly language: Language
  readonly b: (
    name: keyof typeof INVOICE_PAGE_TEXTS | keyof typeof BUSINESS_TEXTS,
    values?: TextValues,
  ) => string
  readonly money: (terms: Pick<InvoiceStop, 'amount' | 'asset'>) => string
  readonly exactParty: (name: string) => string
  readonly list: (items: readonly string[]) => string
}

const SUMS = ['amount', 'paidAmount', 'waitingAmount', 'mentionedAmount', 'openAmount'] as const

export const namesCommand = (text: string): boolean => /bcos-ts|--[a-z]|in the API/.test(text)

export const isOpenState = (state: InvoiceStop['state']): boolean =>
  state === 'unconfirmed' || state === 'confirmed'

function stopText({ b, money, exactParty, list, language }: StopWords, stop: InvoiceStop): string {
  const { reason, invoiceNumber: number, creditor, owner = creditor, state, asset } = stop
  const names = { number, creditor: exactParty(creditor), owner: exactParty(owner) }
  const sums = SUMS.filter((one) => one === 'openAmount' || isPositive(stop[one])).map((one) =>
    b(`sum_${one}`, { money: money({ amount: stop[one], asset }) }),
  )
  const isSold = state === 'confirmed' && owner !== creditor
  return [
    b(`stop_${reason}`, names),
    state !== undefined && !isOpenState(state) && b('stopState', { state: b(state) }),
    isSold && b('stopOwner', names),
    isOpenState(state) && b('stopSums', { sums: list(sums) }),
    reason === 'paidBefore' && b(state === 'confirmed' ? 'adviceRest' : 'adviceReject'),
  ]
    .filter(Boolean)
    .join(language === 'zh' ? '' : ' ')
}

/** The text of a refusal in the language of the page; `undefined` for a cause that the pages do not know. */
export function causeText(words: StopWords, refusal: Refusal): string | undefined {
  const { invoice, reason, values } = refusal
  if (invoice !== undefined && `stop_${invoice.reason}` in INVOICE_PAGE_TEXTS)
    return stopText(words, invoice)
  const { language } = words
  const texts = Object.entries(CAUSE_TEXTS).find(([one]) => one === reason)?.[1]
  return texts && translatorOf({ texts }, language)('texts', values)
}
