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

/** A folder also has the sources of libraries, so the chosen encoding holds only for the files that are not UTF-8. */
function sourceText(bytes: Uint8Array, encoding: string): string {
  try {
    return textOfFile(bytes, { decoder: new TextDecoder('utf-8', { fatal: true }) })
  } catch {
    return textOfFile(bytes, { decoder: new TextDecoder(encoding) })
  }
}

/** Texts by their paths within the chosen folder. Of `node_modules`, only the files that the others import. */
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
  // Compiling reports what is wrong with a source.
  if (own.length < all.length)
    for (const path of own) await collectSources(path, read).catch(() => {})
  return texts
}
