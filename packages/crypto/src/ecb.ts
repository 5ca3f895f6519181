import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { type WithBytes, withBytes } from './bytes.ts'

/** A cipher in ECB mode. It pads with PKCS#7, unless its name ends in `NoPadding`. */
export interface EcbEngine {
  /** Encrypts a plain text. Throws `CRYPTO_CIPHER` for an invalid length of the key. */
  encrypt(key: Uint8Array, plain: Uint8Array): Uint8Array
  /** Decrypts a cipher text. Throws `CRYPTO_CIPHER` for invalid padding, which means another key or changed data. */
  decrypt(key: Uint8Array, cipherText: Uint8Array): Uint8Array
}

/** Makes an ECB engine refuse a third argument. A call in the form of CBC would encrypt the IV and lose the message. */
export function refusingIv(engine: EcbEngine): WithBytes<EcbEngine> {
  const checked =
    (step: keyof EcbEngine) =>
    (key: Uint8Array, input: Uint8Array, surplus?: unknown): Uint8Array => {
      if (surplus === undefined) return engine[step](key, input)
      throw new InvalidArgumentError('the third argument', 'is not allowed, because ECB has no IV')
    }
  return withBytes({ encrypt: checked('encrypt'), decrypt: checked('decrypt') })
}
