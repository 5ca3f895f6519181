import { existsSync, rmSync } from 'node:fs'
import { isBcosError, startAll, stopAll } from '@bcos-ts/common'
import { moveFile } from '@bcos-ts/common/internal/files'
import type { ByteWrite, StoreCipher } from '@bcos-ts/protocol/ports'
import {
  checkedStore,
  createLevelByteStore,
  encryptedStore,
  ENCRYPTION_MARK,
} from '@bcos-ts/storage-crud/internal/bytes'

const BATCH_ENTRIES = 1000

/** Copies an index into an encrypted one, because the blocks alone would not give its history of rows again. */
export async function encryptIndex(path: string, cipher: StoreCipher): Promise<void> {
  const draft = `${path}.new`
  rmSync(draft, { recursive: true, force: true })
  if (!existsSync(path)) return
  const level = createLevelByteStore({ path })
  const [plain, sealed] = [
    checkedStore(level),
    encryptedStore(createLevelByteStore({ path: draft }), cipher, draft),
  ]
  let result: 'copied' | 'encrypted' | 'damaged' = 'copied'
  try {
    await startAll([plain, sealed])
    if (level.get(ENCRYPTION_MARK) !== undefined) result = 'encrypted'
    const batch: ByteWrite[] = []
    for await (const [key, value] of result === 'copied' ? plain.range() : []) {
      if (batch.push({ key, value }) >= BATCH_ENTRIES) await sealed.write(batch.splice(0))
    }
    await sealed.write(batch)
  } catch (error) {
    if (!isBcosError(error, 'STORAGE_CORRUPT') && !isBcosError(error, 'STORAGE_DAMAGED'))
      throw error
    // The node builds a new one.
    result = 'damaged'
  } finally {
    await stopAll([plain, sealed])
  }
  if (result !== 'encrypted') rmSync(path, { recursive: true })
  if (result === 'copied') moveFile(draft, path)
  else rmSync(draft, { recursive: true, force: true })
}
