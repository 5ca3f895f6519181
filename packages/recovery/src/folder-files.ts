/**
 * Which files of an organisation belong in a backup, which of them are keys, and when one is damaged.
 * @module
 */
import { readdirSync, type Stats, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { isBcosError, isHex, textOfFile, toHex } from '@bcos-ts/common'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { readNodeFiles } from '@bcos-ts/node'
import type { FileEntry } from './backup-index.ts'
import { outsidePaths } from './backup-settings.ts'
import { configuredFiles } from './configured-files.ts'

export const CONFIG_PATH = 'node0/config.ini'
/** Symbolic links are followed, and may form a circle. */
const DEPTH_MAX = 8

/** The data have their own form in a backup. The rest is written anew by running processes, or was set aside. */
const NOT_BACKED_UP =
  /^node0\/(?:data|log|config\.ini\..*|local\.token)$|^service\/local$|^agent\/(?:control\.json|recovering.*)$|(?:^|\/)nohup\.out$|\.(?:pid|log|status|lock|waiting|new|partial|former(?:\.\d+)?)$/
const KEY = /\.(?:key|pem|p12|secret)$|^keys\/|^agent\/node-key\.copy$/
/** A root key never changes, and the file of an account is named after its key. */
const FIXED_KEY = /^(?:cert\/ca|gmcert\/gmca)\.key$|0x[0-9a-f]{40}\.(?:pem|p12)$/
/** Nobody deletes these on purpose. Other files, such as tokens, end with their deletion. */
const ESSENTIAL =
  /\.(?:ini|genesis|crt|sh|nodeid|cnf|pub)$|^bcos-ts$|^service\/settings\.json$|^agent\/[\w-]+\.(?:json|txt)$|\/first-id-of-/
const NEXT_KEY = /^node0\/conf\/next\//

export const isOutside = (path: string): boolean => /^(?:\.\.)?\//.test(path)

/** Every file outside the folder counts as a key, because keys are why it is backed up. */
export const isKey = (path: string): boolean => KEY.test(path) || isOutside(path)

/** The keys that have identified the node, or will. */
export const isNodeKey = (path: string): boolean =>
  /^node0\/conf\/(?:next\/)?(?:gm|gmen)?node\.key$|^agent\/node-key\.copy$/.test(path)

/** Whether a file that has vanished stays in the backups. */
export const isMissed = (path: string): boolean =>
  (isKey(path) || ESSENTIAL.test(path)) && !NEXT_KEY.test(path)

/** The files to back up, by their paths from the folder. */
export function listFiles(folder: string): ReadonlyMap<string, Stats> {
  const found = new Map<string, Stats>()
  const skipped = dataFoldersOf(folder)
  const visit = (path: string, depth: number): void => {
    const file = resolve(folder, path)
    if (NOT_BACKED_UP.test(path) || skipped.includes(file) || depth > DEPTH_MAX) return
    const stats = attempt(() => statSync(file))
    if (stats?.isFile() === true) found.set(path, stats)
    if (stats?.isDirectory() !== true) return
    for (const name of attempt(() => readdirSync(file).toSorted()) ?? [])
      visit(path === '' ? name : `${path}/${name}`, depth + 1)
  }
  const configured = attempt(() => configuredFiles(folder).map(({ path }) => path)) ?? []
  for (const path of ['', ...outsidePaths(folder), ...configured]) visit(path, 0)
  return found
}

function dataFoldersOf(folder: string): readonly string[] {
  const files = attempt(() => readNodeFiles(resolve(folder, CONFIG_PATH)))
  return files === undefined ? [] : [resolve(files.folder, files.config.group.dataPath)]
}

/** A file may vanish or be damaged at any time. */
function attempt<T>(read: () => T): T | undefined {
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

/** Whether a file that differs from its backup is damaged, and not just changed. */
export function isDamaged(before: FileEntry, bytes: Uint8Array): boolean {
  const { path } = before
  if (path === 'agent/node-key.copy') return false
  if (!isKey(path)) return ESSENTIAL.test(path) && isDamagedSetting(path, textOfFile(bytes))
  const { publicKey, isInHardware } = describeKey(bytes)
  if (isInHardware === true) return false
  if (FIXED_KEY.test(path))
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
  if (path === 'service/settings.json' && !text.includes('"approvalRules"')) return true
  if (path.endsWith('.json')) return attempt<unknown>(() => JSON.parse(text)) === undefined
  if (path.endsWith('.crt')) return attempt(() => certificatesFromPem(text)) === undefined
  if (path === CONFIG_PATH) return !/^\s*\[p2p\]/m.test(text)
  return /\.(?:ini|genesis)$/.test(path) && !/^\s*\[\w+\]/m.test(text)
}
