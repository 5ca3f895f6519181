import { Prng } from '@bcos-ts/testing/simulator'
import { ENGINES } from '../src/engines.ts'
import { FAULT_MIXES } from '../src/run/fault-mixes.ts'
import { runGroups } from '../src/run/group-run.ts'
import type { RunOptions } from '../src/run/options.ts'

const SIZES = { pbft: [4, 4, 4, 5, 7], rpbft: [4, 5, 5, 7], raft: [3, 3, 4, 5] } as const

/** One short period of faults and two episodes at a site. The seed also draws the group and its faults. */
export function siteRun(engineName: string, seed: number): RunOptions {
  const engine = ENGINES.find(({ name }) => name === engineName)
  if (engine === undefined) throw new RangeError(`there is no engine ${engineName}`)
  const prng = new Prng(~seed)
  return {
    seed,
    engine,
    size: prng.pick(SIZES[engine.name]),
    adversaries: prng.chance(0.2) ? 'random' : [],
    faults: prng.shuffled(FAULT_MIXES)[0]!,
    faultyMs: { min: 1000, max: 15_000 },
    hours: 0.002,
    hasSite: true,
  }
}

/** Throws the violation of a run. */
export async function checkSite(options: RunOptions): Promise<void> {
  const { violation } = await runGroups(options)
  if (violation !== undefined) throw new Error(`at a site, ${violation.message}`)
}
