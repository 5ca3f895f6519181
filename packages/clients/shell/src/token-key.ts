/**
 * Accounts whose key is in a hardware module.
 * @module
 */
import { openPkcs11Signer, type Pkcs11Signer, readPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'
import { readKnownSecret } from './password.ts'

/**
 * Opens the key at a PKCS#11 address. Reads the PIN from the file that the address names, and otherwise calls `askPin`.
 * Throws `CLI_FILE_UNREADABLE` and the errors of `@bcos-ts/crypto/pkcs11`.
 */
export async function openTokenKey(
  uri: string,
  askPin: (token: string) => Promise<string>,
): Promise<Pkcs11Signer> {
  const { pinFile, ...place } = readPkcs11Uri(uri)
  const pin =
    pinFile === undefined
      ? await askPin(place.token || 'of the key')
      : await readKnownSecret({ file: pinFile, encoding: undefined })
  return openPkcs11Signer({ ...place, pin })
}
