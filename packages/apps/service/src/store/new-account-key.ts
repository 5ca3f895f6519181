/**
 * Creates the key of a new account: in the HSM of the root key if there is one, and otherwise as a file.
 * @module
 */
import { existsSync } from 'node:fs'
import { isBcosError, messageOf, systemRandom, toHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { curveOf, generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/internal/key-file'
import { generateKeyBeside } from '@bcos-ts/crypto/internal/new-key'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { readText } from '@bcos-ts/shell'
import { memberPath } from '@bcos-ts/shell/internal'
import { fail, refuse } from '../errors.ts'

/** The option in the root key's URI with which a member accepts key files from an HSM that creates no keys. */
const ACCEPTS_FILES = /[?&]x-account-keys=files(?:&|$)/

export interface NewKey {
  /** The content of the key file: a private key, or a PKCS#11 URI. */
  readonly text: string
  readonly address: string
}

/**
 * Creates the key of an account. Pass `refusal` if it replaces a key in an HSM, and so must not be a plain file: if no
 * HSM can create it, this throws `SERVICE_REFUSED` with that text. Throws `SERVICE_UNAVAILABLE` while the HSM is down.
 */
export async function newAccountKey(
  folder: string,
  suite: CryptoSuite,
  refusal?: string,
): Promise<NewKey> {
  const addressOf = (publicKey: Uint8Array): string => `0x${toHex(suite.address(publicKey))}`
  const file = memberPath(folder, suite.name === 'guomi' ? 'guomiRootKey' : 'rootKey')
  const root = existsSync(file) ? (await readText(file)).trim() : ''
  const uri = isPkcs11Uri(root) ? generateInHsm(root) : undefined
  if (uri !== undefined)
    return { text: `${uri}\n`, address: addressOf(openPrivateKey(uri).publicKey) }
  if (refusal !== undefined) refuse('forOperator', { message: refusal })
  const key = generateAccountKey(curveOf(suite.name))
  return { text: privateKeyToPem(key), address: addressOf(key.publicKey) }
}

/**
 * Creates a key in the HSM of the root key, and returns its URI. For an HSM that works but cannot create keys, such as a smart card,
 * it throws `SERVICE_REFUSED`, or returns `undefined` if the member accepts key files.
 */
function generateInHsm(root: string): string | undefined {
  for (let isFirst = true; ; isFirst = false) {
    try {
      return generateKeyBeside(root, 'bcos-ts-account')
    } catch (error) {
      if (!isBcosError(error)) throw error
      assertSigns(root)
      // Creating the key has failed, but the HSM can sign now. It may have been down only briefly, so try once more before
      // giving up on it.
      if (isFirst) continue
      if (ACCEPTS_FILES.test(root)) return undefined
      return refuse('forOperator', {
        message: `the HSM of the root key creates no key for an account: ${error.message}. Let it generate keys. To accept key files instead, append "&x-account-keys=files" to the URI in the file of the root key`,
      })
    }
  }
}

function assertSigns(root: string): void {
  try {
    openPrivateKey(root).token?.sign(systemRandom.bytes(32))
  } catch (error) {
    fail('SERVICE_UNAVAILABLE', `a new account needs the HSM of the root key: ${messageOf(error)}`)
  }
}
