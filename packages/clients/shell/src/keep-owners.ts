/**
 * Gives the files that root creates in the folders of another user to that user, whose node could not use them otherwise.
 * @module
 */
import {
  closeSync,
  constants,
  existsSync,
  fchownSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  type Stats,
} from 'node:fs'
import { join } from 'node:path'
import { systemCodeOf, systemReasonOf } from './system-code.ts'

type Owner = Pick<Stats, 'uid' | 'gid'>

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
/** Linux shows here which file a descriptor really is. */
const DESCRIPTORS = '/proc/self/fd'

/**
 * Notes the owners in some folders. The returned function restores them, as do a signal and the end of the process. A
 * replaced file gets its former owner, and a new one that of its folder. Only for root.
 */
export function keepOwners(folders: readonly string[], warn: (text: string) => void): () => void {
  const real = new Set(folders.filter((one) => existsSync(one)).map((one) => realpathSync(one)))
  // A container can have config.ini at the top of its file system, which is not the node's.
  real.delete('/')
  const tops = [...real].filter((one) => ![...real].some((outer) => one.startsWith(`${outer}/`)))
  const owners = new Map<string, Owner>()
  const ofRoot = new Set<string>()
  for (const top of tops) {
    walk(top, undefined, (path, found, parent) => {
      if (found.uid === 0) ofRoot.add(identityOf(found))
      if (found.uid !== parent?.uid || found.gid !== parent.gid) owners.set(path, found)
      return found
    })
  }
  if ([...owners.values()].every(({ uid, gid }) => uid === 0 && gid === 0)) return () => {}

  const giveBack: Visitor = (path, found, parent) => {
    const owner = owners.get(path) ?? parent ?? found
    const isNew = found.uid === 0 && !ofRoot.has(identityOf(found))
    if (!isNew || (owner.uid === 0 && owner.gid === found.gid)) return found
    try {
      changeOwner(path, found, owner)
    } catch (error) {
      if (systemCodeOf(error) !== 'ENOENT')
        warn(`${path} cannot be given to user ${owner.uid}: ${systemReasonOf(error)}`)
    }
    return owner
  }
  const restore = (): void => {
    process.off('exit', restore)
    for (const signal of SIGNALS) process.off(signal, onSignal)
    for (const top of tops) walk(top, undefined, giveBack)
  }
  const onSignal = (signal: NodeJS.Signals): void => {
    // A command that handles the signal ends by itself.
    if (process.listenerCount(signal) > 1) return
    restore()
    process.kill(process.pid, signal)
  }
  process.on('exit', restore)
  for (const signal of SIGNALS) process.prependListener(signal, onSignal)
  return restore
}

/** Returns the owner that the entries of a folder inherit. */
type Visitor = (path: string, found: Stats, parent: Owner | undefined) => Owner

/** Follows no link. A running node can remove a file at any time. */
function walk(path: string, parent: Owner | undefined, visit: Visitor): void {
  try {
    const found = lstatSync(path)
    if (!found.isFile() && !found.isDirectory()) return
    const owner = visit(path, found, parent)
    if (!found.isDirectory()) return
    for (const name of readdirSync(path)) walk(join(path, name), owner, visit)
  } catch (error) {
    if (systemCodeOf(error) === undefined) throw error
  }
}

/** File systems use the number of a removed file again. */
const identityOf = ({ dev, ino, birthtimeMs }: Stats): string => `${dev} ${ino} ${birthtimeMs}`

/** The owner of the folder could put a link to a file of the system in place of the one that was found. */
function changeOwner(path: string, found: Stats, { uid, gid }: Owner): void {
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK)
  try {
    const opened = fstatSync(file)
    const isHere = !existsSync(DESCRIPTORS) || readlinkSync(`${DESCRIPTORS}/${file}`) === path
    const isOnlyName = opened.isDirectory() || opened.nlink === 1
    if (!isHere || !isOnlyName || opened.ino !== found.ino) throw new Error('it is a link')
    fchownSync(file, uid, gid)
  } finally {
    closeSync(file)
  }
}
