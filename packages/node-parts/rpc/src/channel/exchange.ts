import type { ByteText, Clock, Timers } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { ChannelType } from '@bcos-ts/protocol/channel'
import type { MinedReceipt, SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { styledJson } from '@bcos-ts/protocol/json'
import { minedOf } from '../methods/submission.ts'
import { receiptBytesMax, receiptText, writeReceiptText } from '../views/receipt-bytes.ts'
import { refusalView } from '../views/receipt.ts'
import type { WriteListener } from './send-queue.ts'
import { type ChannelSession, type FrameFormat, textFormat } from './session.ts'

/**
 * The gap between the answer to a submitted transaction and its receipt. Both have the same seq, and SDKs take the first frame as the
 * answer (protocol/channel §10).
 */
const GAP_MS = 5

const ANSWER = textFormat(ChannelType.rpc)
const RECEIPT_TEXT = textFormat(ChannelType.receipt)
const RECEIPT: FrameFormat<MinedReceipt> = {
  type: ChannelType.receipt,
  bytesMax: receiptBytesMax,
  write: writeReceiptText,
}

export interface ExchangeParts {
  readonly clock: Clock
  readonly timers: Timers
  readonly countReceipt: (groupId: number, bytes: number) => void
}

/** One request frame, its answer and its receipts. It stays in the pool with a transaction, so it is small. */
export class Exchange implements WriteListener {
  /** The group whose metrics count the receipts. */
  groupId = 0
  readonly #session: ChannelSession
  readonly #seq: ByteText
  readonly #parts: ExchangeParts
  #answeredAtMs: number | undefined
  /** Receipts that were ready before the answer. */
  #early: string[] | undefined

  constructor(session: ChannelSession, seq: ByteText, parts: ExchangeParts) {
    this.#session = session
    this.#seq = seq
    this.#parts = parts
  }

  answer(text: string): void {
    this.#session.sendAs(ANSWER, this.#seq, text, this)
  }

  onWritten(nowMs: number): void {
    this.#answeredAtMs = nowMs
    if (this.#early !== undefined) for (const text of this.#early) this.pushText(text)
    this.#early = undefined
  }

  pushOutcome(suite: CryptoSuite, outcome: SubmissionOutcome): void {
    if (outcome.type === 'dropped')
      this.pushText(styledJson(refusalView(outcome.status, outcome.reason)))
    else if (this.#waitMs > 0) this.pushText(receiptText(minedOf(outcome, suite)))
    else this.#push(RECEIPT, minedOf(outcome, suite))
  }

  pushText(text: string): void {
    const waitMs = this.#waitMs
    if (waitMs === Infinity) (this.#early ??= []).push(text)
    else if (waitMs > 0) this.#parts.timers.after(waitMs, () => this.#push(RECEIPT_TEXT, text))
    else this.#push(RECEIPT_TEXT, text)
  }

  get #waitMs(): number {
    return (this.#answeredAtMs ?? Infinity) + GAP_MS - this.#parts.clock.nowMs()
  }

  #push<T>(format: FrameFormat<T>, receipt: T): void {
    const bytes = this.#session.sendAs(format, this.#seq, receipt)
    this.#parts.countReceipt(this.groupId, bytes)
    // A receipt is charged to the client's rate but never waits for it, because its request has been admitted already.
    this.#session.grant?.chargeAnswer?.(bytes)
  }
}
