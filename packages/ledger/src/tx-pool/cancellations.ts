/**
 * Cancels transactions that this node refuses while C++ sealers may still have them (protocol/shares §8). A C++ pool
 * never learns of a refusal, but it skips a transaction whose nonce a block has used. So a leader proposes a
 * *cancellation*: a transaction with the same nonce and no effect. The refusal is final only when that block is
 * committed.
 * @module
 */
import { EMPTY_BYTES, equalBytes, fromHex, toHex, utf8 } from '@bcos-ts/common'
import {
  type CryptoSuite,
  type HashText,
  signTransaction,
  type Transaction,
} from '@bcos-ts/protocol'
import type { CppSealers, ImportResult } from '@bcos-ts/protocol/ports'
import { NO_SLOT } from '../slots/slot-list.ts'
import type { NonceWindow } from './nonce-window.ts'
import type { Validity } from './validity.ts'
import type { Waiting } from './waiting.ts'

/** Maximum number of pending cancellations. Beyond it the oldest is forgotten, until an execution finds its transaction again. */
const OPEN_MAX = 4096
/**
 * After more refusals than this, a transaction is cancelled even if the C++ sealers are a quorum, because one of them
 * may not vote.
 */
const ATTEMPTS_MAX = 4

export interface CancellationsParts {
  readonly suite: CryptoSuite
  readonly cppSealers: () => CppSealers
  readonly waiting: Waiting
  readonly used: NonceWindow
  readonly validity: Validity
}

interface Open {
  readonly refusal: ImportResult
  readonly cancellation: Transaction
  /** How often this node has refused the transaction. */
  attempts: number
}

export class Cancellations {
  readonly #parts: CancellationsParts
  readonly #open = new Map<HashText, Open>()
  #proposed: readonly Transaction[] = []
  /** The transactions that this node last took from the pool for a block of its own. */
  #offered: readonly Transaction[] = []

  constructor(parts: CancellationsParts) {
    this.#parts = parts
  }

  /** Remembers the transactions of the latest proposal, which can include some that the pool has not accepted. */
  noteProposal(transactions: readonly Transaction[]): void {
    this.#proposed = transactions
  }

  /**
   * Records a refusal and prepares its cancellation. Returns `false` if there are no C++ sealers, so that the refusal
   * is final at once.
   */
  add(hash: HashText, waiting: Transaction | undefined, refusal: ImportResult): boolean {
    const { cppSealers, suite, validity } = this.#parts
    const open = this.#open.get(hash)
    if (open !== undefined) {
      open.attempts += 1
      return true
    }
    if (cppSealers() === 'none') return false
    const refused = waiting ?? this.#proposed.find(({ hashText }) => hashText === hash)
    if (refused === undefined || validity.refusalOfGroup(refused) !== undefined) return true
    const [oldest] = this.#open.keys()
    if (this.#open.size === OPEN_MAX) this.#open.delete(oldest!)
    this.#open.set(hash, { refusal, cancellation: cancellationOf(refused, suite), attempts: 1 })
    return true
  }

  /** Whether the transaction has a pending cancellation, so that this node no longer proposes it. */
  has(hash: HashText): boolean {
    return this.#open.has(hash)
  }

  /** Whether a proposal for the next block may have the transaction. */
  isProposed(hash: HashText): boolean {
    return this.isOffered(hash) || this.#proposed.some(({ hashText }) => hashText === hash)
  }

  /** Whether this node has taken the transaction for a block of its own. */
  isOffered(hash: HashText): boolean {
    return this.#offered.some(({ hashText }) => hashText === hash)
  }

  /** Whether `mined` is the cancellation of `rival`. Without C++ sealers, no honest leader makes one. */
  isCancellation(mined: Transaction, rival: Transaction): boolean {
    const { cppSealers, suite } = this.#parts
    if (cppSealers() === 'none' || !equalBytes(mined.data, rival.hash)) return false
    return mined.to === mined.sender(suite)
  }

  /**
   * The refusal for which a transaction must be cancelled, if any. If the C++ sealers are a quorum, they are left to
   * commit it instead, unless it would crash them or has been refused too often.
   */
  refusalOf(hash: HashText): ImportResult | undefined {
    const { refusal, attempts = 0 } = this.#open.get(hash) ?? {}
    if (refusal === undefined || refusal.hazard === 'endsCppNodes') return refusal
    return this.#parts.cppSealers() === 'quorum' && attempts <= ATTEMPTS_MAX ? undefined : refusal
  }

  /** The transactions of a block: the cancellations, and then those that `choose` takes from the pool. */
  fill(
    limit: number,
    except: ReadonlySet<HashText>,
    choose: (limit: number, except: ReadonlySet<HashText>) => readonly Transaction[],
  ): readonly Transaction[] {
    if (this.#open.size === 0) return (this.#offered = choose(limit, except))
    const { waiting, used } = this.#parts
    const leftOut = new Set([...except, ...this.#open.keys()])
    const byNonce = new Map<string, Transaction>()
    for (const [hash, { cancellation }] of this.#open) {
      if (byNonce.size === limit) break
      const isDue = this.refusalOf(hash) !== undefined && this.#isValid(cancellation)
      if (!isDue || except.has(cancellation.hashText)) continue
      const slot = waiting.slotOfNonce(used.fingerprintOf(cancellation))
      // Skips the cancellation if an accepted transaction waits with this nonce. That one has the same effect on C++ pools.
      if (slot === NO_SLOT || this.#open.has(waiting.transaction(slot).hashText))
        byNonce.set(cancellation.nonceText, cancellation)
    }
    this.#offered = choose(limit - byNonce.size, leftOut)
    return [...byNonce.values(), ...this.#offered]
  }

  /** Forgets the cancellations whose nonce is used or whose block limit has passed. Call this after each commit. */
  settle(): void {
    this.#proposed = []
    this.#offered = []
    for (const [hash, { cancellation }] of this.#open)
      if (!this.#isValid(cancellation)) this.#open.delete(hash)
  }

  #isValid(cancellation: Transaction): boolean {
    const { validity, used } = this.#parts
    return validity.refusalOfAge(cancellation, used.fingerprintOf(cancellation)) === undefined
  }
}

/**
 * Builds the cancellation of a transaction: a new account calls itself with the same nonce, and the refused hash as
 * data. The account's key is derived from that hash and protects nothing.
 */
function cancellationOf(refused: Transaction, suite: CryptoSuite): Transaction {
  const { hashText, nonce, blockLimit, chainId, groupId } = refused
  // With a first byte of 1, the key is valid on both curves.
  const keys = suite.keyPair(suite.hash(utf8(`cancellation ${hashText}`)).with(0, 1))
  const call = { to: toHex(suite.address(keys.publicKey)), data: fromHex(hashText), value: 0n }
  const unused = { gasPrice: 1n, gas: 1n, extraData: EMPTY_BYTES }
  return signTransaction({ ...call, ...unused, nonce, blockLimit, chainId, groupId }, keys, suite)
}
