import { gzipSync } from 'node:zlib'
import { utf8 } from '@bcos-ts/common'
import type { PlannedFile } from './planned-file.ts'

/** `.tar.gz` of files and their folders. `timeMs` is the modification time of all entries. */
export async function tarGzip(files: readonly PlannedFile[], timeMs: number): Promise<Uint8Array> {
  const { packTar } = await import('modern-tar')
  const mtime = new Date(timeMs)
  const folders = new Set(files.flatMap(({ path }) => foldersOf(path)))
  const archive = await packTar([
    // With a final slash, a long path would get an empty name field, which some programs take for the end of the archive.
    ...Array.from(folders, (path) => ({
      header: { name: path, type: 'directory' as const, mode: 0o755, size: 0, mtime },
    })),
    ...files.map(({ path, content, mode }) => {
      const body = typeof content === 'string' ? utf8(content) : content
      return { header: { name: path, mode, size: body.length, mtime }, body }
    }),
  ])
  return new Uint8Array(gzipSync(archive))
}

/** The parent folders of a path: `a`, `a/b` for `a/b/c`. */
function foldersOf(path: string): readonly string[] {
  const names = path.split('/').slice(0, -1)
  return names.map((_, index) => names.slice(0, index + 1).join('/'))
}
