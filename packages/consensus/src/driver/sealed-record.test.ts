import { toHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeBytes, encodeInteger } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { openRecord, quickCheck, sealRecord } from './sealed-record.ts'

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

describe('the quick check', () => {
  it('keeps its value, because records on disk have it', () => {
    expect(toHex(quickCheck(CONTENT))).toBe('3c619d6d58ae4789')
  })
})
