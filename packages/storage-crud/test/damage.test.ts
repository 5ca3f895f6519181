// @module-tag system
/** Files of a real database, damaged in every way that a disk, a copy or a person can. */
import { randomBytes } from 'node:crypto'
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const BLOCKS = 12
let folder: string
let whole: string

/** Block n writes a key of its own, and one that all blocks write. */
function writesOf(block: number): readonly RowsOfKey[] {
  const row = (value: string) => ({
    id: block + 1,
    blockNumber: block,
    isRemoved: false,
    fields: new Map([['value', value]]),
  })
  const text = Array.from({ length: 1500 }, (_, i) => ((i * i * (block + 7)) % 997).toString(36))
  return [
    { table: 't', key: `block ${block}`, rows: [row(text.join(''))] },
    { table: 't', key: 'last', rows: [row(String(block))] },
  ]
}

/** Half of the blocks in a table file, and half of them in a log of several parts. */
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-damage-'))
  whole = join(folder, 'whole')
  for (const [from, to] of [
    [0, BLOCKS / 2],
    [BLOCKS / 2, BLOCKS],
  ] as const) {
    const storage = createLevelStorage({ path: whole })
    await storage.start()
    for (let block = from; block < to; block++) {
      await storage.commit({ blockNumber: block, writes: writesOf(block) })
    }
    await storage.stop()
  }
})

afterAll(() => rmSync(folder, { recursive: true }))

/**
 * What a node would see: the height at which the database opens, with everything up to there and nothing else, or the
 * code of its error.
 */
async function openDamaged(damage: (path: string) => void): Promise<number | string> {
  const path = join(folder, 'damaged')
  cpSync(whole, path, { recursive: true })
  const storage = createLevelStorage({ path })
  try {
    damage(path)
    await storage.start()
    const height = storage.committedBlock() ?? -1
    for (let block = 0; block < BLOCKS; block++) {
      const [own] = writesOf(block)
      expect(storage.select('t', `block ${block}`)).toEqual(block <= height ? own?.rows : [])
    }
    expect(storage.select('t', 'last')).toEqual(height < 0 ? [] : writesOf(height)[1]?.rows)
    // Whoever opens it is told what was lost.
    expect(storage.knownBlock()).toBe(BLOCKS - 1)
    return height
  } catch (error) {
    if (!isBcosError(error)) throw error
    return error.code
  } finally {
    await storage.stop()
    rmSync(path, { recursive: true })
  }
}

const fileOf = (pattern: RegExp): string => {
  const name = readdirSync(whole).find((one) => pattern.test(one))
  if (name === undefined) throw new Error(`no file ${String(pattern)}`)
  return name
}

function flip(file: string, at: number): void {
  const bytes = readFileSync(file)
  bytes[at] = (bytes[at] ?? 0) ^ 0x10
  writeFileSync(file, bytes)
}

/** Places all over a file. */
function placesIn(name: string, count: number): readonly number[] {
  const { length } = readFileSync(join(whole, name))
  return Array.from({ length: count }, (_, i) => Math.floor((i * (length - 1)) / (count - 1)))
}

describe('one flipped bit', () => {
  it('in the log costs the newest blocks at most, and never one in the middle', async () => {
    const log = fileOf(/\.log$/)
    const heights = new Set<number | string>()
    for (const at of placesIn(log, 40)) {
      heights.add(await openDamaged((path) => flip(join(path, log), at)))
    }
    expect([...heights].every((height) => Number(height) >= BLOCKS / 2 - 1)).toBe(true)
    expect(heights.size).toBe(BLOCKS / 2)
  })

  it.each([
    ['a table', /\.ldb$/],
    ['the manifest', /^MANIFEST/],
    ['CURRENT', /^CURRENT$/],
  ])('in %s is found before it is opened', async (_, pattern) => {
    const name = fileOf(pattern)
    for (const at of placesIn(name, 16)) {
      const found = await openDamaged((path) => flip(join(path, name), at))
      expect([found, at]).toEqual(['STORAGE_DAMAGED', at])
    }
  })
})

describe('a file that', () => {
  it.each([/\.log$/, /\.ldb$/, /^MANIFEST/, /^CURRENT$/])(
    'is missing, %s, is named, and nothing is deleted',
    async (pattern) => {
      const name = fileOf(pattern)
      const left = readdirSync(whole).filter((one) => one !== name)
      const found = await openDamaged((path) => {
        rmSync(join(path, name))
        expect(readdirSync(path)).toEqual(left)
      })
      expect(found).toBe('STORAGE_DAMAGED')
    },
  )

  it.each([/\.ldb$/, /^MANIFEST/, /^CURRENT$/])('is cut off, %s, is named', async (pattern) => {
    const name = fileOf(pattern)
    for (const length of placesIn(name, 6).slice(0, -1)) {
      const found = await openDamaged((path) => truncateSync(join(path, name), length))
      expect([found, length]).toEqual(['STORAGE_DAMAGED', length])
    }
  })

  it('is cut off, the log, costs the newest blocks', async () => {
    const log = fileOf(/\.log$/)
    for (const length of placesIn(log, 6).slice(0, -1)) {
      const found = await openDamaged((path) => truncateSync(join(path, log), length))
      expect(Number(found)).toBeGreaterThanOrEqual(BLOCKS / 2 - 1)
      expect(Number(found)).toBeLessThan(BLOCKS - 1)
    }
  })
})

it('does not give back a value that was changed in the database', async () => {
  const found = await openDamaged(() => {})
  expect(found).toBe(BLOCKS - 1)
  const path = join(folder, 'value')
  cpSync(whole, path, { recursive: true })
  const level = new ClassicLevel<Uint8Array, Uint8Array>(path, {
    keyEncoding: 'view',
    valueEncoding: 'view',
  })
  for await (const [key, value] of level.iterator()) {
    if (!String.fromCharCode(...key).includes('block 3')) continue
    const changed = Uint8Array.from(value)
    changed[changed.length >> 1] = 0xff
    await level.put(key, changed)
  }
  await level.close()
  const storage = createLevelStorage({ path })
  await storage.start()
  expect(() => storage.select('t', 'block 3')).toThrow(
    expect.objectContaining({
      code: 'STORAGE_CORRUPT',
      details: expect.objectContaining({ table: 't' }),
    }),
  )
  expect(storage.select('t', 'block 4')).toEqual(writesOf(4)[0]?.rows)
  await storage.stop()
})

it('is found in older tables while the database works, and nothing is answered any more', async () => {
  const path = join(folder, 'large')
  const storage = createLevelStorage({ path })
  await storage.start()
  for (let blockNumber = 0; blockNumber < 10; blockNumber++) {
    const writes = Array.from({ length: 80 }, (_, i) => {
      const value = randomBytes(100_000).toString('latin1')
      const row = { id: i, blockNumber, isRemoved: false, fields: new Map([['value', value]]) }
      return { table: 't', key: `${blockNumber} ${i}`, rows: [row] }
    })
    await storage.commit({ blockNumber, writes })
  }
  await storage.stop()
  // Otherwise the database might rewrite the damaged table before it is checked.
  const level = new ClassicLevel(path)
  await level.compactRange('', '\uffff')
  await level.close()
  const [oldest = ''] = readdirSync(path)
    .filter((name) => name.endsWith('.ldb'))
    .toSorted()
  flip(join(path, oldest), 70_000)
  await storage.start()
  await expect.poll(() => codeOf(() => storage.select('t', 'absent'))).toBe('STORAGE_DAMAGED')
  await storage.stop()
})

function codeOf(run: () => unknown): string | undefined {
  try {
    run()
    return undefined
  } catch (error) {
    if (!isBcosError(error)) throw error
    return error.code
  }
}
