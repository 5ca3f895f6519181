import { LruMap } from '@bcos-ts/common/internal'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { Hazard, TxPool } from '@bcos-ts/protocol/internal/ports'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'

/** Number of transactions whose reports are kept. */
const REPORTED_MAX = 4096

/**
 * Collects the reports of sealers that a transaction is too expensive to execute, or unsafe. Only a
 * node that executes the transaction can see that. The reports let other nodes drop it from their
 * pools too, and tell its sender the reason.
 */
export class WorkReports {
  readonly #pool: Pick<TxPool, 'dropForWork'>
  readonly #toleratesLiars: boolean
  readonly #reporters = new LruMap<string, Set<NodeId>>(REPORTED_MAX)

  constructor(pool: Pick<TxPool, 'dropForWork'>, toleratesLiars: boolean) {
    this.#pool = pool
    this.#toleratesLiars = toleratesLiars
  }

  /** Records a report. Drops the transaction once so many voting `sealers` have reported it that one of them must be honest. */
  note(
    { hash, hazard }: { readonly hash: HashText; readonly hazard?: Hazard },
    from: NodeId,
    sealers: readonly NodeId[],
  ): void {
    if (!sealers.includes(from)) return
    const report = `${hash}${hazard ?? ''}`
    const reporters = (this.#reporters.get(report) ?? new Set<NodeId>()).add(from)
    this.#reporters.set(report, reporters)
    const liarsMax = this.#toleratesLiars ? maxFaulty(sealers.length) : 0
    if (reporters.size <= liarsMax) return
    // Forgets the reports, because the transaction may be submitted again and then needs new ones.
    this.#reporters.delete(report)
    this.#pool.dropForWork(hash, hazard, true)
  }
}
