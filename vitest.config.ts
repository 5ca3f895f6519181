import { devNull, tmpdir } from 'node:os'
import { join } from 'node:path'
import { defaultServerConditions } from 'vite'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { HANG_MS } from './packages/base/common/src/testing/until.ts'
import { BUILT_FILES, builtCode } from './scripts/test-run/built-code.ts'
import { findCompilerCache } from './scripts/test-run/compiler-cache.ts'
import { selectFiles } from './scripts/test-run/selection.ts'
import { SlowestFirst } from './scripts/test-run/slowest-first.ts'
import { SummaryReporter } from './scripts/test-run/summary-reporter.ts'
import { tierGuard } from './scripts/test-run/tiers.ts'

/** The tiers of a run of `scripts/test.mjs`, with commas between them. It builds first, and tests the built code. */
const run = process.env['BCOS_TS_TEST_RUN']
// Vitest alone runs on the sources, with breakpoints where the code is.
const isBuilt = run !== undefined
const conditions = [...(isBuilt ? [] : ['@bcos-ts/source']), ...defaultServerConditions]

const tiers = run?.split(',') ?? ['quick', 'system']
const selection = isBuilt ? selectFiles(import.meta.dirname, tiers) : undefined
const excluded = ['**/node_modules/**', ...(selection?.leftOut ?? [])]

const REGISTRY = 'packages/e2e/test/release/registry.test.ts'
const INSTALLATION = 'packages/e2e/test/release/installation.test.ts'

/** All cores are busy, so further threads of the collector only add work. A larger young generation saves collections. */
const COLLECTOR = [
  '--max-semi-space-size=64',
  ...(isBuilt ? ['--single-threaded-gc', '--no-memory-reducer'] : ['--no-parallel-scavenge']),
]

/** These tests reach no public server. Each process with TLS would parse the certificates of all public authorities. */
const NO_PUBLIC_AUTHORITIES = {
  NODE_OPTIONS: `--use-openssl-ca ${process.env['NODE_OPTIONS'] ?? ''}`.trim(),
  NODE_EXTRA_CA_CERTS: '',
  SSL_CERT_FILE: devNull,
}

/** A worker serves one project, so every further project would load the packages again. */
const projects: TestProjectInlineConfiguration[] = [
  {
    extends: true,
    test: {
      name: 'repository',
      include: ['scripts/**/*.test.ts', REGISTRY],
      exclude: excluded,
      benchmark: { include: [] },
    },
  },
  {
    extends: true,
    test: {
      name: 'packages',
      include: ['packages/**/*.test.ts'],
      exclude: [...excluded, REGISTRY, INSTALLATION],
      env: {
        ...NO_PUBLIC_AUTHORITIES,
        BCOS_TS_SOLC_CACHE: findCompilerCache(import.meta.dirname),
        // Commands keep decrypted payments there. `scripts/test.mjs` removes the temporary folder of its run.
        XDG_CACHE_HOME: join(tmpdir(), 'bcos-ts-test-cache'),
      },
      globalSetup: [
        'packages/e2e/test/support/bundle/setup.ts',
        'packages/fixtures/storage-sql/shared-servers.ts',
        'scripts/test-run/alliance-lock.ts',
      ],
      setupFiles: [
        ...(isBuilt ? ['packages/e2e/test/support/bundle/bundled-threads.ts'] : []),
        'scripts/test-run/wait-for-alliance-lock.ts',
      ],
      benchmark: { include: ['packages/**/*.bench.ts'] },
    },
  },
  {
    extends: true,
    test: {
      name: 'installation',
      include: [INSTALLATION],
      exclude: excluded,
      // It runs after all others. Its installations and builds starve beside the nodes of other files.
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
      {
        name: 'system',
        description: 'Needs other programs or many processes, or takes many seconds.',
      },
      { name: 'long', description: 'Repeats a feature at length.' },
      { name: 'essential', description: 'Is long, and runs in the gate all the same.' },
      {
        name: 'platform',
        description: 'Installs the product, or runs it on another platform.',
      },
      { name: 'processor', description: 'Needs a feature of the processor.' },
    ],
    reporters: [
      // Without a file to run, the default reporter would list all files that are left out.
      ...(selection?.isEmpty === true ? [] : ['default']),
      ...(selection?.recorders ?? []),
      tierGuard,
      new SummaryReporter(tiers, selection?.passedEarlier),
    ],
    passWithNoTests: selection?.isEmpty ?? false,
    // The gate may allow skips, but never those that `it.only` causes.
    ...(process.env['BCOS_TS_NO_SKIPS'] === '1' && { allowOnly: false }),
    server: { deps: { external: [BUILT_FILES] } },
    // A worker loads the packages once for all its files, so a test must undo what it changes in its process.
    isolate: false,
    // One more than two cores, because tests with processes often wait.
    maxWorkers: 3,
    sequence: { sequencer: SlowestFirst },
    execArgv: COLLECTOR,
    setupFiles: ['scripts/test-run/equal-bytes.ts', 'packages/base/common/test/property-seed.ts'],
    // `start.sh` would give up on a node after 30 s, which a busy machine can need.
    env: { BCOS_TS_START_SECONDS: String(HANG_MS / 1000) },
    // These limits only end a test that hangs. A wait ends first, because it can say what it has waited for.
    expect: { poll: { timeout: HANG_MS } },
    testTimeout: 5 * HANG_MS,
    hookTimeout: 5 * HANG_MS,
  },
})
