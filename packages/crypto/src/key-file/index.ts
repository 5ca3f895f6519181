/**
 * Files that hold keys: PEM and PKCS#12 accounts of 2.x, for both curves, without OpenSSL. `openKeyFile` recognises those
 * of other tools too.
 *
 * @example
 * ```ts
 * import { decodePkcs12, privateKeyFromPem, privateKeyToPem } from '@bcos-ts/crypto/key-file'
 *
 * const account = decodePkcs12(bytesOfFile, 'password').key
 * const pem = privateKeyToPem(account)
 * privateKeyFromPem(pem).publicKey // X || Y
 * ```
 * @module
 */
export type { Curve } from '../curve.ts'
export { type EcKeyPair, type EcPublicKey, encodePkcs8, encodeSpki } from './ec-key.ts'
export {
  privateKeyFromPem,
  privateKeyToEncryptedPem,
  privateKeyToPem,
  publicKeyFromPem,
  publicKeyToPem,
} from './pem-key.ts'
export { generateAccountKey, generateNodeKey, isNodeKey } from './generate.ts'
export {
  type KeyFile,
  type KeyFileFormat,
  type KeyFileOptions,
  openKeyFile,
} from './open-key-file.ts'
export { decodePkcs12, encodePkcs12, type Pkcs12Entry, type Pkcs12Options } from './pkcs12.ts'
export { sm2KeyPairOf, type Sm2PublicKeyFormat, sm2PublicKeyOf } from './sm2-keys.ts'
