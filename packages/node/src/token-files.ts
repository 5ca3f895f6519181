import { mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isDenied, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { NodeFiles } from './node-files.ts'

const MODE = 0o600

/** Writes a token for the owner of the node, into the data folder if that of the node is read-only. Returns its file. */
export function writeToken(
  { folder, config }: Pick<NodeFiles, 'folder' | 'config'>,
  name: string,
  token: string,
): string {
  const data = resolve(folder, config.group.dataPath)
  const [usual, spare] = [join(folder, name), join(data, name)]
  try {
    // Removes a token that an earlier run has left in the data folder, because commands would prefer it.
    removeFile(spare)
    replaceFile(usual, `${token}\n`, MODE)
    return usual
  } catch (error) {
    if (!isDenied(error)) throw error
  }
  mkdirSync(data, { recursive: true })
  replaceFile(spare, `${token}\n`, MODE)
  return spare
}
