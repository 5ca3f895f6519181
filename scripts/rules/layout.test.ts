/** Where packages, tests and programs lie. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, posix } from 'node:path'
import { expect, it } from 'vitest'
import { folderOf, PACKAGE_NAMES, pathOf } from '../package-folders.mjs'
import { listSourceFiles } from '../source-files.ts'
import { names, ROOT } from './sources.ts'

const RELATIVE_PATH = /(?<=['`])\.\.\/[\w./-]*/g
const TEST_OR_HELPER = /(?:\/(?:test|fixtures)\/.*|\.test)\.(?:tsx?|[cm]js)$/

const files = listSourceFiles(ROOT)
const packageOf = (path: string): string | undefined =>
  PACKAGE_NAMES.find((name) => `${path}/`.startsWith(`${pathOf(name)}/`))

it('the map of the packages has one row for each', () => {
  const map = readFileSync(join(ROOT, 'packages', 'README.md'), 'utf8')
  const rows = Array.from(
    map.matchAll(/^\| \[`[\w/-]+`\]\(([\w/-]+)\)/gm),
    ([, path]) => `packages/${path}`,
  )
  expect(rows.toSorted()).toEqual(PACKAGE_NAMES.map(pathOf).toSorted())
})

it('each end-to-end test lies in the folder of a subject', () => {
  expect(files.filter((file) => posix.dirname(file) === 'packages/e2e/test')).toEqual([])
})

it('no test reaches into another package by a relative path', () => {
  const crossings = files
    .filter((file) => file.startsWith('packages/') && TEST_OR_HELPER.test(file))
    .flatMap((file) =>
      (readFileSync(join(ROOT, file), 'utf8').match(RELATIVE_PATH) ?? [])
        .filter(
          (path) => ![undefined, packageOf(file)].includes(packageOf(posix.join(file, '..', path))),
        )
        .map((path) => `${file}: ${path}`),
    )
  expect(
    crossings,
    'import the package by its name, or move the helper to packages/fixtures',
  ).toEqual([])
})

it.each(PACKAGE_NAMES)('no script of %s starts a program that lies among its tests', (name) => {
  const { scripts = {} } = JSON.parse(readFileSync(join(folderOf(name), 'package.json'), 'utf8'))
  expect(Object.values<string>(scripts).filter((command) => / test\//.test(command))).toEqual([])
})

it.each(names)(
  '%s has only those tests in src that are named after a file or folder there',
  (name) => {
    const misplaced = readdirSync(join(folderOf(name), 'src'), {
      recursive: true,
      encoding: 'utf8',
    })
      .filter((file) => file.endsWith('.test.ts'))
      .filter((file) => basename(file, '.test.ts') !== basename(dirname(file)))
      .filter((file) => !existsSync(join(folderOf(name), 'src', file.replace('.test.ts', '.ts'))))
    expect(misplaced).toEqual([])
  },
)
