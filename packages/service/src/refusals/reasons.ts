/**
 * Every refusal has a reason, by which programs and pages recognise it. A reason has a code and an English message, whose
 * `{names}` are its values. The pages have a text for each reason in `web/src/app/texts/*-causes.ts`.
 * @module
 */
import type { ServiceErrorCode } from '../error-guide.ts'
import { INVOICE_REFUSALS } from './invoices.ts'
import { LIST_REFUSALS } from './lists.ts'
import { PAYMENT_REFUSALS } from './payments.ts'

/** The reasons about invoices and offers. */
export type InvoiceReason = keyof typeof INVOICE_REFUSALS
/** The reasons about payment lists. */
export type ListReason = keyof typeof LIST_REFUSALS
/** The reasons about payments, approvals, transfers and statements. */
export type PaymentReason = keyof typeof PAYMENT_REFUSALS
type Refusals = typeof INVOICE_REFUSALS & typeof LIST_REFUSALS & typeof PAYMENT_REFUSALS
/** Every reason of a refusal. */
export type Reason = keyof Refusals

type NamesIn<TText> = TText extends `${string}{${infer TName}}${infer TRest}`
  ? TName | NamesIn<TRest>
  : never
type ValueName<TReason extends Reason> = NamesIn<Refusals[TReason][1]>
/** The arguments after a reason: its values, if its message has any. */
export type ValuesOf<TReason extends Reason> = [ValueName<TReason>] extends [never]
  ? []
  : [values: Readonly<Record<ValueName<TReason>, string | number | bigint | undefined>>]
/** The reasons whose messages have exactly these values. */
export type ReasonWith<TName> = {
  [TReason in Reason]: [TName, ValueName<TReason>] extends [ValueName<TReason>, TName]
    ? TReason
    : never
}[Reason]

export const REFUSALS: Readonly<Record<Reason, readonly [ServiceErrorCode, string]>> = {
  ...INVOICE_REFUSALS,
  ...LIST_REFUSALS,
  ...PAYMENT_REFUSALS,
}

/** An English message, with the reason and the values from which a page words it in its own language. */
export interface Explanation {
  readonly message: string
  readonly reason?: string | undefined
  readonly values?: Readonly<Record<string, string>> | undefined
}

/** Words a reason. A value in double quotes is written as JSON, so that a text of a user stays on one line. */
export function explain<TReason extends Reason>(
  reason: TReason,
  ...[given]: ValuesOf<TReason>
): Explanation {
  const values = Object.fromEntries(
    Object.entries<string | number | bigint | undefined>(given ?? {}).map(([name, value]) => [
      name,
      String(value ?? ''),
    ]),
  )
  const message = REFUSALS[reason][1].replaceAll(
    /"\{(\w+)\}"|\{(\w+)\}/g,
    (_, quoted: string | undefined, plain: string) =>
      quoted === undefined ? values[plain]! : JSON.stringify(values[quoted]),
  )
  return { message, reason, values }
}
