import { existsSync, readFileSync } from 'node:fs'
import { isBcosError } from '@bcos-ts/common'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { memberPath, readPemText, UnreadableFileError } from '@bcos-ts/shell/internal'
import { isLocked, isSealed } from '@bcos-ts/shell/internal/secrets'
import type { AllianceSettings } from '../settings.ts'

/** The path of an organisation's root key or root certificate. */
export function rootFileOf(
  folder: string,
  { isGuomi }: Pick<AllianceSettings, 'isGuomi'>,
  kind: 'key' | 'crt',
): string {
  return memberPath(folder, isGuomi ? 'guomiRootKey' : 'rootKey').replace(/key$/, kind)
}

/** Opens the root key in `file`. Throws `CLI_FILE_UNREADABLE`, `CLI_MEMBER_LOCKED`, and the errors of an HSM. */
export async function readRootKey(
  file: string,
): Promise<{ readonly keys: EcKeyPair; readonly text: string }> {
  try {
    const text = await readPemText(file)
    return { keys: openPrivateKey(text), text }
  } catch (error) {
    if (!isBcosError(error) || error.code === 'CRYPTO_KEY_MODULE' || isLocked(error)) throw error
    if (existsSync(file) && isSealed(readFileSync(file))) throw error
    throw new UnreadableFileError(
      file,
      'it is missing, or is not a root key. Use its backup. Without one, another member runs "bcos-ts alliance invite NAME --new-key"',
      error,
    )
  }
}
