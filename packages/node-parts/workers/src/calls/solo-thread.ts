/**
 * The thread for the solo runs of transactions that may not end (protocol/defective-transactions §4).
 * It starts with the first run. Calls have their own threads, so neither waits for the other.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
import type { SoloResult } from '@bcos-ts/protocol/internal/parts'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import {
  CallThread,
  type CallThreadInit,
  type CallThreadParts,
  NoThreadError,
  type ThreadJob,
} from './call-thread.ts'

/** The executor ends a run itself. A thread that has not answered after this time hangs outside of JavaScript, and is replaced. */
const ANSWER_MS = 120_000

export class SoloThread {
  readonly #thread: CallThread
  readonly #chain: Pick<BlockStore, 'head' | 'headHash'>

  constructor(
    init: Pick<CallThreadInit, 'thread' | 'entry'>,
    parts: CallThreadParts & { readonly chain: Pick<BlockStore, 'head' | 'headHash'> },
  ) {
    this.#thread = new CallThread({ ...init, limitMs: ANSWER_MS }, parts)
    this.#chain = parts.chain
  }

  /** Resolves to `undefined` if the thread cannot start. */
  async run(
    { raw, hashText: hash }: Transaction,
    { timeLimitMs, nowMs }: { readonly timeLimitMs: number; readonly nowMs: number },
  ): Promise<SoloResult | undefined> {
    const chain = this.#chain
    // The bytes are copied, because a message would copy all of the buffer that they are a part of.
    const job = { raw: new Uint8Array(raw), timeLimitMs, nowMs }
    const ask: ThreadJob<SoloResult>['ask'] = (thread) =>
      thread.call('runSolo', { ...job, head: chain.head(), headHash: chain.headHash() })
    try {
      return (await this.#thread.run({ client: '', isLarge: false, fields: { hash }, ask }, 1))
        .result
    } catch (error) {
      if (error instanceof NoThreadError) return undefined
      if (!isBcosError(error, 'EXECUTOR_CALL_TOO_LONG')) throw error
      return { failure: { defect: 'timeout', reason: error.message }, tookMs: ANSWER_MS }
    }
  }

  stop(): Promise<void> {
    return this.#thread.stop()
  }
}
