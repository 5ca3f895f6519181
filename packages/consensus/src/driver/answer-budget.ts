import { type Clock, TokenBucket } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { TransactionsAnswer } from '../pbft/messages.ts'

/** The rate limit for answers to one sealer: more than an honest sealer downloads, and less than this node can encode. */
const BYTES_PER_SECOND = 200_000_000
const DEBT_MAX_MS = 1000

/** Limits the transactions that each sealer can request. A short request can ask for a whole block, again and again. */
export class AnswerBudget {
  readonly #clock: Clock
  readonly #buckets = new Map<NodeId, TokenBucket>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  allows({ transactions }: TransactionsAnswer, to: NodeId): boolean {
    const bucket =
      this.#buckets.get(to) ?? new TokenBucket({ permitsPerSecond: BYTES_PER_SECOND }, this.#clock)
    this.#buckets.set(to, bucket)
    const bytes = transactions.reduce((sum, raw) => sum + raw.length, 0)
    return bucket.acquire(bytes) <= DEBT_MAX_MS
  }
}
