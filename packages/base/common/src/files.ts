/**
 * Durable changes of files: what a function has done survives a power failure. Only for Node.js, and for the sibling packages.
 * The functions without `Async` block the thread until the disk has answered.
 * @module
 */
/// <reference types="node" preserve="true" />
import {
  chmodSync,
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  promises,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { equalBytes, toHex } from './bytes.ts'
import { BcosError } from './errors.ts'
import { systemRandom } from './random.ts'
import { recordOf } from './record.ts'
import { editTextFile } from './settings-file.ts'

export { describeDenial, isDenied } from './denied-permission.ts'
export { diskSpaceOf } from './disk-space.ts'

type Content = string | Uint8Array

/** Windows syncs only what is open for writing, so Node.js cannot sync a folder there. */
const IS_WINDOWS = process.platform === 'win32'
const FLAGS = IS_WINDOWS ? 'r+' : 'r'
const MODE_DEFAULT = 0o644
const STICKY = 0o1000
const SETGID = 0o2000
/** The errors of a folder that may be written but not read, and of file systems that sync no folders. */
const CANNOT_SYNC = ['EACCES', 'EINVAL', 'ENOTSUP']
/** The errors of file systems without hard links. There, a new file is written in its place. */
const CANNOT_LINK = ['EPERM', 'EACCES', 'ENOTSUP', 'ENOSYS', 'EISDIR']
/** A draft begins with this much of the name of its file, so that the longest name leaves room for the suffix. */
const DRAFT_NAME_MAX = 70
const DRAFT_END = /^\.[0-9a-f]{8}\.new$/

/** Makes the content of a file durable. */
export function syncFile(path: string): void {
  const descriptor = openSync(path, FLAGS)
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** {@link syncFile} without blocking. */
export async function syncFileAsync(path: string): Promise<void> {
  const file = await promises.open(path, FLAGS)
  try {
    await file.sync()
  } finally {
    await file.close()
  }
}

/** A new, renamed or removed name is durable only after its folder was synced. */
export function syncFolder(path: string): void {
  try {
    if (!IS_WINDOWS) syncFile(path)
  } catch (error) {
    throwUnless(CANNOT_SYNC, error)
  }
}

/** {@link syncFolder} without blocking. */
export async function syncFolderAsync(path: string): Promise<void> {
  if (!IS_WINDOWS) await syncFileAsync(path).catch((error) => throwUnless(CANNOT_SYNC, error))
}

/** Creates a folder and the missing ones above it. Returns the topmost new one. */
export function makeFolder(path: string, mode = 0o777): string | undefined {
  const folder = resolve(path)
  let topmost: string | undefined
  try {
    topmost = mkdirSync(folder, { recursive: true, mode })
  } catch (error) {
    // With `recursive`, Node.js reports a read-only disk as `ENOENT`. Single steps give the true cause.
    throwUnless(dirname(folder) === folder ? [] : ['ENOENT'], error)
    topmost = makeFolder(dirname(folder), mode) ?? folder
    mkdirSync(folder, mode)
  }
  for (const parent of parentsOfNew(path, topmost)) syncFolder(parent)
  return topmost
}

/**
 * Creates a folder for its owner only, or closes an existing one to the other users. Its group keeps its rights if
 * somebody has chosen that: with another group than the usual one, with the setgid bit, or by closing the folder to
 * the rest. Returns `false` if the folder stays open, because it is shared like `/tmp` or may not be changed.
 */
export function keepPrivate(path: string): boolean {
  try {
    if (!existsSync(path)) {
      makeFolder(dirname(resolve(path)))
      makeFolder(path, 0o700)
    }
    const { mode, uid, gid } = statSync(path)
    if (IS_WINDOWS || (mode & 0o007) === 0) return true
    if ((mode & STICKY) !== 0) return false
    const usual = uid === process.geteuid?.() ? process.getegid?.() : statSync(join(path, '..')).gid
    const hasChosenGroup = gid !== usual || (mode & SETGID) !== 0
    chmodSync(path, mode & (hasChosenGroup ? 0o7770 : 0o700))
    return true
  } catch (error) {
    // The first write into the folder reports a missing right or a full disk better.
    if (typeof recordOf(error)['syscall'] !== 'string') throw error
    return false
  }
}

/** {@link makeFolder} without blocking. */
export async function makeFolderAsync(path: string, mode = 0o777): Promise<string | undefined> {
  const topmost = await promises.mkdir(resolve(path), { recursive: true, mode })
  for (const parent of parentsOfNew(path, topmost)) await syncFolderAsync(parent)
  return topmost
}

/**
 * Writes or replaces a file, or the target of a symbolic link. A reader, also after a crash, finds the old or the whole
 * new content. The file keeps its owner and its group, as far as this user may give them.
 */
export function replaceFile(
  path: string,
  content: string | Uint8Array,
  mode: number = MODE_DEFAULT,
): void {
  const target = targetOf(path)
  withDraft(target, content, mode, (draft) => moveFile(draft, target))
}

/**
 * Edits a text file, and returns whether its content has changed. The file keeps its encoding and mode, as
 * {@link replaceFile} keeps the rest. After a
 * concurrent write by another process, the function throws `COMMON_FILE_CHANGED` and does not overwrite the file.
 */
export function editFile(path: string, edit: (text: string) => string): boolean {
  const before = readFileSync(path)
  const after = editTextFile(before, edit)
  if (equalBytes(before, after)) return false
  const target = targetOf(path)
  withDraft(target, after, statSync(target).mode, (draft) => {
    // The comparison comes last, because the sync of the draft takes most of the time.
    if (!equalBytes(readFileSync(path), before)) {
      const message = `another program has saved ${path} at the same moment: try again`
      throw new BcosError('COMMON_FILE_CHANGED', message, { details: { path } })
    }
    moveFile(draft, target)
  })
  return true
}

/** {@link replaceFile} without blocking. The content can come in pieces. */
export async function replaceFileAsync(
  path: string,
  content: Content | AsyncIterable<Content>,
  mode: number = MODE_DEFAULT,
): Promise<void> {
  const target = targetOf(path)
  const draft = draftOf(target)
  const file = await promises.open(draft, 'wx', mode)
  try {
    try {
      keepOwner(file.fd, await promises.stat(target).catch(() => undefined), mode)
      await promises.writeFile(file, content)
      await file.sync()
    } finally {
      await file.close()
    }
    await moveFileAsync(draft, target)
  } catch (error) {
    await promises.rm(draft, { force: true })
    throw error
  }
}

/** Writes a whole file unless it exists, and returns whether it has. Of two processes, the first one wins. */
export function createFile(path: string, content: Content, mode: number = MODE_DEFAULT): boolean {
  // On a full disk, the draft would fail before the link has found the file.
  let isNew = !existsSync(path)
  try {
    if (isNew)
      withDraft(path, content, mode, (draft) => {
        try {
          linkSync(draft, path)
        } catch (error) {
          throwUnless(CANNOT_LINK, error)
          writeNew(path, content, mode)
        }
      })
  } catch (error) {
    throwUnless(['EEXIST'], error)
    isNew = false
  }
  syncFolder(dirname(path))
  return isNew
}

/** Renames a file or folder whose content is durable. */
export function moveFile(from: string, to: string): void {
  renameSync(from, to)
  for (const folder of new Set([dirname(to), dirname(from)])) syncFolder(folder)
}

/** {@link moveFile} without blocking. */
export async function moveFileAsync(from: string, to: string): Promise<void> {
  await promises.rename(from, to)
  for (const folder of new Set([dirname(to), dirname(from)])) await syncFolderAsync(folder)
}

/** Gives a complete file its final name. After a crash that name has the former file or the whole new one. */
export function publishFile(draft: string, path: string): void {
  syncFile(draft)
  moveFile(draft, path)
}

/** Renames a file or folder to `PATH.former`. An earlier one of that name gets a number, so nothing is deleted. */
export function setAside(path: string): void {
  if (!existsSync(path)) return
  const former = `${path}.former`
  let number = 1
  while (existsSync(`${former}.${number}`)) number += 1
  if (existsSync(former)) renameSync(former, `${former}.${number}`)
  moveFile(path, former)
}

/** Removes a file, if it exists. */
export function removeFile(path: string): void {
  try {
    rmSync(path)
    syncFolder(dirname(path))
  } catch (error) {
    throwUnless(['ENOENT'], error)
  }
}

/** {@link removeFile} without blocking. */
export async function removeFileAsync(path: string): Promise<void> {
  try {
    await promises.rm(path)
    await syncFolderAsync(dirname(path))
  } catch (error) {
    throwUnless(['ENOENT'], error)
  }
}

/** Removes the drafts of a file that killed processes have left. For a large or secret file with a single writer. */
export function removeDrafts(path: string): void {
  try {
    const target = targetOf(path)
    const [folder, start] = [dirname(target), basename(target).slice(0, DRAFT_NAME_MAX)]
    for (const name of readdirSync(folder))
      if (name.startsWith(start) && DRAFT_END.test(name.slice(start.length)))
        removeFile(join(folder, name))
  } catch (error) {
    throwUnless(['EACCES', 'EPERM', 'ENOENT'], error)
  }
}

/**
 * The file behind a symbolic link. Throws `COMMON_UNSAFE_LINK` for a link by which another user could make this one
 * overwrite a file, and for a link to a device.
 */
function targetOf(path: string): string {
  const link = lstatSync(path, { throwIfNoEntry: false })
  if (link?.isSymbolicLink() !== true) return path
  // A circle of links throws here.
  const end = statSync(path, { throwIfNoEntry: false })
  const target = resolve(realpathSync(dirname(path)), readlinkSync(path))
  const owner = (end ?? statSync(dirname(target))).uid
  const isTrusted = [0, owner, process.geteuid?.()].includes(link.uid)
  if (isTrusted && (end === undefined || end.isFile())) return targetOf(target)
  const reason = isTrusted ? 'which is no file' : 'and another user has made that link'
  const message = `${path} is a symbolic link to ${target}, ${reason}: remove the link, or name its target`
  throw new BcosError('COMMON_UNSAFE_LINK', message, { details: { path } })
}

/** Writes the content beside `path`. `publish` gives that draft its name. */
function withDraft(
  path: string,
  content: Content,
  mode: number,
  publish: (draft: string) => void,
): void {
  const draft = draftOf(path)
  try {
    writeNew(draft, content, mode, statSync(path, { throwIfNoEntry: false }))
    publish(draft)
  } finally {
    rmSync(draft, { force: true })
  }
}

function writeNew(path: string, content: Content, mode: number, former?: Stats): void {
  const file = openSync(path, 'wx', mode)
  try {
    keepOwner(file, former, mode)
    writeFileSync(file, content)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

/** Each writer has its own draft, so that none publishes the unfinished one of another. */
function draftOf(path: string): string {
  const name = basename(path).slice(0, DRAFT_NAME_MAX)
  return join(dirname(path), `${name}.${toHex(systemRandom.bytes(4))}.new`)
}

/** A replaced file must stay readable for a node that reads it as another user, whatever the umask of its writer. */
function keepOwner(file: number, former: Stats | undefined, mode: number): void {
  if (former === undefined || IS_WINDOWS) return
  const kept = mode & former.mode & 0o777
  try {
    // The group of the draft must get no right that was meant for the former group.
    fchmodSync(file, kept & ~0o070)
    fchownSync(file, process.geteuid?.() === 0 ? former.uid : -1, former.gid)
    fchmodSync(file, kept)
  } catch {
    // Only a member of a group may give it a file, and some file systems have no owners. The content matters more.
  }
}

function* parentsOfNew(path: string, topmost: string | undefined): Generator<string> {
  if (topmost === undefined) return
  for (let made = resolve(path); made.length >= topmost.length; made = dirname(made))
    yield dirname(made)
}

function throwUnless(codes: readonly unknown[], error: unknown): void {
  if (!codes.includes(recordOf(error)['code'])) throw error
}

/**
 * The program of a thread, or `undefined` in a bundle that lacks it. `locate` is `() => new URL('NAME.js', import.meta.url)`,
 * which throws in CommonJS. A source file counts as its program.
 */
export function findProgram(locate: () => URL): URL | undefined {
  try {
    const program = locate()
    const source = new URL(program.href.replace(/\.js$/, '.ts'))
    return existsSync(program) || existsSync(source) ? program : undefined
  } catch {
    return undefined
  }
}
