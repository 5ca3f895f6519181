// `npm test`: installs what is missing, builds, checks, and tests every feature once. With `--long` first, it runs the
// tests with the tag `long` instead. Other arguments go to vitest.
import '../packages/cli/bin/node-version.js'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ensureBuilt, pnpm } from './workspace.mjs'

const isLong = process.argv[2] === '--long'
const args = process.argv.slice(isLong ? 3 : 2)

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
  const filter = `--tags-filter=${isLong ? '' : '!'}long`
  const code = pnpm(['exec', 'vitest', 'run', ...args, filter], { env })
  rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
  return code
}

ensureBuilt()
if (!isLong && args.length === 0) {
  console.log('The checks and tests take ten to twelve minutes on two cores.')
  // The linter also checks the types, much faster than `check:types`.
  const code = pnpm(['run', '/^check:(format|lint|unused)$/'])
  if (code !== 0) process.exit(code)
}
process.exit(runTests())
