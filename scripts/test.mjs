// `npm test`: installs what is missing, builds, checks, and tests every feature once. With `--long` first, it runs the
// tests with the tag `long` instead. Other arguments go to vitest.
import '../packages/cli/bin/node-version.js'
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ensureBuilt, pnpm, ROOT } from './workspace.mjs'

const LONG_TAG = /@module-tag long|tags: .*'long'/

const isLong = process.argv[2] === '--long'
const args = process.argv.slice(isLong ? 3 : 2)

/** Vitest finds tags only after it has loaded a file, which takes long for all files. */
function filesWithLongTests() {
  return readdirSync(join(ROOT, 'packages'))
    .map((name) => join(ROOT, 'packages', name))
    .flatMap((folder) =>
      readdirSync(folder)
        .filter((name) => name === 'src' || name === 'test')
        .map((name) => join(folder, name)),
    )
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith('.test.ts') && LONG_TAG.test(readFileSync(file, 'utf8')))
}

/** Runs vitest with one temporary folder, so that nothing is left of a failed test. */
function runTests() {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-'))
  // Database servers run as other users.
  chmodSync(folder, 0o1777)
  const env = {
    BCOS_TS_TEST_RUN: isLong ? 'long' : 'short',
    BCOS_TS_SOLC_CACHE: mkdtempSync(join(folder, 'solc-')),
    TMPDIR: folder,
    // Each of the many processes would load these certificates. Only long tests reach a registry.
    ...(!isLong && { NODE_EXTRA_CA_CERTS: undefined }),
  }
  const hasFiles = args.length > 0 && !args[0].startsWith('-')
  const files = isLong && !hasFiles ? filesWithLongTests() : []
  const filter = `--tags-filter=${isLong ? '' : '!'}long`
  const code = pnpm(['exec', 'vitest', 'run', ...files, ...args, filter], { env })
  rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
  return code
}

ensureBuilt()
if (!isLong && args.length === 0) {
  console.log('The checks and tests take less than ten minutes on two cores.')
  // The linter also checks the types, much faster than `check:types`.
  const code = pnpm(['run', '/^check:(format|lint|unused)$/'])
  if (code !== 0) process.exit(code)
}
process.exit(runTests())
