import type { Clock } from '@bcos-ts/common'
import type { RecoverMemberRequest } from '@bcos-ts/provision/internal'
import { FOLDER_DEFAULT } from '@bcos-ts/provision/internal/organisation'
import { EXIT_OK, isTty, type Terminal, wholeNumber } from '@bcos-ts/shell/internal'
import { Option } from 'commander'
import { MAIN_FILE } from '../main-file.ts'
import { askPassphrase } from './alliance/backups.ts'
import { takeOverFrom, TOKEN_OPTION } from './alliance/emergencies.ts'
import { PLAIN_KEYS_OPTION } from './alliance/key-options.ts'
import type { CommandContext } from './context.ts'
import { ENCODING } from './options.ts'
import { requireOrganisation } from './organisation-folder.ts'

interface RecoverFlags extends Omit<RecoverMemberRequest, 'file' | 'askPassphrase'> {
  readonly passphraseFile?: string
  readonly encoding?: string
  readonly backup?: string
  readonly skipDamaged?: boolean
  readonly takeOver?: boolean
}

export function addRecover({ program, terminal, clock, action }: CommandContext): void {
  program
    .command('recover')
    .argument('<file>', 'the recovery file, or the folder of the backups')
    .option('--passphrase-file <file>', 'read the passphrase from this file (default: ask for it)')
    .option(...ENCODING)
    .option('--backups <folder|bucket>', 'where the backups are (default: where the file says)')
    .option('--backup <number>', 'use this backup (default: the newest)')
    .option('--skip-damaged', 'restore all that is intact in a damaged backup')
    .option(
      '--blocks-from-backup',
      'use its blocks even if no member confirms them, or it lacks the history of state',
    )
    .addOption(
      new Option(
        '--blocks-from-members',
        'fetch and execute all lost blocks that other members have',
      ).conflicts('blocksFromBackup'),
    )
    .option('-d, --folder <folder>', 'folder of the organisation (default: the name that it had)')
    .option('--keys-to <folder>', 'only save the accounts and viewing keys into this new folder')
    .addOption(
      new Option(
        '--take-over',
        'after a new root key: bring users, rules and assets from the former file',
      ).conflicts([
        'keysTo',
        'from',
        'allLost',
        'host',
        'ports',
        'nodeKey',
        'keyManager',
        'blocksFromBackup',
        'blocksFromMembers',
      ]),
    )
    .option('--from <host:port>', 'ask only this member (default: all that the backup knows)')
    .option('--all-lost', 'start although no member answers, because all have lost their machines')
    .option('--host <address>', 'on a new machine: address at which other members reach it')
    .option(
      '-p, --ports <p2p,channel,rpc,reception>',
      'on a new machine: its ports (default: the former ones)',
    )
    .option(
      '--node-key <address>',
      'PKCS#11 address of the new node key, if the lost one was in an HSM',
    )
    .option(
      '--key-manager <host:port>',
      'with disk encryption: a new key manager, or "same-disk" for one whose super key lies beside the folder',
    )
    .option(...PLAIN_KEYS_OPTION)
    .option(...TOKEN_OPTION)
    .action(
      action((file: string, flags: RecoverFlags) => recover(file, flags, { terminal, clock })),
    )
}

/** Shows each new step at once, and its changing numbers at intervals. */
function pacedStatus(terminal: Terminal, clock: Clock): (text: string) => void {
  const pauseMs = isTty(terminal.errors) ? 200 : 10_000
  let shown = { step: '', atMs: 0 }
  return (text) => {
    const step = text.replaceAll(/(?<=: .*)\d+/g, '')
    if (step === shown.step && clock.nowMs() - shown.atMs < pauseMs) return
    shown = { step, atMs: clock.nowMs() }
    terminal.status(text)
  }
}

async function recover(
  file: string,
  flags: RecoverFlags,
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
): Promise<number> {
  const { backup, skipDamaged: skipsDamaged } = flags
  const number = backup === undefined ? undefined : wholeNumber('--backup', backup)
  const request = {
    ...flags,
    file,
    number,
    skipsDamaged,
    askPassphrase: () => askPassphrase(terminal, flags),
  }
  const onProgress = pacedStatus(terminal, clock)
  if (flags.takeOver === true) {
    const folder = requireOrganisation(flags.folder ?? FOLDER_DEFAULT)
    const { openBackup } = await import('@bcos-ts/recovery')
    return takeOverFrom(
      terminal,
      { ...flags, folder },
      await openBackup({ ...request, onProgress }, clock),
    )
  }
  const { recoverMember } = await import('@bcos-ts/provision/internal')
  await recoverMember(request, {
    command: [process.execPath, MAIN_FILE],
    clock,
    onProgress,
    onReport: (line) => {
      terminal.clearStatus()
      terminal.print(line)
    },
  })
  return EXIT_OK
}
