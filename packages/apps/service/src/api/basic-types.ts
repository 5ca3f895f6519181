import type { ServiceErrorCode } from '../error-guide.ts'
import type { Explanation } from '../refusals/reasons.ts'
import type { InvoiceStop } from './invoice-types.ts'
import type { Optional } from './optional.ts'

export type { Optional }

/** The reason and the values of an English text in an answer, from which a page words it in its own language. */
export type Cause = Omit<Explanation, 'message'>

/** The causes of those gaps of an answer that have one, by their text. */
export type GapCauses = Readonly<Record<string, Cause>>

/** What an answer may lack, for example because the node is behind. */
export type Gaps = Optional<{ gaps: readonly string[]; gapCauses: GapCauses }>

/** The auditor who reads the amounts of a hidden asset, and what a payer must know about it. */
export type Audited = Optional<{ auditor: string; notice: string; noticeCause: Cause }>

/** Why a request or an operation has not succeeded. */
export interface Problem extends Explanation {
  readonly code: ServiceErrorCode
  readonly remedy: string
  /** If a payment was refused because of an invoice: the number of that invoice's receivable on the chain. */
  readonly receivable?: number | undefined
  readonly invoice?: InvoiceStop | undefined
}

/** An account or a contract. `name` is the text by which API requests refer to it. */
export interface Party extends Optional<{ displayName: string; registeredBy: string }> {
  readonly name: string
  readonly address: string
  readonly isOwn: boolean
}
