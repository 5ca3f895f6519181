/**
 * Writes a pushed receipt straight into bytes. They equal `styledJson` of its `receiptView`, whose strings would take
 * three times their size on the heap.
 * @module
 */
import { EMPTY_BYTES, equalBytes, utf8 } from '@bcos-ts/common/internal'
import { type LogEntry, statusMessage, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { quoteJson } from '@bcos-ts/protocol/internal/json'
import type { MinedReceipt } from '@bcos-ts/protocol/internal/ports'
import { TextWriter } from './text-writer.ts'

/** An upper bound for the text of a receipt without its input, output and logs. */
const FIXED_BYTES_MAX = 2048
/** An upper bound for the text of a log without its data and topics, and for the text of each topic. */
const LOG_BYTES_MAX = 192
const SHARED_OUTPUT_MAX = 256

/** The bytes that end the previous value and begin a member of a JSON object. */
const member = (name: string, before = '",', after = '"0x'): Uint8Array =>
  utf8(`${before}\n   "${name}" : ${after}`)

const Before = {
  blockHash: member('blockHash', '{'),
  blockNumber: member('blockNumber'),
  contractAddress: member('contractAddress'),
  from: member('from'),
  gasUsed: member('gasUsed'),
  input: member('input'),
  logs: member('logs', '",', ''),
  logsBloom: member('logsBloom', ','),
  output: member('output'),
  remainGas: member('remainGas'),
  root: member('root'),
  status: member('status'),
  statusMsg: member('statusMsg', '",', ''),
  to: member('to', ','),
  transactionHash: member('transactionHash'),
  transactionIndex: member('transactionIndex'),
  end: utf8('"\n}\n'),
}

const InLog = {
  address: utf8('\n      {\n         "address" : "0x'),
  data: utf8('",\n         "data" : "0x'),
  topics: utf8('",\n         "topics" : ['),
  topic: utf8('\n            "0x'),
  end: utf8(']\n      }'),
}

/** An upper bound for the bytes that {@link writeReceiptText} writes for a receipt. */
export function receiptBytesMax({ transaction, receipt }: MinedReceipt): number {
  const inputBytes = transaction.dataEnd - transaction.dataStart
  let most = FIXED_BYTES_MAX + 2 * (inputBytes + receipt.output.length)
  for (const { data, topics } of receipt.logs)
    most += 2 * data.length + LOG_BYTES_MAX * (1 + topics.length)
  return most
}

export function writeReceiptText(out: TextWriter, mined: MinedReceipt): void {
  const { transaction, receipt } = mined
  out.raw(head.textOf(mined)).ascii(mined.sender)
  out.raw(Before.gasUsed).quantity(receipt.gasUsed)
  out.raw(Before.input).hex(transaction.raw, transaction.dataStart, transaction.dataEnd)
  if (receipt.logs.length === 0 && receipt.output.length <= SHARED_OUTPUT_MAX)
    out.raw(result.textOf(mined))
  else writeResult(out, mined)
  out.quantity(receipt.remainGas)
  out.raw(tail.textOf(mined)).ascii(transaction.hashText)
  out.raw(Before.transactionIndex).quantity(mined.index)
  out.raw(Before.end)
}

export function receiptText(mined: MinedReceipt): string {
  const out = new TextWriter(receiptBytesMax(mined))
  writeReceiptText(out, mined)
  return out.memory.toString('latin1', 0, out.at)
}

/** A part of the text that most receipts of a block have in common. It is written again only when it changes. */
class SharedPart {
  readonly #out = new TextWriter(FIXED_BYTES_MAX)
  readonly #write: (out: TextWriter, mined: MinedReceipt) => void
  readonly #isSame: (a: MinedReceipt, b: MinedReceipt) => boolean
  #last: MinedReceipt | undefined
  #text = EMPTY_BYTES

  constructor(
    write: (out: TextWriter, mined: MinedReceipt) => void,
    isSame: (a: MinedReceipt, b: MinedReceipt) => boolean,
  ) {
    this.#write = write
    this.#isSame = isSame
  }

  /** The text of this part for a receipt. The bytes are valid until the next call. */
  textOf(mined: MinedReceipt): Uint8Array {
    const last = this.#last
    // Neighbouring receipts share their arrays, so they are compared without reading the bytes.
    this.#last = mined
    if (last !== undefined && this.#isSame(last, mined)) return this.#text
    const out = this.#out
    out.at = 0
    this.#write(out, mined)
    if (this.#text.length !== out.at) this.#text = out.memory.subarray(0, out.at)
    return this.#text
  }
}

const isEqual = (a: Uint8Array, b: Uint8Array): boolean => a === b || equalBytes(a, b)

const head = new SharedPart(
  (out, { blockHash, blockNumber, receipt }) => {
    out.raw(Before.blockHash).hex(blockHash)
    out.raw(Before.blockNumber).quantity(blockNumber)
    out.raw(Before.contractAddress).ascii(receipt.contractAddress)
    out.raw(Before.from)
  },
  (a, b) =>
    a.blockHash === b.blockHash &&
    a.blockNumber === b.blockNumber &&
    a.receipt.contractAddress === b.receipt.contractAddress,
)

/** The shared text with the bloom and the output of a receipt. Only for receipts without logs. */
const result = new SharedPart(
  writeResult,
  ({ receipt: a }, { receipt: b }) =>
    isEqual(a.output, b.output) && isEqual(a.logBloom, b.logBloom),
)

const tail = new SharedPart(
  (out, { transaction, receipt: { stateRoot, status } }) => {
    out.raw(Before.root).hex(stateRoot)
    out.raw(Before.status).quantity(status)
    out.raw(Before.statusMsg).ascii(quoteJson(statusMessage(status)))
    out.raw(Before.to).ascii(transaction.to ?? ZERO_ADDRESS)
    out.raw(Before.transactionHash)
  },
  (a, b) =>
    a.transaction.to === b.transaction.to &&
    a.receipt.status === b.receipt.status &&
    isEqual(a.receipt.stateRoot, b.receipt.stateRoot),
)

function writeResult(out: TextWriter, { receipt }: MinedReceipt): void {
  writeLogs(out.raw(Before.logs), receipt.logs)
  out.raw(Before.logsBloom).hex(receipt.logBloom)
  out.raw(Before.output).hex(receipt.output)
  out.raw(Before.remainGas)
}

function writeLogs(out: TextWriter, logs: readonly LogEntry[]): void {
  for (let i = 0; i < logs.length; i++) {
    const { address, data, topics } = logs[i]!
    out.ascii(i === 0 ? '[' : ',')
    out.raw(InLog.address).ascii(address)
    out.raw(InLog.data).hex(data)
    writeTopics(out.raw(InLog.topics), topics)
    out.raw(InLog.end)
  }
  out.ascii(logs.length === 0 ? '[]' : '\n   ]')
}

/** Writes the topics of a log: a single topic on the line of its list, and several on a line each. */
function writeTopics(out: TextWriter, topics: readonly Uint8Array[]): void {
  if (topics.length === 1) {
    out.ascii(' "0x')
    out.hex(topics[0]!)
    return out.ascii('" ')
  }
  for (let i = 0; i < topics.length; i++) {
    out.raw(InLog.topic).hex(topics[i]!)
    out.ascii(i + 1 < topics.length ? '",' : '"\n         ')
  }
}
