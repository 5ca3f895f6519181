/**
 * Checks the key and the certificates of the JSON-RPC port as its clients would.
 * @module
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { createSecureContext, rootCertificates } from 'node:tls'
import { messageOf } from '@bcos-ts/common/internal'
import { AccessFileError } from '../errors.ts'
import { flawOfHandshake } from './tls-chain-handshake.ts'

/** The key of a server, and its certificate followed by intermediate ones, in PEM. */
export interface TlsPair {
  readonly key: string
  readonly cert: string
}

/** What a client learns from the certificates of a server. */
export interface TlsChain {
  readonly leaf: X509Certificate
  readonly pair: TlsPair
  /** The certificates of the file on the way from the leaf to a root. */
  readonly path: readonly X509Certificate[]
  /** The last certificate on the way from the leaf to a root. */
  readonly top: X509Certificate
  /** The root of the public authority that has issued `top`, if one has. */
  readonly publicRoot: X509Certificate | undefined
  /** Whether the leaf comes without its issuer, so that clients must trust that one directly. */
  readonly lacksIssuer: boolean
  /** The earliest time at which a certificate of `path` expires. */
  readonly endMs: number
  /** Why clients refuse the chain at this time, whichever root they trust. */
  readonly flaw: string | undefined
}

const CURVES: ReadonlySet<unknown> = new Set(['prime256v1', 'secp384r1', 'secp521r1'])
const CERTIFICATE = /-----BEGIN ((?:X509 |TRUSTED )?CERTIFICATE)-----[^-]+-----END \1-----/g
/** The extension 2.5.29.35 in hexadecimal DER, up to the length of its key identifier and what follows. */
const AUTHORITY_KEY = /0603551d23(?:0101..)?04(?:81|82..)?..30(?:81|82..)?..80(..)(.*)/
const SERVER_AUTHENTICATION = '1.3.6.1.5.5.7.3.1'
const RSA_BITS_MIN = 2048
const CONVERT = 'convert a .pfx or .p12 file with openssl pkcs12 -in FILE -nodes -out rpc.pem'

let publicRoots: readonly X509Certificate[] | undefined

/**
 * Checks a key and its certificates as a client would. If no handshake is possible with them, throws `RPC_ACCESS_FILE` before it returns a
 * promise.
 */
export function checkTlsPair(pair: TlsPair, nowMs: number): Promise<TlsChain> {
  const chain = chainOf(pair, nowMs)
  if (chain.flaw !== undefined) return Promise.resolve(chain)
  return flawOfHandshake(pair, chain.publicRoot ?? chain.top).then((flaw) => ({ ...chain, flaw }))
}

/** Builds the chain of a server's certificates, and finds the flaws that deserve a better message than that of OpenSSL. */
function chainOf(pair: TlsPair, nowMs: number): TlsChain {
  const [leaf, ...others] = naming('rpc.tls_cert', () => certificatesOf(pair.cert))
  const key = naming('rpc.tls_key', () => keyOf(pair.key))
  naming('rpc.tls_cert and rpc.tls_key', () => {
    if (!leaf.checkPrivateKey(key)) throw new Error('the key is not that of the certificate')
    createSecureContext(pair)
  })
  const path = [leaf]
  let top = leaf
  // Clients stop at a root that they know, and ignore an expired cross-certificate above it.
  while (!isSelfSigned(top) && publicRootOf(top, nowMs) === undefined) {
    const issuers = others.filter((one) => !path.includes(one) && hasIssued(one, top))
    const issuer = issuers.find((one) => flawOfDates(one, nowMs) === undefined) ?? issuers[0]
    if (issuer === undefined) break
    path.push((top = issuer))
  }
  const publicRoot = publicRootOf(top, nowMs)
  const lacksIssuer = top === leaf && publicRoot === undefined && !isSelfSigned(leaf)
  const flaws = [
    ...path.map((one) => flawOfDates(one, nowMs)),
    ...path.map(flawOfUse),
    lacksIssuer && others.length > 0
      ? `no other certificate in the file has issued ${nameOf(leaf.subject)}; put that of ${nameOf(leaf.issuer)} after it`
      : undefined,
  ]
  const endMs = Math.min(...path.map(({ validTo }) => Date.parse(validTo)))
  const flaw = flaws.find((one) => one !== undefined)
  return { leaf, pair, path, top, publicRoot, lacksIssuer, endMs, flaw }
}

/** Why the clients that accept the `working` certificate would refuse the `next` one, although that one is valid by itself. */
export async function flawOfSuccessor(
  next: TlsChain,
  working: TlsChain,
): Promise<string | undefined> {
  const { leaf } = next
  const hasNames = working.leaf.subjectAltName !== undefined
  if (hasNames && !hasNameOf(leaf, working.leaf) && !hasNameOf(working.leaf, leaf)) {
    return `it has none of the names ${working.leaf.subjectAltName}`
  }
  if (next.publicRoot !== undefined) return undefined
  if (isSelfSigned(leaf)) return isSelfSigned(working.leaf) ? undefined : 'it is self-signed'
  if (hasAuthorityOf(next, working.top)) {
    // The constraints of a root also hold when the new file leaves it out.
    return isSelfSigned(working.top) ? flawOfHandshake(next.pair, working.top) : undefined
  }
  if (next.lacksIssuer && !working.lacksIssuer) {
    return `the certificate of its issuer ${nameOf(leaf.issuer)} is not in the file`
  }
  if (working.publicRoot !== undefined) return 'its chain does not lead to a public authority'
  const [now, before] = [nameOf(next.top.issuer), nameOf(working.top.issuer)]
  return now === before
    ? `its chain leads to an authority ${now} with another key than before`
    : `its chain leads to the authority ${now}, and no longer to ${before}`
}

/** Whether a chain leads to the issuer of `known`. When neither file contains that issuer, only names and key identifiers can tell. */
function hasAuthorityOf({ path, top }: TlsChain, known: X509Certificate): boolean {
  if (isSelfSigned(known)) return path.some((one) => hasIssued(known, one))
  if (path.some((one) => hasIssued(one, known))) return true
  if (isSelfSigned(top) || top.issuer !== known.issuer) return false
  const [now, before] = [authorityKeyOf(top), authorityKeyOf(known)]
  return now === undefined || before === undefined || now === before
}

/** Reads the identifier of the issuer's key from a certificate, because Node.js does not give it. */
function authorityKeyOf({ raw }: X509Certificate): string | undefined {
  const [, length = '', rest] = AUTHORITY_KEY.exec(raw.toString('hex')) ?? []
  return rest?.slice(0, 2 * Number.parseInt(length, 16))
}

function naming<T>(setting: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new AccessFileError(setting, messageOf(error), error)
  }
}

function certificatesOf(text: string): readonly [X509Certificate, ...X509Certificate[]] {
  const [leaf, ...others] = (text.match(CERTIFICATE) ?? []).map((pem) =>
    parsing('a certificate', () => new X509Certificate(pem)),
  )
  if (leaf !== undefined) return [leaf, ...others]
  if (text.includes('PRIVATE KEY-----')) {
    throw new Error('its file has a key and no certificate; is it interchanged with rpc.tls_key?')
  }
  if (text.includes('REQUEST-----'))
    throw new Error('its file has a request that is not signed yet')
  throw new Error(`its file has no whole certificate; ${CONVERT}`)
}

function keyOf(text: string): KeyObject {
  if (text.includes('ENCRYPTED')) {
    throw new Error('the key has a password; remove it with openssl pkey -in FILE -out NEW')
  }
  if (!text.includes('PRIVATE KEY-----')) throw new Error(`its file has no private key; ${CONVERT}`)
  const key = parsing('the key', () => createPrivateKey(text))
  const isCurve = (key.asymmetricKeyType ?? 'ec') === 'ec'
  if (!isCurve || CURVES.has(key.asymmetricKeyDetails?.namedCurve)) return key
  throw new Error('browsers accept keys of RSA, P-256 or P-384, and not those of a chain')
}

/** Runs `parse`, and replaces its error with one that names what is damaged. The messages of OpenSSL name only its own routines. */
function parsing<T>(what: string, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    throw new Error(`${what} in its file is incomplete or damaged`, { cause: error })
  }
}

function flawOfDates(one: X509Certificate, nowMs: number): string | undefined {
  const [from, to] = [new Date(one.validFrom), new Date(one.validTo)]
  const name = nameOf(one.subject)
  if (nowMs < from.getTime()) return `${name} is not valid before ${from.toISOString()}`
  return nowMs >= to.getTime() ? `${name} has expired on ${to.toISOString()}` : undefined
}

function flawOfUse(one: X509Certificate): string | undefined {
  const name = nameOf(one.subject)
  // Node.js calls the extended key usage `keyUsage`, and leaves it out for a certificate without one.
  if (Array.isArray(one.keyUsage) && !one.keyUsage.includes(SERVER_AUTHENTICATION)) {
    return `${name} is not meant for servers`
  }
  const bits = one.publicKey.asymmetricKeyDetails?.modulusLength ?? RSA_BITS_MIN
  return bits < RSA_BITS_MIN ? `${name} has a key of only ${bits} bits` : undefined
}

function publicRootOf(one: X509Certificate, nowMs: number): X509Certificate | undefined {
  publicRoots ??= rootCertificates.map((pem) => new X509Certificate(pem))
  return publicRoots.find((root) => hasIssued(root, one) && flawOfDates(root, nowMs) === undefined)
}

function hasNameOf(one: X509Certificate, other: X509Certificate): boolean {
  return (other.subjectAltName ?? '').split(', ').some((entry) => {
    const [, kind, name = ''] = /^(DNS|IP Address):([\w.:*-]+)$/.exec(entry) ?? []
    if (kind === undefined) return false
    if (kind !== 'DNS') return one.checkIP(name) !== undefined
    return one.checkHost(name.replace('*', 'any'), { subject: 'never' }) !== undefined
  })
}

const hasIssued = (issuer: X509Certificate, one: X509Certificate): boolean =>
  one.checkIssued(issuer) && one.verify(issuer.publicKey)

const isSelfSigned = (one: X509Certificate): boolean =>
  one.subject === one.issuer && one.verify(one.publicKey)

/** The name in a certificate on one line, for messages. Node.js gives no text for an empty name. */
const nameOf = (name = 'the certificate'): string => name.replaceAll('\n', ', ')
