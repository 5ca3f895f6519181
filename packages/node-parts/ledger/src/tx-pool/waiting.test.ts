import { suite, transaction } from '@bcos-ts/fixtures/ledger/chain-kit'
import { Transaction } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { NO_SLOT } from '../slots/slot-list.ts'
import { Waiting } from './waiting.ts'

const { raw } = transaction()
const alike = (last: number) => new Transaction(raw, suite, String(last).padStart(64, 'e'))

function threeWaiting(): Waiting {
  const waiting = new Waiting()
  for (const low of [0, 1, 2]) waiting.add(alike(low), { high: 0, low }, 0, undefined)
  return waiting
}

it('tells apart hashes that differ only at their end', () => {
  const waiting = threeWaiting()
  waiting.remove(1)
  const all = [0, 1, 2, 3].map(alike)
  expect(all.map((one) => waiting.slotOf(one))).toEqual([0, NO_SLOT, 2, NO_SLOT])
  expect(all.map((one) => waiting.slotOfHash(one.hashText))).toEqual([0, NO_SLOT, 2, NO_SLOT])
})

it('sweeps on when the next transaction leaves, and a new one starts clean in its slot', () => {
  const waiting = threeWaiting()
  expect(waiting.nextToSweep()).toBe(0)
  waiting.noteUsed({ high: 0, low: 1 })
  waiting.openExtras(1).fee = 5n
  waiting.remove(1)
  waiting.add(alike(3), { high: 0, low: 3 }, 0, undefined)
  expect(Array.from({ length: 4 }, () => waiting.nextToSweep())).toEqual([2, 1, NO_SLOT, 0])
  expect([waiting.isNonceUsed(1), waiting.extras(1)]).toEqual([false, undefined])
})
