/** The application of the orderer's benchmarks: 1,000 keys, written with values of 100 bytes. */
import { Buffer } from 'node:buffer'
import type { OrdererInit } from '@bcos-ts/consensus/orderer'

const KEYS = 1000
const VALUE_BYTES = 100

/** The form `key=value` is that of CometBFT's key-value store. */
export const writeOf = (index: number): string =>
  `user${index % KEYS}=${index}`.padEnd(VALUE_BYTES, '.')

export function keyValues(): Required<Pick<OrdererInit, 'deliver' | 'snapshots'>> {
  let state = new Map<string, string>()
  return {
    deliver(bytes) {
      const [key = '', value = ''] = Buffer.from(bytes).toString().split('=')
      state.set(key, value)
    },
    snapshots: {
      save: () => Buffer.from(JSON.stringify([...state])),
      load: (bytes) => void (state = new Map(JSON.parse(Buffer.from(bytes).toString()))),
    },
  }
}
