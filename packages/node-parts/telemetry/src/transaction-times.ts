import { Emitter } from '@bcos-ts/common/internal'
import type { HashText } from '@bcos-ts/protocol'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type {
  BlockCommitted,
  BlockExecutor,
  GroupService,
  TransactionTimes as Times,
} from '@bcos-ts/protocol/internal/ports'
import { RecentValues } from './recent-values.ts'

/** Pending and recent transactions. A full pool has more; then only the newest can be asked for. */
const COUNT_MAX = 10_000
/** Transactions of one packet or batch share a time of arrival. */
const TOGETHER_MS = 0.1

/** When a block was executed and committed on this node, in ms since 1970. */
export interface BlockTimes {
  readonly blockNumber: number
  readonly executionStartMs: number
  readonly executionEndMs: number
  readonly committedMs: number
}

/** A committed block with the times of its transactions on this node, by hash. */
export interface TimedBlock {
  readonly committed: BlockCommitted
  readonly timesOf: (hash: HashText) => Times | undefined
}

/**
 * When the transactions of a group arrived at this node, were executed and were committed. `now` returns ms since 1970,
 * with fractions.
 */
export class TransactionTimes {
  readonly #now: () => number
  readonly #arrivals = new RecentValues<Pick<Times, 'receivedMs' | 'from'>>(COUNT_MAX)
  readonly #blocks = new RecentValues<BlockTimes>(COUNT_MAX)
  readonly #timed = new Emitter<TimedBlock>()
  /** By the executed header. A node also executes blocks that it never commits, such as to screen transactions. */
  readonly #executions = new WeakMap<object, Omit<BlockTimes, 'committedMs'>>()
  /** The last one stands in if an engine commits a copy of the header. */
  #execution: Omit<BlockTimes, 'committedMs'> | undefined
  #last: BlockTimes | undefined

  constructor(now: () => number) {
    this.#now = now
  }

  /** Measures the executions of an executor. */
  timed(executor: BlockExecutor): BlockExecutor {
    return forwarding(executor, {
      execute: (block, options) => {
        const executionStartMs = this.#now()
        const executed = executor.execute(block, options)
        const executionEndMs = this.#now()
        const blockNumber = block.header.number
        this.#execution = { blockNumber, executionStartMs, executionEndMs }
        this.#executions.set(executed.block.header, this.#execution)
        return executed
      },
    } satisfies Partial<BlockExecutor>)
  }

  /** Follows the pool and the chain of a group. */
  watch({ pool, chain }: Pick<GroupService, 'pool' | 'chain'>): void {
    let last = { receivedMs: -Infinity, from: undefined as Times['from'] }
    pool.onAdded(({ hashText }, from) => {
      const receivedMs = this.#now()
      if (from !== last.from || Math.abs(receivedMs - last.receivedMs) > TOGETHER_MS)
        last = { receivedMs, from }
      this.#arrivals.add(hashText, last)
    })
    chain.onCommit((committed) => this.#onCommit(committed))
  }

  /** `undefined` for unknown and older transactions. */
  of(hash: HashText): Times | undefined {
    // A node that synchronises receives transactions only in blocks.
    const arrival = this.#arrivals.get(hash)
    const block = this.#blocks.get(hash)
    return (arrival ?? block) && { receivedMs: arrival?.receivedMs, from: arrival?.from, ...block }
  }

  /** The times of the last block that this node has executed and committed. */
  ofLastBlock(): BlockTimes | undefined {
    return this.#last
  }

  /** Registers a listener for committed blocks. The returned function removes it. */
  onCommit(listener: (block: TimedBlock) => void): () => void {
    return this.#timed.on(listener)
  }

  #onCommit(committed: BlockCommitted): void {
    const { header, transactions } = committed.block
    const execution = this.#executions.get(header) ?? this.#execution
    if (execution?.blockNumber !== header.number) return
    const block = { ...execution, committedMs: this.#now() }
    this.#last = block
    for (const { hashText } of transactions) this.#blocks.add(hashText, block)
    this.#timed.emit({ committed, timesOf: (hash) => this.of(hash) })
  }
}
