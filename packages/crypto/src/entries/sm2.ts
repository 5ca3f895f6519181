/**
 * SM2 signatures (GB/T 32918.2-2016) on the recommended curve sm2p256v1 (GB/T 32918.5-2017).
 *
 * Signatures have 64 bytes here: r (32), s (32). Public keys have 64 bytes: X || Y. The engines of this package also
 * read signatures in DER, public keys with a prefix or as SubjectPublicKeyInfo, and secret keys of a Java `BigInteger`.
 * @module
 */
export {
  portableSm2,
  signatureFromDer,
  signatureToDer,
  type Sm2Engine,
  type Sm2KeyPair,
  type Sm2SignOptions,
  type Sm2Verifier,
} from '../sm2.ts'
