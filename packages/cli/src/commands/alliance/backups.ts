import { appendFileSync } from 'node:fs'
import { type Clock } from '@bcos-ts/common'
import type { BackupsStarted } from '@bcos-ts/provision/internal'
import { ownKeysOf } from '@bcos-ts/provision/internal/keys'
import { FOLDER_DEFAULT } from '@bcos-ts/provision/internal/organisation'
import type { BackupRequest } from '@bcos-ts/recovery/internal'
import {
  askPassword,
  isTty,
  parseCount,
  readKnownSecret,
  readNewSecret,
  systemReasonOf,
  type Terminal,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell/internal'
import type { WebConsoleInit } from '@bcos-ts/web/internal'
import type { Command } from 'commander'
import { ENCODING } from '../options.ts'
import { prepareNewRecoveryKey } from './consent.ts'
import { type FormerFlags, withFormerFlags } from './former-file.ts'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'

const MINUTES_MAX = 10_080

export interface BackupFlags {
  readonly backupTo?: string
  readonly recoveryFile?: string
  readonly passphraseFile?: string
  readonly encoding?: string
  readonly passphraseTo?: string | undefined
  readonly backupMinutes?: string
  readonly newRecoveryFile?: boolean
  readonly formerRecoveryFile?: string | undefined
}

export function withBackupFlags(command: Command): Command {
  return command
    .option(
      '--backup-to <folder|bucket>',
      'back up all keys, settings, blocks and documents there, and write a recovery file',
    )
    .option(
      '--recovery-file <file>',
      'where to write it (default: NAME.recovery beside the folder)',
    )
    .option('--passphrase-file <file>', 'its passphrase (default: generated words, printed once)')
    .option(...ENCODING)
    .option('--passphrase-to <file>', 'add generated words to this file, and do not print them')
    .option('--backup-minutes <number>', 'time between backups of new blocks (default: 15)')
}

/** The backup settings that the flags ask for; `undefined` without `--backup-to`. */
export async function backupRequestOf(flags: BackupFlags): Promise<BackupRequest | undefined> {
  const { backupTo, recoveryFile, passphraseFile, backupMinutes, newRecoveryFile } = flags
  if (backupTo === undefined) {
    const ofNewFile = flags.formerRecoveryFile === undefined ? passphraseFile : undefined
    if ((recoveryFile ?? ofNewFile ?? backupMinutes ?? newRecoveryFile) === undefined)
      return undefined
    throw new UsageError('--backup-to', 'the other options of backups need it')
  }
  // The file for the passphrase is tried first: if it cannot be written, the command must stop before the passphrase exists.
  if (flags.passphraseTo !== undefined && passphraseFile === undefined)
    addSecret(flags.passphraseTo, '')
  return {
    destination: backupTo,
    recoveryFile,
    passphrase:
      passphraseFile === undefined
        ? undefined
        : await readNewSecret({ file: passphraseFile, encoding: flags.encoding, isWhole: true }),
    everyMinutes:
      backupMinutes === undefined
        ? undefined
        : parseCount(backupMinutes, '--backup-minutes', { min: 1, max: MINUTES_MAX }),
    isRenewing: newRecoveryFile,
  }
}

/**
 * Reads the passphrase of an existing recovery file from `--passphrase-file`, or asks for it. That file is read whole, because some people
 * save each word on its own line.
 */
export async function askPassphrase(
  terminal: Terminal,
  { passphraseFile: file, encoding }: Pick<BackupFlags, 'passphraseFile' | 'encoding'>,
): Promise<string> {
  if (file !== undefined) return readKnownSecret({ file, encoding, isWhole: true }, terminal)
  if (!isTty(terminal.input))
    throw new UsageError(
      '--passphrase-file',
      'there is no terminal to ask for the passphrase; name a file that contains it',
    )
  return askPassword(terminal, 'Passphrase of the recovery file: ')
}

/** Appends a passphrase to a private file. Earlier lines stay, because they may open other backups. */
function addSecret(file: string, text: string): void {
  try {
    appendFileSync(file, text, { mode: 0o600, flush: true })
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}

export function printBackups(
  terminal: Terminal,
  { destination, recoveryFile, words, isNewFile }: BackupsStarted,
  passphraseTo?: string,
): void {
  terminal.clearStatus()
  terminal.print(`Backups go to ${destination}`)
  terminal.print(`Recovery file: ${recoveryFile}`)
  if (words !== undefined && passphraseTo !== undefined) {
    addSecret(passphraseTo, `${words}\n`)
    return terminal.print(
      `Its passphrase is the last line of ${passphraseTo}. Write it down, and delete that file. Keep it and the recovery file away from this machine.`,
    )
  }
  if (words !== undefined) terminal.print(`Passphrase: ${words}`)
  if (!isNewFile)
    return terminal.print(
      'Its passphrase stays the same. Replace your copies with this file, which names the present destination.',
    )
  const shown = words === undefined ? '' : 'Write the passphrase down now: it is stored nowhere. '
  terminal.print(
    `${shown}Keep the file and its passphrase away from this machine. After any loss, run: bcos-ts recover FILE`,
  )
}

/** Sets up the backups of an existing folder, if the flags ask for them. A repeated `join` may name the destination that the first one lacked. */
export async function continueBackups(
  flags: BackupFlags & FolderFlag,
  { terminal, clock }: Pick<AllianceParts, 'terminal' | 'clock'>,
): Promise<void> {
  const request = await backupRequestOf(flags)
  if (request === undefined) return
  const { setUpBackups } = await import('@bcos-ts/provision/internal')
  printBackups(terminal, await setUpBackups(flags.folder, request, clock), flags.passphraseTo)
}

/** Changes the backup settings. A new recovery file has a new recovery key, which the alliance must accept. */
export async function changeBackups(
  flags: BackupFlags & FormerFlags,
  parts: Pick<AllianceParts, 'terminal' | 'clock'>,
): Promise<void> {
  const { recoveryKeyIn } = await import('@bcos-ts/recovery/internal')
  const isNewFile =
    flags.backupTo !== undefined &&
    (flags.newRecoveryFile === true || recoveryKeyIn(flags.folder) === undefined)
  if (!isNewFile && (flags.formerRecoveryFile ?? flags.formerPassphraseFile) !== undefined)
    throw new UsageError('--former-recovery-file', 'it needs --backup-to and --new-recovery-file')
  const announce = isNewFile ? await prepareNewRecoveryKey(flags, parts.terminal) : undefined
  await continueBackups(flags, parts)
  await announce?.()
}

export function warnOfNoBackups(terminal: Terminal, folder: string): void {
  terminal.clearStatus()
  terminal.say(
    `This organisation has no backups, so its keys are lost with this machine. Start them with: ${backupCommandOf(folder)}`,
  )
}

/** The command that gives an organisation its backups. */
export function backupCommandOf(folder: string): string {
  return `bcos-ts alliance backup --backup-to DIR${folder === FOLDER_DEFAULT ? '' : ` --folder ${folder}`}`
}

/** What the web console shows of the backups, and its way to make one. */
export function memberBackupsOf(folder: string, clock: Clock): WebConsoleInit['backups'] {
  return {
    state: async () => {
      const { readBackupSettings, readBackupStatus } = await import('@bcos-ts/recovery/internal')
      const { file, everyMinutes } = readBackupSettings(folder) ?? {}
      const { keys, data, lost, leftOut } = readBackupStatus(folder)
      const problem = (keys?.problem ?? data?.problem)?.message
      return {
        destination: file?.destination,
        everyMinutes,
        lastMs: data?.doneMs,
        problem,
        lost,
        leftOut,
      }
    },
    backUpNow: async () => {
      const { backUpNow } = await import('@bcos-ts/provision/internal')
      await ownKeysOf(folder)?.includeLegacyAccounts()
      return backUpNow(folder, clock)
    },
  }
}

export function addBackups({ alliance, terminal, clock }: AllianceParts): void {
  const command = withBackupFlags(
    alliance
      .command('backup')
      .description(
        'make a complete backup now; with --backup-to, also set up or move the regular ones',
      ),
  )
  withFormerFlags(command, 'a new one')
    .option('--new-recovery-file', 'replace a lost or stolen recovery file or passphrase')
    .option(...FOLDER_OPTION)
    .action(async (flags: BackupFlags & FormerFlags) => {
      const { folder } = flags
      const { backUpNow } = await import('@bcos-ts/provision/internal')
      const { readBackupStatus } = await import('@bcos-ts/recovery/internal')
      await changeBackups(flags, { terminal, clock })
      await ownKeysOf(folder)?.includeLegacyAccounts()
      terminal.status('backing up')
      const { number, files, groups } = await backUpNow(folder, clock)
      terminal.clearStatus()
      terminal.print(
        `Backup ${number} is written and read back: ${files.length} files with keys and settings.`,
      )
      for (const [groupId, { chain }] of Object.entries(groups)) {
        const height = chain.at(-1)?.header.height
        terminal.print(
          `group ${groupId}: ${height === undefined ? 'no blocks yet' : `up to block ${height}, with its documents`}`,
        )
      }
      const { inHardware = [], lost = [], leftOut = [], elsewhere = [] } = readBackupStatus(folder)
      for (const path of inHardware)
        terminal.say(
          `Not in the backup: the key of ${path}, which is in an HSM. Back it up with the tools of that HSM.`,
        )
      for (const id of elsewhere)
        terminal.say(
          `Not in the backup: new blocks and documents of group ${id}, which a further node executes.`,
        )
      for (const path of leftOut)
        terminal.say(`Not in the backup: ${path}, which is too large or cannot be read.`)
      for (const path of lost)
        terminal.say(
          `Warning: ${path} is missing or damaged here. The backup keeps it, and "bcos-ts recover" restores it.`,
        )
    })
}
