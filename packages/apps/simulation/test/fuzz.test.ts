// @module-tag system
import { describe, expect, it } from 'vitest'
import { PARSERS } from './fuzz/parsers.ts'
import { readOnce } from './fuzz/reading.ts'

const INPUTS_OF_EACH = 150

describe('what reads input from outside', () => {
  it.each(PARSERS.filter(({ samples }) => samples))(
    '$name accepts its samples',
    ({ read, samples = [] }) => {
      for (const sample of samples) expect(() => read(sample)).not.toThrow()
    },
  )

  it.each(PARSERS)('$name ends in a value or in a typed error', async (parser) => {
    for (let seed = 0; seed < INPUTS_OF_EACH; seed++) {
      const { problem } = await readOnce(seed, parser)
      expect(problem, `seed ${seed}`).toBeUndefined()
    }
  })
})
