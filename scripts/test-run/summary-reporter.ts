import { appendFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node'
import { tierOf } from './tiers.ts'

/** The end of the title of a skipped test, or of one of its suites. */
const REASON = /\(skipped: (.*?)\)(?: >|$)/
const SLOWEST_COUNT = 10
const CAUSE_LENGTH_MAX = 800

/**
 * Ends a run with its slowest files and the list of skipped tests. `BCOS_TS_NO_SKIPS=1` makes a skip a failure, except
 * for processor features and for reasons that match the regular expression in `BCOS_TS_ALLOWED_SKIPS`.
 * `BCOS_TS_COUNTS=FILE` appends the numbers of passed and failed tests to a file, and `BCOS_TS_FAILURES=FILE` the failures.
 */
export class SummaryReporter implements Reporter {
  readonly #tiers: readonly string[]
  readonly #passedEarlier: number

  /**
   * The tests of other tiers do not count as skipped, because they belong to another run. `passedEarlier` is the number of
   * tests that a continued run leaves out.
   */
  constructor(tiers: readonly string[], passedEarlier = 0) {
    this.#tiers = tiers
    this.#passedEarlier = passedEarlier
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = modules
      .flatMap((module) => Array.from(module.children.allTests()))
      .filter(({ tags }) => this.#tiers.includes(tierOf(tags)))
    const withState = (state: string) => tests.filter((test) => test.result().state === state)
    const skipped = withState('skipped')
    console.log(`${listSlowest(modules)}\n${listOf(skipped)}`)
    if (this.#passedEarlier > 0)
      console.log(`Passed in an earlier run with the same sources: ${this.#passedEarlier} tests.`)
    const isStrict = process.env['BCOS_TS_NO_SKIPS'] === '1'
    const refused = isStrict ? skipped.filter((test) => !maySkip(test)).length : 0
    if (refused > 0) {
      console.log(`BCOS_TS_NO_SKIPS is set, so ${refused} skipped tests count as failures.`)
      process.exitCode = 1
    }
    const failures = process.env['BCOS_TS_FAILURES']
    if (failures !== undefined) {
      // A failed hook or import is an error of its suite or file, whose tests are only skipped.
      const suites = modules.flatMap((module) => [module, ...module.children.allSuites()])
      const failed = [...suites.filter((one) => one.errors().length > 0), ...withState('failed')]
      appendFileSync(failures, failed.map(failureOf).join(''))
    }
    const counts = process.env['BCOS_TS_COUNTS']
    if (counts === undefined) return
    const passed = withState('passed').length + this.#passedEarlier
    appendFileSync(counts, `${passed} ${withState('failed').length + refused}\n`)
  }
}

function failureOf(failed: TestCase | TestSuite | TestModule): string {
  const [error] = (failed.type === 'test' ? failed.result().errors : failed.errors()) ?? []
  const { message = '', stack = '' } = error ?? {}
  // The stack of a timeout lacks its message.
  const text = stack.includes(message) ? stack : `${message}\n${stack}`
  const cause = error?.cause === undefined ? '' : `Caused by: ${error.cause.message}\n`
  const name =
    failed.type === 'module'
      ? failed.relativeModuleId
      : `${failed.module.relativeModuleId} > ${failed.fullName}`
  return `FAILED ${name}\n${text.slice(0, CAUSE_LENGTH_MAX)}\n${cause.slice(0, CAUSE_LENGTH_MAX)}`
}

function maySkip(test: TestCase): boolean {
  const allowed = process.env['BCOS_TS_ALLOWED_SKIPS'] ?? ''
  return (
    test.tags.includes('processor') || (allowed !== '' && new RegExp(allowed).test(reasonOf(test)))
  )
}

/** The slowest file is first. The time of a file includes its imports and hooks. */
export function secondsOfFiles(modules: readonly TestModule[]): [file: string, seconds: number][] {
  return modules
    .map((module): [string, number] => {
      const { duration, collectDuration } = module.diagnostic()
      return [module.relativeModuleId, Math.round((duration + collectDuration) / 1000)]
    })
    .toSorted(([, a], [, b]) => b - a)
}

function listSlowest(modules: readonly TestModule[]): string {
  const lines = secondsOfFiles(modules)
    .slice(0, SLOWEST_COUNT)
    .map(([file, seconds]) => `${String(seconds).padStart(5)} s  ${file}`)
  return ['The slowest files:', ...lines].join('\n')
}

function reasonOf(test: TestCase): string {
  const result = test.result()
  const note = result.state === 'skipped' ? result.note : undefined
  return note ?? REASON.exec(test.fullName)?.[1] ?? 'left out by a filter, or after a failed set-up'
}

/** Each reason once, with its files. */
function listOf(skipped: readonly TestCase[]): string {
  if (skipped.length === 0) return 'No test of this tier was skipped.'
  const lines = ['Skipped tests, and what they need:']
  for (const reason of new Set(skipped.map(reasonOf))) {
    const same = skipped.filter((test) => reasonOf(test) === reason)
    lines.push(`  ${reason} (${same.length} skipped)`)
    const files = new Set(same.map(({ module }) => module.relativeModuleId))
    for (const file of files) lines.push(`    ${file}`)
  }
  return lines.join('\n')
}
