import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '../package-folders.mjs'

/** A folder that keeps the output of the Solidity compilers between runs, until the code that loads them changes. */
export function findCompilerCache(root: string): string {
  const hash = createHash('sha256').update(readFileSync(join(root, 'pnpm-lock.yaml')))
  const sources = join(folderOf('solidity'), 'src')
  const names = readdirSync(sources, { recursive: true, encoding: 'utf8' })
  for (const name of names.filter((one) => one.endsWith('.ts')).toSorted())
    hash.update(readFileSync(join(sources, name)))
  // National compilers hash with it.
  hash.update(readFileSync(join(folderOf('crypto'), 'src', 'sm3.ts')))
  return join(root, 'node_modules', '.cache', 'solc', hash.digest('hex').slice(0, 16))
}
