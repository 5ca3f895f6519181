/**
 * Reads identity and agency from a client's certificate (protocol/channel §5).
 * @module
 */
import { Buffer } from 'node:buffer'
import { createHash, createPublicKey, type KeyObject } from 'node:crypto'
import { isBcosError, toHex } from '@bcos-ts/common'
import { type Certificate, certificatesFromPem, verifyChain } from '@bcos-ts/crypto/certificate'
import { allVerifiers as verifiers } from '@bcos-ts/crypto/node'

const COORDINATE_DIGITS = 64

/**
 * The key of an SDK in allow lists: the EC public key as 128 lower-case digits. For other keys the SHA-256 of the key,
 * 64 digits.
 */
export function sdkKeyOf({ key, publicKeyInfo }: Certificate): string {
  if (key.kind === 'ec') return key.nodeId
  const info = Buffer.from(publicKeyInfo)
  const other = createPublicKey({ key: info, format: 'der', type: 'spki' })
  if (other.asymmetricKeyType !== 'ec') return digestOf(other)
  const { x = '', y = '' } = other.export({ format: 'jwk' })
  return coordinate(x) + coordinate(y)
}

/** The key of an SDK in allow lists, from the modulus of its RSA key as `openssl rsa -noout -modulus` prints it. */
export function sdkKeyOfModulus(digits: string): string {
  const n = Buffer.from(digits.replace(/^(?:00)+/, ''), 'hex').toString('base64url')
  return digestOf(createPublicKey({ key: { kty: 'RSA', n, e: USUAL_EXPONENT }, format: 'jwk' }))
}

/** 65537, the usual exponent of RSA keys. */
const USUAL_EXPONENT = 'AQAB'

function digestOf(key: KeyObject): string {
  return createHash('sha256')
    .update(key.export({ type: 'spki', format: 'der' }))
    .digest('hex')
}

function coordinate(base64Url: string): string {
  return toHex(Buffer.from(base64Url, 'base64url')).padStart(COORDINATE_DIGITS, '0')
}

/**
 * Whether a client may connect to a node of this agency: both certificates must have the same issuer. Certificates
 * without basicConstraints, such as those of X.509 version 1 in the RSA set, are not checked.
 */
export function isOfAgency(client: Certificate, node: Certificate): boolean {
  const isLeaf = client.basicConstraints !== undefined && !client.isCa
  return !isLeaf || client.issuer.oneLine === node.issuer.oneLine
}

/** Whether a client's certificates lead to a root in `ca`. Signatures decide, because another agency's root can sign any name. */
export function leadsTo(
  [leaf, ...intermediates]: readonly [Certificate, ...Certificate[]],
  ca: string,
): boolean {
  try {
    verifyChain(leaf, { intermediates, trust: certificatesFromPem(ca), verifiers })
    return true
  } catch (error) {
    if (!isBcosError(error)) throw error
    return false
  }
}
