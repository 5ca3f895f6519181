/**
 * Stores and backs up the account keys and viewing keys that commands and consoles create for an organisation.
 * @module
 */
import { accessSync, constants, existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { createFile, makeFolder, removeFile } from '@bcos-ts/common/internal/files'
import { ACCOUNT_FOLDER_DEFAULT, memberPath } from '@bcos-ts/shell/internal'
import { memberKeyId, unlockAndSeal } from '@bcos-ts/shell/internal/secrets'
import { entriesHere, organisationAt } from '../own-accounts.ts'
import { type AllianceSettings, FOLDER_DEFAULT, isOrganisation, readSettings } from '../settings.ts'
import { type KeyBackup, keyBackupOf } from './key-backup.ts'

/** Where an organisation's new keys are stored, and how they are backed up. */
export interface OwnKeys {
  /**
   * The folder for new accounts. `undefined` if the organisation has no such folder yet, no backups and no encryption,
   * because scripts then expect new accounts in `./account`.
   */
  readonly accounts: string | undefined
  readonly isGuomi: boolean
  readonly hasBackups: () => boolean
  /** Backs up a new key file. If that fails, it removes the file and throws `RECOVERY_KEY_NOT_BACKED_UP`. */
  readonly keep: (file: string) => Promise<void>
  /** Saves a key that a browser created in `keys/web`, and backs it up as `keep` does. Never overwrites a file. */
  readonly keepText: (name: string, text: string) => Promise<void>
  /** Backs up the keys and settings now. Resolves with the files that are in the backup but missing from the folder. */
  readonly backUp: () => Promise<readonly string[]>
  /**
   * Adds the legacy folder `./account` to the backups. Commands stored new accounts there before the member had
   * backups.
   */
  readonly includeLegacyAccounts: () => Promise<void>
}

/**
 * Returns the key store of the organisation at `given`. Returns `undefined` if that is not an organisation's folder, or
 * is not writable by this user. `elsewhere` makes the backups instead of this process.
 */
export function ownKeysOf(given: string | undefined, elsewhere?: KeyBackup): OwnKeys | undefined {
  const folder = given === undefined ? undefined : firstNodeAt(given)
  if (folder === undefined || !isWritable(folder)) return undefined
  const hasBackups = (): boolean => existsSync(memberPath(folder, 'backupSettings'))
  const backup = elsewhere ?? keyBackupOf(folder)
  const keep = async (file: string): Promise<void> => {
    if (!hasBackups()) return
    await backup.backUp(file).catch((error: unknown) => {
      for (const one of [file, `${file}.pub`]) removeFile(one)
      throw error
    })
  }
  const accounts = memberPath(folder, 'accounts')
  return {
    accounts:
      hasBackups() || existsSync(accounts) || memberKeyId(folder) !== undefined
        ? accounts
        : undefined,
    isGuomi: readSettings(folder).isGuomi,
    hasBackups,
    keep,
    keepText: async (name, text) => {
      const file = join(memberPath(folder, 'browserKeys'), name)
      makeFolder(dirname(file))
      if (createFile(file, await unlockAndSeal(file, text), 0o600)) await keep(file)
    },
    backUp: async () => (hasBackups() ? backup.backUp() : []),
    includeLegacyAccounts: async () => {
      if (
        !hasBackups() ||
        !existsSync(ACCOUNT_FOLDER_DEFAULT) ||
        resolve(folder, '..') === resolve()
      )
        return
      const { includeInBackups } = await import('@bcos-ts/recovery')
      includeInBackups(folder, ACCOUNT_FOLDER_DEFAULT)
    },
  }
}

/**
 * Returns the key store of the organisation in the current folder whose node listens at `endpoint` (`HOST:PORT`).
 * Without `endpoint`, uses the only organisation there, or the one in the default folder.
 */
export function ownKeysHere(endpoint?: string): OwnKeys | undefined {
  if (endpoint !== undefined) return ownKeysOf(organisationAt(endpoint))
  const all = ['.', ...entriesHere()].filter(isFirstNode)
  return ownKeysOf(all.length === 1 ? all[0] : all.find((one) => one === FOLDER_DEFAULT))
}

/**
 * Reads an organisation's settings, or returns `undefined` if that fails. Another user's folder must not stop a
 * command.
 */
function ownSettings(folder: string): AllianceSettings | undefined {
  try {
    return isOrganisation(folder) ? readSettings(folder) : undefined
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

function isFirstNode(folder: string): boolean {
  const settings = ownSettings(folder)
  return settings !== undefined && settings.furtherNodeOf === undefined
}

/**
 * Returns the folder of the organisation's first node, given the folder of an organisation or of its node. An
 * additional node has no backups, so for one this looks for the first node in the current folder.
 */
function firstNodeAt(given: string): string | undefined {
  const folder = [given, dirname(resolve(given))].find((one) => ownSettings(one) !== undefined)
  if (folder === undefined || isFirstNode(folder)) return folder
  const { name } = readSettings(folder)
  return entriesHere().find((one) => isFirstNode(one) && readSettings(one).name === name)
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}
