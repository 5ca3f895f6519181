/**
 * Which files a run of `scripts/test.mjs` loads, and what it records. That script passes its options in the environment.
 * @module
 */
import type { Reporter } from 'vitest/node'
import { PassedFiles } from './passed-files.ts'
import { timeRecorder } from './recorded-times.ts'
import { hasSubject } from './subjects.ts'
import { findFilesOfTiers, listTestFiles } from './tiers.ts'

interface Selection {
  /** The files of other tiers and subjects, and those that a continued run has passed. */
  readonly leftOut: readonly string[]
  /** The number of tests that a continued run has passed. */
  readonly passedEarlier: number
  /** Whether no file is left to run: a subject can lack a tier, and a continued run can be complete. */
  readonly isEmpty: boolean
  readonly recorders: readonly Reporter[]
}

export function selectFiles(root: string, tiers: readonly string[]): Selection {
  const { BCOS_TS_SUBJECT: subject, BCOS_TS_PASSES: passes, BCOS_TS_RECORD_TIMES } = process.env
  const files = findFilesOfTiers(root, tiers).filter(
    (file) => subject === undefined || hasSubject(file, subject),
  )
  // A run that records has one tier.
  const [tier = 'quick'] = tiers
  const journal = passes === undefined ? undefined : new PassedFiles(root, tier, files)
  const passed = (passes === 'continue' ? journal?.read() : undefined) ?? new Map<string, number>()
  const toRun = new Set(files.filter((file) => !passed.has(file)))
  return {
    leftOut: listTestFiles(root).filter((file) => !toRun.has(file)),
    passedEarlier: [...passed.values()].reduce((sum, count) => sum + count, 0),
    isEmpty: toRun.size === 0,
    recorders: [
      ...(journal === undefined ? [] : [journal]),
      ...(BCOS_TS_RECORD_TIMES === undefined ? [] : [timeRecorder(tier)]),
    ],
  }
}
