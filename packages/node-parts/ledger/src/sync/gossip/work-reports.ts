/**
 * Sends and collects the reports of sealers that a transaction is too expensive to execute, unsafe or
 * defective. Only a node that executes the transaction can see that. The reports let other nodes drop
 * it from their pools too, and tell its sender the reason.
 * @module
 */
import { every, LruMap } from '@bcos-ts/common/internal'
import { type HashText, type NodeId, TransactionStatus } from '@bcos-ts/protocol'
import { type Hazard, isDefect } from '@bcos-ts/protocol/internal/ports'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { CppMembers } from '../cpp-members.ts'
import type { GroupView } from '../group-view.ts'
import type { SynchronizerComponents } from '../init.ts'

/** Number of transactions whose reports are kept. */
const REPORTED_MAX = 4096
/** How often a sealer tells the others that the group has C++ members. That report has `NO_TRANSACTION` as its hash. */
const CPP_REPORT_INTERVAL_MS = 2000
const NO_TRANSACTION: HashText = '0'.repeat(64)

interface Report {
  readonly hash: HashText
  readonly hazard?: Hazard
}

interface WorkReportsHost extends Pick<SynchronizerComponents, 'pool' | 'timers'> {
  readonly isRaft: boolean
  readonly cpp: Pick<CppMembers, 'isAmong'>
  /** Whether the rules of the group admit C++ members. */
  readonly allowsCpp: () => boolean
  readonly view: () => GroupView
  /** Sends a report to those of the peers that are members and read it. */
  readonly send: (to: Iterable<NodeId>, report: Report) => void
}

export class WorkReports {
  readonly #host: WorkReportsHost
  readonly #reporters = new LruMap<string, Set<NodeId>>(REPORTED_MAX)
  #subscriptions: readonly ((() => void) | undefined)[] = []

  constructor(host: WorkReportsHost) {
    this.#host = host
  }

  start(): void {
    const { pool, timers, cpp, view } = this.#host
    this.#subscriptions = [
      pool.onDroppedForWork((hash) => this.#send(hash, pool.workRefusalOf(hash)?.hazard)),
      pool.suspects?.onGivenUp((hash, defect) => this.#giveUp(hash, defect)),
      pool.budget?.onTooSlow((hash) => {
        // A C++ leader would propose a slow transaction anyway.
        if (!cpp.isAmong(view().consensusNodes)) this.#giveUp(hash, undefined)
      }),
      every(timers, CPP_REPORT_INTERVAL_MS, () => {
        // A sealer that has not met the C++ members would propose blocks that this one refuses.
        if (cpp.isAmong(view().members)) this.#send(NO_TRANSACTION, 'endsCppNodes')
      }),
    ]
  }

  stop(): void {
    for (const end of this.#subscriptions) end?.()
  }

  onReport(report: Report, from: NodeId): void {
    const { hash, hazard } = report
    const { pool, view, allowsCpp } = this.#host
    const { self, consensusNodes } = view()
    if (!consensusNodes.includes(from)) return
    if (isDefect(hazard)) {
      if (consensusNodes.includes(self)) pool.suspects?.noteReport(hash, hazard, from)
    } else if (hazard !== undefined && (hazard !== 'endsCppNodes' || allowsCpp()))
      pool.noteHazard(hash, hazard)
    if (hash !== NO_TRANSACTION) this.#count(report, from)
  }

  /** Repeats the reports on dropped transactions that a peer still announces, because it has missed them. */
  onAnnounced(announced: readonly HashText[], by: NodeId): void {
    for (const hash of announced) {
      // Skips transactions that may be sent again: those dropped only for a nonce gap, and those whose refusal has expired.
      const { status, hazard, hasEnded = false } = this.#host.pool.workRefusalOf(hash) ?? {}
      if (status !== undefined && status !== TransactionStatus.invalidNonce && !hasEnded)
        this.#send(hash, hazard, [by])
    }
  }

  /** Reports a transaction that stays in the pool. Machines differ, so a drop needs several reports. */
  #giveUp(hash: HashText, hazard: Hazard | undefined): void {
    const { self, consensusNodes } = this.#host.view()
    this.#send(hash, hazard)
    if (consensusNodes.includes(self)) this.#count({ hash, ...(hazard && { hazard }) }, self)
  }

  #send(hash: HashText, hazard: Hazard | undefined, to?: readonly NodeId[]): void {
    const { self, consensusNodes, connected } = this.#host.view()
    if (consensusNodes.includes(self))
      this.#host.send(to ?? connected, { hash, ...(hazard && { hazard }) })
  }

  /** Records the report of a voting sealer. Drops the transaction once so many have reported it that one of them must be honest. */
  #count({ hash, hazard }: Report, from: NodeId): void {
    const report = `${hash}${hazard ?? ''}`
    const reporters = (this.#reporters.get(report) ?? new Set<NodeId>()).add(from)
    this.#reporters.set(report, reporters)
    if (reporters.size <= this.#toleratedFor(hazard)) return
    // Forgets the reports, because the transaction may be submitted again and then needs new ones.
    this.#reporters.delete(report)
    this.#host.pool.dropForWork(hash, hazard, true)
  }

  /** How many reports drop nothing. */
  #toleratedFor(hazard: Hazard | undefined): number {
    const sealers = this.#host.view().consensusNodes.length
    if (!this.#host.isRaft) return maxFaulty(sealers)
    // A Raft sealer does not lie, but its machine can be the cause of an exception or a timeout. A
    // report of different results comes from a leader that has compared those of the sealers.
    return isDefect(hazard) && hazard !== 'differentResults' ? Math.floor((sealers - 1) / 2) : 0
  }
}
