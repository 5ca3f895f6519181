/**
 * Signs requests to an S3-compatible storage, and repeats them after temporary failures.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import {
  Backoff,
  fromUtf8Document,
  randomBelow,
  type Recorder,
  sleep,
  systemRandom,
  textOfSettings,
  type Timers,
} from '@bcos-ts/common/internal'
import { type IniFile, parseIni } from '@bcos-ts/protocol/internal/ini'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import { AwsV4Signer } from 'aws4fetch'
import { PlaceError, type Refusal } from './place.ts'
import type { S3Address } from './s3-address.ts'
import { elementsOf, textsOf } from './s3-xml.ts'

const REGION_DEFAULT = 'us-east-1'
const TIMEOUT_MS = 30_000
/** A reader gives up after this many attempts without an answer, because its client waits. */
const READER_TIMEOUTS_MAX = 2
/** The pauses add up to 3 s at most for a reader, whose client waits, and to 85 s for a writer. */
const ATTEMPTS = { reader: 6, writer: 12 } as const
const BACKOFF = { firstMs: 100, maxMs: 20_000 }
const TEMPORARY_STATUSES: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504])
/** These also come with other statuses, such as 200 and 400. */
const TEMPORARY_CODES: ReadonlySet<string> = new Set([
  'InternalError',
  'OperationAborted',
  'RequestTimeout',
  'ServiceUnavailable',
  'SlowDown',
])
/** Of Alibaba OSS and Tencent COS. */
const NEEDS_HOST_STYLE = /^(?:SecondLevel|PathStyle)DomainForbidden$/
const COLD = 'InvalidObjectState'
/** The code of an answer that has more than `bytesMax` bytes. */
export const TOO_LARGE = 'too large'

export interface S3Request {
  readonly method: 'GET' | 'PUT' | 'POST' | 'DELETE'
  readonly role: keyof typeof ATTEMPTS
  /** Of a file in the folder; absent for the bucket itself. */
  readonly name?: string
  readonly query?: Readonly<Record<string, string>>
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Uint8Array
  /** The most bytes of a whole file that are read. A part of a file has no limit. */
  readonly bytesMax?: number
  /** An element that a successful answer has. S3 sends status 200 before it knows the result of long work. */
  readonly result?: string
  /** A code that is no failure when an earlier attempt may have done the work. */
  readonly doneCode?: string
  /** Codes that are answers, and no failures. */
  readonly acceptedCodes?: readonly string[]
  /** Time for one attempt in addition to the usual. */
  readonly extraMs?: number
}

export interface S3Answer {
  readonly headers: Headers
  readonly bytes: Uint8Array
  /** One of the accepted codes of the request. The answer then has no bytes. */
  readonly code?: string
}

interface Failure {
  readonly reason: string
  readonly isTemporary: boolean
  readonly isTimeout?: boolean
  readonly code?: string
  readonly refusal?: Refusal | undefined
  readonly retryAfterMs?: number
  readonly cause?: unknown
}

interface Credentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken: string
}

interface S3ClientParts {
  /** For the pauses between attempts. */
  readonly timers: Timers
  /** For the deadline of an attempt. */
  readonly deadlines: Timers
  readonly countFailure: Recorder
  /** The variables of AWS. */
  readonly env: NodeJS.ProcessEnv
}

/** Credentials come from the variables of AWS, and are in no message. */
export class S3Client {
  readonly #address: S3Address
  readonly #parts: S3ClientParts

  constructor(address: S3Address, parts: S3ClientParts) {
    this.#address = address
    this.#parts = parts
  }

  /** Throws `STORAGE_ARCHIVE`. */
  async send(request: S3Request): Promise<S3Answer> {
    const backoff = new Backoff(BACKOFF)
    for (let attempt = 1, timeouts = 0; ; attempt++) {
      const outcome = await this.#attempt(request)
      if ('bytes' in outcome) return outcome
      const { reason, isTemporary, code, refusal, retryAfterMs = 0, cause } = outcome
      if (code !== undefined && isAccepted(request, code, attempt))
        return { headers: new Headers(), bytes: new Uint8Array(), code }
      this.#parts.countFailure(1)
      if (outcome.isTimeout === true && request.role === 'reader') timeouts++
      if (!isTemporary || timeouts === READER_TIMEOUTS_MAX || attempt === ATTEMPTS[request.role]) {
        const count = attempt === 1 ? '' : `, after ${attempt} attempts`
        throw new PlaceError(this.#address.place, `${reason}${count}`, refusal, cause)
      }
      const half = backoff.next() / 2
      const pauseMs = half + randomBelow(systemRandom, half)
      await sleep(this.#parts.timers, Math.max(pauseMs, Math.min(retryAfterMs, BACKOFF.maxMs)))
    }
  }

  async #attempt(request: S3Request): Promise<S3Answer | Failure> {
    const { method, body, result, extraMs = 0 } = request
    const { url, headers } = await this.#signed(request)
    let response: Response
    let bytes: Uint8Array | undefined
    const deadline = new AbortController()
    const limitMs = TIMEOUT_MS + Math.ceil(extraMs)
    const cancel = this.#parts.deadlines.after(limitMs, () => deadline.abort())
    try {
      response = await fetch(url, {
        method,
        headers,
        ...(body !== undefined && { body }),
        redirect: 'manual',
        signal: deadline.signal,
      })
      bytes = await bodyOf(response, request.bytesMax)
    } catch (error) {
      if (deadline.signal.aborted) {
        const reason = `the server did not answer within ${Math.round(limitMs / 1000)} s`
        return { reason, isTemporary: true, isTimeout: true }
      }
      const cause = error instanceof Error && error.cause !== undefined ? error.cause : error
      const reason = `the server cannot be reached (${String(cause)})`
      return { reason, isTemporary: true, cause: error }
    } finally {
      cancel()
    }
    if (bytes === undefined)
      return {
        reason: 'the server does not return parts of files',
        isTemporary: false,
        code: TOO_LARGE,
      }
    const isComplete = result === undefined || hasResult(fromUtf8Document(bytes), result)
    return response.ok && isComplete
      ? { headers: response.headers, bytes }
      : failureOf(response, fromUtf8Document(bytes))
  }

  /** Each attempt gets a new signature, with the credentials of that moment. */
  async #signed({ method, name, query = {}, headers, body }: S3Request) {
    const { bucket, prefix, place } = this.#address
    const key = name === undefined ? [] : `${prefix}${name}`.split('/')
    const path = [bucket, ...key.map(encodeURIComponent)].join('/')
    const pairs = Object.entries(query).map((pair) => pair.map(encodeURIComponent).join('='))
    // The server checks the body with it. Buckets with Object Lock refuse files and parts without a checksum.
    const checksum = body && { 'content-md5': createHash('md5').update(body).digest('base64') }
    const { env } = this.#parts
    const credentials = credentialsFor(place, env)
    try {
      return await new AwsV4Signer({
        ...credentials,
        method,
        url: pairs.length === 0 ? path : `${path}?${pairs.join('&')}`,
        service: 's3',
        region: env['AWS_REGION'] ?? env['AWS_DEFAULT_REGION'] ?? REGION_DEFAULT,
        headers: { ...headers, ...checksum },
      }).sign()
    } catch {
      // The error would quote the value.
      throw new ArchiveError(place, 'the credentials or the region have invalid characters')
    }
  }
}

/** Resolves with `undefined` for a whole file that is too large. */
async function bodyOf(response: Response, bytesMax = Infinity): Promise<Uint8Array | undefined> {
  const isWhole = response.ok && !response.headers.has('content-range')
  const pieces: Uint8Array[] = []
  let size = 0
  for await (const piece of response.body ?? []) {
    size += piece.length
    if (isWhole && size > bytesMax) return undefined
    pieces.push(piece)
  }
  const bytes = new Uint8Array(size)
  for (const piece of pieces.toReversed()) bytes.set(piece, (size -= piece.length))
  return bytes
}

function hintFor(code: string): string {
  if (code === COLD) return '; restore the file from cold storage'
  return NEEDS_HOST_STYLE.test(code) ? '; write the address as https://BUCKET.SERVER/FOLDER' : ''
}

function hasResult(xml: string, element: string): boolean {
  const names = new Set(elementsOf(xml).map(({ name }) => name))
  return names.has(element) && !names.has('Error')
}

function failureOf({ ok, status, headers }: Response, text: string): Failure {
  const code = textsOf(elementsOf(text), 'Code').find((one) => /^[\w.]+$/.test(one)) ?? ''
  const isCut = ok && code === ''
  const isTemporary = isCut || TEMPORARY_STATUSES.has(status) || TEMPORARY_CODES.has(code)
  return {
    reason:
      `the server answered ${status} ${isCut ? 'without a result' : code}`.trim() + hintFor(code),
    isTemporary,
    code,
    refusal: refusalFor(status, code, isTemporary),
    retryAfterMs: Number(headers.get('retry-after')) * 1000 || 0,
  }
}

/** Classifies a failed request. Each provider reports a lock differently, so any permanent refusal may be one. */
function refusalFor(status: number, code: string, isTemporary: boolean): Refusal | undefined {
  if (code === COLD) return 'cold'
  if (code === 'InternalError') return 'broken'
  return !isTemporary && status >= 400 && status < 500 && status !== 404 ? 'denied' : undefined
}

function isAccepted(
  { acceptedCodes = [], doneCode }: S3Request,
  code: string,
  attempt: number,
): boolean {
  return acceptedCodes.includes(code) || (attempt > 1 && code === doneCode)
}

function credentialsFor(place: string, env: NodeJS.ProcessEnv): Credentials {
  const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = env
  if (accessKeyId !== undefined && secretAccessKey !== undefined) {
    return { accessKeyId, secretAccessKey, sessionToken: env['AWS_SESSION_TOKEN'] ?? '' }
  }
  const file = env['AWS_SHARED_CREDENTIALS_FILE']
  if (file === undefined || !existsSync(file)) {
    const names = 'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_SHARED_CREDENTIALS_FILE'
    throw new ArchiveError(place, `there are no credentials: set ${names}`)
  }
  let ini: IniFile
  try {
    ini = parseIni(textOfSettings(readFileSync(file)), file)
  } catch {
    // The error would quote a line.
    throw new ArchiveError(place, `${file} is not a readable file with credentials`)
  }
  const profile = env['AWS_PROFILE'] ?? 'default'
  const valueOf = (key: string): string => ini.text(`${profile}.${key}`, '')
  if (valueOf('aws_access_key_id') === '') {
    throw new ArchiveError(place, `${file} has no aws_access_key_id in [${profile}]`)
  }
  return {
    accessKeyId: valueOf('aws_access_key_id'),
    secretAccessKey: valueOf('aws_secret_access_key'),
    sessionToken: valueOf('aws_session_token'),
  }
}
