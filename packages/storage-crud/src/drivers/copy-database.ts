/**
 * Copies an embedded database from one library to the other. The entries stay as they are, with their checksums or
 * their encryption, so the copy needs no key.
 * @module
 */
import { constants, copyFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes, stopAll } from '@bcos-ts/common'
import { syncFile, syncFolder } from '@bcos-ts/common/internal/files'
import type { ByteReader, ByteWrite } from '@bcos-ts/protocol/ports'
import { BLOCK_FILE } from '../block-files/block-folder.ts'
import { checkedValue } from '../bytes/checked-store.ts'
import { crc32 } from '../bytes/crc.ts'
import { ENCRYPTION_MARK } from '../bytes/encrypted-store.ts'
import { StorageWriteError } from '../errors.ts'
import { isRocksFolder } from '../level-files/rocks-folder.ts'
import { createOwningStore, type EmbeddedLibrary } from './embedded-store.ts'

const BATCH_BYTES = 4_194_304

/** A stopped embedded database, and its copy. */
export interface DatabaseCopyInit {
  readonly from: string
  /** The folder of the copy, which must not exist yet. */
  readonly to: string
  readonly library: EmbeddedLibrary
  /** Called with the number of entries so far. */
  readonly progress?: ((step: 'copied' | 'compared', keys: number) => void) | undefined
}

/** Copies a database, reads the copy back and compares it. Returns the number of entries. Throws `STORAGE_WRITE_FAILED` and `STORAGE_CORRUPT`. */
export async function copyDatabase(init: DatabaseCopyInit): Promise<number> {
  const { from, to, library, progress } = init
  const source = createOwningStore(isRocksFolder(from) ? 'rocksdb' : 'leveldb', { path: from })
  const target = createOwningStore(library, { path: to })
  await source.start()
  try {
    await target.start()
    const isPlain = source.get(ENCRYPTION_MARK) === undefined
    const copied = await checkOf(source, async (batch, keys) => {
      // LevelDB hands out damaged values silently.
      if (isPlain) for (const { key, value } of batch) checkedValue(key, value!)
      await target.write(batch)
      progress?.('copied', keys)
    })
    await target.stop()
    await target.start()
    const read = await checkOf(target, (_, keys) => progress?.('compared', keys))
    if (read.check !== copied.check || read.keys !== copied.keys)
      throw new StorageWriteError(to, 'it returns other entries than it has got', undefined)
    copyFiles(from, to)
    return copied.keys
  } finally {
    await stopAll([source, target])
  }
}

async function checkOf(
  store: ByteReader,
  onBatch: (batch: readonly ByteWrite[], keys: number) => void | Promise<void>,
): Promise<{ readonly check: number; readonly keys: number }> {
  let check = 0
  let [batch, bytes, keys]: [ByteWrite[], number, number] = [[], 0, 0]
  for await (const [key, value] of store.range()) {
    check = crc32(value, 0, value.length, crc32(key, 0, key.length, (check ^ key.length) >>> 0))
    batch.push({ key, value })
    keys += 1
    bytes += key.length + value.length
    if (bytes < BATCH_BYTES) continue
    await onBatch(batch, keys)
    ;[batch, bytes] = [[], 0]
  }
  await onBatch(batch, keys)
  return { check, keys }
}

/** Copies the files with large blocks, and the file `HEAD` with the format and the height. */
function copyFiles(from: string, to: string): void {
  for (const name of readdirSync(from)) {
    if (name !== 'HEAD' && !BLOCK_FILE.test(name)) continue
    const [original, copy] = [join(from, name), join(to, name)]
    copyFileSync(original, copy, constants.COPYFILE_FICLONE)
    syncFile(copy)
    if (!equalBytes(readFileSync(original), readFileSync(copy)))
      throw new StorageWriteError(to, `the copy of ${name} differs`, undefined)
  }
  syncFolder(to)
}
