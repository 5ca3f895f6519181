/**
 * Remembers the nonce gaps that dropped Ethereum transactions leave. Later transactions of the sender are refused with
 * an explanation, instead of waiting behind the gap (protocol/shares §5).
 * @module
 */
import { LruMap } from '@bcos-ts/common/internal'
import { type Address, type HashText, type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import type { Queued } from './sender-queues.ts'

const SENDERS_MAX = 16_384
const REASONS_MAX = 65_536

export class Gaps {
  readonly #gaps = new LruMap<Address, { readonly nonce: bigint; readonly refusal: ImportResult }>(
    SENDERS_MAX,
  )
  readonly #reasons = new LruMap<HashText, ImportResult>(REASONS_MAX)

  /**
   * Records the gap in a sender's nonces that a dropped Ethereum transaction leaves. Returns the
   * refusal for the sender's `later` transactions, which cannot run until the gap is filled.
   */
  open(
    { sender, transaction: { nonce, hashText } }: Queued,
    later: readonly Queued[],
  ): ImportResult {
    const reason = `nonce too high: sealers have dropped transaction 0x${hashText}, send another one with nonce ${nonce} first`
    const refusal = { status: TransactionStatus.invalidNonce, reason }
    this.#gaps.set(sender, { nonce, refusal })
    const dropped = { ...refusal, reason: `${reason}; after that one, send this one again` }
    for (const { transaction } of later) this.#reasons.set(transaction.hashText, dropped)
    return dropped
  }

  reasonOf(hash: HashText): ImportResult | undefined {
    return this.#reasons.get(hash)
  }

  /**
   * Refuses a transaction that could not run because an earlier nonce of its sender was dropped and
   * has not been sent again. `next` returns the first free nonce of the sender.
   */
  refusalOf(
    sender: Address,
    transaction: Transaction,
    next: () => bigint,
  ): ImportResult | undefined {
    const gap = this.#gaps.get(sender)
    return gap && transaction.nonce > gap.nonce && next() <= gap.nonce ? gap.refusal : undefined
  }
}
