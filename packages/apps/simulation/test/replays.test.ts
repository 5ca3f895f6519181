import { describe, expect, it } from 'vitest'
import { SIGNATURE_ADVERSARIES } from '../src/adversaries/replays.ts'
import { failuresOf } from './seed-chunks.ts'

const KINDS = SIGNATURE_ADVERSARIES.map((adversary) => [adversary.name, adversary] as const)

describe.each(KINDS)('a sealer with %s', (_, adversary) => {
  it('neither forks nor stops a group', async () => {
    expect(await failuresOf(1, 3, { adversary })).toEqual([])
  })

  it.each([false, true])('in further seeds; rPBFT: %s', { tags: 'long' }, async (isRotating) => {
    expect(await failuresOf(4, 30, { adversary, isRotating })).toEqual([])
  })
})
