/**
 * Backs up a folder while another process writes to it: a LevelDB, or the state history (protocol/recovery §4).
 *
 * The files in these folders are only appended to or deleted. So if all files are opened at one moment and copied up to
 * the sizes of that moment, the copy equals what a crash would leave, which the owner can recover from. A later copy
 * needs to upload only the appended bytes.
 * @module
 */
import {
  closeSync,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs'
import { mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { syncFolder } from '@bcos-ts/common/internal/files'
import { ProbeFailedError, systemCodeOf } from '@bcos-ts/shell/internal'
import type { HasParts } from './back-up-files.ts'
import { bytesOf, type FolderCopy, type Part } from './backup-index.ts'
import { DamagedBackupError } from './errors.ts'
import type { Repository } from './repository.ts'

/** The names of the files to copy. `LOCK` is excluded: a process that opens and closes that file loses its lock on it. */
const COPIED = /^(?:CURRENT|MANIFEST-\d+|\d+\.(?:ldb|sst|log|undo))$/
const PART_BYTES = 4_194_304
/** Each copy of a growing file adds a small part. After this many extra parts, the whole file is uploaded again. */
const SMALL_PARTS_MAX = 50
const NUMBERS_OF_PAGE = 256
const OPEN_FILES_MAX = 200
const ROUNDS_MAX = 1000

type Pages = FolderCopy['pages']

/** The repository that receives a folder's copy, and a test for the parts that it already has. */
export interface CopyTarget {
  readonly repository: Repository
  readonly has: HasParts
}

interface CopiedFile {
  /** The file's name, size and modification time, separated by spaces. A different stamp means different content. */
  readonly stamp: string
  readonly parts: readonly Part[]
}

interface OpenFile {
  readonly name: string
  readonly descriptor: number
  readonly stats: Stats
}

const stampOf = (name: string, { size, mtimeMs }: Stats): string =>
  `${name} ${size} ${Math.round(mtimeMs)}`

/** Lists the files of a folder's copy by name. `pages` are the pieces of its file list; damaged ones are skipped. */
export async function filesOfCopy(
  repository: Repository,
  pages: Pages,
): Promise<Map<string, CopiedFile>> {
  const files = new Map<string, CopiedFile>()
  for (const page of Object.values(pages))
    for (const [stamp, parts] of Object.entries((await repository.readPage(page)) ?? {})) {
      const [name = ''] = stamp.split(' ')
      if (COPIED.test(name) && parts !== null) files.set(name, { stamp, parts })
    }
  return files
}

/**
 * Uploads a consistent copy of the folder `path`, and reuses the unchanged parts of the previous copy `before`.
 * Resolves with the pages of the new file list, or with `undefined` if the folder is missing or empty.
 */
export async function copyFolder(
  target: CopyTarget,
  path: string,
  before: Pages = {},
): Promise<Pages | undefined> {
  const files = await filesOfCopy(target.repository, before)
  const isCopied = (name: string): boolean => {
    const [file, stats] = [files.get(name), unlessGone(() => statSync(join(path, name)))]
    return stats !== undefined && file?.stamp === stampOf(name, stats) && target.has(file.parts)
  }
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const version = versionOf(path)
    const names = (unlessGone(() => readdirSync(path)) ?? []).filter((name) => COPIED.test(name))
    if (names.length === 0) return undefined
    const changed = names.filter((name) => !isCopied(name))
    const opened: OpenFile[] = []
    try {
      for (const name of changed.slice(0, OPEN_FILES_MAX)) opened.push(...openFile(path, name))
      const isOneMoment = opened.length === changed.length && version === versionOf(path)
      for (const file of opened)
        files.set(file.name, await copyFile(target, file, files.get(file.name)?.parts ?? []))
      if (isOneMoment) return await writePages(target, { names, files, before })
    } finally {
      for (const { descriptor } of opened) closeSync(descriptor)
    }
  }
  throw new ProbeFailedError(`${path} changes faster than the destination takes its files`)
}

function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (systemCodeOf(error) !== 'ENOENT') throw error
    return undefined
  }
}

/**
 * The stamp of a LevelDB's current manifest. LevelDB updates the manifest before it deletes a live file, so an
 * unchanged stamp shows that no such file was deleted in between.
 */
function versionOf(path: string): string | undefined {
  return unlessGone(() => {
    const [manifest = ''] = /MANIFEST-\d+/.exec(readFileSync(join(path, 'CURRENT'), 'utf8')) ?? []
    return stampOf(manifest, statSync(join(path, manifest)))
  })
}

function openFile(path: string, name: string): readonly OpenFile[] {
  const descriptor = unlessGone(() => openSync(join(path, name), 'r'))
  return descriptor === undefined ? [] : [{ name, descriptor, stats: fstatSync(descriptor) }]
}

async function copyFile(
  { repository, has }: CopyTarget,
  { name, descriptor, stats }: OpenFile,
  earlier: readonly Part[],
): Promise<CopiedFile> {
  const parts: Part[] = []
  const known = earlier.length < SMALL_PARTS_MAX + stats.size / PART_BYTES ? earlier : []
  for (let at = 0; at < stats.size;) {
    const old = known[parts.length]
    const length = Math.min(old?.content?.length ?? PART_BYTES, stats.size - at)
    const room = new Uint8Array(length)
    // The read may be short: a starting node can truncate the record of a block that it had not committed.
    const bytes = room.subarray(0, readSync(descriptor, room, 0, length, at))
    const content = { length, digest: repository.digestOf(bytes) }
    const isSame = old?.content?.digest === content.digest && has([old])
    parts.push(isSame ? old : { ...(await repository.writePart('data', bytes)), content })
    at += length
    await setImmediate()
  }
  return { stamp: stampOf(name, stats), parts }
}

interface Listing {
  readonly names: readonly string[]
  readonly files: ReadonlyMap<string, CopiedFile>
  readonly before: Pages
}

/**
 * Uploads the file list of a copy, split into pages by file number. Files are numbered in order of creation, so the
 * pages of old files rarely change and are reused.
 */
async function writePages(
  { repository, has }: CopyTarget,
  { names, files, before }: Listing,
): Promise<Pages> {
  const contents: Record<string, Record<string, readonly Part[]>> = {}
  for (const { stamp, parts } of names.toSorted().flatMap((name) => files.get(name) ?? [])) {
    const number = Math.floor(Number.parseInt(stamp, 10) / NUMBERS_OF_PAGE)
    const content = (contents[Number.isNaN(number) ? 'head' : number] ??= {})
    content[stamp] = parts
  }
  const pages: Record<string, Part> = {}
  for (const [key, content] of Object.entries(contents)) {
    const old = before[key]
    const isSame =
      old !== undefined &&
      has([old]) &&
      JSON.stringify(await repository.readPage(old)) === JSON.stringify(content)
    pages[key] = isSame ? old : await repository.writePage(content)
  }
  return pages
}

/** Restores a folder's copy to `path`, and replaces whatever is there. Throws `RECOVERY_DAMAGED`. */
export async function unpackCopy(
  repository: Repository,
  { pages }: FolderCopy,
  path: string,
  onBytes: (done: number, total: number) => void,
): Promise<void> {
  for (const page of Object.values(pages))
    if ((await repository.readPage(page)) === undefined)
      throw new DamagedBackupError(repository.destination.place, `${page.name} cannot be read`)
  const files = await filesOfCopy(repository, pages)
  const total = bytesOf([...files.values()].flatMap(({ parts }) => parts))
  let done = 0
  rmSync(path, { recursive: true, force: true })
  await mkdir(path, { recursive: true, mode: 0o700 })
  for (const [name, { parts }] of files) {
    const file = await open(join(path, name), 'ax', 0o600)
    try {
      for (const part of parts) await file.appendFile(await repository.readPart(part))
      await file.sync()
    } finally {
      await file.close()
    }
    onBytes((done += bytesOf(parts)), total)
  }
  syncFolder(path)
}
