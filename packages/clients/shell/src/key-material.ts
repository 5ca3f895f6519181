/**
 * Reads files with keys in different formats.
 * @module
 */
import { isBcosError, toHex } from '@bcos-ts/common'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { guomiSuite, nodeIdOf, standardSuite, type SuiteName } from '@bcos-ts/crypto/internal'
import {
  type Curve,
  type EcKeyPair,
  type EcPublicKey,
  type KeyFile,
  type KeyFileFormat,
  type KeyFileOptions,
  openKeyFile,
  publicKeyFromPem,
} from '@bcos-ts/crypto/internal/key-file'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { UnreadableFileError } from './errors.ts'
import { readBytes, readPemText, readText } from './files.ts'
import { formerReadingOf } from './password.ts'
import { openTokenKey } from './token-key.ts'

export interface AccountFile {
  readonly format: KeyFileFormat | 'public key' | 'PKCS#11'
  readonly suite: SuiteName
  /** 0x and 40 hexadecimal digits. */
  readonly address: string
  /** X || Y, 64 bytes. */
  readonly publicKey: Uint8Array
}

function suiteOf(curve: Curve): SuiteName {
  return curve === 'sm2' ? 'guomi' : 'standard'
}

/** The address of a key, with 0x. */
export function addressOf({ curve, publicKey }: EcPublicKey): string {
  const suite = curve === 'sm2' ? guomiSuite : standardSuite
  return `0x${toHex(suite.address(publicKey))}`
}

/** Reads an account file with a secret key. Throws `CLI_FILE_UNREADABLE` and errors of `openKeyFile`. */
export async function openAccountFile(file: string, options?: KeyFileOptions): Promise<KeyFile> {
  return openKeyFile(await readBytes(file), options)
}

/** The key of an account file. Calls `askPassword` if needed. Throws the errors of `KeyFile.open`. */
export async function keyOfFile(
  file: KeyFile,
  askPassword: () => Promise<string>,
): Promise<EcKeyPair> {
  if (!file.isEncrypted) return file.open()
  const password = await askPassword()
  try {
    return file.open(password)
  } catch (error) {
    const former = formerReadingOf(password)
    if (former === password || !isBcosError(error, 'CRYPTO_WRONG_PASSWORD')) throw error
    return file.open(former)
  }
}

/**
 * Reads an account in any format, or the public key of one in a PKCS#11 token. Calls `askPassword` if needed. Throws
 * `CLI_FILE_UNREADABLE` and errors of `@bcos-ts/crypto/key-file` and `@bcos-ts/crypto/pkcs11`.
 */
export async function readAccount(
  file: string,
  askPassword: () => Promise<string>,
  options?: KeyFileOptions,
): Promise<AccountFile> {
  if (isPkcs11Uri(file)) {
    const key = await openTokenKey(file, askPassword)
    await key.close()
    return accountOf('PKCS#11', { curve: 'secp256k1', publicKey: key.publicKey })
  }
  const text = await readText(file)
  if (text.includes('-----BEGIN PUBLIC KEY-----')) {
    return accountOf('public key', publicKeyFromPem(text))
  }
  const found = await openAccountFile(file, options)
  return accountOf(found.format, await keyOfFile(found, askPassword))
}

function accountOf(format: AccountFile['format'], key: EcPublicKey): AccountFile {
  const { curve, publicKey } = key
  return { format, suite: suiteOf(curve), address: addressOf(key), publicKey }
}

/** The node id of a key, a certificate or a `node.nodeid` file. Throws `CLI_FILE_UNREADABLE`. */
export async function nodeIdOfFile(file: string): Promise<string> {
  const text = (await readPemText(file)).trim()
  if (/^[0-9a-fA-F]{128}$/.test(text)) return text.toLowerCase()
  try {
    return nodeIdOfPem(text, file)
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new UnreadableFileError(file, `it names no node: ${error.message}`, error)
  }
}

function nodeIdOfPem(text: string, file: string): string {
  if (text.includes('-----BEGIN CERTIFICATE-----')) {
    const { key } = certificatesFromPem(text)[0]
    if (key.kind === 'ec') return key.nodeId
    throw new UnreadableFileError(file, 'the key of its certificate is not one of a node')
  }
  const isPublic = text.includes('-----BEGIN PUBLIC KEY-----')
  const { publicKey } = isPublic ? publicKeyFromPem(text) : openPrivateKey(text)
  return nodeIdOf(publicKey)
}
