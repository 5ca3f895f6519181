/** The manual is the promise. `packages/e2e/test/guides/released.test.ts` runs the code of the released manual. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readManual, shownWords } from '../api/manual.ts'
import { missingComments } from '../api/missing-comments.ts'
import { missingLines, unannounced } from '../api/outline.ts'
import { publicSources } from '../api/public-types.ts'
import { unnamedResultTypes } from '../api/result-types.ts'
import { unshownExports } from '../api/shown-names.ts'
import { RELEASED_OUTLINE, surfaceOutline } from '../api/surface.ts'

const ROOT = join(import.meta.dirname, '..', '..')
/** The packages on which other programs are built. */
const LIBRARIES = new Set(
  'common consensus crypto evm-adapter network node precompiled protocol sdk storage-crud testing'.split(
    ' ',
  ),
)
const sources = publicSources()
const words = shownWords(readManual(ROOT))

it('what the released manual shows still exists, or the changelog names it', async () => {
  const now = await surfaceOutline(sources, () => true)
  const missing = missingLines(readFileSync(RELEASED_OUTLINE, 'utf8'), now)
  expect(
    unannounced(missing, readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8')),
    'Restore it. If users gain by the change, name it and its upgrade step in the changelog',
  ).toEqual([])
})

it('the manual shows each public name, or a name that needs it', () => {
  expect(
    unshownExports(sources, words).map(({ entry, name }) => `${entry} ${name}`),
    'Show it in a page, or export it from ./internal',
  ).toEqual([])
})

it('a program can export each result of a library without a type annotation', () => {
  expect(
    unnamedResultTypes(sources, LIBRARIES).map(
      ({ entry, name, way }) => `${entry} ${way}: ${name}`,
    ),
    'Export the type from that entry, or from the entry through which a sibling package gives it',
  ).toEqual([
    // The files of these two types in `base/protocol/src/ports` do not export them.
    '@bcos-ts/node chainContracts().native.open().objects: ObjectNumbering',
    '@bcos-ts/precompiled createNativeContracts().open().objects: ObjectNumbering',
    '@bcos-ts/storage-crud createBlockTables().copies: TableCopies',
  ])
})

it.each([
  ['exports › @bcos-ts/sdk › Tables', '`Tables` is now `Rows`.'],
  ['exports › @bcos-ts/sdk/audit', 'Import `@bcos-ts/sdk/audit` from `@bcos-ts/audit`.'],
  ['commands › bcos-ts pay › -g, --group <id>', '`pay --group` is gone.'],
  ['commands › bcos-ts account › bcos-ts account list', '`account list` is gone.'],
  ['configuration › config.ini › rpc.listen_ip = 0.0.0.0', '`rpc.listen_ip` has no default.'],
  ['json-rpc › getCode(integer, string)', '`getCode` takes a block.'],
])('the changelog must name the loss of %s', (line, changelog) => {
  expect(unannounced([line], changelog)).toEqual([])
  expect(unannounced([line], 'Tables, `pay`, `--group-id` and `@bcos-ts/sdk` are faster.')).toEqual(
    [line],
  )
})

it('every export of an entry file has a doc comment: pnpm docs:comments lists the others', () => {
  expect(Object.fromEntries(missingComments(sources, ROOT))).toEqual({})
})

describe('a changed outline', () => {
  const before = 'start\n  --config <file>\n  --name <text>, to be given\nini\n  type = a; a, b\n'

  it.each([
    ['a further flag', before.replace('start\n', 'start\n  --quiet\n')],
    ['a further command', `stop\n${before}`],
    ['a further choice', before.replace('a, b', 'a, b, c')],
    ['a flag that may now be left out', before.replace(', to be given', '')],
  ])('may have %s', (_, after) => {
    expect(missingLines(before, after)).toEqual([])
  })

  it.each([
    ['a flag that must now be given', before.replace('<file>', '<file>, to be given')],
    ['another default', before.replace('= a', '= b')],
    ['one choice fewer', before.replace('a, b', 'a')],
    ['one command fewer', before.slice(before.indexOf('ini'))],
  ])('may not have %s', (_, after) => {
    expect(missingLines(before, after)).toHaveLength(1)
  })
})
