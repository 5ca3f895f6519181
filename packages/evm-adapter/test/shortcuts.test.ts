import { bytesToBigInt } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import { HashMemo } from '../src/interpreter/hash-memo.ts'
import { Memory } from '../src/interpreter/memory.ts'
import { exp, toWord } from '../src/interpreter/words.ts'

it('computes every power of 256', () => {
  for (let i = 0; i < 40; i++)
    expect(exp(256, i)).toBe(toWord(BigInt.asUintN(256, 256n ** BigInt(i))))
  expect(exp(256, 2n ** 255n)).toBe(0)
})

it('never gives a message the remembered hash of a similar one', () => {
  const { hash } = standardSuite
  const memo = new HashMemo(hash)
  const memory = new Memory()
  memory.grow(3)
  for (let length = 0; length <= 66; length++) {
    for (let changed = -1; changed < length; changed++) {
      const message = Uint8Array.from({ length }, (_, i) => (i === changed ? 1 : 0))
      memory.read(3, length).set(message)
      const expected = bytesToBigInt(hash(message))
      expect(memo.ofMemory(memory, 3, length)).toBe(expected)
      expect(memo.ofMemory(memory, 3, length)).toBe(expected)
    }
  }
})
