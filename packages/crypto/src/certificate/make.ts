/**
 * Creates certificates (RFC 5280 §4.1).
 * @module
 */
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { objectArgument } from '../arguments.ts'
import * as der from '../der/write.ts'
import { type Certificate, parseCertificate } from './certificate.ts'
import { encodeExtensions, type Extension } from './extension.ts'
import type { CertificateSigner } from './signer.ts'

/** Content of a new certificate. */
export interface CertificateInit {
  /** The names of subject and issuer in DER. See {@link encodeName}. */
  readonly subject: Uint8Array
  readonly issuer: Uint8Array
  /** The subject's public key as SubjectPublicKeyInfo. */
  readonly publicKeyInfo: Uint8Array
  readonly serialNumber: bigint
  /** The start of the validity in milliseconds since 1970, rounded down to seconds. */
  readonly notBeforeMs: number
  readonly notAfterMs: number
  /** Without extensions the certificate has version 1, otherwise version 3. */
  readonly extensions: readonly Extension[]
}

/** Signs a certificate. Throws `COMMON_INVALID_ARGUMENT`. */
export function makeCertificate(init: CertificateInit, signer: CertificateSigner): Certificate {
  assertComplete(objectArgument(init, 'init'), signer)
  const hasExtensions = init.extensions.length > 0
  const tbs = der.sequence(
    ...(hasExtensions ? [der.explicit(0, der.integer(2))] : []),
    der.integer(init.serialNumber),
    signer.algorithm,
    init.issuer,
    der.sequence(der.time(init.notBeforeMs), der.time(init.notAfterMs)),
    init.subject,
    init.publicKeyInfo,
    ...(hasExtensions ? [encodeExtensions(init.extensions)] : []),
  )
  const signature = der.bitString(signer.sign(tbs))
  return parseCertificate(der.sequence(tbs, signer.algorithm, signature))
}

function assertComplete(init: CertificateInit, signer: CertificateSigner): void {
  for (const name of ['notBeforeMs', 'notAfterMs'] as const)
    if (!Number.isFinite(init[name]))
      throw new InvalidArgumentError(name, 'must be a number of milliseconds')
  if (typeof init.serialNumber !== 'bigint' && !Number.isSafeInteger(init.serialNumber))
    throw new InvalidArgumentError('serialNumber', 'must be a bigint')
  if (!Array.isArray(init.extensions))
    throw new InvalidArgumentError('extensions', 'must be an array')
  if (typeof signer?.sign !== 'function')
    throw new InvalidArgumentError('signer', 'must be a result of ecSigner')
}
