/**
 * Signatures on certificates: ecdsa-with-SHA256 on secp256k1 (RFC 5758 §3.2) and SM2 with SM3 (GM/T 0015-2012).
 * @module
 */
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { OID } from '../der/oid.ts'
import { signatureFromDer, signatureToDer } from '../der/signature.ts'
import * as der from '../der/write.ts'
import { sha256 } from '../hash.ts'
import { copyOfKeys } from '../key-arguments.ts'
import { type EcKeyPair, encodeSpki } from '../key-file/ec-key.ts'
import { portableEcdsa } from '../secp256k1.ts'
import { isSignedWithoutId, portableSm2, SM2_USER_ID } from '../sm2.ts'
import type { Certificate, CertificateKey } from './certificate.ts'

/** Signs certificates with the key of an authority. For RSA keys see `@bcos-ts/crypto/node`. */
export interface CertificateSigner {
  /** AlgorithmIdentifier of the signatures. */
  readonly algorithm: Uint8Array
  /** SubjectPublicKeyInfo of the key. */
  readonly publicKeyInfo: Uint8Array
  sign(tbs: Uint8Array): Uint8Array
}

/** Verifies signatures of one algorithm. */
export interface CertificateVerifier {
  /** Object identifier of the signature algorithm. */
  readonly algorithm: string
  /**
   * Verifies the signature of a certificate. `issuer` is the key of the expected signer, and `issuerInfo` is the same key as
   * SubjectPublicKeyInfo.
   */
  verify(signed: SignedBytes, issuer: CertificateKey, issuerInfo: Uint8Array): boolean
}

/** The "to be signed" part of a certificate in DER, and the signature over it. */
export interface SignedBytes {
  readonly tbs: Uint8Array
  readonly signature: Uint8Array
}

/** Signs with an EC key: SHA-256 and ECDSA on secp256k1, SM3 and SM2 on SM2. */
export function ecSigner(keys: EcKeyPair): CertificateSigner {
  keys = copyOfKeys(keys)
  const publicKeyInfo = encodeSpki(keys)
  if (keys.curve === 'sm2') {
    return {
      algorithm: der.algorithm(OID.sm2WithSm3),
      publicKeyInfo,
      sign: (tbs) => signatureToDer(keys.token?.sign(tbs) ?? portableSm2.sign(tbs, keys)),
    }
  }
  return {
    algorithm: der.algorithm(OID.ecdsaWithSha256),
    publicKeyInfo,
    sign(tbs) {
      const digest = sha256(tbs)
      const signature = keys.token?.sign(digest) ?? portableEcdsa.sign(digest, keys.secretKey)
      return signatureToDer(signature.subarray(0, 64))
    },
  }
}

const ecdsaVerifier: CertificateVerifier = {
  algorithm: OID.ecdsaWithSha256,
  verify({ tbs, signature }, issuer) {
    const rs = signatureFromDer(signature)
    if (rs === undefined || issuer.kind !== 'ec' || issuer.curve !== 'secp256k1') return false
    const point = Uint8Array.of(4, ...issuer.publicKey)
    // Accepts high and low s, as OpenSSL does.
    return secp256k1.verify(rs, sha256(tbs), point, { prehash: false, lowS: false })
  },
}

const sm2Verifier: CertificateVerifier = {
  algorithm: OID.sm2WithSm3,
  verify({ tbs, signature }, issuer) {
    const rs = signatureFromDer(signature)
    if (rs === undefined || issuer.kind !== 'ec' || issuer.curve !== 'sm2') return false
    return portableSm2.verify(rs, tbs, issuer.publicKey)
  },
}

/** The verifiers for certificates on secp256k1 and SM2, in portable code. */
export const ecVerifiers: readonly CertificateVerifier[] = [ecdsaVerifier, sm2Verifier]

/** Why the signature of an issuer is not accepted, if that is known. */
export function signatureAdvice(
  certificate: Certificate,
  { key }: Certificate,
): string | undefined {
  const rs = signatureFromDer(certificate.signature)
  if (rs === undefined || key.kind !== 'ec' || key.curve !== 'sm2') return undefined
  if (!isSignedWithoutId(rs, certificate.tbs, key.publicKey)) return undefined
  return `it is signed with the empty SM2 id, as OpenSSL 3 does by default, but nodes and SDKs need the standard id; sign it with -sigopt distid:${SM2_USER_ID}`
}
