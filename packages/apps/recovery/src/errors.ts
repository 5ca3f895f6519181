import { BcosError } from '@bcos-ts/common'

/** The passphrase does not open the recovery file, or is too weak for a new one. */
export class PassphraseError extends BcosError<'RECOVERY_PASSPHRASE', { readonly reason: string }> {
  constructor(reason: string) {
    super('RECOVERY_PASSPHRASE', `the passphrase cannot be used: ${reason}`, {
      details: { reason },
    })
  }
}

/** A recovery file cannot be read or written. */
export class RecoveryFileError extends BcosError<
  'RECOVERY_FILE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('RECOVERY_FILE', `${file} cannot be used as a recovery file: ${reason}`, {
      details: { file, reason },
      cause,
    })
  }
}

/** The folder or bucket of the backups is full, unreachable or unsuitable. */
export class DestinationError extends BcosError<
  'RECOVERY_DESTINATION',
  { readonly place: string; readonly reason: string }
> {
  constructor(place: string, reason: string, cause?: unknown) {
    super('RECOVERY_DESTINATION', `the backups in ${place} cannot be used: ${reason}`, {
      details: { place, reason },
      cause,
    })
  }
}

/** A file of a backup is missing, or its content differs from what the member wrote. */
export class DamagedBackupError extends BcosError<
  'RECOVERY_DAMAGED',
  { readonly place: string; readonly reason: string }
> {
  constructor(place: string, reason: string) {
    super('RECOVERY_DAMAGED', `a backup in ${place} is damaged: ${reason}`, {
      details: { place, reason },
    })
  }
}

/** A new key must not be used, because it is in no backup. */
export class KeyNotBackedUpError extends BcosError<
  'RECOVERY_KEY_NOT_BACKED_UP',
  { readonly folder: string; readonly reason: string }
> {
  constructor(folder: string, reason: string, cause?: unknown) {
    super(
      'RECOVERY_KEY_NOT_BACKED_UP',
      `the new key is not used, because its backup has failed: ${reason}. Repair the destination, or choose another one with "bcos-ts alliance backup --backup-to DIR --folder ${folder}". Then try again`,
      { details: { folder, reason }, cause },
    )
  }
}
