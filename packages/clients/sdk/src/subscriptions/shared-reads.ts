/**
 * Lets the subscriptions of a client share their requests. The requests of the application never pass through here.
 * @module
 */
import { type Clock, isBcosError, type Timers } from '@bcos-ts/common'
import type { GroupQueries } from '../client/group-queries.ts'
import type { Pace } from '../client/paced-transport.ts'
import type { RpcError } from '../errors.ts'
import type { BatchReceipts } from '../json/receipt.ts'

/** How long an answer of the node counts as current. During a longer silence, the node can have been restored unnoticed. */
export const SILENCE_MS = 2000
/**
 * How many microtasks a request waits for equal ones: subscriptions that one answer wakes ask again within this many. A timer is slow in a
 * hidden browser tab.
 */
const GATHER_TURNS = 50
const RECENT_BLOCKS = 16
/** Error code of a node for receipts that a block does not have. */
const NO_RECEIPTS = -40_099

/** The receipts of a block. Several subscriptions hold the same object, so listeners get copies of its logs. */
export interface SharedBlock extends Pick<BatchReceipts, 'blockNumber' | 'blockHash' | 'receipts'> {
  /** The hash of the block before, as the node has told it after these receipts. */
  readonly previousHash: () => Promise<string>
}

interface SharedReadsParts {
  readonly queries: GroupQueries
  readonly timers: Timers
  readonly clock: Clock
  readonly pace: Pace
}

/**
 * The requests of a client's subscriptions. Equal questions share a request that has not been sent yet, so no height or hash is older than
 * its question.
 */
export class SharedReads {
  readonly #parts: SharedReadsParts
  readonly #unsent = new Map<string, () => Promise<unknown>>()
  /** The blocks that were requested since the last answer about the height, for subscriptions with slower listeners. */
  readonly #recent = new Map<number, { atMs: number; get: () => Promise<SharedBlock> }>()
  readonly #polls = new Map<number, { due: Set<() => void>; cancel: () => void }>()
  #lastRequest: Promise<unknown> | undefined

  /**
   * Whether subscriptions search the node's index. False for a client that verifies receipts, because the index has no proofs, and once a
   * node has said that it has no index.
   */
  usesIndex: boolean

  constructor(parts: SharedReadsParts, usesIndex: boolean) {
    this.usesIndex = usesIndex
    this.#parts = parts
  }

  /** Calls `poll` within this time, together with all others that have the same interval. Returns how to cancel. */
  schedule(ms: number, poll: () => void): () => void {
    const { due, cancel } = this.#polls.get(ms) ?? {
      due: new Set<() => void>(),
      cancel: this.#parts.timers.after(ms, () => {
        this.#polls.delete(ms)
        for (const one of due) one()
        due.clear()
      }),
    }
    this.#polls.set(ms, { due: due.add(poll), cancel })
    return () => {
      if (!due.delete(poll) || due.size > 0) return
      cancel()
      this.#polls.delete(ms)
    }
  }

  /**
   * Requests the height. With `isStart`, for a subscription that starts, the request is sent at once, so that no later transaction of the
   * client overtakes it.
   */
  height(isStart = false): Promise<number> {
    return this.#ask(
      isStart ? 'start' : 'height',
      () => this.#parts.queries.getBlockNumber().finally(() => this.forgetBlocks()),
      isStart,
    )
  }

  hash(number: number): Promise<string> {
    return this.#ask(`hash ${number}`, () => this.#parts.queries.getBlockHashByNumber(number))
  }

  /**
   * The receipts of a block, cached until the next answer about the height. A subscription asks for the height at its start and after any
   * doubt, so it never gets a block from before that.
   */
  block(number: number): Promise<SharedBlock> {
    const { clock } = this.#parts
    const known = this.#recent.get(number)
    if (known !== undefined && clock.nowMs() - known.atMs <= SILENCE_MS) return known.get()
    return this.#ask(`block ${number}`, () => {
      const get = share(this.#readBlock(number))
      this.#recent.set(number, { atMs: clock.nowMs(), get })
      if (this.#recent.size > RECENT_BLOCKS) this.#recent.delete(this.#recent.keys().next().value!)
      return get()
    })
  }

  forgetBlocks(): void {
    this.#recent.clear()
  }

  async #readBlock(number: number): Promise<SharedBlock> {
    const { queries } = this.#parts
    let previous: (() => Promise<string>) | undefined
    const previousHash = (): Promise<string> => (previous ??= share(this.hash(number - 1)))()
    try {
      return { ...(await queries.getBatchReceiptsByBlockNumberAndRange(number)), previousHash }
    } catch (error) {
      const isEmpty =
        isBcosError<RpcError>(error, 'SDK_RPC_ERROR') && error.details.rpcCode === NO_RECEIPTS
      if (!isEmpty) throw error
      // The error code for missing receipts is a general one, so the block must confirm that it has none.
      const { hash, transactions } = await queries.getBlockByNumber(number)
      if (transactions.length > 0) throw error
      return { blockNumber: number, blockHash: hash, receipts: [], previousHash }
    }
  }

  #ask<T>(key: string, send: () => Promise<T>, isUrgent = false): Promise<T> {
    let get = this.#unsent.get(key)
    if (get === undefined) {
      const answer = (isUrgent ? Promise.resolve() : this.#turn()).then(() => {
        this.#unsent.delete(key)
        return send()
      })
      const earlier = this.#parts.pace.isLimited ? this.#lastRequest : undefined
      const afterEarlier = () => earlier
      this.#lastRequest = answer.then(afterEarlier, afterEarlier)
      this.#unsent.set(key, (get = share(answer)))
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the key determines the type
    return get() as Promise<T>
  }

  /** Waits until a request may leave. Under a rate limit the requests leave one at a time, which keeps room for those of the application. */
  async #turn(): Promise<void> {
    if (this.#parts.pace.isLimited) await this.#lastRequest
    for (let turn = 0; turn < GATHER_TURNS; turn++) await Promise.resolve()
  }
}

/** Gives each receiver of an answer an error of its own, because `onError` may change it. */
function share<T>(answer: Promise<T>): () => Promise<T> {
  let receivers = 0
  return () =>
    answer.catch((error: unknown) => {
      if (receivers++ === 0 || !isBcosError(error)) throw error
      const copy = new Error(error.message)
      Object.setPrototypeOf(copy, Reflect.getPrototypeOf(error))
      Object.defineProperties(copy, Object.getOwnPropertyDescriptors(error))
      Object.assign(copy, { stack: error.stack, details: { ...error.details } })
      throw copy
    })
}
