// `npm test`: installs what is missing, builds, checks, and tests every feature once. It ends with its time and its budget.
//   --long    runs the tests with the tag `long` instead
//   --all     with --long: also the platform tests whose inputs have not changed
//   --checks  runs the checks and no test
// Other arguments go to vitest, and leave out the checks.
import '../packages/cli/bin/node-version.js'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { ensureBuilt, pnpm, ROOT, run } from './workspace.mjs'

/** On two cores. Together with the installations, they make the budget of `.ci/run`. */
const BUDGET_MINUTES = { short: 8, long: 30 }
const OWN_FLAGS = ['--long', '--all', '--checks']

const [isLong, isAll, isChecksOnly] = OWN_FLAGS.map((flag) => process.argv.includes(flag))
const args = process.argv.slice(2).filter((arg) => !OWN_FLAGS.includes(arg))
const half = isLong ? 'long' : 'short'

/** Runs vitest with one temporary folder, so that nothing is left of a failed test. */
function runTests() {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-'))
  // Database servers run as other users.
  chmodSync(folder, 0o1777)
  const namesFiles = args.some((arg) => !arg.startsWith('-'))
  const env = {
    BCOS_TS_TEST_RUN: half,
    BCOS_TS_PLATFORMS: isAll || namesFiles ? 'all' : 'changed',
    BCOS_TS_SOLC_CACHE: process.env['BCOS_TS_SOLC_CACHE'] ?? mkdtempSync(join(folder, 'solc-')),
    TMPDIR: folder,
    // Starting it through pnpm would take seconds.
    PATH: [join(ROOT, 'node_modules', '.bin'), process.env['PATH']].join(delimiter),
    // Each of the many processes would load these certificates. Only long tests reach a registry.
    ...(!isLong && { NODE_EXTRA_CA_CERTS: undefined }),
  }
  const filter = `--tags-filter=${isLong ? '' : '!'}long`
  const code = run('vitest', ['run', ...args, filter], { env })
  rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
  return code
}

/** The linter also checks the types, much faster than `check:types`. */
function runChecks() {
  console.log('Checking format, lint, types and unused code …')
  return pnpm(['run', '/^check:(format|lint|unused)$/'])
}

const minutes = (ms) =>
  `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, '0')}`

const steps = Object.entries({
  'installation and build': () => ensureBuilt() ?? 0,
  ...(!isLong && args.length === 0 && { checks: runChecks }),
  ...(!isChecksOnly && { tests: runTests }),
})
const times = []
for (const [name, step] of steps) {
  const start = performance.now()
  process.exitCode = step()
  times.push(`${name} ${minutes(performance.now() - start)}`)
  if (process.exitCode !== 0) break
}
const [total, budget] = [performance.now(), BUDGET_MINUTES[half] * 60_000]
const command = isLong ? 'npm run test:long' : 'npm test'
console.log(
  `${command} took ${minutes(total)} of its budget of ${minutes(budget)}: ${times.join(', ')}.`,
)
if (total > budget && !isAll)
  console.log('OVER BUDGET. A change that adds time must first save as much: see CONTRIBUTING.md.')
