/**
 * The public form of a block between threads, for programs that have their own owner or thread of an index.
 * @module
 */
import { bytesToBigInt, toHex } from '@bcos-ts/common'
import { decodeList, type RlpList, RlpWriter } from '@bcos-ts/protocol'
import type { SourceBlock } from '../block-source.ts'

/** A block on its way to the thread of the index. */
export interface PackedBlock extends Pick<SourceBlock, 'number' | 'hash' | 'parentHash' | 'time'> {
  readonly hasCoin?: boolean
  readonly lacks?: NonNullable<SourceBlock['lacks']>
  /** The hash and the three addresses of each transaction, separated by spaces. */
  readonly texts: string
  /** RLP of the rest of each transaction and its receipt. */
  readonly items: Uint8Array
  /** JSON. */
  readonly rows: string | undefined
  readonly notes?: string | undefined
}

const writer = new RlpWriter()

export function packBlock(block: SourceBlock): PackedBlock {
  const { transactions, values, senders, receipts, rows, notes, ...about } = block
  const texts: string[] = []
  writer.clear()
  const all = writer.beginList()
  transactions.forEach(({ hashText, to, data, extraData }, index) => {
    const { status, output, contractAddress, logs } = receipts[index]!
    const item = writer.beginList()
    texts.push(hashText, senders[index]!, to ?? '', contractAddress)
    writer.bytes(data)
    writer.bytes(extraData)
    writer.integer(status)
    writer.bytes(output)
    writer.integer(values?.[index] ?? 0)
    for (const log of logs) {
      const entry = writer.beginList()
      writer.hex(log.address)
      writer.bytes(log.data)
      for (const topic of log.topics) writer.bytes(topic)
      writer.endList(entry)
    }
    writer.endList(item)
  })
  writer.endList(all)
  return {
    ...about,
    texts: texts.join(' '),
    items: writer.take(),
    rows: rows && JSON.stringify(rows),
    notes: notes && JSON.stringify(notes),
  }
}

const TEXTS = 4
const LOGS_FROM = 5
const TOPICS_FROM = 2

const rest = <T>(list: RlpList, from: number, read: (index: number) => T): T[] =>
  Array.from({ length: list.items.length - from }, (_, i) => read(from + i))

export function unpackBlock(packed: PackedBlock): SourceBlock {
  const { texts: joined, items, rows, notes = '[]', ...about } = packed
  const texts = joined.split(' ')
  const all = decodeList(items)
  const lists = rest(all, 0, (index) => all.list(index))
  return {
    ...about,
    transactions: lists.map((item, at) => ({
      hashText: texts[TEXTS * at]!,
      to: texts[TEXTS * at + 2] || undefined,
      data: item.bytes(0),
      extraData: item.bytes(1),
    })),
    values: lists.map((item) => bytesToBigInt(item.bytes(4))),
    senders: lists.map((_, at) => texts[TEXTS * at + 1]!),
    receipts: lists.map((item, at) => ({
      status: item.number(2),
      output: item.bytes(3),
      contractAddress: texts[TEXTS * at + 3]!,
      logs: rest(item, LOGS_FROM, (index) => {
        const log = item.list(index)
        const topics = rest(log, TOPICS_FROM, (topic) => log.bytes(topic))
        return { address: toHex(log.bytes(0)), data: log.bytes(1), topics }
      }),
    })),
    rows: rows === undefined ? undefined : JSON.parse(rows),
    notes: JSON.parse(notes),
  }
}
