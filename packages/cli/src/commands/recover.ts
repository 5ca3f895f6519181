import type { RecoverMemberRequest } from '@bcos-ts/provision/internal'
import { wholeNumber } from '@bcos-ts/shell'
import { MAIN_FILE } from '../main-file.ts'
import { askPassphrase } from './alliance/backups.ts'
import type { CommandContext } from './context.ts'

interface RecoverFlags extends Omit<RecoverMemberRequest, 'file' | 'askPassphrase'> {
  readonly passphraseFile?: string
  readonly backup?: string
  readonly skipDamaged?: boolean
}

export function addRecover({ program, terminal, clock }: CommandContext): void {
  program
    .command('recover')
    .argument('<file>', 'the recovery file, or the folder of the backups')
    .option('--passphrase-file <file>', 'read the passphrase from this file (default: ask for it)')
    .option('--backups <folder|bucket>', 'where the backups are (default: where the file says)')
    .option('--backup <number>', 'use this backup (default: the newest)')
    .option('--skip-damaged', 'restore all that is intact in a damaged backup')
    .option(
      '--blocks-from-backup',
      'do not fetch all blocks from the other members; quicker, but without the history of state',
    )
    .option('-d, --folder <folder>', 'folder of the organisation (default: the name that it had)')
    .option('--keys-to <folder>', 'only save the accounts and viewing keys into this new folder')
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
    .option('--key-manager <host:port>', 'with disk encryption: a new key manager')
    .action(async (file: string, flags: RecoverFlags) => {
      const { recoverMember } = await import('@bcos-ts/provision/internal')
      const { backup, passphraseFile, skipDamaged: skipsDamaged } = flags
      const number = backup === undefined ? undefined : wholeNumber('--backup', backup)
      await recoverMember(
        {
          ...flags,
          file,
          number,
          skipsDamaged,
          askPassphrase: () => askPassphrase(terminal, passphraseFile),
        },
        {
          command: [process.execPath, MAIN_FILE],
          clock,
          onProgress: (text) => terminal.status(text),
          onReport: (line) => {
            terminal.clearStatus()
            terminal.print(line)
          },
        },
      )
    })
}
