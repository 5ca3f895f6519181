import { toHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeBytes, encodeInteger } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import { newestOf, openRecord, quickCheck, sealRecord } from './sealed-record.ts'

const CONTENT = Uint8Array.from({ length: 203 }, (_, at) => at)
const ITEMS = [encodeInteger(1), encodeBytes(CONTENT)]
const open = (record: Uint8Array) => openRecord(record, standardSuite, 1)?.bytes(1)

describe.each([
  ['the hash', standardSuite.hash],
  ['the quick check', quickCheck],
])('a record with %s', (_, checkOf) => {
  const record = sealRecord(ITEMS, checkOf)

  it('opens', () => {
    expect(open(record)).toEqual(CONTENT)
  })

  it('is torn when it is cut, ends in zeros, or has a changed bit', () => {
    for (let at = 0; at < record.length; at++) {
      expect(open(record.subarray(0, at))).toBeUndefined()
      expect(open(record.slice().fill(0, Math.min(at, record.length - 4)))).toBeUndefined()
      expect(open(record.with(at, record[at]! ^ (1 << (at % 8))))).toBeUndefined()
    }
  })
})

describe.each([10, 203, 300])('the only stored record, with %i bytes', (length) => {
  const recordOf = (sequence: number): Uint8Array =>
    sealRecord(
      [encodeInteger(1), encodeInteger(sequence), encodeBytes(new Uint8Array(length).fill(7))],
      quickCheck,
    )
  const newest = (record: Uint8Array) =>
    newestOf([record], (bytes) => {
      const items = openRecord(bytes, standardSuite, 1)
      return items && { sequence: items.number(1) }
    })
  const places = (record: Uint8Array): readonly number[] => [
    0,
    1,
    2,
    3,
    4,
    5,
    6,
    7,
    12,
    record.length - 1,
  ]

  it.each([2, 3, 300])('is not forgotten for a changed bit, with the number %i', (sequence) => {
    const record = recordOf(sequence)
    expect(newest(record)).toEqual({ sequence })
    for (const at of places(record))
      for (let bit = 0; bit < 8; bit++)
        expect(() => newest(record.with(at, record[at]! ^ (1 << bit)))).toThrow(
          expect.objectContaining({ code: 'CONSENSUS_VOTES_CORRUPT' }),
        )
  })

  it('counts as never written when it is the first one and torn', () => {
    const record = recordOf(1)
    for (const at of places(record)) {
      expect(newest(record.subarray(0, at))).toBeUndefined()
      expect(newest(record.slice().fill(0, at))).toBeUndefined()
    }
  })
})

describe('the quick check', () => {
  it('keeps its value, because records on disk have it', () => {
    expect(toHex(quickCheck(CONTENT))).toBe('3c619d6d58ae4789')
  })
})
