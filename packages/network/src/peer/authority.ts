import { systemClock, toHex } from '@bcos-ts/common'
import { integerArgument, InvalidArgumentError, textArgument } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import {
  certificatesToPem,
  ecSigner,
  issueChainCa,
  issueLeaf,
  type IssueOptions,
} from '@bcos-ts/crypto/internal/certificate'
import {
  type Curve,
  generateNodeKey,
  privateKeyToPem,
  publicKeyFromPem,
  publicKeyToPem,
} from '@bcos-ts/crypto/key-file'
import { InvalidCertificateError } from '../errors.ts'
import {
  checkChain,
  type Identity,
  objectArgument,
  type PeerCertificates,
  type PeerSecretKeys,
  readPair,
  readPem,
} from './identity.ts'

const DAYS = 3650
const DAYS_MAX = 36_500
const NAME_LENGTH_MAX = 64
/** How far the validity of a new certificate is backdated, so that it is also valid on a machine whose clock is behind. */
const CLOCK_SKEW_MS = 3_600_000

/** The certificate authority that decides who is a peer: two PEM texts, which can be stored as JSON. No peer needs `key`. */
export interface PeerAuthority {
  readonly certificate: string
  readonly key: string
}

/** The settings of a new authority. */
export interface AuthorityOptions {
  /** `standard`: secp256k1 and TLS 1.2. `guomi`: SM2, SM3, SM4 and national TLS. @default 'standard' */
  readonly suite?: SuiteName
  /** How long the authority is valid. @default 3650 */
  readonly days?: number
}

/** The settings of a peer's certificate. */
export interface CertificateOptions {
  /** The name in the certificate. It is only for people who read it: the public key identifies a peer. @default 'peer' */
  readonly name?: string
  /** How long the certificate is valid, unless its authority expires earlier. @default 3650 */
  readonly days?: number
}

/** What a peer gives to the authority, as PEM texts. */
export interface PeerPublicKeys {
  readonly publicKey: string
  /** The public key for encryption, which the suite `guomi` needs as a second key. */
  readonly encryptionPublicKey?: string
}

function curveOf({ suite = 'standard' }: AuthorityOptions): Curve {
  if (suite === 'standard') return 'secp256k1'
  if (suite === 'guomi') return 'sm2'
  throw new InvalidArgumentError('suite', `must be 'standard', or 'guomi' for the national suite`)
}

const suiteOf = (curve: Curve): SuiteName => (curve === 'sm2' ? 'guomi' : 'standard')

function validityOf({ days = DAYS }: { readonly days?: number }): IssueOptions {
  const fromMs = systemClock.nowMs() - CLOCK_SKEW_MS
  return { fromMs, days: integerArgument(days, 'days', 1, DAYS_MAX) }
}

/** Creates an authority: a new key and a self-signed certificate. */
export function createAuthority(options: AuthorityOptions = {}): PeerAuthority {
  const keys = generateNodeKey(curveOf(objectArgument(options, 'options')))
  // OpenSSL finds an issuer by its name, so the authorities in one `ca` need different names.
  const name = `authority ${toHex(keys.publicKey.subarray(0, 8))}`
  const { certificate } = issueChainCa(name, keys, validityOf(options))
  return { certificate: certificatesToPem(certificate), key: privateKeyToPem(keys) }
}

/** New keys for a peer that shows its secret keys to nobody. The authority passes `publicKeys` to {@link certifyPeer}. */
export function createPeerKeys(options: Pick<AuthorityOptions, 'suite'> = {}): {
  readonly secretKeys: PeerSecretKeys
  readonly publicKeys: PeerPublicKeys
} {
  const curve = curveOf(objectArgument(options, 'options'))
  const first = generateNodeKey(curve)
  const second = curve === 'sm2' ? generateNodeKey(curve) : undefined
  return {
    secretKeys: {
      key: privateKeyToPem(first),
      ...(second && { encryptionKey: privateKeyToPem(second) }),
    },
    publicKeys: {
      publicKey: publicKeyToPem(first),
      ...(second && { encryptionPublicKey: publicKeyToPem(second) }),
    },
  }
}

function readAuthority(authority: PeerAuthority): ReturnType<typeof readPair> {
  const field = 'authority.certificate'
  const { chain, keys } = readPair(objectArgument(authority, 'authority'), [field, 'authority.key'])
  if (chain[0].basicConstraints?.isCa === false) {
    throw new InvalidCertificateError(
      `${field} is that of a peer; give the result of createAuthority`,
    )
  }
  checkChain(chain, chain.slice(-1), field)
  return { chain, keys }
}

/** The certificates for the keys of {@link createPeerKeys}. Together with the secret keys they are an identity. */
export function certifyPeer(
  authority: PeerAuthority,
  publicKeys: PeerPublicKeys,
  options: CertificateOptions = {},
): PeerCertificates {
  const { chain, keys } = readAuthority(authority)
  const { name = 'peer' } = objectArgument(options, 'options')
  if (textArgument(name, 'name') === '' || name.length > NAME_LENGTH_MAX) {
    throw new InvalidArgumentError('name', `must have 1 to ${NAME_LENGTH_MAX} characters`)
  }
  const issuer = { certificate: chain[0], signer: ecSigner(keys) }
  const certify = (field: keyof PeerPublicKeys, role: 'node' | 'ennode') => {
    const text = objectArgument(publicKeys, 'publicKeys')[field]
    const key = readPem(text, `publicKeys.${field}`, publicKeyFromPem)
    if (key.curve === keys.curve) return issueLeaf({ name, role }, key, issuer, validityOf(options))
    const suite = suiteOf(keys.curve)
    throw new InvalidCertificateError(
      `the authority has the suite ${suite}, but the key has ${suiteOf(key.curve)}; call createPeerKeys({ suite: '${suite}' })`,
    )
  }
  return {
    ca: certificatesToPem(...chain.slice(-1)),
    certificate: certificatesToPem(certify('publicKey', 'node'), ...chain),
    ...(keys.curve === 'sm2' && {
      encryptionCertificate: certificatesToPem(certify('encryptionPublicKey', 'ennode')),
    }),
  }
}

/** New keys with their certificates, in the suite of the authority. */
export function issueIdentity(authority: PeerAuthority, options?: CertificateOptions): Identity {
  const suite = suiteOf(readAuthority(authority).keys.curve)
  const { secretKeys, publicKeys } = createPeerKeys({ suite })
  return { ...certifyPeer(authority, publicKeys, options), ...secretKeys }
}
