/**
 * The recovery file. It holds the private key of the backups, encrypted with a passphrase, and their location
 * (protocol/recovery §2).
 * @module
 */
import { scryptSync } from 'node:crypto'
import {
  fromHex,
  isHex,
  recordOf,
  systemRandom,
  textOfSettings,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import {
  curveOf,
  type EcKeyPair,
  ecKeyPair,
  generateAccountKey,
} from '@bcos-ts/crypto/internal/key-file'
import { derive, hashOf, seal, unseal } from '@bcos-ts/shell/internal/sealed'
import { PassphraseError, RecoveryFileError } from './errors.ts'
import { readingsOf } from './mailed-file.ts'
import { adviceFor, normalPassphrase, spellingsOf } from './passphrase.ts'

const FORMAT = 'bcos-ts recovery 1'
const SCRYPT = { N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 }
const BYTES = 32
const MAIL_BYTES_MAX = 1_048_576

/** The content of a recovery file. Binary fields are hexadecimal strings. */
export interface RecoveryFile {
  readonly name: string
  readonly suite: SuiteName
  readonly destination: string
  readonly publicKey: string
  readonly salt: string
  readonly sealedKey: string
  /** A MAC of the other fields, made with the key that encrypts the backups' indexes. */
  readonly tag: string
}

/**
 * The backup keys that are stored on the member's machine. They can write and list backups, but not read their content.
 */
export interface WriterKeys {
  readonly file: RecoveryFile
  readonly indexKey: string
}

/** The backup keys that the passphrase unlocks. They include the private key that decrypts the backups. */
export interface ReaderKeys extends WriterKeys {
  readonly keys: EcKeyPair
}

type Owner = Pick<RecoveryFile, 'name' | 'suite' | 'destination'>

export function createRecoveryFile(
  { name, suite, destination }: Owner,
  passphrase: string,
): WriterKeys {
  const { secretKey, publicKey } = generateAccountKey(curveOf(suite))
  const salt = systemRandom.bytes(BYTES)
  const sealedKey = toHex(seal(suite, stretched(passphrase, salt), secretKey))
  const file = {
    name,
    suite,
    destination,
    publicKey: toHex(publicKey),
    salt: toHex(salt),
    sealedKey,
    tag: '',
  }
  return withDestination({ file, indexKey: indexKeyOf(suite, secretKey) }, destination)
}

/** Returns the recovery file with a new backup destination. The passphrase is not needed, and stays the same. */
export function withDestination({ file, indexKey }: WriterKeys, destination: string): WriterKeys {
  const moved = { ...file, destination }
  return { indexKey, file: { ...moved, tag: tagOf(moved, indexKey) } }
}

/** Whether the file and the index key belong together, and neither was changed. */
export function isAuthentic({ file, indexKey }: WriterKeys): boolean {
  return isHex(indexKey, BYTES) && file.tag === tagOf(file, indexKey)
}

/** The JSON text of a recovery file, with its checksum. */
export function recoveryText(file: RecoveryFile): string {
  const use = 'Keep this file away from the machine. After a loss, run: bcos-ts recover FILE'
  return `${JSON.stringify({ format: FORMAT, use, ...file, checksum: checksumOf(file) }, undefined, 2)}\n`
}

/**
 * Parses a recovery file, even one that a mail program has reformatted. `path` is only used in error messages. Throws
 * `RECOVERY_FILE`.
 */
export function parseRecoveryFile(bytes: Uint8Array, path: string): RecoveryFile {
  const readings = [
    ...exactReadingOf(bytes),
    ...(bytes.length > MAIL_BYTES_MAX ? [] : readingsOf(textOfSettings(bytes))),
  ]
  const file = readings.map(checkedFile).find((one) => one !== undefined)
  if (file !== undefined) return file
  const formats = readings.map(({ format }) => String(format))
  if (formats.includes(FORMAT))
    throw new RecoveryFileError(
      path,
      'it is damaged or was edited; use another copy, and name another place of the backups with --backups',
    )
  const isNewer = formats.some((format) => /^bcos-ts recovery \d+$/.test(format))
  throw new RecoveryFileError(
    path,
    isNewer ? 'a newer release wrote it' : 'it is another kind of file, or it is damaged',
  )
}

function exactReadingOf(bytes: Uint8Array): readonly Readonly<Record<string, unknown>>[] {
  try {
    return [recordOf(JSON.parse(textOfSettings(bytes)))]
  } catch {
    return []
  }
}

function checkedFile(fields: Readonly<Record<string, unknown>>): RecoveryFile | undefined {
  const text = (key: string): string => (typeof fields[key] === 'string' ? fields[key] : '')
  const file: RecoveryFile = {
    name: text('name'),
    suite: text('suite') === 'guomi' ? 'guomi' : 'standard',
    destination: text('destination'),
    publicKey: text('publicKey'),
    salt: text('salt'),
    sealedKey: text('sealedKey'),
    tag: text('tag'),
  }
  const isWhole = [file.salt, file.sealedKey, file.tag].every((digits) => isHex(digits))
  return isWhole && text('format') === FORMAT && text('checksum') === checksumOf(file)
    ? file
    : undefined
}

/**
 * Decrypts the private key of a recovery file. `path` is only used in error messages. Throws `RECOVERY_PASSPHRASE` and
 * `RECOVERY_FILE`.
 */
export function unlockRecoveryFile(
  file: RecoveryFile,
  passphrase: string,
  path: string,
): ReaderKeys {
  const { suite } = file
  let secretKey: Uint8Array | undefined
  for (const spelling of spellingsOf(passphrase))
    secretKey ??= unseal(suite, stretched(spelling, fromHex(file.salt)), fromHex(file.sealedKey))
  if (secretKey === undefined)
    throw new PassphraseError(`it does not open ${path}; ${adviceFor(passphrase)}`)
  const writer = { file, indexKey: indexKeyOf(suite, secretKey) }
  if (!isAuthentic(writer)) throw new RecoveryFileError(path, 'somebody has changed it')
  return { ...writer, keys: ecKeyPair(curveOf(suite), secretKey) }
}

function stretched(passphrase: string, salt: Uint8Array): Uint8Array {
  return new Uint8Array(scryptSync(utf8(normalPassphrase(passphrase)), salt, BYTES, SCRYPT))
}

const indexKeyOf = (suite: SuiteName, secretKey: Uint8Array): string =>
  toHex(derive(suite, secretKey, 'index key'))

function bytesOf({
  name,
  suite,
  destination,
  publicKey,
  salt,
  sealedKey,
}: RecoveryFile): Uint8Array {
  return utf8([name, suite, destination, publicKey, salt, sealedKey].join('\n'))
}

function tagOf(file: RecoveryFile, indexKey: string): string {
  return toHex(derive(file.suite, fromHex(indexKey), 'recovery file', bytesOf(file)))
}

/** A checksum that needs no key, so that a damaged file can be told apart from a wrong passphrase. */
const checksumOf = (file: RecoveryFile): string => hashOf(file.suite, bytesOf(file)).slice(0, 16)
