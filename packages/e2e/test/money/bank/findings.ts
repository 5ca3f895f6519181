/**
 * What the bank test promises, and its report of a broken promise.
 * @module
 */

/**
 * - `balances`: every balance and supply equals the model, over both chains.
 * - `access`: an owner can do what the model allows, and at the end gets everything that it owns.
 * - `once`: an order, or a signed transaction, takes effect at most once.
 * - `outcome`: a client learns that a transaction can never run, when the chain proves it.
 * - `rights`: rights change only by the votes that the manual names.
 * - `keys`: a retired key, a frozen account and an account outside an access list do nothing, and only an owner names a successor.
 * - `approval`: a service pays exactly what its approval rule allows, and nothing while it lacks its secret or its settings.
 * - `audit`: a list equals the model, or says what it lacks.
 * - `evidence`: it verifies exactly when the transaction took effect in that group.
 * - `events`: a subscriber gets every event once, in order.
 * - `shares`: senders take turns, and strangers store nothing in a group that is closed or has a price.
 * - `documents`: exactly the parties can read a document, until it is erased, and the chain shows who lacks it.
 * - `progress`: nodes agree, and neither they nor the bridge stop.
 * - `consent`: nothing leaves a member, and nothing binds it, unless its people have agreed.
 * - `truth`: each message and list that the staff of a member reads is true.
 * - `error`: nothing fails in a way that the manual does not name.
 */
export type Rule =
  | 'balances'
  | 'access'
  | 'once'
  | 'outcome'
  | 'rights'
  | 'keys'
  | 'approval'
  | 'audit'
  | 'evidence'
  | 'events'
  | 'shares'
  | 'documents'
  | 'progress'
  | 'consent'
  | 'truth'
  | 'error'

export interface Finding {
  readonly rule: Rule
  /** Names the kind of fault, without accounts or amounts. Shrinking keeps it. */
  readonly fault: string
  readonly details: string
}

export type Report = (rule: Rule, fault: string, details?: string) => void

/** A finding after which a run cannot continue. */
export class Violation extends Error implements Finding {
  readonly rule: Rule
  readonly fault: string
  readonly details: string

  constructor(rule: Rule, fault: string, details = '') {
    super(`${rule}: ${fault}`)
    this.rule = rule
    this.fault = fault
    this.details = details
  }
}
