/**
 * Every refusal has a reason, by which programs and pages recognise it. The tables beside this file list the reasons of
 * each error code. A reason has an English message, whose `{names}` are its values. The pages have a text for each reason in
 * `web/src/app/texts/*-causes.ts`.
 * @module
 */
import { INVOICE_REFUSALS } from './invoices.ts'
import { LIST_REFUSALS } from './lists.ts'
import { PAYMENT_REFUSALS } from './payments.ts'

type Tables = typeof INVOICE_REFUSALS & typeof LIST_REFUSALS & typeof PAYMENT_REFUSALS

/** The message of each reason of a table, whatever its code. */
type MessagesOf<TTable> = {
  [TCode in keyof TTable]: (messages: TTable[TCode]) => void
}[keyof TTable] extends (all: infer TAll) => void
  ? TAll
  : never

/** The reasons about invoices and offers. */
export type InvoiceReason = keyof MessagesOf<typeof INVOICE_REFUSALS>
/** The reasons about payment lists. */
export type ListReason = keyof MessagesOf<typeof LIST_REFUSALS>
/** The reasons about payments, approvals, transfers and statements. */
export type PaymentReason = keyof MessagesOf<typeof PAYMENT_REFUSALS>
type Messages = MessagesOf<Tables>
/** Every reason of a refusal. */
export type Reason = keyof Messages

type NamesIn<TText> = TText extends `${string}{${infer TName}}${infer TRest}`
  ? TName | NamesIn<TRest>
  : never
type ValueName<TReason extends Reason> = NamesIn<Messages[TReason]>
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

const TABLES: readonly Readonly<Record<string, object>>[] = [
  INVOICE_REFUSALS,
  LIST_REFUSALS,
  PAYMENT_REFUSALS,
]

/** The code and the message of each reason. */
export const REFUSALS: Readonly<Record<Reason, readonly [keyof Tables, string]>> = Object(
  Object.fromEntries(
    TABLES.flatMap((table) => Object.entries(table)).flatMap(([code, messages]) =>
      Object.entries(messages).map(([reason, message]) => [reason, [code, message]]),
    ),
  ),
)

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
