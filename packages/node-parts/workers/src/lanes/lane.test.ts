import { expect, it } from 'vitest'
import { sharedUnits, takeUnit } from './lane.ts'

it('gives each unit of a job to one lane, and none after the last', () => {
  const own = sharedUnits(3)
  const other = structuredClone(own)
  expect([own, other, own, other, own].map(takeUnit)).toEqual([0, 1, 2, undefined, undefined])
})
