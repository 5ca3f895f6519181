// @module-tag system
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToText } from '@bcos-ts/common'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readLevelFolder } from './read-folder.ts'

/** What RocksDB itself reads in both folders (vectors/README.md). */
const DIGEST = '635e66f626250a33bf5dd9b975ef54d3dc6ec7d4d41b97e5b7e91c5fc55ae6e3'
let root: string

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'bcos-ts-rocks-'))
  const file = join(import.meta.dirname, '../../vectors/rocksdb-formats.tar.gz')
  execFileSync('tar', ['xzf', file, '-C', root])
})

afterEach(() => rmSync(root, { recursive: true }))

it('reads tables whose checksum is XXH3', () => {
  const keys = Array.from(readLevelFolder(join(root, 'xxh3'))!.entries(), ({ key }) => key)
  expect(keys.filter((key) => key.startsWith('_sys_hash_2_block_'))).toHaveLength(7)
})

describe.each(['format-2', 'format-4'])('a RocksDB with tables of %s', (name) => {
  const open = () => readLevelFolder(join(root, name))!
  const all = () => [...open().entries()]
  const fileOf = (pattern: RegExp): string =>
    join(
      root,
      name,
      readdirSync(join(root, name)).find((one) => pattern.test(one))!,
    )
  const change = (pattern: RegExp, edit: (bytes: Uint8Array) => Uint8Array): void =>
    writeFileSync(fileOf(pattern), edit(new Uint8Array(readFileSync(fileOf(pattern)))))

  it('has the newest value of each key that is not deleted, from several levels and the log', () => {
    const hash = createHash('sha256')
    for (const { key, value } of all()) hash.update(key).update(value)
    expect(hash.digest('hex')).toBe(DIGEST)
  })

  it('finds each key, and continues at any', () => {
    const [reader, entries] = [open(), all()]
    const values = new Map(entries.map(({ key, value }) => [key, bytesToText(value)]))
    for (let i = 0; i < 1000; i += 7) {
      const key = `key_${String(i).padStart(4, '0')}`
      const [value, [next]] = [reader.get(key), reader.entries(key)]
      expect(value && bytesToText(value)).toBe(values.get(key))
      expect(next?.key).toBe(entries.find((one) => one.key >= key)?.key)
    }
    expect(reader.bytesBefore('key_0500') / reader.bytes).toBeCloseTo(0.4, 0)
  })

  it('leaves out a batch that a crash has cut', () => {
    const before = all()
    change(/\.log$/, (bytes) => bytes.subarray(0, -3))
    expect(all()).toEqual(before.filter(({ key }) => key !== 'key_last'))
  })

  it.each<[string, RegExp, (bytes: Uint8Array) => Uint8Array]>([
    ['is damaged after byte 0', /\.log$/, (bytes) => bytes.with(100, bytes[100]! ^ 1)],
    ['checksum of the block at byte 0', /\.sst$/, (bytes) => bytes.with(9, bytes[9]! ^ 1)],
    ['unknown table format 6', /\.sst$/, (bytes) => bytes.with(bytes.length - 12, 6)],
    ['unknown type of checksum 3', /\.sst$/, (bytes) => bytes.with(bytes.length - 53, 3)],
    ['does not end as a table does', /\.sst$/, (bytes) => bytes.with(bytes.length - 1, 0)],
    ['does not have its', /\.sst$/, (bytes) => bytes.subarray(1)],
    ['MANIFEST-', /^MANIFEST/, (bytes) => bytes.with(12, 0)],
  ])('is refused with "%s"', (reason, pattern, edit) => {
    change(pattern, edit)
    expect(all).toThrow(reason)
  })

  it.each([/\.log$/, /\.sst$/, /^CURRENT$/])('is refused without its file %s', (pattern) => {
    rmSync(fileOf(pattern))
    expect(all).toThrow('is missing')
  })
})
