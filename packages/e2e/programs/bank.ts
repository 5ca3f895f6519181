/**
 * The bank test with fresh seeds. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e bank --minutes 60         shrinks the first plan of each fault
 *     pnpm --filter @bcos-ts/e2e bank --seed 42 --trace    one seed, step by step
 *     pnpm --filter @bcos-ts/e2e bank --plan FILE          a plan that an earlier run has printed
 *
 * With `--minutes` or `--seeds`, `--seed` is the first seed. `--no-shrink` only lists the faults. The exit code is 1 after a fault.
 * With `--without-ownership`, no group has that extension, and the run must find the faults that it corrects.
 */
import { argv, exit } from 'node:process'
import { whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { runPlan } from '../test/money/bank/bank.ts'
import { planOf } from '../test/money/bank/generate.ts'
import { withoutOwnership } from '../test/money/bank/key-plan.ts'
import { runSeeds } from '../test/money/bank/run-seeds.ts'
import { Servers } from '../test/money/bank/servers.ts'
import { shrink } from '../test/money/bank/shrink.ts'

const FLAG = '--without-ownership'
const servers = new Servers()
const code = await runSeeds(
  {
    planOf: (seed) => (argv.includes(FLAG) ? withoutOwnership(planOf(seed)) : planOf(seed)),
    whyNot: ({ features: { first } }) =>
      first === 'postgres' || first === 'mysql' ? whyNoDatabaseServer(first) : undefined,
    run: (plan, trace) => runPlan(plan, { serverOf: servers.serverOf, trace }),
    shrink,
  },
  [FLAG],
)
await servers.stop()
exit(code)
