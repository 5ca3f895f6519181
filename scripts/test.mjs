// `npm test`: installs what is missing, builds, checks, and runs the quick tier of the tests. It ends with its time.
//   --system, --long, --platform  run that tier instead, without the checks
//   --all           with --long: also the tests with a recorded pass
//   --checks        runs the checks and no test
//   --no-checks     runs the tests and no check
//   --no-build      tests what is built, as turbo does for one package
//   --record-times  writes the seconds of the slow files into test-run/slow-files.json
// Other arguments go to vitest, and leave out the checks. Named files run their quick and their system tests.
import '../packages/cli/bin/node-version.js'
import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { ensureBuilt, pnpm, ROOT, run } from './workspace.mjs'

const OWN_FLAGS = new Set([
  '--system',
  '--long',
  '--platform',
  '--no-build',
  '--record-times',
  '--all',
  '--checks',
  '--no-checks',
])
/** The tests of each tier, as `tierOf` of test-run/tiers.ts defines them. */
const FILTERS = {
  quick: '(!system && !long && !platform)',
  system: '(system && !long && !platform)',
  long: '(long && !platform)',
  platform: 'platform',
}

const has = (flag) => process.argv.includes(flag)
const args = process.argv.slice(2).filter((arg) => !OWN_FLAGS.has(arg))
const namesFiles = args.some((arg) => !arg.startsWith('-'))
const tier = ['platform', 'long', 'system'].find((one) => has(`--${one}`)) ?? 'quick'
const tiers = tier === 'quick' && namesFiles ? ['quick', 'system'] : [tier]

/** Runs vitest with one temporary folder, so that nothing is left of a failed test. */
function runTests() {
  // On macOS the temporary folder is behind a link, and tests compare paths.
  const folder = mkdtempSync(join(realpathSync.native(tmpdir()), 'bcos-'))
  // Database servers run as other users.
  chmodSync(folder, 0o1777)
  const env = {
    BCOS_TS_TEST_RUN: tiers.join(),
    BCOS_TS_ALL: has('--all') || namesFiles ? '1' : '',
    BCOS_TS_RECORD_TIMES: has('--record-times') ? '1' : '',
    BCOS_TS_SOLC_CACHE: process.env['BCOS_TS_SOLC_CACHE'] ?? mkdtempSync(join(folder, 'solc-')),
    [process.platform === 'win32' ? 'TEMP' : 'TMPDIR']: folder,
    // Starting it through pnpm would take seconds.
    PATH: [join(ROOT, 'node_modules', '.bin'), process.env['PATH']].join(delimiter),
    // Each of the many processes would load these certificates. Only slower tiers reach a registry.
    ...(['quick', 'system'].includes(tier) && { NODE_EXTRA_CA_CERTS: undefined }),
  }
  const filter = `--tags-filter=${tiers.map((one) => FILTERS[one]).join(' || ')}`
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
  ...(!has('--no-build') && { 'installation and build': () => ensureBuilt() ?? 0 }),
  ...(tier === 'quick' && !has('--no-checks') && args.length === 0 && { checks: runChecks }),
  ...(!has('--checks') && { tests: runTests }),
})
const times = []
for (const [name, step] of steps) {
  const start = performance.now()
  process.exitCode = step()
  times.push(`${name} ${minutes(performance.now() - start)}`)
  if (process.exitCode !== 0) break
}
const command = tier === 'quick' ? 'npm test' : `npm run test:${tier}`
console.log(`${command} took ${minutes(performance.now())}: ${times.join(', ')}.`)
