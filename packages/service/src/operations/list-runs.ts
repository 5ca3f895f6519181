/**
 * Optimistic concurrency control for `pay --list`.
 *
 * A *run* reads earlier payments, decides which rows are open, and orders them. It becomes *outdated* when another command orders
 * a row that it would have read. The service refuses the rows of an outdated run, and its command starts a new run.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import { fail } from '../errors.ts'

/** Commands recognise this text as the reason `listOutdated`. */
const OUTDATED = 'the list must be compared with the earlier payments again'
/** A killed command does not end its run. */
const IDLE_MS = 600_000

export class ListRuns {
  readonly #clock: Clock
  /** Any other run counts as outdated, also after a restart. `reads` has idempotency keys, hints and ids of lists. */
  readonly #current = new Map<string, { readonly reads: Set<string>; usedMs: number }>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  start(run: string): void {
    const nowMs = this.#clock.nowMs()
    for (const [other, { usedMs }] of this.#current) if (nowMs - usedMs > IDLE_MS) this.end(other)
    this.#current.set(run, { reads: new Set(), usedMs: nowMs })
  }

  end(run: string): void {
    this.#current.delete(run)
  }

  /** Call it before the journal is read. */
  noteReads(run: string, reads: readonly string[]): void {
    const current = this.#current.get(run)
    for (const one of reads) current?.reads.add(one)
  }

  /** A command of 0.2.0 has no run. */
  noteWrite(run: string | undefined, affects: (reads: ReadonlySet<string>) => boolean): void {
    for (const [other, { reads }] of this.#current)
      if (other !== run && affects(reads)) this.end(other)
  }

  /** Throws `SERVICE_REFUSED`. */
  assertCurrent(run: string): void {
    const current = this.#current.get(run) ?? fail('SERVICE_REFUSED', OUTDATED)
    current.usedMs = this.#clock.nowMs()
  }
}
