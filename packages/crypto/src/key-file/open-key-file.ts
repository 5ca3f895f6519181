import { fromHex, textOfFile } from '@bcos-ts/common'
import { copyOfArgument, textArgument } from '@bcos-ts/common/internal'
import type { Curve } from '../curve.ts'
import { fromBase64 } from '../der/pem.ts'
import { TAG } from '../der/tag.ts'
import {
  InvalidKeyError,
  InvalidPemError,
  UnsupportedError,
  WrongPasswordError,
} from '../errors.ts'
import { bareKeyPair, jsonKeyPair, secretKeyOfText } from './bare-key.ts'
import { decodePkcs8, decodePrivateKey, type EcKeyPair } from './ec-key.ts'
import { isEncryptedPem, privateKeyFromPem } from './pem-key.ts'
import { decodePkcs12, decryptPrivateKeyInfo } from './pkcs12.ts'
import { cryptoOf, openWeb3KeyStore } from './web3-keystore.ts'

/** The kinds of files that an account's secret key is read from. */
export type KeyFileFormat =
  | 'pem'
  | 'p12'
  /** PKCS#8 or SEC1 in DER. */
  | 'der'
  /** A number in hexadecimal or decimal digits. */
  | 'number'
  /** JSON that contains the key, as WeBASE exports it. */
  | 'json'
  /** Encrypted JSON of Ethereum tools. */
  | 'keystore'

/** A private key file before decryption. */
export interface KeyFile {
  readonly format: KeyFileFormat
  readonly isEncrypted: boolean
  /**
   * Reads the key. `password` is used only for encrypted files. Throws `CRYPTO_WRONG_PASSWORD`, `CRYPTO_INVALID_PEM`,
   * `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_KEY` or `CRYPTO_UNSUPPORTED`.
   */
  open(password?: string): EcKeyPair
}

/** What to assume where a key file is silent. */
export interface KeyFileOptions {
  /**
   * Curve for keys whose file contains neither a curve nor an address.
   * @default 'secp256k1'
   */
  readonly curve?: Curve
}

const JAVA_KEY_STORES: ReadonlySet<string> = new Set(['254,237,254,237', '206,206,206,206'])

/**
 * Detects the format of a private key file by its content: all PEM forms of OpenSSL, PKCS#12, DER, a number in digits,
 * the JSON of WeBASE, and key stores of Ethereum tools, in any encoding. Throws `CRYPTO_INVALID_PEM` for
 * unknown formats, `CRYPTO_INVALID_KEY` for damaged JSON or numbers, and `CRYPTO_UNSUPPORTED` for known formats that
 * cannot be read.
 */
export function openKeyFile(bytes: Uint8Array, { curve }: KeyFileOptions = {}): KeyFile {
  bytes = copyOfArgument(bytes, 'bytes')
  if (JAVA_KEY_STORES.has(bytes.subarray(0, 4).join())) {
    throw new UnsupportedError(
      'the kind of key file',
      'a Java key store; convert it with keytool -importkeystore -srckeystore FILE -destkeystore NEW.p12 -deststoretype pkcs12',
    )
  }
  if (bytes[0] === TAG.sequence && isBinary(bytes)) return ofDer(bytes)
  const text = textOfFile(bytes)
  if (text.trim() === '') throw new InvalidPemError('the file is empty')
  if (text.includes('-----BEGIN ')) return ofPem(text)
  return ofJson(text, curve) ?? ofHexDer(text) ?? ofNumber(text, curve) ?? ofBase64(text) ?? fail()
}

function fail(): never {
  throw new InvalidPemError(
    'no block found; nor is it PKCS#12, a key in 64 hexadecimal digits, or a JSON key store',
  )
}

/** Distinguishes DER from text: hexadecimal text may start with the same byte. */
function isBinary(bytes: Uint8Array): boolean {
  return bytes[1] !== 0 && bytes.some((byte) => byte < 0x09 || byte > 0x7e)
}

function ofPem(text: string): KeyFile {
  return {
    format: 'pem',
    isEncrypted: isEncryptedPem(text),
    open: (password) => privateKeyFromPem(text, password),
  }
}

/** Opens a key file in DER. Its first element identifies the structure: a version, or the encryption algorithm. */
function ofDer(der: Uint8Array): KeyFile {
  const contentAt = (der[1] ?? 0) > 0x80 ? 2 + ((der[1] ?? 0) & 0x7f) : 2
  const [tag, , version] = der.subarray(contentAt, contentAt + 4)
  if (tag === TAG.sequence) {
    return encrypted('der', 'encrypted private key', (password) =>
      decodePkcs8(decryptPrivateKeyInfo(der, password)),
    )
  }
  if (version === 0 || version === 1) {
    return { format: 'der', isEncrypted: false, open: () => decodePrivateKey(der) }
  }
  return encrypted('p12', 'PKCS#12 key store', (password) => decodePkcs12(der, password).key)
}

function encrypted(
  format: KeyFileFormat,
  what: string,
  open: (password: string) => EcKeyPair,
): KeyFile {
  return {
    format,
    isEncrypted: true,
    open: (password) => {
      if (password === undefined) throw new WrongPasswordError(what, true)
      return open(textArgument(password, 'password'))
    },
  }
}

function ofJson(text: string, curve: Curve | undefined): KeyFile | undefined {
  if (!text.trimStart().startsWith('{')) return undefined
  let json: Readonly<Record<string, unknown>>
  try {
    json = JSON.parse(text)
  } catch {
    // The parser's message quotes the text, which may contain the key.
    throw new InvalidKeyError('stored', 'the file begins like JSON and is not valid JSON')
  }
  if (cryptoOf(json) !== undefined) {
    return encrypted('keystore', 'web3 key store', (password) =>
      openWeb3KeyStore(json, password, curve),
    )
  }
  const key = jsonKeyPair(json, curve)
  return key && { format: 'json', isEncrypted: false, open: () => key }
}

function ofNumber(text: string, curve: Curve | undefined): KeyFile | undefined {
  const secretKey = secretKeyOfText(text)
  if (secretKey === undefined) return undefined
  return { format: 'number', isEncrypted: false, open: () => bareKeyPair(secretKey, { curve }) }
}

/** Opens a key that is DER in hexadecimal digits, as Java and Go programs print it. Such a text has more digits than any bare key. */
function ofHexDer(text: string): KeyFile | undefined {
  const hex = text.replaceAll(/[\s:]/g, '').replace(/^0x/i, '')
  const isDer = /^30(?:81)?[0-9a-f]{2}02010[01](?:[0-9a-f]{2}){40,}$/i.test(hex)
  return isDer ? ofDer(fromHex(hex)) : undefined
}

/** Opens a key in base64: the content of a PEM file, copied without its first and last line. */
function ofBase64(text: string): KeyFile | undefined {
  const isBase64 = /^\s*M[C-I][A-Za-z0-9+/\s]+={0,2}\s*$/.test(text)
  return isBase64 ? ofDer(fromBase64(text)) : undefined
}
