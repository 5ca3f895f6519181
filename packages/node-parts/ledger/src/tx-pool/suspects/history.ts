/**
 * Remembers which senders and functions have lately had a defective transaction, so that their next
 * ones are suspects from the start (protocol/defective-transactions §6).
 * @module
 */
import { LruMap } from '@bcos-ts/common/internal'
import type { Address, HashText, Transaction } from '@bcos-ts/protocol'
import type { Defect } from '@bcos-ts/protocol/internal/ports'
import { functionOf } from './halves.ts'

const REMEMBERED_MS = 600_000
const REMEMBERED_MAX = 16_384

interface Entry {
  readonly defect: Defect
  /** The last transaction with the defect, and its sender. */
  readonly hash: HashText
  readonly sender: Address
  /** For a sender: whether it had an earlier defective transaction. For a function: whether another sender had one. */
  readonly isRepeated: boolean
  readonly untilMs: number
}

/** Why a transaction is a suspect before it has run. Transactions with one `key` may share a block. */
export interface Precedent {
  readonly key: string
  readonly defect: Defect
}

export class DefectHistory {
  /** By the address of a sender, and by a function. */
  readonly #entries = new LruMap<string, Entry>(REMEMBERED_MAX)
  #untilMs = -Infinity

  /** Whether any sender or function can still have an entry. */
  isInUse(nowMs: number): boolean {
    return nowMs < this.#untilMs
  }

  /** Records a defective transaction. Returns whether its sender has had another one before. */
  add(transaction: Transaction, sender: Address, defect: Defect, nowMs: number): boolean {
    const hash = transaction.hashText
    const untilMs = (this.#untilMs = nowMs + REMEMBERED_MS)
    const note = (key: string, isOther: (last: Entry) => boolean): boolean => {
      const last = this.#find(key, nowMs)
      const isRepeated = last !== undefined && (last.isRepeated || isOther(last))
      this.#entries.set(key, { defect, hash, sender, isRepeated, untilMs })
      return isRepeated
    }
    note(functionOf(transaction), (last) => last.sender !== sender)
    return note(sender, (last) => last.hash !== hash)
  }

  /** Takes back the entries of a transaction that has turned out to be sound, unless earlier ones support them. */
  withdraw(transaction: Transaction, sender: Address): void {
    for (const key of [sender, functionOf(transaction)]) {
      const entry = this.#entries.get(key)
      if (entry?.hash === transaction.hashText && !entry.isRepeated) this.#entries.delete(key)
    }
  }

  /** One sender alone casts no suspicion on a function, because it would then delay the other callers. */
  precedentOf(transaction: Transaction, sender: Address, nowMs: number): Precedent | undefined {
    const ofSender = this.#find(sender, nowMs)
    if (ofSender !== undefined) return { key: sender, defect: ofSender.defect }
    const key = functionOf(transaction)
    const ofFunction = this.#find(key, nowMs)
    return ofFunction?.isRepeated === true ? { key, defect: ofFunction.defect } : undefined
  }

  #find(key: string, nowMs: number): Entry | undefined {
    const entry = this.#entries.get(key)
    return entry !== undefined && nowMs < entry.untilMs ? entry : undefined
  }
}
