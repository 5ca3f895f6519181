// `npm test`: installs what is missing, builds, checks, and runs the quick tier of the tests. It ends with its time.
//   --system, --essential, --long, --platform  run that tier instead, without the checks
//   --subject=NAME  runs only the files of a subject of test-run/subjects.json
//   --record-passes notes each file that passes
//   --continue      leaves out the noted files, unless a source has changed
//   --checks        runs the checks and no test
//   --no-checks     runs the tests and no check
//   --no-build      tests what is built, as turbo does for one package
//   --record-times  writes the seconds of the slow files into test-run/slow-files.json
// Other arguments go to vitest, and leave out the checks. Named files run their quick and their system tests,
// and with --long their long and their essential tests.
import '../packages/cli/bin/node-version.js'
import { chmodSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { killProcessesOf } from './test-run/processes.mjs'
import { ensureBuilt, pnpm, ROOT, run } from './workspace.mjs'

const OWN_FLAGS = new Set([
  '--system',
  '--essential',
  '--long',
  '--platform',
  '--no-build',
  '--record-times',
  '--record-passes',
  '--continue',
  '--checks',
  '--no-checks',
])
/** The tests of each tier, as `tierOf` of test-run/tiers.ts defines them. */
const FILTERS = {
  quick: '(!system && !long && !essential && !platform)',
  system: '(system && !long && !essential && !platform)',
  essential: '(essential && !platform)',
  long: '(long && !essential && !platform)',
  platform: 'platform',
}

const SUBJECT = '--subject='
/** A named file also runs its tests of the neighbouring tier. */
const NEIGHBOURS = { quick: 'system', long: 'essential' }

const has = (flag) => process.argv.includes(flag)
const args = process.argv.slice(2).filter((arg) => !OWN_FLAGS.has(arg) && !arg.startsWith(SUBJECT))
const subject = process.argv.find((arg) => arg.startsWith(SUBJECT))?.slice(SUBJECT.length)
const isRecordingPasses = has('--record-passes') || has('--continue')
const isRecording = isRecordingPasses || has('--record-times')
const namesFiles = args.some((arg) => !arg.startsWith('-'))
const tier = ['platform', 'essential', 'long', 'system'].find((one) => has(`--${one}`)) ?? 'quick'
const tiers = namesFiles && !isRecording && tier in NEIGHBOURS ? [tier, NEIGHBOURS[tier]] : [tier]

const subjects = JSON.parse(readFileSync(join(ROOT, 'scripts/test-run/subjects.json'), 'utf8'))
if (args.includes('--subject') || (subject !== undefined && !Object.hasOwn(subjects, subject)))
  refuse(`Write --subject=NAME, with one of these names: ${Object.keys(subjects).join(', ')}.`)
if ((has('--continue') || subject !== undefined) && args.length > 0)
  refuse(`--continue and --subject choose the files themselves. Leave out: ${args.join(' ')}`)

function refuse(reason) {
  console.error(reason)
  process.exit(2)
}

/** Runs vitest with one temporary folder, so that nothing is left of a failed or interrupted test. */
function runTests() {
  // A pass is recorded for the present sources, which may have changed during the checks.
  if (isRecordingPasses) ensureBuilt()
  // On macOS the temporary folder is behind a link, and tests compare paths.
  const folder = mkdtempSync(join(realpathSync.native(tmpdir()), 'bcos-'))
  // Database servers run as other users.
  chmodSync(folder, 0o1777)
  const env = {
    BCOS_TS_TEST_RUN: tiers.join(),
    BCOS_TS_SUBJECT: subject,
    BCOS_TS_PASSES: isRecordingPasses ? (has('--continue') ? 'continue' : 'record') : undefined,
    BCOS_TS_RECORD_TIMES: has('--record-times') ? '1' : undefined,
    BCOS_TS_SOLC_CACHE: process.env['BCOS_TS_SOLC_CACHE'] ?? mkdtempSync(join(folder, 'solc-')),
    [process.platform === 'win32' ? 'TEMP' : 'TMPDIR']: folder,
    // Starting it through pnpm would take seconds.
    PATH: [join(ROOT, 'node_modules', '.bin'), process.env['PATH']].join(delimiter),
    // Each of the many processes would load these certificates. Only slower tiers reach a registry.
    ...(['quick', 'system'].includes(tier) && { NODE_EXTRA_CA_CERTS: undefined }),
  }
  const filter = `--tags-filter=${tiers.map((one) => FILTERS[one]).join(' || ')}`
  // Ctrl-C ends vitest, and this process lives on to clean up.
  process.on('SIGINT', () => {})
  const code = run('vitest', ['run', ...args, filter], { env })
  killProcessesOf(folder)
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
