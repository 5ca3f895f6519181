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
    modulePreload: { polyfill: false },
    // What the first page needs anyway compresses better as one file.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
    },
  },
})
