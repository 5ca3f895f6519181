/**
 * An organisation's viewing key, which decrypts its hidden balances and payments. A regulator uses its own for audits.
 * @module
 */
import { existsSync } from 'node:fs'
import { type PlannedFile, secretFile } from '@bcos-ts/chain-builder/internal/scripts'
import { toHex } from '@bcos-ts/common'
import { generateAccountKey, privateKeyFromPem, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { MEMBER_FOLDER, memberPath } from '@bcos-ts/shell/internal'
import { readSecretText } from '@bcos-ts/shell/internal/secrets'

/** Plans the file of a new viewing key. Viewing keys are on secp256k1 even with national cryptography. */
export function newViewingKeyFile(): PlannedFile {
  return secretFile(MEMBER_FOLDER.viewingKey.path, privateKeyToPem(generateAccountKey('secp256k1')))
}

/**
 * Reads the public viewing key, compressed, as 66 hexadecimal digits. Returns `undefined` if the file is missing, and
 * throws if it holds no key.
 */
export function publicViewingKeyOf(folder: string): string | undefined {
  const file = memberPath(folder, 'viewingKey')
  if (!existsSync(file)) return undefined
  const point = toHex(privateKeyFromPem(readSecretText(file)).publicKey)
  // Compress the point: a prefix of 02 or 03 for the parity of y, followed by x.
  return `0${2 + (Number.parseInt(point.slice(-1), 16) % 2)}${point.slice(0, 64)}`
}
