import { defaultServerConditions } from 'vite'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BUILT_FILES, builtCode } from './scripts/test-run/built-code.ts'
import { PlatformTests } from './scripts/test-run/platform-tests.ts'
import { SummaryReporter } from './scripts/test-run/summary-reporter.ts'

/** `short` for `npm test` and `long` for `npm run test:long`. Both build first, and test the built code. */
const run = process.env['BCOS_TS_TEST_RUN']
// Vitest alone runs on the sources, with breakpoints where the code is.
const isBuilt = run !== undefined
const conditions = [...(isBuilt ? [] : ['@bcos-ts/source']), ...defaultServerConditions]

const platformTests = new PlatformTests(import.meta.dirname)
const isSelective = run === 'long' && process.env['BCOS_TS_PLATFORMS'] === 'changed'
const leftOut = isSelective ? platformTests.unchanged() : []

const E2E = 'packages/e2e/test/**/*.test.ts'
const INSTALLATION = 'packages/e2e/test/docs/installation.test.ts'

/**
 * Node.js 20 would spend a quarter of a run on optimising code that a test soon leaves. Later releases have a cheaper
 * compiler for such code, and lack the first option. Benchmarks keep the defaults.
 */
const LATE_OPTIMISATION =
  isBuilt && process.version.startsWith('v20.')
    ? [
        '--interrupt-budget=1000000',
        '--wasm-tiering-budget=50000000',
        '--max-inlined-bytecode-size-cumulative=300',
        '--no-flush-bytecode',
      ]
    : []

/** A worker serves one project, so every further project would load the packages again. */
const projects: TestProjectInlineConfiguration[] = [
  {
    extends: true,
    test: {
      name: 'e2e',
      include: [E2E],
      exclude: ['**/node_modules/**', ...leftOut, INSTALLATION],
      globalSetup: 'packages/e2e/test/bundle/setup.ts',
      benchmark: { include: [] },
    },
  },
  {
    extends: true,
    test: {
      name: 'packages',
      include: ['{packages/*/{src,test},scripts}/**/*.test.ts'],
      exclude: ['**/node_modules/**', ...leftOut, E2E],
      globalSetup: 'packages/storage-sql/test/shared-servers.ts',
      // The long tests start the threads as built.
      setupFiles: run === 'short' ? ['packages/node/test/bundled-threads.ts'] : [],
      benchmark: { include: ['packages/*/{src,bench}/**/*.bench.ts'] },
    },
  },
  {
    extends: true,
    test: {
      name: 'installation',
      include: [INSTALLATION],
      exclude: leftOut,
      // It runs after all others. Its commands load unbundled code, and starve beside the nodes of other files.
      sequence: { groupOrder: 1 },
      benchmark: { include: [] },
    },
  },
]

export default defineConfig({
  plugins: isBuilt ? [builtCode()] : [],
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    projects,
    tags: [
      { name: 'long', description: 'Repeats a feature at length.', timeout: 600_000 },
      { name: 'processor', description: 'Needs a feature of the processor.' },
    ],
    reporters: ['default', platformTests, new SummaryReporter(run === 'long', leftOut)],
    server: { deps: { external: [BUILT_FILES] } },
    // A worker loads the packages once for all its files, so a test must undo what it changes in its process.
    isolate: false,
    // One more than two cores, because tests with processes often wait.
    maxWorkers: 3,
    // Tests allocate much, and a larger young generation saves collections.
    execArgv: ['--max-semi-space-size=64', '--no-parallel-scavenge', ...LATE_OPTIMISATION],
    setupFiles: ['scripts/test-run/equal-bytes.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
})
