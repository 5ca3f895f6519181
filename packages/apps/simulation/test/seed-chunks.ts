import { runSeeds, type SeedFailure } from '@bcos-ts/testing/internal/simulator'
import { expect, it } from 'vitest'
import type { SimulationOptions } from '../src/plan.ts'
import { simulate } from '../src/simulation.ts'

type Options = Omit<SimulationOptions, 'seed'>

const CHUNK = 20

export async function failuresOf(
  first: number,
  count: number,
  options: Options = {},
): Promise<readonly SeedFailure[]> {
  const report = await runSeeds({
    first,
    count,
    run: async (seed) => {
      const { violation } = await simulate({ ...options, seed })
      if (violation !== undefined) throw violation
    },
  })
  return report.failures
}

/** Tests the seeds from 1 in chunks. All but the first chunk get the tag. */
export function testSeeds(
  { count, tags }: { count: number; tags: string },
  options: Options = {},
): void {
  for (let first = 1; first <= count; first += CHUNK) {
    it(`seeds from ${first}, ${CHUNK} of them`, { tags: first === 1 ? [] : tags }, async () => {
      expect(await failuresOf(first, CHUNK, options)).toEqual([])
    })
  }
}
