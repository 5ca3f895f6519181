/**
 * Refuses new transactions of a sender for a while (a *pause*) after one of its transactions was
 * dropped as too expensive or too slow to execute (protocol/shares §5). A dropped transaction pays
 * no fee, so without the pause its sender could make the sealers execute one after the other for
 * free.
 * @module
 */
import { LruMap } from '@bcos-ts/common/internal'
import { type Address, type HashText, TransactionStatus } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'

const SENDERS_MAX = 16_384
/**
 * A sender may submit nothing for a while after its transaction was dropped as too expensive. This
 * pause doubles with each further dropped transaction, up to this multiple of the first pause.
 */
const FACTOR_MAX = 16
/**
 * A sender's earlier dropped transactions are forgiven this long after its last pause has ended.
 * Its next pause is then the shortest one again.
 */
const FORGIVEN_MS = 600_000

interface Pause {
  readonly hash: HashText
  readonly factor: number
  readonly untilMs: number
}

export class Pauses {
  readonly #firstMs: number
  readonly #pauses = new LruMap<Address, Pause>(SENDERS_MAX)
  #lastEndMs = -Infinity

  constructor(firstMs: number) {
    this.#firstMs = firstMs
  }

  /**
   * Blocks new submissions of a sender for a while, because its transaction `hash` was dropped.
   * Returns the time at which this pause ends.
   */
  begin(sender: Address, hash: HashText, nowMs: number): number {
    const last = this.#pauses.get(sender)
    const isRepeated = last !== undefined && nowMs < last.untilMs + FORGIVEN_MS
    const factor = isRepeated ? Math.min(2 * last.factor, FACTOR_MAX) : 1
    const untilMs = nowMs + factor * this.#firstMs
    this.#pauses.set(sender, { hash, factor, untilMs })
    this.#lastEndMs = Math.max(this.#lastEndMs, untilMs)
    return untilMs
  }

  /**
   * Returns the refusal for a sender that may submit nothing at present, or `undefined`. The
   * refusal has the status of a full pool, because clients of 2.x try again after that status.
   */
  refusalOf(sender: Address, nowMs: number): ImportResult | undefined {
    const pause = nowMs < this.#lastEndMs ? this.#pauses.get(sender) : undefined
    if (pause === undefined || nowMs >= pause.untilMs) return undefined
    const seconds = Math.ceil((pause.untilMs - nowMs) / 1000)
    return {
      status: TransactionStatus.txPoolIsFull,
      reason: `SenderPaused: transaction 0x${pause.hash} of this account needed too much work or was defective, send again in ${seconds} s`,
    }
  }
}
