import { encodeFrame, FrameDecoder } from '@bcos-ts/network/internal'
import type { Table } from '../table.ts'

const frameWith = (payload: Uint8Array): Uint8Array =>
  encodeFrame({ protocolId: 1, packetType: 2, seq: 3, payload }, { isCompressing: true })

export const table: Table = {
  rows: [
    { name: 'encodeFrame', bytes: (random) => [random(1, 100)], call: frameWith },
    { name: 'encodeFrame with compression', bytes: (random) => [random(1100)], call: frameWith },
    {
      name: 'FrameDecoder',
      bytes: (random) => [frameWith(random(1, 2000))],
      call: (piece) => {
        const decoder = new FrameDecoder()
        decoder.push(piece)
        return () => decoder.next()
      },
    },
  ],
  withoutRow: {},
}
