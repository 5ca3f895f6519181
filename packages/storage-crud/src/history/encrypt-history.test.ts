import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { expect, it, onTestFinished } from 'vitest'
import { encryptHistory } from './encrypt-history.ts'
import { framed, HEAD_BYTES, HistoryFiles, pathOf } from './history-files.ts'

it('leaves no record readable, keeps the intact ones, and changes nothing the second time', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-history-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const record = Uint8Array.of(...new Uint8Array(HEAD_BYTES), 9, ...utf8('influenza'))
  const frames = [5, 6, 7].map((block) => framed(record.slice(), block, { path }))
  frames[1]![HEAD_BYTES]! ^= 1
  const file = pathOf({ path }, 0)
  writeFileSync(file, concatBytes(...frames))
  const cipher = createEntryCipher(standardSuite, utf8('key'))

  await encryptHistory(path, cipher)
  const stored = readFileSync(file, 'latin1')
  await encryptHistory(path, cipher)

  const files = new HistoryFiles({ path, cipher })
  expect([5, 6, 7].map((block) => files.read(block)?.mark)).toEqual([
    'influenza',
    undefined,
    'influenza',
  ])
  expect(stored).not.toContain('influenza')
  expect(readFileSync(file, 'latin1')).toBe(stored)
  expect(readdirSync(path)).toEqual(['0.undo'])
})
