/**
 * The account and viewing keys that commands and consoles create for an organisation.
 * @module
 */
import { accessSync, constants, existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { createFile, makeFolder, removeFile } from '@bcos-ts/common/internal/files'
import { ACCOUNT_FOLDER_DEFAULT } from '@bcos-ts/shell'
import { memberPath } from '@bcos-ts/shell/internal'
import { memberKeyId, unlockAndSeal } from '@bcos-ts/shell/internal/secrets'
import { entriesHere, organisationAt } from '../own-accounts.ts'
import { type AllianceSettings, FOLDER_DEFAULT, isOrganisation, readSettings } from '../settings.ts'
import { type KeyBackup, keyBackupOf } from './key-backup.ts'

/** Where the new keys of an organisation go. */
export interface OwnKeys {
  /** The folder of its accounts. Without backups and encryption it has none, because scripts expect new accounts in `./account`. */
  readonly accounts: string | undefined
  readonly isGuomi: boolean
  readonly hasBackups: () => boolean
  /** Backs up a new key file. If that fails, it removes the file and throws `RECOVERY_KEY_NOT_BACKED_UP`. */
  readonly keep: (file: string) => Promise<void>
  /** The same for a key that a browser has created. It is saved in `keys/web`, and never replaces a file. */
  readonly keepText: (name: string, text: string) => Promise<void>
  /** Backs up keys and settings now. Resolves with the files that the backup has and the folder has lost. */
  readonly backUp: () => Promise<readonly string[]>
  /** Makes the backups contain `./account`, where commands created accounts before. */
  readonly includeFormerAccounts: () => Promise<void>
}

/** Returns `undefined` for any other folder, and for an organisation whose folder belongs to another user. */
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
    includeFormerAccounts: async () => {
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

/** The organisation in the current folder whose node listens at `HOST:PORT`. Without an address, the usual or the only one. */
export function ownKeysHere(endpoint?: string): OwnKeys | undefined {
  if (endpoint !== undefined) return ownKeysOf(organisationAt(endpoint))
  const all = ['.', ...entriesHere()].filter(isFirstNode)
  return ownKeysOf(all.length === 1 ? all[0] : all.find((one) => one === FOLDER_DEFAULT))
}

/** The folder of another user must not stop a command. */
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

/** `given` is the folder of an organisation or of its node. A further node has no backups, so its keys go to a first node beside it. */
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
