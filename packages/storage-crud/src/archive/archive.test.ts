import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { whenLoaded } from '@bcos-ts/common/internal'
import { describe, expect, it } from 'vitest'
import { damageIn } from '../damage/damage-notes.ts'
import { archiveFileName } from './archive-names.ts'
import { BlockArchive } from './block-archive.ts'
import type { ArchiveBucket } from './bucket-archive.ts'
import { checkArchive, writeArchive } from './index.ts'

const blockOf = (number: number): Uint8Array => new Uint8Array(3000 + number).fill(number % 251)

function written(): { readonly folder: string; readonly path: string } {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-archive-'))
  const path = join(folder, archiveFileName(1, 1, 500))
  writeArchive({ path, groupId: 1, first: 1, last: 500, blockOf })
  return { folder, path }
}

describe('a file of old blocks', () => {
  it('returns each block, in any order', () => {
    const { folder, path } = written()
    checkArchive(path)
    const archive = new BlockArchive({ folder, groupId: 1 })
    for (const number of [1, 500, 87, 88, 250])
      expect(archive.block(number)).toEqual(blockOf(number))
    archive.close()
  })

  it('notices each changed byte of a block, and missing blocks', () => {
    const { folder, path } = written()
    const bytes = readFileSync(path)
    bytes[200] = (bytes[200] ?? 0) ^ 1
    writeFileSync(path, bytes)
    expect(() => checkArchive(path)).toThrow(/checksum/)
    const archive = new BlockArchive({ folder, groupId: 1 })
    expect(() => archive.block(1)).toThrow(/archive cannot be read/)
    expect(() => archive.block(501)).toThrow(/with block 501 is missing/)
    expect(() => new BlockArchive({ folder: undefined, groupId: 1 }).block(1)).toThrow(
      /names no folder/,
    )
  })
})

/** A folder that answers like an object storage. */
function bucketOf(folder: string): ArchiveBucket & { reads: number; isAway: boolean } {
  const bucket = {
    place: 'http://bucket',
    reads: 0,
    isAway: false,
    names: async () => readdirSync(folder),
    read: async (name: string, start: number, length: number) => {
      if (bucket.isAway) throw new Error('no answer')
      bucket.reads += 1
      const bytes = new Uint8Array(readFileSync(join(folder, name)))
      return { bytes: bytes.slice(start, start + length), size: bytes.length }
    },
  }
  return bucket
}

describe('old blocks in an object storage', () => {
  it('are loaded when they are read, and stay in memory for neighbours', async () => {
    const bucket = bucketOf(written().folder)
    const archive = new BlockArchive({ folder: undefined, groupId: 1, bucket })
    expect(() => archive.block(7)).toThrow(
      expect.objectContaining({ code: 'STORAGE_ARCHIVE_LOADING' }),
    )
    for (const number of [1, 500, 87, 88, 250]) {
      expect(await whenLoaded(() => archive.block(number))).toEqual(blockOf(number))
    }
    const { reads } = bucket
    expect(archive.block(251)).toEqual(blockOf(251))
    expect(bucket.reads).toBe(reads)
  })

  it('are noted as damage when a file is missing, and not when the storage is away', async () => {
    const { folder } = written()
    const bucket = bucketOf(folder)
    const archive = new BlockArchive({ folder: undefined, groupId: 1, bucket, dataFolder: folder })
    bucket.isAway = true
    await expect(whenLoaded(() => archive.block(1))).rejects.toThrow('no answer')
    expect(damageIn(folder)).toEqual([])
    bucket.isAway = false
    await expect(whenLoaded(() => archive.block(501))).rejects.toThrow('is missing')
    expect(damageIn(folder)).toMatchObject([{ subject: 'archive', block: 501 }])
  })

  it('give the reason when they cannot be loaded, and are tried again', async () => {
    const { folder } = written()
    const bucket = bucketOf(folder)
    const archive = new BlockArchive({ folder: undefined, groupId: 1, bucket })
    await expect(whenLoaded(() => archive.block(501))).rejects.toThrow(/block 501 is missing/)
    bucket.isAway = true
    await expect(whenLoaded(() => archive.block(1))).rejects.toThrow(/http:\/\/bucket.*no answer/)
    bucket.isAway = false
    expect(await whenLoaded(() => archive.block(1))).toEqual(blockOf(1))
  })
})
