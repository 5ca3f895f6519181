/**
 * Pauses the sender of a transaction that was dropped for work or time (protocol/shares §5). Such a transaction pays no
 * fee, so without a pause its sender could make the sealers execute one after the other for free.
 * @module
 */
import { LruMap } from '@bcos-ts/common'
import { type Address, type HashText, TransactionStatus } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'

const SENDERS_MAX = 16_384
/** Each further drop doubles the pause, up to this multiple of the first. */
const FACTOR_MAX = 16
/** A drop that comes this long after the last pause starts again with the shortest pause. */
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

  /** Pauses a sender because its transaction `hash` was dropped. Returns the end of the pause. */
  begin(sender: Address, hash: HashText, nowMs: number): number {
    const last = this.#pauses.get(sender)
    const isRepeated = last !== undefined && nowMs < last.untilMs + FORGIVEN_MS
    const factor = isRepeated ? Math.min(2 * last.factor, FACTOR_MAX) : 1
    const untilMs = nowMs + factor * this.#firstMs
    this.#pauses.set(sender, { hash, factor, untilMs })
    this.#lastEndMs = Math.max(this.#lastEndMs, untilMs)
    return untilMs
  }

  /** The refusal for a paused sender. It has the status of a full pool, because clients of 2.x try again after that status. */
  refusalOf(sender: Address, nowMs: number): ImportResult | undefined {
    const pause = nowMs < this.#lastEndMs ? this.#pauses.get(sender) : undefined
    if (pause === undefined || nowMs >= pause.untilMs) return undefined
    const seconds = Math.ceil((pause.untilMs - nowMs) / 1000)
    return {
      status: TransactionStatus.txPoolIsFull,
      reason: `SenderPaused: transaction 0x${pause.hash} of this account needed too much work, send again in ${seconds} s`,
    }
  }
}
