/**
 * Uses the key pair of a recovery file as the member's *recovery key*. Its signature shows that the member consents to
 * the replacement of its root key (protocol/consent).
 * @module
 */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fromHex, isHex, toHex } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { consentDigest } from '@bcos-ts/protocol/internal/groups'
import { COPY_NAME } from './back-up.ts'
import { readBackupSettings } from './backup-settings.ts'
import { bytesAt } from './open-backup.ts'
import { parseRecoveryFile, type ReaderKeys, type RecoveryFile } from './recovery-file.ts'

const PUBLIC_KEY_BYTES = 64

/** A parsed recovery file, with its path. */
export interface FoundRecoveryFile {
  readonly path: string
  readonly file: RecoveryFile
}

const suiteOf = ({ suite }: RecoveryFile) => (suite === 'guomi' ? guomiSuite : standardSuite)

/** The address of a recovery file's key, as 40 hexadecimal digits. */
export function recoveryKeyOf(file: RecoveryFile): string {
  return toHex(suiteOf(file).address(fromHex(file.publicKey)))
}

/** The address of a member's current recovery key, or `undefined` if it has no backups. Throws `CLI_FILE_UNREADABLE`. */
export function recoveryKeyIn(folder: string): string | undefined {
  const settings = readBackupSettings(folder)
  return settings && recoveryKeyOf(settings.file)
}

/** Signs `text` with the recovery key, as the member's consent. Returns the signature as hexadecimal digits. */
export function signConsent({ file, keys }: ReaderKeys, text: string): string {
  const suite = suiteOf(file)
  return toHex(suite.sign(consentDigest(text, suite), keys))
}

/** Reads and parses the recovery file at `path`, without unlocking it. Throws `RECOVERY_FILE`. */
export async function readRecoveryFile(path: string): Promise<FoundRecoveryFile> {
  return { path, file: parseRecoveryFile(await bytesAt(path), path) }
}

/**
 * Searches `folders` for the recovery files of the member `name`, including the copies stored with its backups.
 * Unreadable files and folders are skipped.
 */
export async function findRecoveryFiles(
  name: string,
  folders: readonly string[],
): Promise<readonly FoundRecoveryFile[]> {
  const found: FoundRecoveryFile[] = []
  for (const folder of folders) {
    const paths = (await readdir(folder).catch(() => [])).flatMap((entry) => {
      if (entry.endsWith('.recovery')) return join(folder, entry)
      return entry.startsWith(`${name}-`) ? join(folder, entry, COPY_NAME) : []
    })
    for (const path of paths) {
      const one = await readRecoveryFile(path).catch(() => undefined)
      if (one?.file.name === name && isHex(one.file.publicKey, PUBLIC_KEY_BYTES)) found.push(one)
    }
  }
  return found
}
