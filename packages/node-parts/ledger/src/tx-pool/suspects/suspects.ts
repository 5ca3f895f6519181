/**
 * Finds the transactions on which sealers cannot agree, and keeps them away from all others
 * (protocol/defective-transactions).
 *
 * Words of this folder:
 * - A *suspect* is a waiting transaction that was in a failed block, or whose sender or function has lately had a defect.
 * - A *batch* is a set of suspects that may share a block. Each disagreement divides a batch in two.
 * - A *solo run* executes one transaction on the latest state, outside of any block.
 * - This node *gives up* on a transaction that has failed alone, and reports that to the other members.
 *
 * Invariants:
 * - Nothing here drops a transaction. Only the reports of enough sealers do, of which one must be honest.
 * - Suspicion decides only what this node proposes, and never whether it votes.
 * - A transaction is judged only without others before it, so a leader cannot frame it with the state of an uncommitted block.
 * @module
 */
import { type Clock, Emitter, type Logger, messageOf } from '@bcos-ts/common/internal'
import type { Address, Block, HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import { consensusTimeoutMsOf, type SoloResult } from '@bcos-ts/protocol/internal/parts'
import type {
  Defect,
  DefectiveTransaction,
  FailedExecution,
  Suspects,
} from '@bcos-ts/protocol/internal/ports'
import type { TxPoolComponents } from '../init.ts'
import { Findings } from './findings.ts'
import { halvesOf } from './halves.ts'
import { DefectHistory } from './history.ts'
import { SoloRuns } from './solo-runs.ts'
import { isSlow, isWaiting, ORDINARY, readyBatches, type Suspect } from './suspect.ts'

/** The time limit of a transaction in the trial of a leader. A slower one must first pass a solo run, which has another thread. */
const UNTRIED_MS = 1000
/** The wait of a transaction after it has failed alone. It doubles with each further failure. */
const WAIT_MS = { first: 1000, max: 60_000 } as const

export interface SuspectsParts extends Pick<
  TxPoolComponents,
  'suite' | 'chain' | 'timers' | 'runSolo'
> {
  /** A clock that does not jump. */
  readonly clock: Clock
  /** The time of day, for the block of a solo run. */
  readonly wallClock: Clock
  readonly logger: Logger
  readonly get: (hash: HashText) => Transaction | undefined
  readonly pending: () => readonly Transaction[]
}

export class SuspectTransactions implements Suspects {
  readonly #parts: SuspectsParts
  readonly #suspects = new Map<HashText, Suspect>()
  readonly #history = new DefectHistory()
  readonly #findings: Findings
  readonly #soloRuns: SoloRuns
  readonly #givenUp = new Emitter<Suspect>()
  /** The suspect that each sealer has reported last. */
  readonly #reported = new Map<NodeId, Suspect>()
  /** Until the next block: the batch of the new transactions of each suspected sender or function. */
  readonly #openBatches = new Map<string, number>()
  #lastBatch = ORDINARY
  /** Suspects and ordinary transactions take turns, so that neither kind waits for all of the other. */
  #isOrdinaryNext = true

  constructor(parts: SuspectsParts) {
    this.#parts = parts
    this.#findings = new Findings(parts.clock, parts.logger)
    this.#soloRuns = new SoloRuns({
      ...parts,
      suspects: this.#suspects,
      run: (suspect) => this.#runSolo(suspect),
      onResult: (suspect, result) => this.#afterSoloRun(suspect, result),
    })
  }

  stop(): void {
    this.#soloRuns.stop()
  }

  timeLimitMs(transactions: readonly Transaction[], isTrial: boolean): number {
    return isTrial && !this.hasSlow(transactions) ? UNTRIED_MS : this.#fullLimitMs()
  }

  hasSlow(transactions: readonly Transaction[]): boolean {
    return this.#suspects.size > 0 && transactions.some((one) => isSlow(this.#find(one)))
  }

  holdsAll(count: number): boolean {
    if (count > this.#suspects.size) return false
    const nowMs = this.#parts.clock.nowMs()
    return this.#suspects.values().every((suspect) => isWaiting(suspect, nowMs))
  }

  noteFailure({ transactions, index, defect, timeLimitMs, reason }: FailedExecution): void {
    const suspect = this.#open(transactions[index]!, defect)
    if (suspect === undefined) return
    this.#isOrdinaryNext = true
    suspect.defect = defect
    suspect.reporter = undefined
    suspect.batch = ++this.#lastBatch
    if (index === 0 && defect === 'timeout' && timeLimitMs >= this.#fullLimitMs())
      suspect.timeouts += 1
    // One timeout proves nothing, because the machine may have been paused.
    if (index === 0 && (defect !== 'timeout' || suspect.timeouts > 1))
      return this.#giveUp(suspect, reason)
    this.#soloRuns.add(suspect)
    this.#remember(suspect)
  }

  noteDisagreement(transactions: readonly Transaction[], isProven: boolean): void {
    this.#isOrdinaryNext = true
    const isAlone = transactions.length === 1
    for (const half of isAlone ? [transactions] : halvesOf(transactions, this.#senderOf)) {
      const batch = ++this.#lastBatch
      for (const transaction of half) {
        const suspect = this.#open(transaction, 'differentResults')
        if (suspect === undefined) continue
        suspect.batch = batch
        if (!isAlone) continue
        suspect.defect = 'differentResults'
        if (isProven) this.#giveUp(suspect, 'sealers get different results')
        else this.#setAside(suspect, 'a sealer gets another result, and too few others have voted')
      }
    }
  }

  /** A sealer has one report examined at a time, and each transaction once. So its false reports hold up one transaction for one solo run. */
  noteReport(hash: HashText, defect: Defect, from: NodeId): void {
    const transaction = this.#parts.get(hash)
    if (transaction === undefined || defect === 'differentResults') return
    const last = this.#reported.get(from)
    if (last?.reporter === from && this.#find(last.transaction) === last) return
    const suspect = this.#open(transaction, defect)!
    if (suspect.solo !== undefined) return
    suspect.defect = defect
    suspect.reporter = from
    this.#reported.set(from, suspect)
    this.#soloRuns.add(suspect)
  }

  retry(): void {
    for (const suspect of this.#suspects.values())
      if (suspect.failures > 0) suspect.waitsUntilMs = -Infinity
    this.#soloRuns.wakeAfter(0)
  }

  onGivenUp(listener: (hash: HashText, defect: Defect) => void): () => void {
    return this.#givenUp.on(({ transaction, defect }) => listener(transaction.hashText, defect))
  }

  defective(): readonly DefectiveTransaction[] {
    return this.#findings.list()
  }

  /** Call this for each transaction that enters the pool. */
  noteAdded(transaction: Transaction, nowMs: number): void {
    if (!this.#history.isInUse(nowMs) || this.#find(transaction) !== undefined) return
    const precedent = this.#history.precedentOf(transaction, this.#senderOf(transaction), nowMs)
    const suspect = precedent && this.#open(transaction, precedent.defect)
    if (precedent === undefined || suspect === undefined) return
    // A solo run cannot show different results. Only a block can, so these transactions get their own.
    if (precedent.defect !== 'differentResults') return this.#soloRuns.add(suspect)
    suspect.batch = this.#openBatches.getOrInsertComputed(precedent.key, () => ++this.#lastBatch)
  }

  /** Call this for each transaction that leaves the pool. */
  noteRemoved(transaction: Transaction): void {
    if (this.#suspects.size > 0 && this.#suspects.delete(transaction.hashText))
      this.#findings.forget(transaction.hashText)
  }

  /** Call this after a commit, while the pool still has the transactions of the block. */
  noteBlock({ transactions }: Block): void {
    if (this.#suspects.size === 0) return
    const suspects = transactions.flatMap((one) => this.#find(one) ?? [])
    this.#isOrdinaryNext = suspects.some(({ batch }) => batch !== ORDINARY)
    this.#openBatches.clear()
  }

  /**
   * Call this before the pool drops a transaction for a defect. If its sender has had another one,
   * all its waiting transactions wait until `pausedUntilMs`.
   */
  noteDrop(transaction: Transaction, defect: Defect, pausedUntilMs: number = -Infinity): void {
    const sender = this.#senderOf(transaction)
    this.#findings.noteDrop(transaction, sender, defect)
    if (!this.#remember({ transaction, sender, defect })) return
    for (const suspect of this.#suspects.values())
      if (suspect.sender === sender)
        suspect.waitsUntilMs = Math.max(suspect.waitsUntilMs, pausedUntilMs)
  }

  /** The defect of a transaction that has failed alone on this node. */
  defectOf(transaction: Transaction): Defect | undefined {
    const suspect = this.#find(transaction)
    return suspect !== undefined && suspect.failures > 0 ? suspect.defect : undefined
  }

  /** Whether this node would not propose the transaction now. */
  isHeld(transaction: Transaction): boolean {
    const suspect = this.#find(transaction)
    return suspect !== undefined && isWaiting(suspect, this.#parts.clock.nowMs())
  }

  /**
   * The transactions of the next block: those that `choose` takes from the first batch that gives
   * any. `choose` gets the hashes of the batch, or nothing if the pool has no suspects.
   */
  fill(choose: (batch?: ReadonlySet<HashText>) => readonly Transaction[]): readonly Transaction[] {
    if (this.#suspects.size === 0) return choose()
    const { pending, clock } = this.#parts
    const batches = readyBatches({
      pending: pending(),
      suspects: this.#suspects,
      senderOf: this.#senderOf,
      nowMs: clock.nowMs(),
    })
    const turnOf = (batch: number): number =>
      batch === ORDINARY && !this.#isOrdinaryNext ? Infinity : batch
    for (const [, hashes] of [...batches].toSorted(([a], [b]) => turnOf(a) - turnOf(b))) {
      const chosen = choose(hashes)
      if (chosen.length > 0) return chosen
    }
    return []
  }

  #fullLimitMs(): number {
    return consensusTimeoutMsOf(this.#parts.chain)
  }

  readonly #senderOf = (one: Transaction): Address => one.sender(this.#parts.suite) ?? ''

  #find(transaction: Transaction): Suspect | undefined {
    return this.#suspects.size === 0 ? undefined : this.#suspects.get(transaction.hashText)
  }

  /** The record of a suspect, or `undefined` if the pool lacks the transaction. This node then never proposes it. */
  #open({ hashText }: Transaction, defect: Defect): Suspect | undefined {
    const transaction = this.#parts.get(hashText)
    if (transaction === undefined) return undefined
    return this.#suspects.getOrInsertComputed(hashText, () => ({
      transaction,
      sender: this.#senderOf(transaction),
      defect,
      batch: ORDINARY,
      failures: 0,
      timeouts: 0,
      waitsUntilMs: -Infinity,
      solo: undefined,
      reporter: undefined,
    }))
  }

  /** Extends the suspicion to the waiting and future transactions of the sender. Returns whether that sender has had another defect. */
  #remember({ transaction, sender, defect }: Pick<Suspect, 'transaction' | 'sender' | 'defect'>) {
    const nowMs = this.#parts.clock.nowMs()
    const isRepeated = this.#history.add(transaction, sender, defect, nowMs)
    for (const one of this.#parts.pending()) this.noteAdded(one, nowMs)
    return isRepeated
  }

  #setAside(suspect: Suspect, reason: string): void {
    const waitMs = Math.min(WAIT_MS.first * 2 ** suspect.failures++, WAIT_MS.max)
    suspect.waitsUntilMs = this.#parts.clock.nowMs() + waitMs
    this.#findings.noteFailure(suspect.transaction, suspect.sender, suspect.defect, reason)
  }

  #giveUp(suspect: Suspect, reason: string): void {
    this.#setAside(suspect, reason)
    if (suspect.defect !== 'differentResults') this.#soloRuns.add(suspect)
    this.#remember(suspect)
    this.#givenUp.emit(suspect)
  }

  async #runSolo({ transaction, defect }: Suspect): Promise<SoloResult | undefined> {
    const { runSolo, wallClock, logger } = this.#parts
    const terms = { defect, timeLimitMs: this.#fullLimitMs(), nowMs: wallClock.nowMs() }
    try {
      return (await runSolo?.(transaction, terms)) ?? { tookMs: 0 }
    } catch (error) {
      const fields = { hash: transaction.hashText, reason: messageOf(error) }
      logger.warn('A suspect transaction waits, because it cannot be executed', fields)
      return undefined
    }
  }

  #afterSoloRun(suspect: Suspect, { failure, tookMs }: SoloResult): void {
    suspect.reporter = undefined
    if (failure !== undefined) {
      suspect.defect = failure.defect
      return this.#giveUp(suspect, failure.reason)
    }
    suspect.solo = 'passed'
    if (tookMs < UNTRIED_MS) this.#history.withdraw(suspect.transaction, suspect.sender)
  }
}
