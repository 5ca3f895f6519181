import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import {
  createLevelReader,
  createLevelStorage,
  type LevelStorage,
} from '@bcos-ts/storage-crud/internal/level'
import { describeTableStorage } from '@bcos-ts/testing/compliance'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

const { standard: standardSuite, guomi: guomiSuite } = await createNodeSuites()

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-encryption-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const cipherOf = (key = 'data key', suite = standardSuite) => createEntryCipher(suite, utf8(key))

describe.each([standardSuite, guomiSuite])('encrypted for a $name chain', (suite) => {
  let path = ''
  let copies = 0
  const open = (): LevelStorage => createLevelStorage({ path, cipher: cipherOf('key', suite) })
  describeTableStorage(`LevelDB, ${suite.name}`, {
    create: async () => {
      path = mkdtempSync(join(tmpdir(), 'bcos-ts-encrypted-'))
      return open()
    },
    reopen: async () => open(),
    crash: async () => {
      const left = path
      path = `${left}-${++copies}`
      cpSync(left, path, { recursive: true })
      rmSync(join(path, 'LOCK'))
      rmSync(left, { recursive: true })
      return open()
    },
    dispose: async () => rmSync(path, { recursive: true }),
  })
})

const row: StoredRow = {
  id: 1,
  blockNumber: 0,
  isRemoved: false,
  fields: new Map([['owner', 'Wang Xiaoming']]),
}

async function write(storage: LevelStorage): Promise<void> {
  await storage.start()
  const rows = Array.from({ length: 200 }, (_, index) => ({ ...row, id: index + 1 }))
  await storage.commit({
    blockNumber: 0,
    writes: [{ table: 'u_houses', key: 'Main Street 5', rows }],
  })
  await storage.stop()
}

function isInFiles(text: string): boolean {
  return readdirSync(folder).some((name) => readFileSync(join(folder, name)).includes(text))
}

describe('the files of an encrypted database', () => {
  it('contain no name, key, field or value', async () => {
    await write(createLevelStorage({ path: folder, cipher: cipherOf() }))
    const secrets = ['houses', 'Main Street', 'owner', 'Xiaoming']
    expect(secrets.filter(isInFiles)).toEqual([])
  })

  it('contain them without encryption', async () => {
    await write(createLevelStorage({ path: folder }))
    expect(isInFiles('Xiaoming')).toBe(true)
  })

  it('are read by another thread with the same key', async () => {
    const cipher = cipherOf()
    const storage = createLevelStorage({ path: folder, cipher, isShared: true })
    await write(storage)
    await storage.start()
    const reader = createLevelReader({ path: folder, cipher })
    await reader.start()
    const view = reader.at(0)
    expect(view?.select('u_houses', 'Main Street 5')).toHaveLength(200)
    await view?.close()
    await reader.stop()
    await storage.stop()
  })
})

describe('a database is not opened', () => {
  it.each([
    ['with another data key', 'data key', 'another key', 'STORAGE_WRONG_KEY'],
    ['without its data key', 'data key', undefined, 'STORAGE_ENCRYPTED'],
    ['with a data key, if it is not encrypted', undefined, 'data key', 'STORAGE_NOT_ENCRYPTED'],
  ])('%s', async (_, before, after, code) => {
    const open = (key: string | undefined): LevelStorage =>
      createLevelStorage({ path: folder, ...(key !== undefined && { cipher: cipherOf(key) }) })
    await write(open(before))
    await expect(open(after).start()).rejects.toThrow(expect.objectContaining({ code }))
    const again = open(before)
    await again.start()
    expect(again.committedBlock()).toBe(0)
    await again.stop()
  })
})
