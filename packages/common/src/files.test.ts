import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { modeOf, OWNER_ONLY } from '../test/file-mode.ts'
import {
  createFile,
  editFile,
  removeDrafts,
  removeFile,
  removeFileAsync,
  replaceFile,
  replaceFileAsync,
} from './files.ts'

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

  it.each(['', 'a=3'])('keeps the text %j that an editor has saved meanwhile', (saved) => {
    const edit = (): string => {
      writeFileSync(file, saved)
      return 'a=2'
    }
    expect(() => editFile(file, edit)).toThrow(/another program has saved .* try again/)
    expect(contents()).toEqual([saved])
  })
})
