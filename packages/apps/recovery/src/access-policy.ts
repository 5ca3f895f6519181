/**
 * Restores a member's access policy: its users, API tokens and approval rules, with the secret behind its idempotency
 * keys. Exported names call this policy "guards". No recovery may lose it, or bring back an older one unnoticed.
 *
 * The second half of the file serves a take-over, in which a folder with a new root key inherits from a backup of the
 * member's previous folder.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { to0x } from '@bcos-ts/common'
import { createFile, makeFolder, removeFile, setAside } from '@bcos-ts/common/internal/files'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import {
  LOGIN_NAMES,
  MEMBER_FOLDER,
  memberPath,
  noteLoginPlaces,
  readGuardDoubts,
  readLoginPlaces,
} from '@bcos-ts/shell/internal'
import type { BackupIndex, FileEntry } from './backup-index.ts'
import { hasDamagedUser, isDistrustFile, isPolicyFile } from './folder-files.ts'
import type { OpenBackup } from './open-backup.ts'
import { distrustReasonsFromSiblings, distrustReasonsStoredIn } from './policy-distrust.ts'
import { textIn, usualPlaceOfLogin } from './restore-files.ts'

const PUBLIC_KEY_BYTES = 64
const ON_SERVER = /^[ \t]*type[ \t]*=[ \t]*(?:mysql|postgres|mongo)/im

/**
 * Returns `chosen` with the access policy that a recovery of `folder` should restore. Normally that is the policy of
 * the newest backup, even if an older backup was chosen.
 *
 * If the folder's service distrusts its policy, the newest backup contains that same distrusted policy. The recovery
 * then replaces it with the policy of the chosen backup. If the service itself found the conflict and no older backup
 * was chosen, it uses the last backup that was made without distrust.
 */
export async function withAccessPolicyFor(folder: string, chosen: OpenBackup): Promise<OpenBackup> {
  const isReplaced = (await chosen.repository.replacedBy()) !== undefined
  const doubts = [
    ...(chosen.doubts ?? []),
    ...(isReplaced ? [] : distrustReasonsFromSiblings(chosen)),
  ]
  const { ofBackup, found } = readGuardDoubts(folder)
  if (ofBackup.length + found.length === 0)
    return withAccessPolicyOf({ ...chosen, doubts }, chosen.latest)
  const isOpen = ofBackup.length === 0 && chosen.index.number === chosen.latest.number
  const source = (isOpen && (await lastTrustedBackup(chosen))) || chosen.index
  return withAccessPolicyOf({ ...chosen, doubts, replacesGuards: true }, source)
}

/**
 * Finds the newest backup that was made while the service trusted its access policy. A wrong choice is harmless,
 * because the service checks the restored policy against the alliance log again.
 */
async function lastTrustedBackup({ repository }: OpenBackup): Promise<BackupIndex | undefined> {
  for (const number of await repository.numbers()) {
    const index = await repository.readIndex(number)
    if (index?.files.some(isDistrustFile) === false) return index
  }
  return undefined
}

async function withAccessPolicyOf(backup: OpenBackup, source: BackupIndex): Promise<OpenBackup> {
  const { index, repository, isIntact, doubts = [] } = backup
  if (index.number === source.number) return backup
  const newest: FileEntry[] = []
  const stale: string[] = []
  for (const entry of source.files.filter(isPolicyFile)) {
    const states = await Promise.all(entry.parts.map((part) => repository.isIntact(part)))
    if (states.every(Boolean)) newest.push(entry)
    else stale.push(entry.path)
  }
  const isKept = (entry: FileEntry): boolean =>
    stale.includes(entry.path) ||
    !(isPolicyFile(entry) || newest.some(({ path }) => path === entry.path))
  const changeable = stale.filter((path) => path !== MEMBER_FOLDER.serviceSecret.path)
  return {
    ...backup,
    index: { ...index, files: [...index.files.filter(isKept), ...newest] },
    isIntact: (parts) => newest.some((one) => one.parts === parts) || isIntact(parts),
    doubts: [...doubts, ...changeable.map((path) => `the newest copy of ${path} is damaged`)],
  }
}

/** What a take-over reads from the backup of the member's previous folder, which had the old root key. */
interface PreviousFolder {
  /** The address of the old root key. */
  readonly rootKey: string
  /** The addresses of the account keys that the web console stores. Keys held in browsers are not included. */
  readonly consoleAccounts: readonly string[]
  /** The reasons why the backup's access policy may not be the newest, as text for the user. */
  readonly doubts: readonly string[]
  /**
   * The names and hosts of the old alert webhooks, for display only. None is taken over, because a thief may have added
   * one to receive hidden amounts.
   */
  readonly webhooks: readonly string[]
  /** The contents of the service's secret file and settings file. Both are `undefined` if the service never ran. */
  readonly secret: string | undefined
  readonly settings: string | undefined
  /** The PEM texts of the service's account keys, by file name without `.pem`. */
  readonly accounts: ReadonlyMap<string, string>
  readonly viewingKeys: readonly string[]
}

/** The address of the backup's root key. It is read from the certificate, which also works for a key in an HSM. */
async function rootKeyIn(backup: OpenBackup): Promise<string> {
  const isGuomi = backup.keys.file.suite === 'guomi'
  const path = MEMBER_FOLDER[isGuomi ? 'guomiRootKey' : 'rootKey'].path.replace(/key$/, 'crt')
  const [certificate] = certificatesFromPem((await textIn(backup, path)) ?? '')
  const publicKey = certificate?.publicKeyInfo.subarray(-PUBLIC_KEY_BYTES)
  return publicKey === undefined
    ? ''
    : to0x((isGuomi ? guomiSuite : standardSuite).address(publicKey))
}

const digestsOf = ({ files }: BackupIndex): string =>
  JSON.stringify(files.filter(isPolicyFile).map(({ path, digest }) => [path, digest]))

/**
 * Collects the reasons to distrust the access policy of a backup in a take-over. Choosing an older backup is such a
 * reason only if its policy differs from that of the newest.
 */
async function distrustReasonsOfTakeOver(backup: OpenBackup): Promise<readonly string[]> {
  const { index, latest, doubts = [] } = backup
  const isOlder = digestsOf(index) !== digestsOf(latest)
  return [
    ...doubts,
    ...(await distrustReasonsStoredIn(backup, index)),
    ...(isOlder
      ? [`they are from backup ${index.number}, and backup ${latest.number} has others`]
      : []),
  ]
}

/** Lists the backup's alert webhooks as `NAME (HOST)`. The rest of each URL is omitted, because it may be a secret. */
async function webhooksIn(backup: OpenBackup): Promise<readonly string[]> {
  const found: string[] = []
  for (const { path } of backup.index.files) {
    if (basename(path) !== LOGIN_NAMES.alerts) continue
    try {
      const { alerts } = JSON.parse((await textIn(backup, path)) ?? '')
      for (const { name, url } of alerts) found.push(`${name} (${new URL(url).host})`)
    } catch {
      found.push(`those in the damaged file ${path}`)
    }
  }
  return found
}

/** Reads the keys and service settings of the member's previous folder from its backup. Writes nothing. */
export async function readPreviousFolder(backup: OpenBackup): Promise<PreviousFolder> {
  const { keys, recoveredKeys, serviceAccounts, serviceSecret, serviceSettings } = MEMBER_FOLDER
  const keysIn = async (folder: string): Promise<ReadonlyMap<string, string>> => {
    const found = new Map<string, string>()
    for (const { path } of backup.index.files) {
      const text =
        dirname(path) === folder && path.endsWith('.pem') ? await textIn(backup, path) : undefined
      if (text !== undefined) found.set(basename(path, '.pem'), text)
    }
    return found
  }
  return {
    rootKey: await rootKeyIn(backup),
    consoleAccounts: backup.index.files.flatMap(
      ({ path }) => /^0x[0-9a-f]{40}(?=\.(?:pem|p12)$)/.exec(basename(path))?.[0] ?? [],
    ),
    doubts: await distrustReasonsOfTakeOver(backup),
    webhooks: await webhooksIn(backup),
    secret: await textIn(backup, serviceSecret.path),
    settings: await textIn(backup, serviceSettings.path),
    accounts: await keysIn(serviceAccounts.path),
    viewingKeys: [
      ...(await keysIn(keys.path)).values(),
      ...[...(await keysIn(recoveredKeys.path))].flatMap(([name, text]) =>
        name.endsWith('-viewing') ? text : [],
      ),
    ],
  }
}

/**
 * The ids of the groups that the backed-up node stored on a database server. A take-over does not copy their storage
 * settings.
 */
export async function groupsOnServers(backup: OpenBackup): Promise<readonly string[]> {
  const groups: string[] = []
  for (const { path } of backup.index.files) {
    const group = /^node0\/conf\/group\.(\d+)\.ini$/.exec(path)?.[1]
    if (group !== undefined && ON_SERVER.test((await textIn(backup, path)) ?? ''))
      groups.push(group)
  }
  return groups
}

/**
 * Where a take-over puts a login file of the backup, or `undefined` for any other file. A thief of the old machine may
 * have written the backup, so its paths are not trusted, except a simple file name next to the member's folder.
 */
function placeInNewFolder(folder: string, entry: FileEntry): string | undefined {
  const { path, login } = entry
  const name = basename(path)
  if (isPolicyFile(entry) && /^[0-9a-f]{64}\.json$/.test(name))
    return join(memberPath(folder, 'apiTokens'), name)
  if (name === LOGIN_NAMES.companyUsers) return join(memberPath(folder, 'webConsole'), name)
  if (login !== 'users') return undefined
  const isPlain = /^\.\.\/[\w-]+(?:\.(?:users|txt))?$/.test(path)
  return isPlain ? resolve(folder, path) : usualPlaceOfLogin(folder, entry)
}

const isUserFile = (folder: string, file: string): boolean =>
  readLoginPlaces(folder).userFiles.some((path) => resolve(folder, path) === resolve(file))

/** Gives the users and API tokens of a take-over new secrets. Whoever stole the root key may know all the old ones. */
interface Renewal {
  renewUsers(text: string): Promise<string>
  renewToken(text: string): Promise<void>
}

/** Extracts the name and role from a token file. They identify the token even after its secret was renewed. */
const holderOf = (text = ''): string | undefined => /"name":.*"role":"\w+"/.exec(text)?.[0]

/**
 * Deletes the API tokens that `backup` does not contain. A previous take-over from a later backup may have brought in
 * tokens that a thief had added.
 */
async function removeOtherTokens(folder: string, backup: OpenBackup): Promise<void> {
  const tokens = memberPath(folder, 'apiTokens')
  const kept = new Set<string | undefined>()
  for (const entry of backup.index.files)
    if (dirname(placeInNewFolder(folder, entry) ?? '') === tokens)
      kept.add(holderOf(await textIn(backup, entry.path)))
  for (const name of existsSync(tokens) ? readdirSync(tokens) : [])
    if (!kept.has(holderOf(readFileSync(join(tokens, name), 'utf8'))))
      removeFile(join(tokens, name))
}

/**
 * Whether a take-over overwrites the users and tokens that a previous take-over installed. It does if an older backup
 * was chosen, or if the service distrusts the policy that it took over.
 */
export const replacesLogins = (folder: string, { index, latest }: OpenBackup): boolean =>
  index.number < latest.number || readGuardDoubts(folder).isOfTakeOver

/**
 * Copies the users and API tokens of the member's previous folder into the folder with the new root key, with new
 * secrets. Existing files are replaced only if {@link replacesLogins} is true. Resolves with the paths of the user
 * files.
 */
export async function takeOverLogins(
  folder: string,
  backup: OpenBackup,
  renewal: Renewal,
): Promise<readonly string[]> {
  const userFiles: string[] = []
  const isEarlier = replacesLogins(folder, backup)
  const write = async (file: string, text: string, hasUsers: boolean): Promise<void> => {
    if (existsSync(file) && isEarlier && (!hasUsers || isUserFile(folder, file))) setAside(file)
    makeFolder(dirname(file))
    if (!existsSync(file)) createFile(file, hasUsers ? await renewal.renewUsers(text) : text, 0o600)
    if (hasUsers) userFiles.push(file)
  }
  if (isEarlier) await removeOtherTokens(folder, backup)
  for (const entry of backup.index.files) {
    const file = placeInNewFolder(folder, entry)
    const text = file && (await textIn(backup, entry.path))
    if (file === undefined || text === undefined) continue
    if (dirname(file) === memberPath(folder, 'apiTokens')) await renewal.renewToken(text)
    else if (entry.login !== 'users') await write(file, text, false)
    else if (!hasDamagedUser(text)) await write(file, text, true)
  }
  noteLoginPlaces(folder, { dataFolder: memberPath(folder, 'webConsole') })
  for (const userFile of userFiles) noteLoginPlaces(folder, { userFile })
  return userFiles
}
