import { toHex } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { AddressMemo } from './address-memo.ts'

it('never confuses values that differ in one byte', () => {
  const memo = new AddressMemo(20, toHex)
  const zeros = new Uint8Array(23)
  for (let at = 3; at < zeros.length; at++) {
    for (const bytes of [zeros, zeros, zeros.with(at, 0x80)]) {
      expect(memo.at(bytes, 3)).toBe(toHex(bytes.subarray(3)))
    }
  }
})
