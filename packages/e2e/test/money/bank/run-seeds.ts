/**
 * The command line that the bank test and the member test share.
 * @module
 */
import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { argv, cpuUsage, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import type { Finding } from './findings.ts'
import { describe } from './plan.ts'

interface AnyPlan {
  readonly seed: number
  readonly features: object
  readonly steps: readonly object[]
}

export interface Outcome {
  readonly findings: readonly Finding[]
  readonly counts: ReadonlyMap<string, number>
}

interface RandomTest<TPlan> {
  readonly planOf: (seed: number) => TPlan
  /** A run says which of these kinds of steps it has not taken. */
  readonly kinds?: readonly string[]
  readonly whyNot?: (plan: TPlan) => string | undefined
  readonly run: (plan: TPlan, trace?: (line: string) => void) => Promise<Outcome>
  readonly shrink: (plan: TPlan, shows: (plan: TPlan) => Promise<boolean>) => Promise<TPlan>
}

const CALL = /^(?:refused )?call (.+)$/
const write = (line: string): void => void stdout.write(`${line}\n`)
const seconds = (): number => Math.round(performance.now() / 1000)
const traceLine = (line: string): void => write(`${(performance.now() / 1000).toFixed(2)} ${line}`)

function readOptions(ownFlags: readonly string[]) {
  const { values } = parseArgs({
    args: argv.slice(2).filter((word) => word !== '--' && !ownFlags.includes(word)),
    options: {
      minutes: { type: 'string' },
      seeds: { type: 'string' },
      seed: { type: 'string' },
      plan: { type: 'string' },
      trace: { type: 'boolean', default: false },
      'no-shrink': { type: 'boolean', default: false },
    },
  })
  const isOne = values.minutes === undefined && (values.seed ?? values.plan) !== undefined
  const minutes = Number(values.minutes ?? (values.seeds === undefined ? 60 : Infinity))
  const seeds = Number(values.seeds ?? (isOne ? 1 : Infinity))
  const first = Number(values.seed ?? randomInt(2 ** 31))
  if (minutes > 0 && seeds > 0 && Number.isInteger(first))
    return { ...values, minutes, seeds, first }
  write('--minutes and --seeds need a number above 0, and --seed a whole number')
  return exit(2)
}

async function showShrunk<TPlan extends AnyPlan>(
  test: RandomTest<TPlan>,
  plan: TPlan,
  fault: string,
): Promise<void> {
  write('  shrinking …')
  const small = await test.shrink(plan, async (one) =>
    (await test.run(one)).findings.some((found) => found.fault === fault),
  )
  for (const part of [small.features, ...small.steps]) write(`  ${describe(part)}`)
  write(`  for --plan: ${JSON.stringify(small)}`)
}

function showCounts(title: string, counts: ReadonlyMap<string, number>): void {
  const { user, system } = cpuUsage()
  const happened = [...counts].filter(([what]) => !CALL.test(what)).map((one) => one.join(' '))
  const cost = `${seconds()} s (${Math.round((user + system) / 1e6)} s of processor time)`
  write(`${title} in ${cost}: ${happened.toSorted().join(', ')}`)
  const called = [...counts.keys()].flatMap((what) => CALL.exec(what)?.[1] ?? [])
  for (const name of [...new Set(called)].toSorted()) {
    const [done = 0, refused = 0] = [counts.get(`call ${name}`), counts.get(`refused call ${name}`)]
    write(`  ${name}: ${done} succeeded, ${refused} refused`)
  }
}

/** Runs the seeds that the command line names. Resolves with the exit code, which is 1 after a fault. */
export async function runSeeds<TPlan extends AnyPlan>(
  test: RandomTest<TPlan>,
  ownFlags: readonly string[] = [],
): Promise<number> {
  const options = readOptions(ownFlags)
  const faults = new Map<string, readonly number[]>()
  const counts = new Map<string, number>()
  const run = async (plan: TPlan): Promise<void> => {
    const reason = test.whyNot?.(plan)
    if (reason !== undefined) return write(`seed ${plan.seed} is skipped: ${reason}`)
    if (options.trace) write(`seed ${plan.seed}: ${describe(plan.features)}`)
    const result = await test.run(plan, options.trace ? traceLine : undefined)
    for (const [what, count] of [...result.counts, ['seed', 1] as const])
      counts.set(what, (counts.get(what) ?? 0) + count)
    for (const { rule, fault, details } of result.findings) {
      const before = faults.get(fault) ?? []
      faults.set(fault, before.concat(plan.seed))
      if (before.length > 0) continue
      write(`seed ${plan.seed}, after ${seconds()} s: ${rule}: ${fault}\n  ${details}`)
      if (!options['no-shrink']) await showShrunk(test, plan, fault)
    }
  }
  const given: TPlan | undefined = options.plan && JSON.parse(readFileSync(options.plan, 'utf8'))
  let done = 0
  do {
    await run(given ?? test.planOf(options.first + done))
    done += 1
    if (done % 20 === 0) write(`${done} seeds in ${seconds()} s, ${faults.size} faults`)
  } while (done < options.seeds && seconds() < 60 * options.minutes)
  showCounts(given ? 'the plan' : `seeds ${options.first} to ${options.first + done - 1}`, counts)
  if (test.kinds !== undefined && given === undefined) {
    const missed = test.kinds.filter((kind) => !counts.has(kind))
    const reached = `${test.kinds.length - missed.length} of ${test.kinds.length} kinds of steps reached`
    write(missed.length === 0 ? reached : `${reached}; not reached: ${missed.join(', ')}`)
  }
  for (const [fault, seeds] of faults)
    write(`${seeds.length} times: ${fault} (seeds ${seeds.slice(0, 10).join(', ')})`)
  return faults.size > 0 ? 1 : 0
}
