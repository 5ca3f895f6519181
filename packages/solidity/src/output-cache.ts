import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'

interface CachedRun {
  readonly folder: string
  readonly version: string
  readonly input: string
}

/** The earlier output of this compiler for this input, or a new one. Several processes can share the folder. */
export function cachedOutput({ folder, version, input }: CachedRun, compile: () => string): string {
  const hash = createHash('sha256').update(input).digest('hex')
  const file = join(folder, `${version}-${hash}.json`)
  if (existsSync(file)) return readFileSync(file, 'utf8')
  const output = compile()
  try {
    makeFolder(folder, 0o700)
    replaceFile(file, output)
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
  return output
}
