/**
 * Signs with keys in hardware security modules, smart cards and SoftHSM, through PKCS#11. Needs the npm package `koffi`.
 *
 * @example
 * ```ts
 * import { openPkcs11Signer } from '@bcos-ts/crypto/pkcs11'
 *
 * const module = '/usr/lib/softhsm/libsofthsm2.so'
 * const signer = await openPkcs11Signer({ module, token: 'bank', key: 'alice', pin })
 * const signature = await signer.sign(digest)
 * await signer.close()
 * ```
 * @module
 */
export { openPrivateKey, sharedSecretOf, tokenKeyOf } from './private-key.ts'
export { openPkcs11Signer, type Pkcs11Signer, type Pkcs11SignerOptions } from './signer.ts'
export type { EcKeyPair } from '../key-file/ec-key.ts'
