/**
 * Decrypts the private keys in the folder of a node.
 * @module
 */
import { dirname, join, resolve } from 'node:path'
import {
  createDataEncryption,
  type DataEncryption,
  requestDataKey,
} from '@bcos-ts/chain-data/internal'
import { isBcosError, isHex, type Logger, messageOf, type Metrics } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { decryptKeyFile, type DiskCipher } from '@bcos-ts/crypto/disk-encryption'
import { EncryptedKeyError } from './errors.ts'
import type { CertificateSet, NodeFiles } from './node-files.ts'

/** The files of a node after its key manager has answered. */
export interface UnlockedFiles {
  /** The files of the node, with readable private keys. */
  readonly files: NodeFiles
  /** The encryption of the node's data, or `undefined` when `storage_security` is disabled. */
  readonly encryption: DataEncryption | undefined
}

/**
 * Asks the key manager for the data key, if encryption is enabled, and decrypts the private keys. Throws
 * `NODE_KEY_MANAGER`, `NODE_KEY_ENCRYPTED`.
 */
export async function unlockFiles(
  files: NodeFiles,
  suite: CryptoSuite,
  options: { readonly logger?: Logger; readonly metrics?: Metrics; readonly waitMs?: number } = {},
): Promise<UnlockedFiles> {
  const { config } = files
  // The agent and the web console of an encrypted member wait as long as it takes, and they need this node.
  const patience = config.encryption?.memberKeyId === undefined ? {} : { waitMs: Infinity }
  const encryption =
    config.encryption &&
    createDataEncryption(
      suite,
      await requestDataKey(config.encryption, { ...patience, ...options }),
    )
  const folder = resolve(files.folder, config.certificates.path)
  const cipher = encryption?.files
  const node = withReadableKey(files.node, join(folder, config.certificates.key), cipher)
  const ofChannel = config.chain.isRsaChannel ? 'channel_cert' : 'origin_cert'
  const channel =
    files.channel === files.node
      ? node
      : withReadableKey(files.channel, join(folder, ofChannel, 'node.key'), cipher)
  return { files: { ...files, node, channel }, encryption }
}

/** Whether a key file is encrypted, and so hexadecimal. PEM texts contain characters that are not. */
export const isEncryptedKey = (text: string): boolean => isHex(text.trim())

function withReadableKey(
  set: CertificateSet,
  file: string,
  cipher: DiskCipher | undefined,
): CertificateSet {
  const { key, encryptionKey } = set
  const second = join(dirname(file), 'gmennode.key')
  return {
    ...set,
    key: readableKey(key, file, cipher),
    ...(encryptionKey && { encryptionKey: readableKey(encryptionKey, second, cipher) }),
  }
}

/** Decrypts the text of a key file, if it is encrypted. Throws `NODE_KEY_ENCRYPTED`. */
export function readableKey(key: string, file: string, cipher: DiskCipher | undefined): string {
  if (!isEncryptedKey(key)) return key
  if (cipher === undefined) {
    throw new EncryptedKeyError(file, 'storage_security is disabled in config.ini')
  }
  try {
    return decryptKeyFile(cipher, key)
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new EncryptedKeyError(file, messageOf(error), error)
  }
}
