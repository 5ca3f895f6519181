/**
 * The seconds that the test files of each tier take on two cores, with three files at a time. They decide the order of the
 * files, and whether the gate fits its budget.
 * @module
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'
import { secondsOfFiles } from './summary-reporter.ts'
import { findFilesOfTiers } from './tiers.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const RECORD = join(import.meta.dirname, 'slow-files.json')
/** Faster files are not recorded, except in the tier `essential`. */
const SLOW_SECONDS = 5

type SecondsByFile = Readonly<Record<string, number>>

const readRecord = (): Record<string, SecondsByFile> => JSON.parse(readFileSync(RECORD, 'utf8'))

export const recordedSecondsOf = (tier: string): SecondsByFile => readRecord()[tier] ?? {}

/** Records the files of a run, and keeps the times of the other files of its tier. */
export const timeRecorder = (tier: string): Reporter => ({
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = new Set(findFilesOfTiers(ROOT, [tier]))
    const times = new Map([...Object.entries(recordedSecondsOf(tier)), ...secondsOfFiles(modules)])
    const slow = [...times]
      .filter(([file]) => files.has(file))
      .filter(([, seconds]) => seconds >= SLOW_SECONDS || tier === 'essential')
      .toSorted(([, a], [, b]) => b - a)
    const record = { ...readRecord(), [tier]: Object.fromEntries(slow) }
    writeFileSync(RECORD, `${JSON.stringify(record, null, 2)}\n`)
  },
})
