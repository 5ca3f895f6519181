import { fromUtf8, isBcosError, toHex, utf8 } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import {
  createDiskCipher,
  decryptDataKey,
  type DiskCipher,
  encryptDataKey,
} from '@bcos-ts/crypto/disk-encryption'
import { nodeDiskCipherEngines } from '@bcos-ts/crypto/node'

/** The algorithms of the key manager of 2.x (protocol/key-files §2), with former super keys for a rotation. */
export class SuperKeys {
  readonly #suite: SuiteName
  readonly #ciphers: readonly [DiskCipher, ...DiskCipher[]]

  /** The present super key encrypts. The former ones only decrypt. */
  constructor(suite: SuiteName, present: string, former: readonly string[] = []) {
    const cipherOf = (text: string): DiskCipher => this.#cipherOf(utf8(text))
    this.#suite = suite
    this.#ciphers = [cipherOf(present), ...former.map(cipherOf)]
  }

  /** `encDataKey`: the `cipher_data_key` of a data key. */
  encryptDataKey(dataKey: string): string {
    return encryptDataKey(this.#ciphers[0], dataKey)
  }

  /** `decDataKey`. Throws `CRYPTO_CIPHER` when no super key fits. */
  decryptDataKey(cipherDataKey: string): string {
    return toHex(this.#decrypt(cipherDataKey))
  }

  /** `encWithCipherKey`: text encrypted with a data key that is given encrypted. */
  encryptWith(text: string, cipherDataKey: string): string {
    return toHex(this.#cipherOf(this.#decrypt(cipherDataKey)).encrypt(utf8(text)))
  }

  /**
   * The format has no checksum: one of 256 wrong keys decrypts to random bytes. Data keys are printable text, so such
   * a result is used only when no other key fits.
   */
  #decrypt(cipherDataKey: string): Uint8Array {
    const results: Uint8Array[] = []
    let failure: unknown
    for (const cipher of this.#ciphers) {
      try {
        results.push(decryptDataKey(cipher, cipherDataKey))
      } catch (error) {
        if (!isBcosError(error)) throw error
        failure ??= error
      }
    }
    const found = results.find((bytes) => /^[\x20-\x7e]+$/.test(fromUtf8(bytes))) ?? results[0]
    if (found === undefined) throw failure
    return found
  }

  #cipherOf(secret: Uint8Array): DiskCipher {
    return createDiskCipher(this.#suite, secret, nodeDiskCipherEngines())
  }
}
