import { createRequire } from 'node:module'
import { messageOf } from '@bcos-ts/common/internal'
import type * as Library from 'classic-level'
import { StorageOpenError } from '../errors.ts'

let library: Promise<typeof Library> | undefined

/** Loads `classic-level`. Throws `STORAGE_OPEN_FAILED`, which names `path`. */
export async function loadLevelLibrary(path: string): Promise<typeof Library> {
  library ??= import('classic-level').catch((error: unknown) => {
    // Falls back to an installed package beside the bundle, because the copy inside a bundle lacks its native code. In CommonJS,
    // `import.meta` is empty.
    try {
      const installed: typeof Library = createRequire(import.meta.url ?? __filename)(
        'classic-level',
      )
      return installed
    } catch {
      throw error
    }
  })
  try {
    return await library
  } catch (error) {
    const [reason] = messageOf(error).split('\n')
    const remedy = 'run "npm install classic-level"; a bundle needs that package beside it'
    throw new StorageOpenError(path, `LevelDB has not loaded (${reason}); ${remedy}`, error)
  }
}
