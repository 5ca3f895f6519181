import type { ErrorGuide } from '@bcos-ts/common'

const COMMAND = 'The command shows it, changes nothing, and ends with exit code 1.'

const GUIDE = {
  RECOVERY_PASSPHRASE: {
    cause:
      'The passphrase belongs to another recovery file or has a wrong word, or a new passphrase is too short.',
    evidence: COMMAND,
    remedy:
      'Check the words and their order; case and spaces do not matter. If the passphrase is lost and the machine is not, run `bcos-ts alliance backup --backup-to DIR --new-recovery-file`.',
  },
  RECOVERY_FILE: {
    cause:
      'The recovery file is missing, was changed, or comes from a newer release. A new one never replaces an existing file.',
    evidence: COMMAND,
    remedy:
      'Use another copy. If bcos-ts has generated the passphrase, the backups contain one: pass their folder to `bcos-ts recover`.',
  },
  RECOVERY_DESTINATION: {
    cause:
      'The folder or bucket of the backups is full, read-only, not mounted or not reachable, or it has no backup of this organisation.',
    evidence:
      'A command shows it. The agent logs it and tries again each minute, and `bcos-ts doctor` reports it. Earlier backups stay intact.',
    remedy:
      'Repair the destination, or choose another one with `bcos-ts alliance backup --backup-to DIR`. For a recovery, name the present place of the backups with `--backups`.',
  },
  RECOVERY_DAMAGED: {
    cause: 'A file of a backup is missing, was changed, or was put there by somebody else.',
    evidence: `${COMMAND} The agent reports it when a backup reads back differently.`,
    remedy:
      'Use another copy of the backups with `--backups`, the older backup that the message names with `--backup`, or all that is intact with `--skip-damaged`.',
  },
  RECOVERY_KEY_NOT_BACKED_UP: {
    cause: 'An organisation with backups uses a new key only after its backup, which has failed.',
    evidence:
      'The command shows it and removes the key. For the key of a node or of documents, the agent reports it and tries again.',
    remedy:
      'Repair the destination, or choose another one with `bcos-ts alliance backup --backup-to DIR`. Then repeat the command.',
  },
} as const

/** Cause and remedy for the errors of this package. */
export const recoveryErrorGuide: Readonly<Record<string, ErrorGuide>> = GUIDE
