/**
 * Encrypts a node's data at rest, and implements the algorithms of the key manager (protocol/key-files §2).
 *
 * A key manager holds the *super key* and decrypts a node's *cipher data key* at start. The node encrypts the values of
 * its database, after compression, and its private key file with the data key.
 * @module
 */
export {
  createDiskCipher,
  decryptDataKey,
  decryptKeyFile,
  type DiskCipher,
  type DiskCipherEngines,
  encryptDataKey,
  encryptKeyFile,
} from '../disk-encryption.ts'
