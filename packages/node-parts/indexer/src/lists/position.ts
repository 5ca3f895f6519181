/**
 * The start of the records of transactions and events: `index in the block (4) | hash (32) | sender (20) | contract (20)`.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { ChainPosition } from '@bcos-ts/protocol/internal/ports'
import type { BlockTime, KeysOf } from '../store/record-list.ts'
import { keyOf } from '../store/search-keys.ts'

/** A place in the chain. A call comes before the events of its transaction, at -1. */
export type Moment = readonly [block: number, transaction: number, log: number]

export const HASH_AT = 4
export const SENDER_AT = 36
export const CONTRACT_AT = 56
export const POSITION_BYTES = 76
export const WORD_BYTES = 32

/** The fields of search keys that both lists have. */
export const SENDER = 0
export const CONTRACT = 1

export const positionKeys: KeysOf = (body, keys) => {
  keys.add(SENDER, keyOf(body, SENDER_AT, CONTRACT_AT))
  keys.add(CONTRACT, keyOf(body, CONTRACT_AT, POSITION_BYTES))
}

export const senderOf = (body: Uint8Array): Address => rangeToHex(body, SENDER_AT, CONTRACT_AT)

export const contractOf = (body: Uint8Array): Address =>
  rangeToHex(body, CONTRACT_AT, POSITION_BYTES)

export function positionOf(body: Uint8Array, { number, time }: BlockTime): ChainPosition {
  return {
    blockNumber: number,
    time,
    transactionHash: `0x${rangeToHex(body, HASH_AT, SENDER_AT)}`,
    transactionIndex: readUint32(body, 0),
    sender: `0x${senderOf(body)}`,
  }
}

export const momentOf = (body: Uint8Array, { number }: BlockTime, log: number): Moment => [
  number,
  readUint32(body, 0),
  log,
]

export function readUint32(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
  )
}

export function writeUint32(bytes: Uint8Array, at: number, value: number): void {
  for (let i = 0; i < 4; i++) bytes[at + i] = value >>> (24 - 8 * i)
}
