/**
 * The result of a batch of transactions that one thread has executed, and its encoding for the
 * transfer between threads.
 * @module
 */
import { equalBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { type LogEntry, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { Packer, Unpacker } from '@bcos-ts/protocol/internal/cells'
import type { UnrootedReceipt } from '../executable.ts'

export interface BatchResult {
  readonly batch: number
  /** The receipts up to the first transaction that must be executed serially. If any is missing, the result cannot be used. */
  readonly receipts: readonly UnrootedReceipt[]
  /**
   * Three numbers for each transaction: its count of execution effort (work), the tables that it
   * created, and the bytes that it stores. Zeros when work is not counted.
   */
  readonly work: Float64Array
  /**
   * For each transaction, the number of temporary objects, such as opened tables, that native
   * contracts have created for it, or {@link NO_OBJECTS}.
   */
  readonly objects: Float64Array
  /**
   * The tips that the transactions of this batch pay to the block's sealer. `changes` does not
   * include them.
   */
  readonly tips: bigint
  /** The batch's changes to the tables, as encoded by `packShare`. */
  readonly changes: Uint8Array
}

/** Number of entries per transaction in {@link BatchResult.work}. */
export const WORK_NUMBERS = 3

/**
 * Marks a transaction that has neither created nor used a temporary object of a native contract,
 * such as an opened table. Its result then does not depend on how many such objects earlier
 * transactions have created.
 */
export const NO_OBJECTS = -1

/** Typical sizes of an encoded receipt and log. Used to size the buffer. */
const RECEIPT_BYTES = 56
const LOG_BYTES = 400
const NO_LOGS: readonly LogEntry[] = []

export function packResults(results: readonly BatchResult[]): Uint8Array<ArrayBuffer> {
  let bytes = LOG_BYTES
  for (const { receipts, changes } of results) {
    bytes += changes.length
    for (const { logs } of receipts) bytes += RECEIPT_BYTES + LOG_BYTES * logs.length
  }
  const to = new Packer(bytes)
  to.list(results, ({ batch, receipts, work, objects, tips, changes }) => {
    to.integer(batch)
    packReceipts(receipts, to)
    to.numbers(work)
    to.numbers(objects)
    to.big(tips)
    to.bytes(changes)
  })
  return to.finish()
}

/**
 * Decodes the results that another thread has sent. Receipts without logs share the array
 * `emptyBloom`, so that an empty Bloom filter can be recognised by identity.
 */
export function unpackResults(bytes: Uint8Array, emptyBloom: Uint8Array): BatchResult[] {
  const from = new Unpacker(bytes)
  return from.list(() => ({
    batch: from.integer(),
    receipts: unpackReceipts(from, emptyBloom),
    work: new Float64Array(from.numbers()),
    objects: new Float64Array(from.numbers()),
    tips: from.big(),
    changes: from.bytes(),
  }))
}

function haveSameOutcome(a: UnrootedReceipt, b: UnrootedReceipt): boolean {
  const isSame =
    a.status === b.status && a.contractAddress === b.contractAddress && a.remainGas === b.remainGas
  return isSame && (a.output === b.output || equalBytes(a.output, b.output))
}

function packReceipts(receipts: readonly UnrootedReceipt[], to: Packer): void {
  const packTopic = (topic: Uint8Array): void => to.bytes(topic)
  const packLog = ({ address, topics, data }: LogEntry): void => {
    to.name(address)
    to.list(topics, packTopic)
    to.bytes(data)
  }
  let last: UnrootedReceipt | undefined
  to.list(receipts, (one) => {
    const isLikeLast = last !== undefined && haveSameOutcome(one, last)
    last = one
    to.flag(isLikeLast)
    if (!isLikeLast) {
      to.integer(one.status)
      to.name(one.contractAddress)
      to.big(one.remainGas)
      to.bytes(one.output)
    }
    to.big(one.gasUsed)
    to.flag(one.logs.length > 0)
    if (one.logs.length === 0) return
    to.bytes(one.logBloom)
    to.list(one.logs, packLog)
  })
  const hasNotes = receipts.some(({ notes }) => notes !== undefined)
  to.bytes(utf8(JSON.stringify(hasNotes ? receipts.map(({ notes }) => notes) : [])))
}

function unpackReceipts(from: Unpacker, emptyBloom: Uint8Array): UnrootedReceipt[] {
  const unpackTopic = (): Uint8Array => from.bytes()
  const unpackLog = (): LogEntry => ({
    address: from.name(),
    topics: from.list(unpackTopic),
    data: from.bytes(),
  })
  let [status, contractAddress, remainGas, output] = [0, '', 0n, ZERO_HASH]
  const receipts = from.list((): UnrootedReceipt => {
    if (!from.flag()) {
      status = from.integer()
      contractAddress = from.name()
      remainGas = from.big()
      output = from.bytes()
    }
    const gasUsed = from.big()
    const hasLogs = from.flag()
    const logBloom = hasLogs ? from.bytes() : emptyBloom
    const logs = hasLogs ? from.list(unpackLog) : NO_LOGS
    return {
      stateRoot: ZERO_HASH,
      gasUsed,
      contractAddress,
      logBloom,
      status,
      output,
      remainGas,
      logs,
    }
  })
  const notes: (UnrootedReceipt['notes'] | null)[] = JSON.parse(fromUtf8(from.bytes()))
  notes.forEach((one, index) => {
    if (one !== null) receipts[index]!.notes = one
  })
  return receipts
}
