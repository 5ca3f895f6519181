/**
 * Solidity files that the user has chosen.
 * @module
 */
import { textOfFile } from '@bcos-ts/common'
import { collectSources } from '@bcos-ts/solidity/browser'

export type Upload = Pick<File, 'name' | 'webkitRelativePath' | 'arrayBuffer'>

const PACKAGES = /^(?:.*\/)?node_modules\//
/** Output of build tools, and what macOS adds to archives. */
const SKIPPED = /^(?:artifacts|cache|out|__MACOSX)\/|(?:^|\/)\./

/** Decodes an uploaded source. The chosen encoding applies only to files that are not UTF-8, because a folder also has the sources of libraries. */
function sourceText(bytes: Uint8Array, encoding: string): string {
  try {
    return textOfFile(bytes, { decoder: new TextDecoder('utf-8', { fatal: true }) })
  } catch {
    return textOfFile(bytes, { decoder: new TextDecoder(encoding) })
  }
}

/** Reads the uploaded sources, by their paths within the chosen folder. From `node_modules` it reads only the files that other sources import. */
export async function readUploads(
  uploads: readonly Upload[],
  encoding = 'utf-8',
): Promise<ReadonlyMap<string, string>> {
  const all = uploads
    .map((file) => [file.webkitRelativePath.replace(/^[^/]*\//, '') || file.name, file] as const)
    .filter(([path]) => /\.sol$/i.test(path) && !SKIPPED.test(path))
  const byUnit = new Map(all.map(([path, file]) => [path.replace(PACKAGES, ''), file]))
  const texts = new Map<string, string>()
  const read = async (path: string) => {
    const file = byUnit.get(path)
    if (file !== undefined && !texts.has(path)) {
      texts.set(path, sourceText(new Uint8Array(await file.arrayBuffer()), encoding))
    }
    return { path, text: texts.get(path) ?? '' }
  }
  const own = all.map(([path]) => path).filter((path) => !PACKAGES.test(path))
  for (const path of own) await read(path)
  // Errors in following the imports are ignored here: compiling reports what is wrong with a source.
  if (own.length < all.length)
    for (const path of own) await collectSources(path, read).catch(() => {})
  return texts
}
