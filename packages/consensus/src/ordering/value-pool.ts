import { Emitter, fromHex, isBcosError } from '@bcos-ts/common/internal'
import {
  type HashText,
  type NodeId,
  SEALED_BYTES_MAX,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { encodedBytesOf } from '@bcos-ts/protocol/internal/codecs'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import type { Submission } from './batch-log.ts'
import {
  type Bundle,
  BUNDLE_BYTES_MAX,
  type Bundles,
  costOf,
  IDEMPOTENCY_KEY_BYTES_MAX,
  isBundle,
  KEY_BYTES_MAX,
  VALUE_BYTES_MAX,
} from './bundle.ts'
import type { Keyring } from './keyring.ts'
import { hasBundles, type LogState } from './log-state.ts'
import { STEP_HEAD_BYTES } from './member-votes.ts'
import { PlainPool } from './plain-pool.ts'

/** How many bundles of one member may wait. A member sends its next bundle when it has committed the last one, which this member may not have yet. */
const SEQUENCES_AHEAD = 2
/** Room for the signature of a bundle and for its encoding. */
const ENVELOPE_BYTES_MAX = 1 << 17

/** Names a transaction of a member. The sequence number of a plain value is 0. */
export interface Offer {
  readonly hash: HashText
  readonly sequence: number
}

export interface ValuePoolInit {
  readonly keyring: Keyring
  readonly bundles: Bundles
  readonly state: () => LogState
  readonly isValid: (value: Uint8Array) => boolean
  /** Whether this member must propose nothing now. */
  readonly isHeld: () => boolean
}

/** The transactions that wait for a batch, in the form of the engine's pool. */
export class ValuePool {
  readonly #init: ValuePoolInit
  /** Waiting bundles by author and sequence number, in the order of their arrival. */
  readonly #waiting = new Map<string, Transaction>()
  readonly #valid = new WeakSet<Transaction>()
  readonly #added = new Emitter<Transaction>()
  /** For each member, the last transaction that was next in its sequence and was refused. */
  readonly #refused = new Map<NodeId, HashText>()
  /** The pool of plain values, or `undefined` once the log has a bundle. */
  #plain: PlainPool | undefined

  constructor(init: ValuePoolInit) {
    this.#init = init
    this.#plain = new PlainPool(init.isValid)
  }

  /** Adds a member's transaction, unless it cannot be ordered. Throws a typed error for a malformed bundle. */
  add(transaction: Transaction, from: NodeId): void {
    const isAdded = isBundle(transaction)
      ? this.#addBundle(transaction, from)
      : this.#plain?.add(transaction, from)
    if (isAdded === true) return this.#added.emit(transaction)
    const hash = transaction.hashText
    const sequence = isBundle(transaction) ? this.#init.bundles.read(transaction).sequence : 0
    if (this.wants({ hash, sequence }, from)) this.#refused.set(from, hash)
  }

  /** Whether this transaction is missing, and could be added. */
  wants({ hash, sequence }: Offer, author: NodeId): boolean {
    if (this.#refused.get(author) === hash) return false
    if (sequence === 0) return this.#plain?.knows(hash) === false
    const distance = this.#distance({ author, sequence })
    return distance >= 1 && distance <= SEQUENCES_AHEAD && this.get(hash) === undefined
  }

  /** Drops what the log has made obsolete. Call it after each batch, and without submissions after a snapshot. */
  update(submissions: readonly Submission[]): void {
    if (hasBundles(this.#init.state())) this.#plain = undefined
    for (const { id } of submissions) this.#plain?.markOrdered(id)
    for (const [place, transaction] of this.#waiting) {
      if (this.#distance(this.#init.bundles.read(transaction)) < 1) this.#waiting.delete(place)
    }
  }

  get(hash: HashText): Transaction | undefined {
    return (
      this.#plain?.get(hash) ?? [...this.#waiting.values()].find((one) => one.hashText === hash)
    )
  }

  size(): number {
    if (this.#init.isHeld()) return 0
    return this.#nextBundles().length || (this.#plain?.size ?? 0)
  }

  /** The transactions for the next batch: bundles or plain values, never both. */
  fetch(limit: number): readonly Transaction[] {
    if (this.#init.isHeld()) return []
    const bundles = this.#nextBundles()
    const batch: Transaction[] = []
    let bytes = 0
    for (const transaction of bundles.length > 0 ? bundles : (this.#plain?.waiting() ?? [])) {
      bytes += transaction.raw.length
      if (batch.length === limit || bytes > SEALED_BYTES_MAX) break
      batch.push(transaction)
    }
    return batch
  }

  checkProposal(batch: readonly Transaction[]): string | undefined {
    if (encodedBytesOf(batch) > SEALED_BYTES_MAX) return 'it is too large'
    try {
      return batch.every(isBundle) ? this.#checkBundles(batch) : this.#checkPlain(batch)
    } catch (error) {
      if (!isBcosError(error)) throw error
      return error.message
    }
  }

  onAdded(listener: (transaction: Transaction, from: undefined) => void): () => void {
    return this.#added.on((transaction) => listener(transaction, undefined))
  }

  /** Adds a bundle that a member other than its author may have sent. It never replaces a waiting one. */
  import(transaction: Transaction): ImportResult {
    try {
      if (isBundle(transaction) && this.#addBundle(transaction)) this.#added.emit(transaction)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
    return { status: 0, reason: '' }
  }

  /** Does nothing: values are not executed, so none needs too much work. */
  dropForWork(): void {}

  hasCppMembers(): boolean {
    return false
  }

  disputedHazards(): readonly [] {
    return []
  }

  #checkPlain(batch: readonly Transaction[]): string | undefined {
    if (new Set(batch.map(({ hashText }) => hashText)).size < batch.length) {
      return 'it repeats a value'
    }
    const isValid = batch.every((one) => this.#plain?.mayOrder(one) === true)
    return isValid ? undefined : 'a value is invalid or ordered'
  }

  #checkBundles(batch: readonly Transaction[]): string | undefined {
    const bundles = batch.map((one) => this.#init.bundles.read(one))
    if (new Set(bundles.map(({ author }) => author)).size < batch.length) {
      return 'it has two bundles of one member'
    }
    if (bundles.some((bundle) => this.#distance(bundle) !== 1)) {
      return 'a bundle is not the next one of a member'
    }
    return batch.every((one) => this.#isValid(one)) ? undefined : 'a bundle is invalid'
  }

  #addBundle(transaction: Transaction, from?: NodeId): boolean {
    const bundle = this.#init.bundles.read(transaction)
    const distance = this.#distance(bundle)
    if (distance < 1 || distance > SEQUENCES_AHEAD) return false
    const place = `${bundle.author} ${bundle.sequence}`
    if (from === undefined ? this.#waiting.has(place) : bundle.author !== from) return false
    if (this.#waiting.get(place)?.hashText === transaction.hashText) return false
    if (!this.#isValid(transaction)) return false
    this.#waiting.set(place, transaction)
    return true
  }

  #nextBundles(): Transaction[] {
    const { bundles } = this.#init
    return [...this.#waiting.values()].filter((one) => this.#distance(bundles.read(one)) === 1)
  }

  /** How far a bundle is ahead of its author's last ordered one: 1 for the next bundle, and less for one that can never be ordered. */
  #distance({ author, sequence }: Pick<Bundle, 'author' | 'sequence'>): number {
    return sequence - (this.#init.state().members.get(author)?.sequence ?? Infinity)
  }

  #isValid(transaction: Transaction): boolean {
    if (this.#valid.has(transaction)) return true
    const { bundles, keyring, isValid } = this.#init
    const { author, id, signature, values, votes, metadata } = bundles.read(transaction)
    const cost = [...values, ...votes].reduce((sum, item) => sum + costOf(item), 0)
    const headBytes = metadata === undefined ? 1 : STEP_HEAD_BYTES
    const isWithinLimits =
      cost > 0 &&
      cost <= BUNDLE_BYTES_MAX &&
      transaction.raw.length <= cost + ENVELOPE_BYTES_MAX &&
      values.every(({ length }) => length <= VALUE_BYTES_MAX) &&
      votes.every(({ length }) => length > 1 && length <= headBytes + KEY_BYTES_MAX) &&
      (metadata?.keys ?? []).every(({ length }) => length <= IDEMPOTENCY_KEY_BYTES_MAX)
    if (!isWithinLimits || !keyring.verify(signature, fromHex(id), author)) return false
    if (!values.every((value) => isValid(value))) return false
    this.#valid.add(transaction)
    return true
  }
}
