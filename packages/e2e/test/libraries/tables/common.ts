import * as common from '@bcos-ts/common/internal'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import type { Row, Table } from '../table.ts'

const one: Row['bytes'] = (random) => [random(1, 100)]
const two: Row['bytes'] = (random) => [random(4), random(4)]

export const table: Table = {
  rows: [
    {
      name: 'bytesArgument',
      bytes: one,
      call: (key) => bytesArgument(key, 'key'),
      view: 'Its comment says so.',
    },
    { name: 'copyOfArgument', bytes: one, call: (key) => copyOfArgument(key, 'key') },
    ...[
      common.toHex,
      common.to0x,
      common.bytesToBigInt,
      common.bytesToText,
      common.fromUtf8,
      common.textOfFile,
    ].map((read): Row => ({ name: read.name, bytes: one, call: (bytes) => read(bytes) })),
    { name: 'concatBytes', bytes: two, call: common.concatBytes },
    { name: 'equalBytes', bytes: two, call: common.equalBytes },
    { name: 'compareBytes', bytes: two, call: common.compareBytes },
    { name: 'rangeToHex', bytes: one, call: (bytes) => common.rangeToHex(bytes, 0, 1) },
    {
      name: 'editTextFile',
      bytes: one,
      call: (bytes) => common.editTextFile(bytes, (text) => `${text}\n`),
    },
    {
      name: 'decodeSnappy',
      bytes: (random) => [Uint8Array.of(9, 8 << 2, ...random(9))],
      call: (block) => common.decodeSnappy(block),
    },
    { name: 'ByteSlab', bytes: one, call: (bytes) => new common.ByteSlab().copy(bytes) },
    {
      name: 'ByteQueue',
      bytes: two,
      call: (...pieces) => {
        const queue = new common.ByteQueue()
        for (const piece of pieces) queue.push(piece)
        return queue.take(queue.length)
      },
    },
    {
      name: 'textOfStream',
      bytes: one,
      text: 'utf8',
      call: async (piece) => {
        async function* pieces() {
          yield piece
        }
        let text = ''
        for await (const lines of common.textOfStream(pieces())) text += lines
        return text
      },
    },
  ],
  withoutRow: { 'It writes into its argument.': ['writeHex'] },
}
