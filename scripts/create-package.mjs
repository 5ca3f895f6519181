// Lays out a new package in the shape all packages share: node scripts/create-package.mjs NAME "DESCRIPTION" [dependency …]
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sharedFields, withDerivedFields } from './manifests.mjs'
import { manifestOf } from './workspace.mjs'

const [name, description, ...dependencies] = process.argv.slice(2)
if (name === undefined || description === undefined) {
  console.error('usage: node scripts/create-package.mjs NAME "DESCRIPTION" [dependency …]')
  process.exit(1)
}
const folder = join(import.meta.dirname, '..', 'packages', name)
mkdirSync(join(folder, 'src'), { recursive: true })
const manifest = {
  name: `@bcos-ts/${name}`,
  version: manifestOf('cli').version,
  description,
  keywords: ['fisco-bcos', 'blockchain', name],
  ...sharedFields(name),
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
  extends: '../../tsconfig.base.json',
  compilerOptions: { rootDir: 'src', outDir: 'dist' },
  include: ['src'],
  exclude: ['src/**/*.test.ts', 'src/**/*.bench.ts'],
  references: dependencies.map((one) => ({ path: `../${one}` })),
}
const write = (file, text) => writeFileSync(join(folder, file), text, { flag: 'wx' })
write('package.json', `${JSON.stringify(withDerivedFields(manifest), null, 2)}\n`)
write('tsconfig.json', `${JSON.stringify(tsconfig, null, 2)}\n`)
write('README.md', `# @bcos-ts/${name}\n\n${description}.\n`)
