/**
 * The users, tokens, approval rules and idempotency keys in a backup. No emergency may lose them, or bring back older ones unnoticed.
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
import { hasDamagedUser, isDoubts, isGuard } from './folder-files.ts'
import { doubtsOfNeighbours, doubtsStoredIn } from './guard-doubts.ts'
import type { OpenBackup } from './open-backup.ts'
import { textIn, usualPlaceOfLogin } from './restore-files.ts'

const PUBLIC_KEY_BYTES = 64
const ON_SERVER = /^[ \t]*type[ \t]*=[ \t]*(?:mysql|postgres|mongo)/im

/**
 * The backup with the guards that a recovery gives the folder: those of the newest backup. A folder whose service doubts its
 * guards has backed those up itself. In their place, it gets the ones of the chosen backup, or else the last undoubted ones.
 */
export async function withGuardsFor(folder: string, chosen: OpenBackup): Promise<OpenBackup> {
  const isReplaced = (await chosen.repository.replacedBy()) !== undefined
  const doubts = [...(chosen.doubts ?? []), ...(isReplaced ? [] : doubtsOfNeighbours(chosen))]
  const { ofBackup, found } = readGuardDoubts(folder)
  if (ofBackup.length + found.length === 0)
    return withGuardsOf({ ...chosen, doubts }, chosen.latest)
  const isOpen = ofBackup.length === 0 && chosen.index.number === chosen.latest.number
  const source = (isOpen && (await lastUndoubted(chosen))) || chosen.index
  return withGuardsOf({ ...chosen, doubts, replacesGuards: true }, source)
}

/** The service compares those guards with the log again, so a wrong choice lets nothing pass. */
async function lastUndoubted({ repository }: OpenBackup): Promise<BackupIndex | undefined> {
  for (const number of await repository.numbers()) {
    const index = await repository.readIndex(number)
    if (index?.files.some(isDoubts) === false) return index
  }
  return undefined
}

async function withGuardsOf(backup: OpenBackup, source: BackupIndex): Promise<OpenBackup> {
  const { index, repository, isIntact, doubts = [] } = backup
  if (index.number === source.number) return backup
  const newest: FileEntry[] = []
  const stale: string[] = []
  for (const entry of source.files.filter(isGuard)) {
    const states = await Promise.all(entry.parts.map((part) => repository.isIntact(part)))
    if (states.every(Boolean)) newest.push(entry)
    else stale.push(entry.path)
  }
  const isKept = (entry: FileEntry): boolean =>
    stale.includes(entry.path) ||
    !(isGuard(entry) || newest.some(({ path }) => path === entry.path))
  const changeable = stale.filter((path) => path !== MEMBER_FOLDER.serviceSecret.path)
  return {
    ...backup,
    index: { ...index, files: [...index.files.filter(isKept), ...newest] },
    isIntact: (parts) => newest.some((one) => one.parts === parts) || isIntact(parts),
    doubts: [...doubts, ...changeable.map((path) => `the newest copy of ${path} is damaged`)],
  }
}

/** What the service of a member has had with its former root key. */
interface FormerFolder {
  /** The address of that key. */
  readonly rootKey: string
  /** The addresses of the keys of the console. Those of browsers have passphrases, and are not among them. */
  readonly consoleAccounts: readonly string[]
  /** Why its guards may not be the newest. */
  readonly doubts: readonly string[]
  /** The names and hosts of its webhooks. A thief can have added one that gets hidden amounts, so none is taken over. */
  readonly webhooks: readonly string[]
  /** The texts of its secret and its settings. Both are absent if it has never run. */
  readonly secret: string | undefined
  readonly settings: string | undefined
  /** The texts of its account keys, by the names of their files. */
  readonly accounts: ReadonlyMap<string, string>
  readonly viewingKeys: readonly string[]
}

/** The certificate shows it also for a key in an HSM. */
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
  JSON.stringify(files.filter(isGuard).map(({ path, digest }) => [path, digest]))

/** An earlier backup counts as the newest if it has the same guards. */
async function doubtsOfFormer(backup: OpenBackup): Promise<readonly string[]> {
  const { index, latest, doubts = [] } = backup
  const isOlder = digestsOf(index) !== digestsOf(latest)
  return [
    ...doubts,
    ...(await doubtsStoredIn(backup, index)),
    ...(isOlder
      ? [`they are from backup ${index.number}, and backup ${latest.number} has others`]
      : []),
  ]
}

/** The path of an address can be a secret. */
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

/** Changes nothing. */
export async function readFormerFolder(backup: OpenBackup): Promise<FormerFolder> {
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
    doubts: await doubtsOfFormer(backup),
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

/** The groups that the former node has kept on a database server. A take-over leaves their settings behind. */
export async function groupsOnServers(backup: OpenBackup): Promise<readonly string[]> {
  const groups: string[] = []
  for (const { path } of backup.index.files) {
    const group = /^node0\/conf\/group\.(\d+)\.ini$/.exec(path)?.[1]
    if (group !== undefined && ON_SERVER.test((await textIn(backup, path)) ?? ''))
      groups.push(group)
  }
  return groups
}

/** A thief of the old machine can have written the backup. So it cannot choose a place, except a plain name beside the folder. */
function placeInNewFolder(folder: string, entry: FileEntry): string | undefined {
  const { path, login } = entry
  const name = basename(path)
  if (isGuard(entry) && /^[0-9a-f]{64}\.json$/.test(name))
    return join(memberPath(folder, 'apiTokens'), name)
  if (name === LOGIN_NAMES.companyUsers) return join(memberPath(folder, 'webConsole'), name)
  if (login !== 'users') return undefined
  const isPlain = /^\.\.\/[\w-]+(?:\.(?:users|txt))?$/.test(path)
  return isPlain ? resolve(folder, path) : usualPlaceOfLogin(folder, entry)
}

const isUserFile = (folder: string, file: string): boolean =>
  readLoginPlaces(folder).userFiles.some((path) => resolve(folder, path) === resolve(file))

/** The thief of a root key can know every password and API token in a backup, so all get new secrets. */
interface Renewal {
  renewUsers(text: string): Promise<string>
  renewToken(text: string): Promise<void>
}

/** The name and the role in the file of a token. */
const holderOf = (text = ''): string | undefined => /"name":.*"role":"\w+"/.exec(text)?.[0]

/** A take-over from a later backup may have brought tokens that a thief has added. */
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

/** Whether a take-over replaces the guards of the one before: with an earlier backup, or because those are in doubt. */
export const replacesLogins = (folder: string, { index, latest }: OpenBackup): boolean =>
  index.number < latest.number || readGuardDoubts(folder).isOfTakeOver

/** Gives a folder with a new root key the users and tokens of the former one. It replaces a file only for {@link replacesLogins}. Resolves with the files of users. */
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
