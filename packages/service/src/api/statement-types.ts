/**
 * The statement of an account. `statement-schemas.ts` describes each value.
 * @module
 */
import type { Asset, Party, Payment } from './types.ts'

/** What an account owns at one moment. `balance` includes `locked`. */
export interface Holding {
  readonly balance: string
  readonly locked: string
}

/** One line of a statement, with the holding after it. */
export interface Movement
  extends Holding, Pick<Payment, 'reference' | 'referenceProblem' | 'offer'> {
  readonly id: string
  readonly kind: NonNullable<Payment['kind']> | 'lock' | 'release'
  readonly time: string
  readonly block: number
  readonly amount: string
  readonly change: string
  readonly party?: Party | undefined
  readonly movedBy?: Party | undefined
  readonly transaction?: string | undefined
}

/** All that has happened to one asset of one account in a period. */
export interface Statement {
  readonly account: string
  readonly accountId: string
  readonly asset: Asset
  readonly timeZone: string
  readonly start: string
  readonly end: string
  readonly createdAt: string
  readonly isFinal: boolean
  readonly opening: Holding
  readonly movements: readonly Movement[]
  readonly closing: Holding
  readonly next?: string | undefined
  readonly gaps?: readonly string[] | undefined
}

/** Which statement is wanted. */
export interface StatementRequest {
  readonly asset: string
  readonly account?: string | undefined
  readonly member?: string | undefined
  readonly since?: string | undefined
  readonly until?: string | undefined
  readonly timeZone?: string | undefined
}

/** How a statement is written as a file. */
export interface StatementFormat {
  readonly format: 'csv' | 'camt053'
  readonly currency?: string | undefined
}
