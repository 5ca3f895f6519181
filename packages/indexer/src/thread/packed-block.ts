/**
 * A block on its way to the thread of the index. Objects would cost the sender as much as indexing them.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { decodeList, type RlpList, RlpWriter } from '@bcos-ts/protocol'
import type { SourceBlock } from '../block-source.ts'

export interface PackedBlock extends Pick<SourceBlock, 'number' | 'hash' | 'parentHash' | 'time'> {
  /** RLP of each transaction with its sender and its receipt. */
  readonly items: Uint8Array
  /** JSON. */
  readonly rows: string | undefined
}

const writer = new RlpWriter()

export function packBlock(block: SourceBlock): PackedBlock {
  const { transactions, senders, receipts, rows, ...about } = block
  writer.clear()
  const all = writer.beginList()
  transactions.forEach(({ hashText, to, data, extraData }, index) => {
    const { status, output, contractAddress, logs } = receipts[index]!
    const item = writer.beginList()
    writer.hex(hashText)
    writer.hex(senders[index]!)
    writer.hex(to ?? '')
    writer.bytes(data)
    writer.bytes(extraData)
    writer.integer(status)
    writer.bytes(output)
    writer.hex(contractAddress)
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
  return { ...about, items: writer.take(), rows: rows && JSON.stringify(rows) }
}

const LOGS_FROM = 8
const TOPICS_FROM = 2

const rest = <T>(list: RlpList, from: number, read: (index: number) => T): T[] =>
  Array.from({ length: list.items.length - from }, (_, i) => read(from + i))

export function unpackBlock({ items, rows, ...about }: PackedBlock): SourceBlock {
  const all = decodeList(items)
  const lists = rest(all, 0, (index) => all.list(index))
  return {
    ...about,
    transactions: lists.map((item) => ({
      hashText: toHex(item.bytes(0)),
      to: toHex(item.bytes(2)) || undefined,
      data: item.bytes(3),
      extraData: item.bytes(4),
    })),
    senders: lists.map((item) => toHex(item.bytes(1))),
    receipts: lists.map((item) => ({
      status: item.number(5),
      output: item.bytes(6),
      contractAddress: toHex(item.bytes(7)),
      logs: rest(item, LOGS_FROM, (index) => {
        const log = item.list(index)
        const topics = rest(log, TOPICS_FROM, (topic) => log.bytes(topic))
        return { address: toHex(log.bytes(0)), data: log.bytes(1), topics }
      }),
    })),
    rows: rows === undefined ? undefined : JSON.parse(rows),
  }
}
