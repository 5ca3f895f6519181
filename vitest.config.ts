import { defaultServerConditions } from 'vite'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BUILT_FILES, builtCode } from './scripts/built-code.ts'

// `npm test` builds, and tests the built code. Vitest alone runs on the sources, with breakpoints where the code is.
const isBuilt = process.env['BCOS_TS_TEST_BUILT'] === '1'
const conditions = [...(isBuilt ? [] : ['@bcos-ts/source']), ...defaultServerConditions]

/** A test file belongs to the first project that matches it. */
const FILES = {
  long: ['packages/*/test/**/*.long.test.ts'],
  e2e: ['packages/e2e/test/**/*.test.ts'],
  simulation: ['packages/{simulation,consensus,ledger}/test/**/*.test.ts'],
  integration: [
    'packages/{alliance,cli,network,node,relay,rpc,sdk,web}/test/**/*.test.ts',
    'packages/storage-crud/test/sql/*.test.ts',
  ],
  unit: ['{packages/*/{src,test},scripts}/**/*.test.ts'],
}

const projects = Object.entries(FILES).map(
  ([name, include], index): TestProjectInlineConfiguration => ({
    plugins: isBuilt ? [builtCode()] : [],
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    test: {
      name,
      include,
      exclude: ['**/node_modules/**', ...Object.values(FILES).slice(0, index).flat()],
      server: { deps: { external: [BUILT_FILES] } },
      testTimeout: 60_000,
      hookTimeout: 60_000,
      benchmark: { include: name === 'unit' ? ['packages/*/{src,bench}/**/*.bench.ts'] : [] },
    },
  }),
)

export default defineConfig({ test: { projects, maxWorkers: 2 } })
