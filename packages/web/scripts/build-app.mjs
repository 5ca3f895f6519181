// Builds the pages into dist/app. Neighbours are used as built, so that the pages contain what is published.
import { join } from 'node:path'
import { build } from 'vite'

const ROOT = join(import.meta.dirname, '..')

await build({
  configFile: false,
  root: join(ROOT, 'src', 'app'),
  logLevel: 'warn',
  base: './',
  build: {
    outDir: join(ROOT, 'dist', 'app'),
    emptyOutDir: true,
    target: 'es2022',
    assetsInlineLimit: 0,
    // test/app-size.test.ts has the limits.
    chunkSizeWarningLimit: Infinity,
    reportCompressedSize: false,
    modulePreload: { polyfill: false },
    // What the first page needs anyway compresses better as one file.
    rolldownOptions: {
      checks: { bundlerTimings: false },
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
    },
  },
})
