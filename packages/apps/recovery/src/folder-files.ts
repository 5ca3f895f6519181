/**
 * Which files of an organisation belong in a backup, which of them are keys, and when one is damaged.
 * @module
 */
import { readdirSync, readFileSync, type Stats, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isBcosError, isHex, textOfSettings, toHex } from '@bcos-ts/common/internal'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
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
/** The deepest folder level that is backed up. Symbolic links are followed, so this limit also ends a cycle. */
const DEPTH_MAX = 8

// The patterns below classify the files that `MEMBER_FOLDER` does not list. A file that matches none is backed up too, but
// leaves the backups when it is deleted. A revoked API token relies on that.
const DERIVED =
  /(?:^|\/)nohup\.out$|\.(?:pid|log|status|lock|waiting|new|partial|former(?:\.\d+)?)$/
const KEY = /\.(?:key|pem|p12|secret)$/
const SETTING = /\.(?:ini|genesis|crt|sh|nodeid|cnf|pub)$|\/first-id-of-/

/**
 * Whether a file is left out of the file backup: logs, locks, and the signal files named `config.ini.*`. The node's
 * databases are left out too, because they are backed up separately.
 */
const isDerived = (path: string): boolean =>
  kindOfMemberPath(path) === 'derived' || DERIVED.test(path) || path.startsWith(`${config.path}.`)

const isSetting = (path: string): boolean =>
  kindOfMemberPath(path) === 'setting' ||
  SETTING.test(path) ||
  (dirname(path) === agent.path && /\/[\w-]+\.(?:json|txt)$/.test(path))

/** Whether the key in this file can never change: a root key, or an account key whose file is named after its address. */
const isFixedKey = (path: string): boolean =>
  path === rootKey.path || path === guomiRootKey.path || /0x[0-9a-f]{40}\.(?:pem|p12)$/.test(path)

export const isOutside = (path: string): boolean => /^(?:\.\.)?\//.test(path)

type KnownFile = Pick<FileEntry, 'path' | 'login'>

/**
 * Whether a file is treated as a key, and so kept forever. Every file outside the member's folder is, except login
 * files: keeping those forever could bring back a removed user.
 */
export const isKey = ({ path, login }: KnownFile): boolean =>
  login === undefined && (kindOfMemberPath(path) === 'key' || KEY.test(path) || isOutside(path))

/**
 * Whether this is the file of reasons to distrust the access policy. It is never restored as an ordinary file:
 * `beginPolicyRestore` merges its content.
 */
export const isDistrustFile = ({ path }: KnownFile): boolean =>
  path === MEMBER_FOLDER.guardDoubts.path

/**
 * Whether a file belongs to the member's access policy (users, API tokens, approval rules), or is the service's secret,
 * which keeps a payment from being repeated.
 */
export const isPolicyFile = ({ path, login }: KnownFile): boolean =>
  (login !== undefined && login !== 'alerts') ||
  dirname(path) === MEMBER_FOLDER.apiTokens.path ||
  [serviceSecret, serviceSettings, loginPlaces].some((one) => one.path === path)

/** Maps the paths of the web console's login files and token folders to their kind. */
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

/** Whether a path holds the node's current key, the copy of that key, or the key prepared to replace it. */
export const isNodeKey = (path: string): boolean =>
  path === nodeKeyCopy.path ||
  ([conf, nextKeys].some((one) => one.path === dirname(path)) &&
    /\/(?:gm|gmen)?node\.key$/.test(path))

/**
 * Whether a file stays in the backups after it has disappeared from the machine. Keys, settings and user lists stay.
 * API tokens, webhooks and prepared node keys do not, because they are deleted on purpose.
 */
export const isMissed = ({ path, login }: KnownFile): boolean =>
  login === undefined
    ? (isKey({ path }) || isSetting(path)) && !path.startsWith(`${nextKeys.path}/`)
    : login !== 'token' && login !== 'alerts'

/** Lists the files to back up, by their paths relative to the member's folder, or absolute paths. */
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

/** Runs `read`, and returns `undefined` if it throws. A file may disappear or be damaged at any time. */
export function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** Extracts what a key file reveals without a password: its public key, or that the key is in an HSM. */
export function describeKey(bytes: Uint8Array): Pick<FileEntry, 'publicKey' | 'isInHardware'> {
  const text = textOfSettings(bytes).trim()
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

/** Maps a file's path to the parser of its format. For a damaged file, the parser throws or returns `undefined`. */
export type FileChecks = ReadonlyMap<string, (text: string) => unknown>

const OWN_CHECKS: FileChecks = new Map([[MEMBER_FOLDER.backupSettings.path, parseBackupSettings]])

/**
 * Loads the parsers that detect damaged settings. The service's schema is imported on demand, because it is slow to
 * load and most commands do not need it.
 */
export async function loadFileChecks(): Promise<FileChecks> {
  const { parseSettings } = await import('@bcos-ts/service/internal/settings')
  return new Map(OWN_CHECKS)
    .set(serviceSettings.path, parseSettings)
    .set(loginPlaces.path, parseLoginPlaces)
}

/**
 * Reads a file, and decrypts it if it is encrypted at rest. Backups store the decrypted content, so that the recovery
 * file alone can open them. A file that fails to decrypt is returned unchanged. Call `unlockMember` first.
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
  // The service's secret never changes, so any difference is damage. Content that is still encrypted has failed to
  // decrypt.
  if (path === serviceSecret.path || isSealed(bytes)) return true
  const check = checks.get(path)
  if (check !== undefined) return attempt(() => check(textOfSettings(bytes))) === undefined
  if (path === nodeKeyCopy.path) return false
  if (before.login === 'users') return hasDamagedUser(textOfSettings(bytes))
  if (isKey(before)) return isDamagedKey(before, bytes)
  return (
    (isSetting(path) || before.login !== undefined) && isDamagedSetting(path, textOfSettings(bytes))
  )
}

/** Whether a user file has a malformed line. An empty file is intact, because its last user may have been removed. */
export const hasDamagedUser = (text: string): boolean =>
  text.split('\n').some((line) => !/^$|^#|:scrypt:\d+:\w*:\w{64}$/.test(line.trim()))

function isDamagedKey(before: FileEntry, bytes: Uint8Array): boolean {
  const { path } = before
  const { publicKey, isInHardware } = describeKey(bytes)
  if (isInHardware === true) return false
  if (isFixedKey(path))
    return before.publicKey === undefined ? bytes.length === 0 : publicKey !== before.publicKey
  const text = textOfSettings(bytes).trim()
  // Besides PEM, accept plain hexadecimal digits: document keys and the keys of an encrypted node have that form.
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
