/**
 * Cancels transactions that this node refuses while C++ sealers may still have them (protocol/shares §8). A C++ pool
 * never learns of a refusal, but it skips a transaction whose nonce a block has used. So a leader proposes a
 * *cancellation*: a transaction with the same nonce and no effect. The refusal is final only when that block is
 * committed.
 * @module
 */
import { EMPTY_BYTES, equalBytes, fromHex, toHex, utf8 } from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  type HashText,
  signTransaction,
  type Transaction,
} from '@bcos-ts/protocol'
import type { CppSealers, ImportResult } from '@bcos-ts/protocol/internal/ports'
import { NO_SLOT } from '../slots/slot-list.ts'
import type { NonceWindow } from './nonce-window.ts'
import type { Validity } from './validity.ts'
import type { Waiting } from './waiting.ts'

/** Maximum number of pending cancellations. Beyond it the oldest is forgotten, until an execution finds its transaction again. */
const OPEN_MAX = 4096
/**
 * If the C++ sealers form a quorum, they are left to commit a transaction that this node refuses.
 * After more refusals than this, the node cancels the transaction anyway, because one of those
 * sealers may not be voting.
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
   * Records that this node refuses a transaction, and prepares a cancellation: a transaction
   * without effect that uses up the same nonce. Returns `false` if the group has no C++ sealers. No
   * cancellation is needed then, and the refusal is final at once.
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

  /**
   * Whether this node wants to cancel the transaction by using up its nonce, and so no longer
   * proposes it.
   */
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

  /**
   * Whether the committed transaction `mined` is a cancellation that a leader made to use up the
   * nonce of the waiting transaction `rival`. Always `false` without C++ sealers, because no honest
   * leader makes one then.
   */
  isCancellation(mined: Transaction, rival: Transaction): boolean {
    const { cppSealers, suite } = this.#parts
    if (cppSealers() === 'none' || !equalBytes(mined.data, rival.hash)) return false
    return mined.to === mined.sender(suite)
  }

  /**
   * Returns why this node refuses a transaction that must be cancelled, or `undefined` if no
   * cancellation is due. While the C++ sealers form a quorum, they are left to commit the
   * transaction, unless it would crash them or has been refused too often.
   */
  refusalOf(hash: HashText): ImportResult | undefined {
    const { refusal, attempts = 0 } = this.#open.get(hash) ?? {}
    if (refusal === undefined || refusal.hazard === 'endsCppNodes') return refusal
    return this.#parts.cppSealers() === 'quorum' && attempts <= ATTEMPTS_MAX ? undefined : refusal
  }

  /**
   * Returns the transactions for a block that this node proposes: first the cancellations that are
   * due, then those that `choose` takes from the pool.
   */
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
      // Skips the cancellation if another transaction with the same nonce waits in the pool and is
      // not refused. Committing that one uses up the nonce just as well.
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
  // Sets the first byte of the secret key to 1, which makes the key valid on both secp256k1 and
  // SM2.
  const keys = suite.keyPair(suite.hash(utf8(`cancellation ${hashText}`)).with(0, 1))
  const call = { to: toHex(suite.address(keys.publicKey)), data: fromHex(hashText), value: 0n }
  const unused = { gasPrice: 1n, gas: 1n, extraData: EMPTY_BYTES }
  return signTransaction({ ...call, ...unused, nonce, blockLimit, chainId, groupId }, keys, suite)
}
