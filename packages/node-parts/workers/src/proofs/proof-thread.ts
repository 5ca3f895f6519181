/**
 * Verifies the proofs of hidden payments on a thread of their own, while their transactions wait in the pool. No block waits
 * for that thread: an execution verifies what has no verdict yet.
 * @module
 */
import {
  type Logger,
  LruMap,
  messageOf,
  type Startable,
  type Timers,
} from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { Address, CryptoSuite, Transaction } from '@bcos-ts/protocol'
import type { TxPool } from '@bcos-ts/protocol/ports'
import type { BatchingExecutor } from './block-proofs.ts'
import { BATCH_PROOFS, callsHiddenAsset, type ProofVerifier } from './claims.ts'

/** Further senders have their proofs verified with their block. */
const WAITING_MAX = 4096
/** The time for a batch to fill. */
const COLLECT_MS = 10
/** The thread stops after this time without work. After a failure, it stays away for as long. */
const IDLE_MS = 60_000

/** How the thread for proofs starts, and where its work comes from. */
export interface ProofThreadInit extends Pick<BatchingExecutor, 'claimsOf' | 'onProofs'> {
  /** A module whose thread offers `verifyAhead` of a verifier with the shared verdicts. */
  readonly entry: URL
  readonly data: unknown
  readonly suite: CryptoSuite
  readonly pool: Pick<TxPool, 'onAdded' | 'has'>
  readonly timers: Timers
  readonly logger: Logger
}

/** Follows the pool from the first block with a proof on, so that other groups pay nothing for it. */
export function createProofThread(init: ProofThreadInit): Startable {
  return new ProofThread(init)
}

class ProofThread implements Startable {
  readonly #init: ProofThreadInit
  /** Each sender has one place, so one account cannot crowd out the others. */
  readonly #waiting = new Map<Address, Transaction>()
  /** The hash of each sender's latest call. A call behind a waiting one is a later link, which its block verifies in a batch. */
  readonly #latest = new LruMap<Address, string>(WAITING_MAX)
  #thread: Thread<Pick<ProofVerifier, 'verifyAhead'>> | undefined
  #state: 'idle' | 'busy' | 'stopped' = 'idle'
  #unsubscribe: (() => void) | undefined
  #cancelTimer: (() => void) | undefined

  constructor(init: ProofThreadInit) {
    this.#init = init
    init.onProofs(() => {
      if (this.#state !== 'stopped')
        this.#unsubscribe ??= init.pool.onAdded((one) => this.#add(one))
    })
  }

  start(): void {}

  async stop(): Promise<void> {
    this.#state = 'stopped'
    this.#unsubscribe?.()
    this.#cancelTimer?.()
    await this.#stopThread()
  }

  #add(transaction: Transaction): void {
    if (!callsHiddenAsset(transaction) || this.#waiting.size >= WAITING_MAX) return
    const sender = transaction.sender(this.#init.suite)
    if (sender === undefined) return
    const before = this.#latest.get(sender)
    this.#latest.set(sender, transaction.hashText)
    if (this.#waiting.has(sender) || (before !== undefined && this.#init.pool.has(before))) return
    this.#waiting.set(sender, transaction)
    if (this.#state === 'idle') this.#planNext()
  }

  #planNext(): void {
    const { size } = this.#waiting
    this.#state = size === 0 ? 'idle' : 'busy'
    if (size === 0) this.#after(IDLE_MS, () => void this.#stopThread())
    else this.#after(size < BATCH_PROOFS ? COLLECT_MS : 0, () => void this.#verifyNext())
  }

  async #verifyNext(): Promise<void> {
    const { entry, data, timers, logger, claimsOf } = this.#init
    // A message would carry the whole buffer of which a view is a part.
    const claims = [...claimsOf(this.#takeBatch()).values()].map((claim) => ({
      context: new Uint8Array(claim.context),
      statement: new Uint8Array(claim.statement),
      proof: new Uint8Array(claim.proof),
    }))
    try {
      if (claims.length > 0) {
        this.#thread ??= new Thread({ entry, name: 'proofs', data, timers })
        await this.#thread.call('verifyAhead', claims)
      }
      if (this.#state !== 'stopped') this.#planNext()
    } catch (error) {
      if (this.#state === 'stopped') return
      logger.warn('Proofs are verified with their blocks for a while: their thread failed', {
        reason: messageOf(error),
        seconds: IDLE_MS / 1000,
      })
      this.#after(IDLE_MS, () => this.#planNext())
      await this.#stopThread()
    }
  }

  #takeBatch(): readonly Transaction[] {
    const batch: Transaction[] = []
    for (const [sender, transaction] of this.#waiting) {
      this.#waiting.delete(sender)
      if (this.#init.pool.has(transaction.hashText)) batch.push(transaction)
      if (batch.length === BATCH_PROOFS) break
    }
    return batch
  }

  #after(ms: number, run: () => void): void {
    this.#cancelTimer?.()
    this.#cancelTimer = this.#init.timers.after(ms, run)
  }

  async #stopThread(): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.stop()
  }
}
