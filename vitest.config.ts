import { defaultServerConditions } from 'vite'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BUILT_FILES, builtCode } from './scripts/test-run/built-code.ts'
import { PlatformTests } from './scripts/test-run/platform-tests.ts'
import { SlowestFirst } from './scripts/test-run/sequencer.ts'
import { SummaryReporter } from './scripts/test-run/summary-reporter.ts'

/** `short` for `npm test` and `long` for `npm run test:long`. Both build first, and test the built code. */
const run = process.env['BCOS_TS_TEST_RUN']
// Vitest alone runs on the sources, with breakpoints where the code is.
const isBuilt = run !== undefined
const conditions = [...(isBuilt ? [] : ['@bcos-ts/source']), ...defaultServerConditions]

const platformTests = new PlatformTests(import.meta.dirname)
const isSelective = run === 'long' && process.env['BCOS_TS_PLATFORMS'] === 'changed'
const leftOut = isSelective ? platformTests.unchanged() : []

/** A test file belongs to the first project that matches it. */
const FILES = {
  e2e: ['packages/e2e/test/**/*.test.ts'],
  simulation: ['packages/{simulation,consensus,ledger}/test/**/*.test.ts'],
  integration: [
    'packages/{alliance,cli,network,node,provision,relay,rpc,sdk,storage-mongodb,storage-sql,web}/test/**/*.test.ts',
  ],
  unit: ['{packages/*/{src,test},scripts}/**/*.test.ts'],
}

/** What the files of a project share. */
const SETUP: Readonly<Record<string, string>> = {
  e2e: 'packages/e2e/test/bundle-command.ts',
  integration: 'packages/storage-sql/test/shared-servers.ts',
}

const projects = Object.entries(FILES).map(
  ([name, include], index): TestProjectInlineConfiguration => ({
    extends: true,
    test: {
      name,
      include,
      exclude: ['**/node_modules/**', ...leftOut, ...Object.values(FILES).slice(0, index).flat()],
      globalSetup: SETUP[name] ?? [],
      benchmark: { include: name === 'unit' ? ['packages/*/{src,bench}/**/*.bench.ts'] : [] },
    },
  }),
)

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
    sequence: { sequencer: SlowestFirst },
    server: { deps: { external: [BUILT_FILES] } },
    // A worker loads the packages once for all its files, so a test must undo what it changes in its process.
    isolate: false,
    // One more than two cores, because tests with processes often wait.
    maxWorkers: 3,
    // Tests allocate much, and a larger young generation saves collections.
    execArgv: ['--max-semi-space-size=64', '--no-parallel-scavenge'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
})
