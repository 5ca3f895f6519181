/**
 * The bank test with fresh seeds. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e bank --minutes 60         shrinks the first plan of each fault
 *     pnpm --filter @bcos-ts/e2e bank --seed 42 --trace    one seed, step by step
 *     pnpm --filter @bcos-ts/e2e bank --plan FILE          a plan that an earlier run has printed
 *
 * With `--minutes`, `--seed` is the first seed. `--no-shrink` only lists the faults. The exit code is 1 after a fault.
 * With `--without-ownership`, no group has that extension, and the run must find the faults that it corrects.
 */
import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { argv, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { runPlan } from './bank/bank.ts'
import type { Finding } from './bank/findings.ts'
import { planOf } from './bank/generate.ts'
import { withoutOwnership } from './bank/key-plan.ts'
import { describe, type Plan } from './bank/plan.ts'
import { Servers } from './bank/servers.ts'
import { shrink } from './bank/shrink.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)
const { values } = parseArgs({
  args: argv.slice(2).filter((word) => word !== '--'),
  options: {
    minutes: { type: 'string' },
    seed: { type: 'string' },
    plan: { type: 'string' },
    trace: { type: 'boolean', default: false },
    'without-ownership': { type: 'boolean', default: false },
    'no-shrink': { type: 'boolean', default: false },
  },
})
const isOne = values.minutes === undefined && (values.seed ?? values.plan) !== undefined
const [minutes, firstSeed] = [
  Number(values.minutes ?? 60),
  Number(values.seed ?? randomInt(2 ** 31)),
]
if (!(minutes > 0) || !Number.isInteger(firstSeed)) {
  write('--minutes needs a number above 0, and --seed a whole number')
  exit(2)
}

const CALL = /^(?:refused )?call (.+)$/
const servers = new Servers()
const seconds = (): number => Math.round(performance.now() / 1000)
const faults = new Map<string, number>()
const counts = new Map<string, number>()

async function show(plan: Plan, { rule, fault, details }: Finding): Promise<void> {
  write(`seed ${plan.seed}, after ${seconds()} s: ${rule}: ${fault}\n  ${details}`)
  if (values['no-shrink']) return
  write('  shrinking …')
  const small = await shrink(plan, async (one) =>
    (await runPlan(one, servers)).findings.some((found) => found.fault === fault),
  )
  write(
    [describe(small.features), ...small.steps.map(describe), `for --plan: ${JSON.stringify(small)}`]
      .map((line) => `  ${line}`)
      .join('\n'),
  )
}

async function run(plan: Plan): Promise<void> {
  const { first } = plan.features
  const reason = first === 'postgres' || first === 'mysql' ? whyNoDatabaseServer(first) : undefined
  if (reason !== undefined) return write(`seed ${plan.seed} is skipped: ${reason}`)
  if (values.trace) write(`seed ${plan.seed}: ${describe(plan.features)}`)
  const trace = values.trace
    ? (line: string) => write(`${(performance.now() / 1000).toFixed(2)} ${line}`)
    : undefined
  const result = await runPlan(plan, { serverOf: servers.serverOf, trace })
  for (const [what, count] of [...result.counts, ['seed', 1] as const])
    counts.set(what, (counts.get(what) ?? 0) + count)
  for (const finding of result.findings) {
    const before = faults.get(finding.fault) ?? 0
    faults.set(finding.fault, before + 1)
    if (before === 0) await show(plan, finding)
  }
}

let seed = firstSeed
do {
  const plan: Plan =
    values.plan === undefined ? planOf(seed) : JSON.parse(readFileSync(values.plan, 'utf8'))
  await run(values['without-ownership'] ? withoutOwnership(plan) : plan)
  seed += 1
  if ((seed - firstSeed) % 20 === 0)
    write(`${seed - firstSeed} seeds in ${seconds()} s, ${faults.size} faults`)
} while (seconds() < (isOne ? 0 : 60 * minutes))
await servers.stop()
write(
  `seeds ${firstSeed} to ${seed - 1} in ${seconds()} s: ${[...counts]
    .filter(([what]) => !CALL.test(what))
    .map(([what, count]) => `${what} ${count}`)
    .toSorted()
    .join(', ')}`,
)
const called = [...counts.keys()].flatMap((what) => CALL.exec(what)?.[1] ?? [])
for (const name of [...new Set(called)].toSorted()) {
  const [done = 0, refused = 0] = [counts.get(`call ${name}`), counts.get(`refused call ${name}`)]
  write(`  ${name}: ${done} succeeded, ${refused} refused`)
}
for (const [fault, count] of faults) write(`${count} times: ${fault}`)
exit(faults.size > 0 ? 1 : 0)
