/**
 * Transactions of clients travel to the thread of their group in packed buffers, and their receipts come back so. The
 * thread of the node has verified them, and formats the receipts.
 * @module
 */
import {
  assert,
  equalBytes,
  errorOf,
  InvariantViolation,
  type PlainError,
  plainErrorOf,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type BlockHeader,
  type CryptoSuite,
  decodeHeader,
  decodeList,
  decodeReceipt,
  DEFAULT_RULES,
  encodeHeader,
  type Receipt,
  RlpWriter,
  TransactionStatus,
} from '@bcos-ts/protocol/internal'
import {
  type PackedTransactions,
  packTransactions,
  ReceiptList,
  unpackTransactions,
} from '@bcos-ts/protocol/internal/codecs'
import type {
  GroupSubmission,
  ImportResult,
  SubmissionOutcome,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'

const ACCEPTED: ImportResult = { status: TransactionStatus.none, reason: 'Success' }

/** Transactions with their senders. */
export interface PackedSubmissions extends PackedTransactions {
  /** They have consecutive ids. */
  readonly firstId: number
  readonly wantsOutcome: Uint8Array
}

/** The refusals among the transactions, by position. */
export type Refusals = readonly (readonly [position: number, result: ImportResult | PlainError])[]

/** The receipts of one block, or the status of one dropped transaction. */
export type PackedOutcomes =
  | ({ readonly id: number } & Omit<Extract<SubmissionOutcome, { type: 'dropped' }>, 'type'>)
  | {
      readonly header: Uint8Array
      readonly blockHash: Uint8Array
      readonly ids: readonly number[]
      readonly indexes: readonly number[]
      /** An RLP list. */
      readonly receipts: Uint8Array
      /** Equal receipts travel once. For each id, the position of its receipt. */
      readonly positions?: readonly number[]
    }

/** The side of the node. */
export class Submitters {
  readonly #suite: CryptoSuite
  /** Those in the pool that wait for their outcome, by id. */
  readonly #waiting = new Map<number, GroupSubmission>()
  #nextId = 0

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /** `send` calls {@link SubmissionReceiver.submit} on the other thread. */
  async submit(
    all: readonly GroupSubmission[],
    send: (packed: PackedSubmissions) => Promise<Refusals>,
  ): Promise<readonly (ImportResult | Error)[]> {
    const firstId = this.#nextId
    this.#nextId += all.length
    const packed = pack(all, firstId, this.#suite)
    for (let i = 0; i < all.length; i++) {
      const { transaction, onOutcome } = all[i]!
      if (onOutcome !== undefined) this.#waiting.set(firstId + i, { transaction, onOutcome })
    }
    const results = all.map((): ImportResult | Error => ACCEPTED)
    for (const [i, result] of await send(packed)) {
      assert(i < all.length, 'a refusal belongs to a transaction of its batch')
      results[i] = 'status' in result ? result : errorOf(result)
      this.#waiting.delete(firstId + i)
    }
    return results
  }

  /** `blockOf` gives the block of a header. `onError` gets the errors of listeners. */
  tell(
    packed: PackedOutcomes,
    blockOf: (header: BlockHeader) => Block,
    onError: (error: unknown) => void,
  ): void {
    const tell = (waiting: GroupSubmission | undefined, outcome: SubmissionOutcome): void => {
      try {
        waiting?.onOutcome?.(outcome)
      } catch (error) {
        onError(error)
      }
    }
    if ('status' in packed) {
      const { id, ...dropped } = packed
      return tell(this.#take(id), { ...dropped, type: 'dropped' })
    }
    const { blockHash, ids, indexes } = packed
    const block = blockOf(decodeHeader(decodeList(packed.header)))
    const receipts = decodeReceipts(packed.receipts)
    assert(ids.length === indexes.length, 'each outcome has a position in its block')
    for (let i = 0; i < ids.length; i++) {
      const waiting = this.#take(ids[i]!)
      if (waiting === undefined) continue
      const { transaction } = waiting
      const receipt = receipts[packed.positions?.[i] ?? i]!
      const index = indexes[i]!
      tell(waiting, { type: 'mined', transaction, receipt, block, blockHash, index })
    }
  }

  #take(id: number): GroupSubmission | undefined {
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    return waiting
  }
}

/** Those without logs share their bloom, as they did on the other thread, so that its text is written once. */
function decodeReceipts(bytes: Uint8Array): readonly Receipt[] {
  const list = decodeList(bytes)
  let logBloom: Uint8Array | undefined
  return list.items.map((_, i) => {
    const receipt = decodeReceipt(list.list(i))
    if (receipt.logs.length > 0) return receipt
    logBloom ??= receipt.logBloom
    return equalBytes(logBloom, receipt.logBloom) ? Object.assign(receipt, { logBloom }) : receipt
  })
}

function pack(
  all: readonly GroupSubmission[],
  firstId: number,
  suite: CryptoSuite,
): PackedSubmissions {
  const packed = packTransactions(
    all.map(({ transaction }) => transaction),
    suite,
  )
  const wantsOutcome = new Uint8Array(all.length)
  for (let i = 0; i < all.length; i++) wantsOutcome[i] = all[i]!.onOutcome === undefined ? 0 : 1
  return { ...packed, firstId, wantsOutcome }
}

type Mined = Extract<SubmissionOutcome, { type: 'mined' }>

/** The side of the group. */
export class SubmissionReceiver {
  readonly #pool: TxPool
  readonly #suite: CryptoSuite
  readonly #send: (outcomes: PackedOutcomes) => void
  readonly #writer = new RlpWriter()
  /** Of one block, until the pool has told all of them. */
  #mined: Mined[] = []
  #ids: number[] = []

  constructor(pool: TxPool, suite: CryptoSuite, send: (outcomes: PackedOutcomes) => void) {
    this.#pool = pool
    this.#suite = suite
    this.#send = send
  }

  submit(packed: PackedSubmissions): Refusals {
    const { firstId, wantsOutcome } = packed
    const transactions = unpackTransactions(packed, this.#suite)
    this.#pool.prefetch(transactions)
    const refusals: Refusals[number][] = []
    for (let i = 0; i < transactions.length; i++) {
      const onOutcome = wantsOutcome[i] === 1 ? this.#listenerOf(firstId + i) : undefined
      try {
        const result = this.#pool.submit(transactions[i]!, onOutcome)
        if (result.status !== TransactionStatus.none) refusals.push([i, result])
      } catch (error) {
        if (error instanceof InvariantViolation) throw error
        refusals.push([i, plainErrorOf(error)])
      }
    }
    return refusals
  }

  /** A closure of {@link submit} would keep its whole buffer. */
  #listenerOf(id: number): (outcome: SubmissionOutcome) => void {
    return (outcome) => {
      if (outcome.type === 'dropped') return this.#send({ ...outcome, id })
      if (this.#mined[0]?.block !== outcome.block) {
        this.#sendMined()
        queueMicrotask(() => this.#sendMined())
      }
      this.#mined.push(outcome)
      this.#ids.push(id)
    }
  }

  #sendMined(): void {
    const [mined, ids] = [this.#mined, this.#ids]
    const [first] = mined
    if (first === undefined) return
    this.#mined = []
    this.#ids = []
    const encoded = ReceiptList.ofExecuted(first.block.receipts, DEFAULT_RULES)
    const sentAt = new Map<number, number>()
    const positions: number[] = []
    const list = this.#writer.beginList()
    for (const { index } of mined) {
      const position = encoded.positions[index]!
      if (!sentAt.has(position)) {
        sentAt.set(position, sentAt.size)
        this.#writer.raw(encoded.encodingAt(position))
      }
      positions.push(sentAt.get(position)!)
    }
    this.#writer.endList(list)
    this.#send({
      header: encodeHeader(first.block.header),
      blockHash: new Uint8Array(first.blockHash),
      ids,
      indexes: mined.map(({ index }) => index),
      receipts: this.#writer.take(),
      positions,
    })
  }
}
