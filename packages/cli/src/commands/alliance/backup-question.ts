/**
 * Lets a new member choose its backups: with an option, or with an answer at a terminal.
 * @module
 */
import { systemTimers } from '@bcos-ts/common'
import { isTty, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { type Command, Option } from 'commander'
import { Answers, NO, YES } from '../approve/answers.ts'
import { type BackupFlags, withBackupFlags } from './backups.ts'

export interface BackupChoiceFlags extends BackupFlags {
  readonly withoutBackups?: boolean
}

const RISK = 'without backups, the keys and the money of a member are lost with its machine'
const WITHOUT = /^(?:--)?without[ -]backups$/i
const QUESTION = 'Type a folder on another disk or a bucket for backups, or "without backups": '

export function withBackupChoice(command: Command): Command {
  return withBackupFlags(command).addOption(
    new Option(
      '--without-backups',
      'make no backups, and lose all keys with this machine',
    ).conflicts('backupTo'),
  )
}

/**
 * The flags with the destination of backups, which is missing only if the user has declined them. Input and output must both be terminals
 * for the question, because a script that reads the output may have inherited the input of one. Throws `CLI_USAGE`.
 */
export async function chooseBackups<TFlags extends BackupChoiceFlags>(
  flags: TFlags,
  terminal: Terminal,
): Promise<TFlags> {
  if (flags.backupTo?.trim() === '')
    throw new UsageError('--backup-to', 'name a folder or a bucket')
  if (flags.backupTo !== undefined || flags.withoutBackups === true) return flags
  if (!isTty(terminal.input) || !isTty(terminal.output))
    throw new UsageError('backups', `${RISK}; add --backup-to DIR, or --without-backups`)
  terminal.say(`Note: ${RISK}.`)
  const answers = new Answers({ terminal, timers: systemTimers })
  for (;;) {
    const line = await answers.ask(QUESTION)
    if (line === undefined)
      throw new UsageError('backups', 'the question has no answer, so nothing was created')
    if (WITHOUT.test(line)) return flags
    // No shell reads the answer, so a tilde or a quote would become part of the folder's name.
    if (/^[~"'$-]/.test(line)) terminal.say('Type the whole path, without quotes.')
    else if (line !== '' && !YES.test(line) && !NO.test(line)) return { ...flags, backupTo: line }
  }
}
