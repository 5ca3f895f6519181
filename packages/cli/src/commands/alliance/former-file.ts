/**
 * Finds and opens the recovery file that the alliance knows, whose key consents for its member.
 * @module
 */
import { dirname } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { readSettings } from '@bcos-ts/provision/internal/organisation'
import type { FoundRecoveryFile, ReaderKeys } from '@bcos-ts/recovery/internal'
import {
  askPassword,
  isTty,
  memberPath,
  readKnownSecret,
  type Terminal,
  UsageError,
  visible,
} from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import type { FolderFlag } from './member-commands.ts'

export interface FormerFlags extends FolderFlag {
  readonly formerRecoveryFile?: string | undefined
  readonly formerPassphraseFile?: string | undefined
  readonly passphraseFile?: string | undefined
  readonly encoding?: string | undefined
  readonly backupTo?: string | undefined
}

/** The files whose passphrase a command has asked for, by their public keys, so that it asks only once. */
export type TriedFiles = Map<string, OpenedFile | undefined>

interface Search {
  readonly recoveryKey?: string | undefined
  /** The name of the member, if its folder does not exist yet. */
  readonly name?: string
  readonly tried?: TriedFiles
}

/** A recovery file that its passphrase has opened. */
export interface OpenedFile {
  readonly path: string
  readonly keys: ReaderKeys
}

export function withFormerFlags(command: Command, purpose: string): Command {
  return command
    .option(
      '--former-recovery-file <file>',
      `the earlier recovery file, which consents to ${purpose}`,
    )
    .option(
      '--former-passphrase-file <file>',
      'its passphrase (default: that of --passphrase-file, or asked)',
    )
}

/** Opens the recovery file of `--former-recovery-file`. Resolves with `undefined` if the flags name no file. Throws `RECOVERY_…` and `CLI_…`. */
export async function openNamedFile(
  flags: FormerFlags,
  name: string,
  terminal: Terminal,
): Promise<OpenedFile | undefined> {
  const path = flags.formerRecoveryFile
  if (path === undefined) return undefined
  const { readRecoveryFile } = await import('@bcos-ts/recovery/internal')
  const found = await readRecoveryFile(path)
  if (found.file.name !== name)
    throw new UsageError(
      path,
      `it is the recovery file of ${visible(found.file.name)}, not of ${name}`,
    )
  const opened = await open(found, flags, terminal)
  if (opened !== undefined) return opened
  throw new UsageError(
    path,
    'it needs its passphrase; without a terminal, name a file that contains it',
  )
}

/**
 * Finds and opens the member's recovery file. It looks in the working directory, beside the folder, beside the backups, and at the copy in
 * the folder. If `search` names no recovery key, it takes a file with another key than the folder's present one, but only if there is
 * exactly one such key. Resolves with `undefined` unless the file opens.
 */
export async function openFoundFile(
  flags: FormerFlags,
  search: Search,
  terminal: Terminal,
): Promise<OpenedFile | undefined> {
  const { tried = new Map<string, OpenedFile | undefined>() } = search
  try {
    const found = await findFile(flags, search)
    if (found === undefined) return undefined
    const { publicKey } = found.file
    if (!tried.has(publicKey))
      tried.set(publicKey, undefined).set(publicKey, await open(found, flags, terminal))
    return tried.get(publicKey)
  } catch (error) {
    if (!isBcosError(error)) throw error
    terminal.say(`Warning: ${visible(error.message)}`)
    return undefined
  }
}

async function findFile(
  { folder, backupTo }: FormerFlags,
  { recoveryKey, name }: Search,
): Promise<FoundRecoveryFile | undefined> {
  const { readBackupSettings } = await import('@bcos-ts/recovery')
  const { findRecoveryFiles, recoveryKeyOf } = await import('@bcos-ts/recovery/internal')
  const own = readBackupSettings(folder)?.file
  const places = ['.', dirname(folder), own?.destination ?? backupTo ?? []].flat()
  const all = await findRecoveryFiles(name ?? readSettings(folder).name, places)
  if (recoveryKey !== undefined) {
    const copy =
      own === undefined ? [] : [{ path: memberPath(folder, 'backupSettings'), file: own }]
    return [...all, ...copy].find(({ file }) => recoveryKeyOf(file) === recoveryKey)
  }
  const earlier = all.filter(({ file }) => file.publicKey !== own?.publicKey)
  return new Set(earlier.map(({ file }) => file.publicKey)).size === 1 ? earlier[0] : undefined
}

/** Opens a recovery file with its passphrase. Resolves with `undefined` if nobody gives one. */
async function open(
  { path, file }: FoundRecoveryFile,
  { formerPassphraseFile, passphraseFile, encoding }: FormerFlags,
  terminal: Terminal,
): Promise<OpenedFile | undefined> {
  const { unlockRecoveryFile } = await import('@bcos-ts/recovery/internal')
  const openWith = (passphrase: string) => ({
    path,
    keys: unlockRecoveryFile(file, passphrase, path),
  })
  const given = formerPassphraseFile ?? passphraseFile
  const canAsk = formerPassphraseFile === undefined && isTty(terminal.input)
  try {
    if (given !== undefined)
      return openWith(await readKnownSecret({ file: given, encoding, isWhole: true }, terminal))
  } catch (error) {
    // After a wrong passphrase the user is asked, because `--passphrase-file` may be meant only for the new recovery file.
    if (!canAsk || !isBcosError(error, 'RECOVERY_PASSPHRASE')) throw error
  }
  const typed = canAsk
    ? await askPassword(terminal, `Passphrase of ${visible(path)} (Enter: it is lost): `)
    : ''
  return typed === '' ? undefined : openWith(typed)
}
