/**
 * Which files of an organisation belong in a backup, which of them are keys, and when one is damaged.
 * @module
 */
import { readdirSync, readFileSync, type Stats, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isBcosError, isHex, textOfFile, toHex } from '@bcos-ts/common'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { readNodeFiles } from '@bcos-ts/node'
import {
  kindOfMemberPath,
  LOGIN_NAMES,
  MEMBER_FOLDER,
  parseLoginPlaces,
  readLoginPlaces,
} from '@bcos-ts/shell/internal'
import { isLocked, isSealed, openSecret } from '@bcos-ts/shell/internal/secrets'
import type { FileEntry } from './backup-index.ts'
import { outsidePaths, parseBackupSettings } from './backup-settings.ts'
import { configuredFiles, oidcFiles } from './configured-files.ts'

const { agent, conf, config, guomiRootKey, nextKeys, nodeKeyCopy, rootKey } = MEMBER_FOLDER
const { loginPlaces, serviceSecret, serviceSettings } = MEMBER_FOLDER
/** Symbolic links are followed, and may form a circle. */
const DEPTH_MAX = 8

// These names give a kind to the files that the table of a member's folder does not list. Any other file is backed up too,
// but ends with its deletion, as a token must.
const DERIVED =
  /(?:^|\/)nohup\.out$|\.(?:pid|log|status|lock|waiting|new|partial|former(?:\.\d+)?)$/
const KEY = /\.(?:key|pem|p12|secret)$/
const SETTING = /\.(?:ini|genesis|crt|sh|nodeid|cnf|pub)$|\/first-id-of-/

/** Signals to the node are files that are named after its `config.ini`. Its data have their own form in a backup. */
const isDerived = (path: string): boolean =>
  kindOfMemberPath(path) === 'derived' || DERIVED.test(path) || path.startsWith(`${config.path}.`)

const isSetting = (path: string): boolean =>
  kindOfMemberPath(path) === 'setting' ||
  SETTING.test(path) ||
  (dirname(path) === agent.path && /\/[\w-]+\.(?:json|txt)$/.test(path))

/** A root key never changes, and the file of an account is named after its key. */
const isFixedKey = (path: string): boolean =>
  path === rootKey.path || path === guomiRootKey.path || /0x[0-9a-f]{40}\.(?:pem|p12)$/.test(path)

export const isOutside = (path: string): boolean => /^(?:\.\.)?\//.test(path)

type KnownFile = Pick<FileEntry, 'path' | 'login'>

/** Every file outside the folder counts as a key, unless it has logins: a removed user must not come back. */
export const isKey = ({ path, login }: KnownFile): boolean =>
  login === undefined && (kindOfMemberPath(path) === 'key' || KEY.test(path) || isOutside(path))

/** The doubts about guards are restored with the guards, and never as a file. */
export const isDoubts = ({ path }: KnownFile): boolean => path === MEMBER_FOLDER.guardDoubts.path

/** Whether a file decides who may pay, or keeps a payment from being repeated. */
export const isGuard = ({ path, login }: KnownFile): boolean =>
  (login !== undefined && login !== 'alerts') ||
  dirname(path) === MEMBER_FOLDER.apiTokens.path ||
  [serviceSecret, serviceSettings, loginPlaces].some((one) => one.path === path)

/** The files with users or webhooks, and the folders with tokens, by their paths. */
export function loginsOf(folder: string): ReadonlyMap<string, FileEntry['login']> {
  const { userFiles = [], dataFolders = [] } = attempt(() => readLoginPlaces(folder)) ?? {}
  const logins = new Map<string, FileEntry['login']>(userFiles.map((path) => [path, 'users']))
  for (const path of [MEMBER_FOLDER.webConsole.path, ...dataFolders])
    logins
      .set(join(path, LOGIN_NAMES.companyUsers), 'companyUsers')
      .set(join(path, LOGIN_NAMES.tokens), 'token')
  for (const path of dataFolders.filter(isOutside))
    logins.set(join(path, LOGIN_NAMES.alerts), 'alerts')
  return logins
}

/** The keys that have identified the node, or will. */
export const isNodeKey = (path: string): boolean =>
  path === nodeKeyCopy.path ||
  ([conf, nextKeys].some((one) => one.path === dirname(path)) &&
    /\/(?:gm|gmen)?node\.key$/.test(path))

/** Whether a file that has vanished stays in the backups. */
export const isMissed = ({ path, login }: KnownFile): boolean =>
  login === undefined
    ? (isKey({ path }) || isSetting(path)) && !path.startsWith(`${nextKeys.path}/`)
    : login !== 'token' && login !== 'alerts'

/** The files to back up, by their paths from the folder. */
export function listFiles(folder: string): ReadonlyMap<string, Stats> {
  const found = new Map<string, Stats>()
  const skipped = dataFoldersOf(folder)
  const visit = (path: string, depth: number): void => {
    const file = resolve(folder, path)
    if (isDerived(path) || skipped.includes(file) || depth > DEPTH_MAX) return
    const stats = attempt(() => statSync(file))
    if (stats?.isFile() === true) found.set(path, stats)
    if (stats?.isDirectory() !== true) return
    for (const name of attempt(() => readdirSync(file).toSorted()) ?? [])
      visit(path === '' ? name : `${path}/${name}`, depth + 1)
  }
  const configured = attempt(() => configuredFiles(folder).map(({ path }) => path)) ?? []
  for (const path of [
    '',
    ...outsidePaths(folder),
    ...configured,
    ...oidcFiles(folder),
    ...loginsOf(folder).keys(),
  ])
    visit(path, 0)
  return found
}

function dataFoldersOf(folder: string): readonly string[] {
  const files = attempt(() => readNodeFiles(resolve(folder, config.path)))
  return files === undefined ? [] : [resolve(files.folder, files.config.group.dataPath)]
}

/** A file may vanish or be damaged at any time. */
export function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** What a key file shows without a password. */
export function describeKey(bytes: Uint8Array): Pick<FileEntry, 'publicKey' | 'isInHardware'> {
  const text = textOfFile(bytes).trim()
  if (isPkcs11Uri(text)) return { isInHardware: true }
  try {
    return text.includes('PRIVATE KEY-----')
      ? { publicKey: toHex(openPrivateKey(text).publicKey) }
      : {}
  } catch (error) {
    if (!isBcosError(error)) throw error
    return {}
  }
}

/** By path, the function with which the owner of a file reads it. For a damaged file, it throws or returns `undefined`. */
export type FileChecks = ReadonlyMap<string, (text: string) => unknown>

const OWN_CHECKS: FileChecks = new Map([[MEMBER_FOLDER.backupSettings.path, parseBackupSettings]])

/** The schema of the service takes long to load, and most commands judge no file. */
export async function loadFileChecks(): Promise<FileChecks> {
  const { parseSettings } = await import('@bcos-ts/service/internal/settings')
  return new Map(OWN_CHECKS)
    .set(serviceSettings.path, parseSettings)
    .set(loginPlaces.path, parseLoginPlaces)
}

/**
 * Backups have the plain content of encrypted files, so that the recovery file alone opens them. A damaged one is returned as it is.
 * Needs `unlockMember`.
 */
export function plainContentOf(file: string): Uint8Array {
  const bytes = readFileSync(file)
  try {
    return openSecret(file, bytes)
  } catch (error) {
    if (isLocked(error)) throw error
    return bytes
  }
}

/** Whether a file that differs from its backup is damaged, and not just changed. */
export function isDamaged(
  before: FileEntry,
  bytes: Uint8Array,
  checks: FileChecks = OWN_CHECKS,
): boolean {
  const { path } = before
  // This secret never changes, and content that is still encrypted has not opened.
  if (path === serviceSecret.path || isSealed(bytes)) return true
  const check = checks.get(path)
  if (check !== undefined) return attempt(() => check(textOfFile(bytes))) === undefined
  if (path === nodeKeyCopy.path) return false
  if (before.login === 'users') return hasDamagedUser(textOfFile(bytes))
  if (isKey(before)) return isDamagedKey(before, bytes)
  return (
    (isSetting(path) || before.login !== undefined) && isDamagedSetting(path, textOfFile(bytes))
  )
}

/** An empty file is intact, because its last user may have been removed. */
export const hasDamagedUser = (text: string): boolean =>
  text.split('\n').some((line) => !/^$|^#|:scrypt:\d+:\w*:\w{64}$/.test(line.trim()))

function isDamagedKey(before: FileEntry, bytes: Uint8Array): boolean {
  const { path } = before
  const { publicKey, isInHardware } = describeKey(bytes)
  if (isInHardware === true) return false
  if (isFixedKey(path))
    return before.publicKey === undefined ? bytes.length === 0 : publicKey !== before.publicKey
  const text = textOfFile(bytes).trim()
  // Keys of documents are hexadecimal digits, and so are the keys of an encrypted node.
  const isWhole =
    publicKey !== undefined ||
    (text.length >= 64 && isHex(text)) ||
    /^-----BEGIN [\s\S]{900,}-----$|^-----BEGIN ENCRYPTED[\s\S]+-----$/.test(text)
  return text === '' || (!isWhole && (path.endsWith('.key') || before.publicKey !== undefined))
}

function isDamagedSetting(path: string, text: string): boolean {
  if (text.trim() === '' || text.includes('\0')) return true
  if (path.endsWith('.json')) return attempt<unknown>(() => JSON.parse(text)) === undefined
  if (path.endsWith('.crt')) return attempt(() => certificatesFromPem(text)) === undefined
  if (path === config.path) return !/^\s*\[p2p\]/m.test(text)
  return /\.(?:ini|genesis)$/.test(path) && !/^\s*\[\w+\]/m.test(text)
}
