import { appendFileSync } from 'node:fs'
import type { Reporter, TestModule } from 'vitest/node'
import { describeSkipped, isAvoidable } from './skipped.ts'

/**
 * Ends a run with the list of skipped tests. `BCOS_TS_NO_SKIPS=1` makes a skip a failure, except for processor features.
 * `BCOS_TS_COUNTS=FILE` appends the numbers of passed and failed tests to a file.
 */
export class SummaryReporter implements Reporter {
  readonly #isLong: boolean

  /** A run has either the long tests or the others. The rest is not skipped: it belongs to the other run. */
  constructor(isLong: boolean) {
    this.#isLong = isLong
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = modules
      .flatMap((module) => Array.from(module.children.allTests()))
      .filter(({ tags }) => tags.includes('long') === this.#isLong)
    const count = (state: string): number =>
      tests.filter((test) => test.result().state === state).length
    // A failed set-up also leaves tests without a result, and has its own report.
    const skipped = tests
      .filter(({ options }) => options.mode === 'skip' || options.mode === 'todo')
      .map(({ module, fullName, tags }) => ({
        file: module.relativeModuleId,
        name: fullName,
        tags,
      }))
    console.log(describeSkipped(skipped))
    const refused = process.env['BCOS_TS_NO_SKIPS'] === '1' ? skipped.filter(isAvoidable).length : 0
    if (refused > 0) {
      console.log(`BCOS_TS_NO_SKIPS is set, so ${refused} skipped tests count as failures.`)
      process.exitCode = 1
    }
    const counts = process.env['BCOS_TS_COUNTS']
    if (counts !== undefined) {
      appendFileSync(counts, `${count('passed')} ${count('failed') + refused}\n`)
    }
  }
}
