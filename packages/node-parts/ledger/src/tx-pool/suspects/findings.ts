/**
 * Names defective transactions for operators: in the log, in metrics, and in a list of the latest ones.
 * @module
 */
import type { Clock, Logger } from '@bcos-ts/common'
import type { Address, HashText, Transaction } from '@bcos-ts/protocol'
import type { Defect, DefectiveTransaction } from '@bcos-ts/protocol/internal/ports'
import { selectorOf } from './halves.ts'

const LISTED_MAX = 20
/** A dropped transaction is listed for a day, so that an operator still finds one of the night. */
const LISTED_MS = 86_400_000

type Finding = Omit<DefectiveTransaction, 'agoMs'> & { readonly atMs: number }

export class Findings {
  readonly #clock: Clock
  readonly #logger: Logger
  /** The oldest first. */
  readonly #findings = new Map<HashText, Finding>()

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock
    this.#logger = logger
  }

  /** The transaction has failed alone on this node. Only its first failure is logged. */
  noteFailure(transaction: Transaction, sender: Address, defect: Defect, reason: string): void {
    const isNew = !this.#findings.has(transaction.hashText)
    const fields = this.#add(transaction, { sender, defect, isDropped: false })
    if (isNew) this.#logger.warn('A defective transaction is set aside', { ...fields, reason })
  }

  noteDrop(transaction: Transaction, sender: Address, defect: Defect): void {
    const fields = this.#add(transaction, { sender, defect, isDropped: true })
    this.#logger.error('A defective transaction is dropped', fields)
  }

  /** A transaction that leaves the pool without being dropped for its defect is no finding any more. */
  forget(hash: HashText): void {
    if (this.#findings.get(hash)?.isDropped === false) this.#findings.delete(hash)
  }

  list(): readonly DefectiveTransaction[] {
    const nowMs = this.#clock.nowMs()
    return [...this.#findings.values()]
      .map(({ atMs, ...finding }) => Object.assign(finding, { agoMs: Math.round(nowMs - atMs) }))
      .filter(({ agoMs }) => agoMs < LISTED_MS)
      .toReversed()
  }

  #add(transaction: Transaction, facts: Pick<Finding, 'sender' | 'defect' | 'isDropped'>) {
    const { hashText: hash, to: contract } = transaction
    const selector = selectorOf(transaction)
    this.#findings.delete(hash)
    this.#findings.set(hash, { ...facts, hash, contract, selector, atMs: this.#clock.nowMs() })
    const [oldest] = this.#findings.keys()
    if (this.#findings.size > LISTED_MAX) this.#findings.delete(oldest!)
    const { sender, defect } = facts
    return { hash, sender, contract: contract ?? 'new', selector, defect }
  }
}
