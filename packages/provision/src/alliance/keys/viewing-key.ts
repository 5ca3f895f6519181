/**
 * The viewing key of an organisation, with which it reads its hidden money. A regulator audits with it.
 * @module
 */
import { existsSync } from 'node:fs'
import { toHex } from '@bcos-ts/common'
import { generateAccountKey, privateKeyFromPem, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { MEMBER_FOLDER, memberPath } from '@bcos-ts/shell/internal'
import { readSecretText } from '@bcos-ts/shell/internal/secrets'
import { type PlannedFile, secretFile } from '../../build-chain/planned-file.ts'

/** Viewing keys have the same curve in both suites. */
export function newViewingKeyFile(): PlannedFile {
  return secretFile(MEMBER_FOLDER.viewingKey.path, privateKeyToPem(generateAccountKey('secp256k1')))
}

/** The public key as 66 hexadecimal digits; `undefined` without the file. Throws when the file is no key. */
export function publicViewingKeyOf(folder: string): string | undefined {
  const file = memberPath(folder, 'viewingKey')
  if (!existsSync(file)) return undefined
  const point = toHex(privateKeyFromPem(readSecretText(file)).publicKey)
  // The compressed form has the parity of y, and then x.
  return `0${2 + (Number.parseInt(point.slice(-1), 16) % 2)}${point.slice(0, 64)}`
}
