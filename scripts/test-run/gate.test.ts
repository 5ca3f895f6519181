import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { MISTAKES } from './mistakes.ts'
import { recordedSecondsOf } from './recorded-times.ts'
import { hasSubject, SUBJECTS } from './subjects.ts'
import { DEFERRED_TIERS, findFilesOfTiers, GATE_TIERS } from './tiers.ts'

const ROOT = join(import.meta.dirname, '..', '..')
/** Three files run at a time, so 180 recorded seconds are one minute. The rest of the 35 is for installations, checks and a slower machine. */
const ESSENTIAL_SECONDS_MAX = 1700
const GATE_SECONDS_MAX = 4500
const OVER_BUDGET = 'the gate exceeds its budget: make tests faster, or give some the tag long'

const sumOf = (tiers: readonly string[]): number =>
  tiers.flatMap((tier) => Object.values(recordedSecondsOf(tier))).reduce((sum, one) => sum + one, 0)

describe('the gate', () => {
  it('has a recorded time for each file with essential tests', () => {
    expect(
      Object.keys(recordedSecondsOf('essential')).toSorted(),
      'record it: npm run test:essential -- --record-times',
    ).toEqual(findFilesOfTiers(ROOT, ['essential']))
  })

  it('fits its budget', () => {
    expect(sumOf(['essential']), OVER_BUDGET).toBeLessThanOrEqual(ESSENTIAL_SECONDS_MAX)
    expect(sumOf(GATE_TIERS), OVER_BUDGET).toBeLessThanOrEqual(GATE_SECONDS_MAX)
  })

  it('defers no test that lacks a subject', () => {
    const withoutSubject = findFilesOfTiers(ROOT, DEFERRED_TIERS).filter(
      (file) => !Object.keys(SUBJECTS).some((subject) => hasSubject(file, subject)),
    )
    expect(withoutSubject, 'add them to scripts/test-run/subjects.json').toEqual([])
  })

  it('has planted mistakes that fit the present code', () => {
    const outdated = MISTAKES.filter(
      ({ file, correct }) => readFileSync(join(ROOT, file), 'utf8').split(correct).length !== 2,
    )
    expect(outdated, 'correct them in scripts/test-run/mistakes.ts').toEqual([])
  })
})
