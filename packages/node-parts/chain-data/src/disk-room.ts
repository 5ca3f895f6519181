/**
 * Checks whether a disk accepts writes.
 * @module
 */
import { open, rm } from 'node:fs/promises'
import { join } from 'node:path'

/** Space that a database needs to open: a log, a table from the last log, a manifest. */
const PROBE_BYTES = 1_048_576
const PROBE = '.room'

/**
 * Why a folder does not accept another megabyte; `undefined` when it does. Writes a test file, because the system's
 * number of free bytes ignores quotas and reserved blocks.
 */
export async function whyNoRoom(folder: string): Promise<Error | undefined> {
  const path = join(folder, PROBE)
  try {
    const file = await open(path, 'w')
    try {
      await file.writeFile(new Uint8Array(PROBE_BYTES).fill(1))
      await file.datasync()
    } finally {
      await file.close()
    }
    return undefined
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  } finally {
    await rm(path, { force: true }).catch(() => {})
  }
}
