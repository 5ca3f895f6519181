/**
 * Reads the public keys of an issuer of JWT: a JSON Web Key Set (RFC 7517 §5), PEM, or a document of OpenID Connect
 * Discovery that names the set.
 * @module
 */
import { Buffer } from 'node:buffer'
import { createPublicKey } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { messageOf, recordOf, textOfFile, type Timers } from '@bcos-ts/common/internal'
import { pemOfFile } from '@bcos-ts/crypto/certificate'
import type { JWK } from 'jose'
import { AccessFileError } from '../errors.ts'

/** Where the keys of an issuer are. */
export interface KeySource {
  readonly issuer: string
  /** URL or file of the issuer's public keys. */
  readonly keys: string
  /** File with the root certificates for the URL in `keys`. @default those of Node.js */
  readonly keysCa?: string | undefined
}

const DEADLINE_MS = 10_000
const ANSWER_BYTES_MAX = 1_048_576
/** Maximum number of HTTP requests to load the keys, for redirects and discovery together. */
const REQUESTS_MAX = 5
const RSA_BITS_MIN = 2048
const PEM_BLOCK = /-----BEGIN ((?:RSA )?PUBLIC KEY|CERTIFICATE)-----[^-]+-----END \1-----/g
const NO_KEY_SET = 'rpc.jwt_keys needs a JSON Web Key Set, {"keys":[…]}, or public keys in PEM'

export const isUrl = (keys: string): boolean => /^https?:\/\//i.test(keys)

/** Whether an address uses TLS or the loopback interface, so that its keys cannot be replaced in transit. */
export function isSafeKeyUrl(url: string): boolean {
  const safe = /^(?:https:\/\/|http:\/\/(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\/)/i
  return safe.test(url) && URL.canParse(url)
}

/** Reads the issuer's keys that can check a signature. Throws `RPC_ACCESS_FILE`, also when the deadline passes or the signal aborts. */
export async function readIssuerKeys(
  source: KeySource,
  timers: Timers,
  signal?: AbortSignal,
): Promise<readonly JWK[]> {
  const stop = new AbortController()
  const abort = (): void => stop.abort()
  const cancel = timers.after(DEADLINE_MS, abort)
  signal?.addEventListener('abort', abort)
  try {
    const content = isUrl(source.keys)
      ? await download(source, stop.signal)
      : parse(textOfFile(readFileSync(source.keys)))
    const { keys } = content
    if (!Array.isArray(keys)) throw new Error(NO_KEY_SET)
    return keys.map(recordOf).filter(canVerify)
  } catch (error) {
    const reason = stop.signal.aborted ? `no answer in ${DEADLINE_MS / 1000} s` : reasonOf(error)
    // A password or a query of the address must not get into the log.
    const place = isUrl(source.keys)
      ? source.keys.replace(/(?<=\/\/)[^/]*@|\?.*/g, '')
      : source.keys
    throw new AccessFileError(place, reason, error)
  } finally {
    cancel()
    signal?.removeEventListener('abort', abort)
  }
}

function reasonOf(error: unknown): string {
  const code = String(recordOf(error)['code'])
  // The error for a name with several addresses has no message.
  const reason = messageOf(error) || code
  return /SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)/.test(code)
    ? `${reason}; name the root certificate of the issuer's authority in rpc.jwt_keys_ca`
    : reason
}

function parse(text: string): Readonly<Record<string, unknown>> {
  try {
    if (text.trimStart().startsWith('{')) return recordOf(JSON.parse(text))
    const keys = text
      .match(PEM_BLOCK)
      ?.map((pem) => createPublicKey(pem.replaceAll(/^[ \t]+/gm, '')).export({ format: 'jwk' }))
    return { keys }
  } catch (error) {
    throw new Error(NO_KEY_SET, { cause: error })
  }
}

/** Whether a key can check signatures. Issuers also list keys for encryption, and kinds that this release of Node.js does not know. */
function canVerify(key: Readonly<Record<string, unknown>>): boolean {
  if ('d' in key || (key['use'] ?? 'sig') !== 'sig') return false
  try {
    const details = createPublicKey({ key, format: 'jwk' }).asymmetricKeyDetails
    return (details?.modulusLength ?? RSA_BITS_MIN) >= RSA_BITS_MIN
  } catch {
    return false
  }
}

async function download(
  { issuer, keys, keysCa }: KeySource,
  signal: AbortSignal,
): Promise<Readonly<Record<string, unknown>>> {
  const trust = keysCa === undefined ? {} : { ca: pemOfFile(readFileSync(keysCa)) }
  const headers = { accept: 'application/json, application/jwk-set+json', 'user-agent': 'bcos-ts' }
  let url = new URL(keys)
  for (let count = 0; count < REQUESTS_MAX; count++) {
    const get = url.protocol === 'https:' ? getSecure : process.getBuiltinModule('node:http').get
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      get(url, { ...trust, headers, signal }, resolve).on('error', reject)
    })
    const content = await contentOf(answer)
    const { jwks_uri: next, issuer: named = issuer } = content
    if (typeof next !== 'string') return content
    if (named !== issuer) {
      throw new Error(`it belongs to the issuer ${String(named)}, but rpc.jwt_issuer is ${issuer}`)
    }
    url = follow(url, next)
  }
  throw new Error('it redirects too often')
}

/** Reads the content of an HTTP answer. A redirect is returned as a discovery document that names the new location. */
async function contentOf(answer: IncomingMessage): Promise<Readonly<Record<string, unknown>>> {
  const { statusCode: status = 0, headers } = answer
  if (status !== 200) {
    answer.destroy()
    if (status >= 300 && status < 400 && headers.location) return { jwks_uri: headers.location }
    throw new Error(`it answers with HTTP status ${status}`)
  }
  const pieces: Uint8Array[] = []
  let length = 0
  for await (const piece of answer as AsyncIterable<Uint8Array>) {
    length += piece.length
    if (length > ANSWER_BYTES_MAX) throw new Error(`it sends more than ${ANSWER_BYTES_MAX} bytes`)
    pieces.push(piece)
  }
  return parse(textOfFile(Buffer.concat(pieces)))
}

function follow(from: URL, target: string): URL {
  const url = new URL(target, from)
  const isSafe = url.protocol === 'https:' || (from.protocol === 'http:' && isSafeKeyUrl(url.href))
  if (isSafe) return url
  throw new Error(`it refers to ${url.origin}, which has no TLS`)
}
