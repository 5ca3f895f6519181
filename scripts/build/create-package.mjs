// Lays out a new package in the shape all packages share:
// node scripts/build/create-package.mjs GROUP/NAME "DESCRIPTION" [dependency …]
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { pathOf } from '../package-folders.mjs'
import { manifestOf, ROOT } from '../workspace.mjs'
import { sharedFields, withDerivedFields } from './manifests.mjs'

const [place, description, ...dependencies] = process.argv.slice(2)
if (place === undefined || description === undefined) {
  console.error(
    'usage: node scripts/build/create-package.mjs GROUP/NAME "DESCRIPTION" [dependency …]',
  )
  process.exit(1)
}
const [name, directory] = [posix.basename(place), `packages/${place}`]
const folder = join(ROOT, directory)
mkdirSync(join(folder, 'src'), { recursive: true })
const manifest = {
  name: `@bcos-ts/${name}`,
  version: manifestOf('cli').version,
  description,
  keywords: ['fisco-bcos', 'blockchain', name],
  ...sharedFields(directory),
  files: ['dist', 'src', '!**/*.test.ts', '!**/*.bench.ts'],
  type: 'module',
  sideEffects: false,
  types: './dist/index.d.ts',
  exports: {
    '.': {
      '@bcos-ts/source': './src/index.ts',
      types: './dist/index.d.ts',
      default: './dist/index.js',
    },
    './package.json': './package.json',
  },
  dependencies: Object.fromEntries(dependencies.map((one) => [`@bcos-ts/${one}`, 'workspace:^'])),
}
const tsconfig = {
  extends: posix.relative(directory, 'tsconfig.base.json'),
  compilerOptions: { rootDir: 'src', outDir: 'dist' },
  include: ['src'],
  exclude: ['src/**/*.test.ts', 'src/**/*.bench.ts'],
  references: dependencies.map((one) => ({ path: posix.relative(directory, pathOf(one)) })),
}
const write = (file, text) => writeFileSync(join(folder, file), text, { flag: 'wx' })
write('package.json', `${JSON.stringify(withDerivedFields(manifest), null, 2)}\n`)
write('tsconfig.json', `${JSON.stringify(tsconfig, null, 2)}\n`)
write('README.md', `# @bcos-ts/${name}\n\n${description}.\n`)
