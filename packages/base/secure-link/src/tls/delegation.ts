/**
 * TLS of Node.js cannot sign in a token. So a key there certifies a short-lived one in memory. That certificate, the
 * delegation, contains the certificates of its signer, which peers then take for those of the link.
 * @module
 */
import { fromUtf8Document, isBcosError, utf8 } from '@bcos-ts/common/internal'
import {
  type Certificate,
  certificatesFromPem,
  certificatesToPem,
  ecSigner,
  encodeName,
  makeCertificate,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import {
  type EcKeyPair,
  encodeSpki,
  generateNodeKey,
  privateKeyToPem,
} from '@bcos-ts/crypto/internal/key-file'
import { allVerifiers as verifiers } from '@bcos-ts/crypto/node'
import type { Credentials } from '../credentials.ts'
import type { LinkRole, Proof } from '../engine.ts'
import { LinkFailedError } from '../failure.ts'

/** Made from a UUID, which needs no registration under this arc. */
const DELEGATION = '1.2.840.113556.1.8000.2554.24702.33105.36469.17933.48095.13453356.343785'
/** A delegation is valid for this long before and after it is made. */
const VALID_MS = 86_400_000

/** A new key, and the certificate that lets it speak for `keys`. Throws the errors of the token. */
export function delegate(
  keys: EcKeyPair,
  chain: Proof['certificates'],
  nowMs: number,
): Pick<Credentials, 'key' | 'certificate'> {
  const fresh = generateNodeKey('secp256k1')
  const init = {
    subject: encodeName({
      commonName: 'delegation',
      organization: 'bcos-ts',
      organizationalUnit: 'link',
    }),
    issuer: chain[0].subject.der,
    publicKeyInfo: encodeSpki(fresh),
    serialNumber: BigInt(Math.floor(nowMs)),
    notBeforeMs: nowMs - VALID_MS,
    notAfterMs: nowMs + VALID_MS,
    extensions: [{ oid: DELEGATION, isCritical: true, value: utf8(certificatesToPem(...chain)) }],
  }
  return {
    key: privateKeyToPem(fresh),
    certificate: certificatesToPem(makeCertificate(init, ecSigner(keys))),
  }
}

export function isDelegation({ extensions }: Certificate): boolean {
  return extensions.some(({ oid }) => oid === DELEGATION)
}

interface Trust {
  /** `undefined` accepts any authority. The delegation itself is always checked. */
  readonly ca: string | undefined
  readonly purpose: LinkRole
  readonly atMs: number
}

/** The certificates for which a delegation speaks, or why it does not. */
export function delegatorOf(
  delegation: Certificate,
  { ca, purpose, atMs }: Trust,
): Proof['certificates'] | LinkFailedError {
  try {
    const content = delegation.extensions.find(({ oid }) => oid === DELEGATION)?.value
    const [signer, ...intermediates] = certificatesFromPem(content ? fromUtf8Document(content) : '')
    const fault = faultOf(delegation, signer, atMs)
    if (fault !== undefined)
      return new LinkFailedError(`the delegation of the peer ${fault}`, { kind: 'peer-untrusted' })
    if (ca !== undefined) {
      verifyChain(signer, {
        trust: certificatesFromPem(ca),
        intermediates,
        verifiers,
        purpose,
        atMs,
      })
    }
    return [signer, ...intermediates]
  } catch (cause) {
    if (!isBcosError(cause)) throw cause
    return new LinkFailedError(cause.message, { kind: 'peer-untrusted', cause })
  }
}

function faultOf(delegation: Certificate, signer: Certificate, atMs: number): string | undefined {
  const { notBeforeMs, notAfterMs, signatureAlgorithm } = delegation
  if (atMs < notBeforeMs || atMs > notAfterMs)
    return 'is not valid now: check its token, and both clocks'
  if (notAfterMs - notBeforeMs > 2 * VALID_MS) return 'is valid for too long'
  const { key, publicKeyInfo } = signer
  if (key.kind !== 'ec' || key.curve !== 'secp256k1') return 'is not that of a key on secp256k1'
  const verifier = verifiers.find(({ algorithm }) => algorithm === signatureAlgorithm)
  return verifier?.verify(delegation, key, publicKeyInfo) === true
    ? undefined
    : 'is not signed by the key that it names'
}
