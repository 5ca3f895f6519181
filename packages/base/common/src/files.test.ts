import {
  chmodSync,
  chownSync,
  lchownSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { modeOf, OWNER_ONLY } from '@bcos-ts/fixtures/common/file-mode'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import {
  createFile,
  editFile,
  removeDrafts,
  removeFile,
  removeFileAsync,
  replaceFile,
  replaceFileAsync,
} from './files.ts'

const NOBODY = 65_534
const IS_ROOT = process.geteuid?.() === 0
const NEEDS_ROOT = IS_ROOT ? '' : ' (skipped: it needs root)'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-files-'))
  file = join(folder, 'file')
})
afterEach(() => rmSync(folder, { recursive: true }))

const contents = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))

describe.each<
  [string, (...args: Parameters<typeof replaceFile>) => unknown, (path: string) => unknown]
>([
  ['blocking', replaceFile, removeFile],
  ['not blocking', replaceFileAsync, removeFileAsync],
])('%s', (_, replace, remove) => {
  it.each([1, 85])('replaces a file whose name has %i Chinese characters', async (length) => {
    const path = join(folder, '票'.repeat(length))
    await replace(path, 'old')
    await replace(path, 'new', 0o600)
    expect([contents(), modeOf(path)]).toEqual([['new'], OWNER_ONLY])
  })

  it.each(['old', undefined])(
    'writes the target of a link, which has the content %j',
    async (before) => {
      const link = join(folder, 'link')
      if (before !== undefined) writeFileSync(file, before)
      symlinkSync('file', link)
      await replace(link, 'new')
      expect([lstatSync(link).isSymbolicLink(), readFileSync(file, 'utf8')]).toEqual([true, 'new'])
    },
  )

  it('refuses a link to a folder', async () => {
    symlinkSync('.', file)
    await expect(async () => replace(file, 'new')).rejects.toThrow('which is no file')
  })

  it.runIf(IS_ROOT)(
    `follows no link of another user to a file of root${NEEDS_ROOT}`,
    { tags: 'system' },
    async () => {
      const link = join(folder, 'link')
      writeFileSync(file, 'old')
      symlinkSync('file', link)
      lchownSync(link, NOBODY, NOBODY)
      await expect(async () => replace(link, 'new')).rejects.toMatchObject({
        code: 'COMMON_UNSAFE_LINK',
      })
      chownSync(file, NOBODY, NOBODY)
      await replace(link, 'own')
      expect([readFileSync(file, 'utf8'), statSync(file).uid]).toEqual(['own', NOBODY])
    },
  )

  it('leaves no draft after a failure', async () => {
    mkdirSync(file)
    await expect(async () => replace(file, 'new')).rejects.toThrow('rename')
    expect(readdirSync(folder)).toEqual(['file'])
  })

  it('removes a file, and accepts a missing one', async () => {
    await replace(file, 'old')
    for (const path of [file, file, join(folder, 'no', 'file')]) await remove(path)
    expect(contents()).toEqual([])
  })
})

it('keeps the content of another writer when its own breaks off', async () => {
  async function* pieces() {
    yield 'half'
    await replaceFileAsync(file, 'other')
    throw new Error('broken')
  }
  await expect(replaceFileAsync(file, pieces())).rejects.toThrow('broken')
  expect(contents()).toEqual(['other'])
})

it('creates a file only once', () => {
  expect([createFile(file, 'first'), createFile(file, 'second')]).toEqual([true, false])
  expect(contents()).toEqual(['first'])
})

it('removes the draft of an unfinished write, and no other file', async () => {
  replaceFile(`${file}.2`, 'other')
  async function* interrupted(): AsyncIterable<string> {
    yield 'half'
    expect(contents().toSorted()).toEqual(['half', 'other'])
    removeDrafts(file)
    expect(contents()).toEqual(['other'])
  }
  await expect(replaceFileAsync(file, interrupted())).rejects.toMatchObject({ code: 'ENOENT' })
})

describe('editFile', () => {
  beforeEach(() => replaceFile(file, 'a=1', 0o600))

  it('tells whether the content has changed, and keeps the mode', () => {
    expect([editFile(file, () => 'a=2'), editFile(file, () => 'a=2')]).toEqual([true, false])
    expect([contents(), modeOf(file)]).toEqual([['a=2'], OWNER_ONLY])
  })

  it('edits the target of a link', () => {
    const link = join(folder, 'link')
    symlinkSync('file', link)
    editFile(link, () => 'a=2')
    expect([lstatSync(link).isSymbolicLink(), readFileSync(file, 'utf8')]).toEqual([true, 'a=2'])
  })

  it('keeps the rights of the group for a user with a strict umask', () => {
    chmodSync(file, 0o640)
    const before = modeOf(file)
    if (IS_ROOT) {
      for (const path of [folder, file]) chownSync(path, NOBODY, 0)
      process.seteuid?.(NOBODY)
    }
    const umask = process.umask(0o077)
    onTestFinished(() => {
      process.umask(umask)
      if (IS_ROOT) process.seteuid?.(0)
    })
    editFile(file, () => 'a=2')
    expect(modeOf(file)).toBe(before)
  })

  it.each(['', 'a=3'])('keeps the text %j that an editor has saved meanwhile', (saved) => {
    const edit = (): string => {
      writeFileSync(file, saved)
      return 'a=2'
    }
    expect(() => editFile(file, edit)).toThrow(/another program has saved .* try again/)
    expect(contents()).toEqual([saved])
  })
})
