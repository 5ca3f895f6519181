/**
 * `npm run test:mistakes -- [PART OF A NAME …]` plants each mistake of `mistakes.ts` in a copy of the checkout, and runs the
 * test of the gate that must find it.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { listSourceFiles } from '../source-files.ts'
import { type Mistake, MISTAKES } from './mistakes.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const words = process.argv.slice(2)
const chosen = MISTAKES.filter(
  ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
)
if (chosen.length === 0) {
  console.error(`No mistake has such a name:\n${MISTAKES.map(({ name }) => name).join('\n')}`)
  process.exit(2)
}

const copy = mkdtempSync(join(tmpdir(), 'bcos-ts-mistakes-'))
const failures = join(copy, 'failures.log')
process.on('exit', () => rmSync(copy, { recursive: true, force: true }))
process.on('SIGINT', () => process.exit(130))

/** Returns the name of the first test that fails. A failed build, import or set-up finds no mistake. */
function findFailedTest({ foundBy }: Mistake): string | undefined {
  writeFileSync(failures, '')
  const { stdout, stderr, signal } = spawnSync(
    process.execPath,
    ['scripts/test.mjs', foundBy, '--bail=1'],
    { cwd: copy, env: { ...process.env, BCOS_TS_FAILURES: failures }, encoding: 'utf8' },
  )
  if (signal !== null) process.exit(130)
  if (!stdout.includes('The slowest files:')) console.error(stdout, stderr)
  return /^FAILED (.+ > .+)/m.exec(readFileSync(failures, 'utf8'))?.[1]
}

console.log(`Planting ${chosen.length} mistakes in ${copy} …`)
for (const file of listSourceFiles(ROOT)) cpSync(join(ROOT, file), join(copy, file))
for (const mistake of chosen) {
  const file = join(copy, mistake.file)
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, text.split(mistake.correct).join(mistake.wrong))
  const test = findFailedTest(mistake)
  writeFileSync(file, text)
  console.log(`${mistake.name}\n  ${test ?? `NOT FOUND by ${mistake.foundBy}`}`)
  if (test === undefined) process.exitCode = 1
}
