/**
 * Runs seeds from the command line, or replays one with a readable trace. A seed has three runs: one with dense faults and
 * changes of the sealers, one at a site with its narrow links, slow disks and idle times, and, except with Raft, one with
 * a sealer that replays signed bytes.
 *
 *     pnpm --filter @bcos-ts/simulation seeds 1000        seeds 1 to 1000
 *     pnpm --filter @bcos-ts/simulation seeds 1000 5001   seeds 5001 to 6000
 *     pnpm --filter @bcos-ts/simulation seeds --trace 42  what happens in seed 42
 *     pnpm --filter @bcos-ts/simulation seeds 100 1 raft  of another engine: rpbft or raft
 *     pnpm --filter @bcos-ts/simulation seeds 100 1 pbft 70000  with so many bytes of data in each transaction
 */
import { argv, exit, stdout } from 'node:process'
import { runSeeds } from '@bcos-ts/testing/simulator'
import { SIGNATURE_ADVERSARIES } from '../src/adversaries/replays.ts'
import type { SimulationOptions } from '../src/plan.ts'
import { runGroups } from '../src/run/group-run.ts'
import { simulate } from '../src/simulation.ts'
import { checkSite, siteRun } from '../test/sites.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)
const [first = '100', second = '1', engine = 'pbft', dataBytes = '4'] = argv.slice(2)
const kind = {
  isRotating: engine === 'rpbft',
  isRaft: engine === 'raft',
  dataBytes: Number(dataBytes),
}

function runsOf(seed: number): SimulationOptions[] {
  const adversary = SIGNATURE_ADVERSARIES[seed % SIGNATURE_ADVERSARIES.length]!
  return [{ seed, ...kind }, ...(kind.isRaft ? [] : [{ seed, ...kind, adversary }])]
}

if (first === '--trace') {
  for (const options of runsOf(Number(second))) {
    const result = await simulate({ ...options, isTracing: true })
    for (const line of result.trace) write(line)
    write(result.violation?.message ?? `agreed on ${result.height} blocks, nothing wrong`)
  }
  const atSite = await runGroups({ ...siteRun(engine, Number(second)), onTrace: write })
  write(atSite.violation?.message ?? `agreed on ${atSite.blocks} blocks at a site, nothing wrong`)
} else {
  const report = await runSeeds({
    first: Number(second),
    count: Number(first),
    write,
    run: async (seed) => {
      for (const options of runsOf(seed)) {
        const { violation } = await simulate(options)
        if (violation !== undefined) throw violation
      }
      await checkSite(siteRun(engine, seed))
    },
  })
  exit(report.failures.length === 0 ? 0 : 1)
}
