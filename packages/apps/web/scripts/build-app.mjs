// Builds the pages into dist/app. Neighbours are used as built, so that the pages contain what is published.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { NOTICES, noticesOf } from '../../../../scripts/build/notices.mjs'

const ROOT = join(import.meta.dirname, '..')
const OUTPUT = join(ROOT, 'dist', 'app')

/** The modules of the pages and of their workers, which Vite bundles separately. */
const moduleIds = []
const plugins = () => [
  {
    name: 'list-modules',
    generateBundle(_, bundle) {
      moduleIds.push(...Object.values(bundle).flatMap((file) => file.moduleIds ?? []))
    },
  },
]

await build({
  configFile: false,
  root: join(ROOT, 'src', 'app'),
  logLevel: 'warn',
  base: './',
  plugins: plugins(),
  worker: { plugins },
  build: {
    outDir: OUTPUT,
    emptyOutDir: true,
    target: 'es2025',
    assetsInlineLimit: 0,
    // test/app-size.test.ts has the limits.
    chunkSizeWarningLimit: Infinity,
    reportCompressedSize: false,
    modulePreload: { polyfill: false },
    // What the first page needs anyway compresses better as one file.
    rolldownOptions: {
      // No page uses a private topic, so the SDK never loads their cipher.
      external: /\/private-messages\.js$/,
      checks: { bundlerTimings: false, ineffectiveChunkOptimization: false },
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
    },
  },
})
writeFileSync(join(OUTPUT, NOTICES), noticesOf(moduleIds))
