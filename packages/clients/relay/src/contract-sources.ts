import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'

/** The absolute path of the folder with this package's Solidity sources. */
export const CONTRACT_FOLDER: string = join(import.meta.dirname, '..', 'contracts')

/**
 * Reads this package's Solidity sources, by file name such as `Messenger.sol`. They compile with Solidity 0.4.25 to
 * 0.8.
 */
export async function contractSources(): Promise<ReadonlyMap<string, string>> {
  const names = await readdir(CONTRACT_FOLDER)
  const texts = await Promise.all(
    names.map((name) => readFile(join(CONTRACT_FOLDER, name), 'utf8')),
  )
  return new Map(names.map((name, index) => [name, texts[index] ?? '']))
}
