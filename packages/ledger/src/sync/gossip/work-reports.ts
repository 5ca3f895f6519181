import { LruMap } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import { type CompletePool } from '@bcos-ts/protocol/internal/parts'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { Hazard } from '@bcos-ts/protocol/ports'

/** Number of transactions whose reports are kept. */
const REPORTED_MAX = 4096

/**
 * Only sealers that execute a transaction see that it needs too much work, or is unsafe. They report it, so that it also leaves the
 * other pools, and the node of its sender can give the reason.
 */
export class WorkReports {
  readonly #pool: Pick<CompletePool, 'dropForWork'>
  readonly #toleratesLiars: boolean
  readonly #reporters = new LruMap<string, Set<NodeId>>(REPORTED_MAX)

  constructor(pool: Pick<CompletePool, 'dropForWork'>, toleratesLiars: boolean) {
    this.#pool = pool
    this.#toleratesLiars = toleratesLiars
  }

  /** Drops the transaction when an honest one of the voting `sealers` must be among its reporters. */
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
    // The transaction may come again, and then needs new reports.
    this.#reporters.delete(report)
    this.#pool.dropForWork(hash, hazard, true)
  }
}
