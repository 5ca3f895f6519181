/**
 * The transactions that this node refuses while C++ sealers may have them (protocol/shares §8). A C++ pool learns of no
 * refusal, but it skips a transaction whose nonce a block has used. So a leader proposes a *cancellation*: a transaction
 * with the same nonce and no effect. Only that block makes the refusal true.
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

/** Beyond this, the oldest refusal is forgotten, and the next execution finds it again. */
const OPEN_MAX = 4096
/** After more refused proposals than this, a transaction is cancelled even beside a C++ quorum, because one of its sealers may not vote. */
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
  /** How often this node has refused it. */
  attempts: number
}

export class Cancellations {
  readonly #parts: CancellationsParts
  readonly #open = new Map<HashText, Open>()
  #proposed: readonly Transaction[] = []
  /** What this node has last taken for a block of its own. */
  #offered: readonly Transaction[] = []

  constructor(parts: CancellationsParts) {
    this.#parts = parts
  }

  /** A proposal can have transactions that the pool has not accepted. */
  noteProposal(transactions: readonly Transaction[]): void {
    this.#proposed = transactions
  }

  /** Returns whether the refusal must wait for a block. */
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

  /** Whether this node proposes the transaction no more. */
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

  /** Why the transaction is to be cancelled. C++ sealers that are a quorum commit it instead, unless it would end them. */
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
      // Another waiting transaction with this nonce has the same effect on C++ pools, and must not be cancelled.
      if (slot === NO_SLOT || this.#open.has(waiting.transaction(slot).hashText))
        byNonce.set(cancellation.nonceText, cancellation)
    }
    this.#offered = choose(limit - byNonce.size, leftOut)
    return [...byNonce.values(), ...this.#offered]
  }

  /** After a commit, forgets the transactions that no later block can have. */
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

/** A new account calls itself, with the hash of the refused transaction as data. Its key protects nothing. */
function cancellationOf(refused: Transaction, suite: CryptoSuite): Transaction {
  const { hashText, nonce, blockLimit, chainId, groupId } = refused
  // With a first byte of 1, the key is valid on both curves.
  const keys = suite.keyPair(suite.hash(utf8(`cancellation ${hashText}`)).with(0, 1))
  const call = { to: toHex(suite.address(keys.publicKey)), data: fromHex(hashText), value: 0n }
  const unused = { gasPrice: 1n, gas: 1n, extraData: EMPTY_BYTES }
  return signTransaction({ ...call, ...unused, nonce, blockLimit, chainId, groupId }, keys, suite)
}
