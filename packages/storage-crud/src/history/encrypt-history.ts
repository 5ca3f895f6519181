/**
 * Encrypts the history of a stopped group, file by file. It can be repeated after an interruption.
 * @module
 */
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { makeFolder, moveFile, replaceFileAsync } from '@bcos-ts/common/internal/files'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { uint32At } from '../bytes/byte-cursor.ts'
import { crc32 } from '../bytes/crc.ts'
import { DamagedDatabaseError } from '../errors.ts'
import { framed, HEAD_BYTES, HistoryFiles, pathOf } from './history-files.ts'

/**
 * Encrypts the files of a history. A damaged record becomes a gap. Throws `STORAGE_DAMAGED` if a copy does not read back, and then the
 * plain file stays.
 */
export async function encryptHistory(path: string, cipher: StoreCipher): Promise<void> {
  if (!existsSync(path)) return
  const [place, draft] = [
    { path, cipher },
    { path: join(path, 'encrypting'), cipher },
  ]
  makeFolder(draft.path)
  for (const name of readdirSync(path).filter((one) => /^\d+\.undo$/.test(one))) {
    const file = Number.parseInt(name, 10)
    // An encrypted file is skipped: after its first encrypted record the node writes no plain one, and a file is replaced as a whole.
    if (await isEncrypted(path, file, cipher)) continue
    const intact: number[] = []
    async function* sealed(): AsyncGenerator<Uint8Array> {
      for await (const [block, frame] of framesOf(path, file)) {
        if (frame !== undefined) intact.push(block)
        const copy = framed(frame ?? new Uint8Array(HEAD_BYTES), block, place)
        // With a wrong checksum, readers take the record for missing, and still find the next one.
        if (frame === undefined) copy[HEAD_BYTES - 1]! ^= 1
        yield copy
      }
    }
    await replaceFileAsync(pathOf(draft, file), sealed())
    const copy = new HistoryFiles(draft)
    if (intact.some((block) => copy.read(block) === undefined))
      throw new DamagedDatabaseError(path, `the encrypted copy of ${name} does not read back`)
    moveFile(pathOf(draft, file), pathOf(place, file))
  }
  rmSync(draft.path, { recursive: true })
}

/** The records of a file with their heads; `undefined` for a damaged one. */
async function* framesOf(
  path: string,
  file: number,
): AsyncGenerator<readonly [block: number, frame: Uint8Array | undefined]> {
  const handle = await open(pathOf({ path }, file))
  try {
    for (const [block, { start, end }] of new HistoryFiles({ path }).spansOf(file)) {
      const frame = new Uint8Array(end - start)
      await handle.read(frame, 0, frame.length, start)
      yield [
        block,
        uint32At(frame, 8) === crc32(frame, HEAD_BYTES, frame.length) ? frame : undefined,
      ]
    }
  } finally {
    await handle.close()
  }
}

async function isEncrypted(path: string, file: number, cipher: StoreCipher): Promise<boolean> {
  for await (const [, frame] of framesOf(path, file)) {
    if (frame === undefined) continue
    try {
      cipher.open(frame.subarray(HEAD_BYTES))
      return true
    } catch (error) {
      if (!isBcosError(error)) throw error
      return false
    }
  }
  return false
}
