import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { NOT_IN_TOUR, PROCEDURES, TOUR, TRANSFER_TOUR } from './member/coverage.ts'

const PACKAGE = join(import.meta.dirname, '..', '..')
const read = (path: string): string => readFileSync(join(PACKAGE, path), 'utf8')
const namesIn = (source: string, pattern: RegExp): readonly string[] =>
  [...source.matchAll(pattern)].map(([, name = '']) => name)
const kindsOf = (steps: typeof TOUR): readonly string[] => [
  ...new Set(steps.map(({ kind }) => kind)),
]

/** Runs a plan, which must find no fault. Resolves with the kinds of steps that had nothing to act on. */
async function stepsLeftOut(steps: typeof TOUR): Promise<readonly string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'member-plan-'))
  const [file, features] = [join(folder, 'plan.json'), { shape: 'supplier', suite: 'standard' }]
  writeFileSync(file, JSON.stringify({ seed: 0, features, steps }))
  const [, ...words] = JSON.parse(read('package.json')).scripts.members.split(' ')
  const child = spawn(process.execPath, [...words, '--plan', file, '--no-shrink'], {
    cwd: PACKAGE,
  })
  onTestFinished(() => {
    child.kill()
    rmSync(folder, { recursive: true })
  })
  const [output, errors] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])

  expect(child.exitCode, output + errors).toBe(0)
  return kindsOf(steps).filter((kind) => !output.includes(` ${kind} `))
}

// The member test replaces the clock of its process, so this file imports none of its steps.
describe('whole members', () => {
  it('have a step for each procedure after a loss, and a place for each step', () => {
    const guide = read('../../docs/guides/when-something-is-lost.md')
    const steps = readdirSync(join(PACKAGE, 'test/money/member/steps')).flatMap((file) =>
      namesIn(read(`test/money/member/steps/${file}`), /(\w+): move\(/g),
    )
    expect(Object.keys(PROCEDURES)).toEqual(namesIn(guide, /^## (.+)/gm))
    expect(steps).toEqual(expect.arrayContaining(Object.values(PROCEDURES)))
    expect([...kindsOf([...TOUR, ...TRANSFER_TOUR]), ...NOT_IN_TOUR].toSorted()).toEqual(
      steps.toSorted(),
    )
  })

  it('keep their money through cheats and emergencies', { tags: 'essential' }, async () => {
    expect(await stepsLeftOut(TOUR)).toEqual([])
  })

  it(
    'end each transfer between groups, whatever happens to its issuer',
    { tags: 'long' },
    async () => {
      expect(await stepsLeftOut(TRANSFER_TOUR)).toEqual([])
    },
  )
})
