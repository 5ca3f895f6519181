/**
 * Files of an archive in an S3-compatible object storage, under the address `https://server/bucket/folder`.
 * @module
 */
import { createHash } from 'node:crypto'
import { createReadStream, existsSync, openAsBlob, readFileSync } from 'node:fs'
import { env } from 'node:process'
import { equalBytes } from '@bcos-ts/common'
import { parseIni } from '@bcos-ts/protocol/ini'
import { ArchiveError } from '@bcos-ts/storage-crud'
import type { ArchiveBucket } from '@bcos-ts/storage-crud/archive'
import { AwsV4Signer } from 'aws4fetch'

const READ_MS = 30_000
const WRITE_MS = 3_600_000
const REGION_DEFAULT = 'us-east-1'
const IS_TRUNCATED = /<IsTruncated>true<\/IsTruncated>/
const KEY = /<Key>([^<]+)<\/Key>/g
const NEXT = /<NextContinuationToken>([^<]+)<\/NextContinuationToken>/

/** Whether a place of an archive is an address and no folder. */
export const isBucketAddress = (place: string): boolean => /^https?:\/\//.test(place)

interface Credentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string
}

interface Sent {
  readonly method?: 'GET' | 'PUT'
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Blob
}

async function digestOf(parts: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const digest = createHash('sha256')
  for await (const part of parts) digest.update(part)
  return digest.digest()
}

/** All methods throw `STORAGE_ARCHIVE`. Credentials come from the variables of AWS, and are in no message. */
export class S3Bucket implements ArchiveBucket {
  readonly place: string
  readonly #bucket: URL
  /** `folder/`, or empty for files in the bucket itself. */
  readonly #prefix: string

  constructor(address: string) {
    if (!URL.canParse(address)) throw new ArchiveError(address, 'the address is invalid')
    const { origin, pathname, username, password, search } = new URL(address)
    this.place = `${origin}${pathname}`.replace(/\/+$/, '')
    const [bucket = '', ...folders] = pathname.split('/').filter((part) => part !== '')
    if (bucket === '') throw new ArchiveError(this.place, 'the address names no bucket')
    if (username !== '' || password !== '' || search !== '') {
      throw new ArchiveError(this.place, 'the address must not contain credentials or a query')
    }
    this.#bucket = new URL(`/${bucket}`, origin)
    this.#prefix = folders.map((folder) => `${decodeURIComponent(folder)}/`).join('')
  }

  async names(): Promise<readonly string[]> {
    const names: string[] = []
    let token: string | undefined
    do {
      const url = new URL(this.#bucket)
      url.searchParams.set('list-type', '2')
      url.searchParams.set('prefix', this.#prefix)
      if (token !== undefined) url.searchParams.set('continuation-token', token)
      const text = await (await this.#send(url)).text()
      // Names of archives need no escapes. Others are ignored later.
      for (const [, key = ''] of text.matchAll(KEY)) names.push(key.slice(this.#prefix.length))
      token = IS_TRUNCATED.test(text) ? NEXT.exec(text)?.[1] : undefined
    } while (token !== undefined)
    return names
  }

  async read(
    name: string,
    start: number,
    length: number,
  ): Promise<{ readonly bytes: Uint8Array; readonly size: number }> {
    const range = `bytes=${start}-${start + length - 1}`
    const response = await this.#send(this.#urlOf(name), { headers: { range } })
    const bytes = new Uint8Array(await response.arrayBuffer())
    // Some servers answer a part with status 200.
    const size = Number(response.headers.get('content-range')?.split('/')[1])
    if (Number.isNaN(size)) {
      throw new ArchiveError(this.place, 'the server does not return parts of files')
    }
    return { bytes, size }
  }

  /** Copies a file into the bucket, and reads it again to make sure that it is complete. */
  async write(name: string, path: string): Promise<void> {
    const url = this.#urlOf(name)
    await this.#send(url, { method: 'PUT', body: await openAsBlob(path) })
    const expected = await digestOf(createReadStream(path))
    const { body } = await this.#send(url)
    if (body === null || !equalBytes(expected, await digestOf(body))) {
      throw new ArchiveError(this.place, `${name} has another content after it was written`)
    }
  }

  #urlOf(name: string): URL {
    return new URL(`${this.#bucket.pathname}/${this.#prefix}${name}`, this.#bucket)
  }

  async #send(url: URL, { method = 'GET', headers, body }: Sent = {}): Promise<Response> {
    const region = env['AWS_REGION'] ?? env['AWS_DEFAULT_REGION'] ?? REGION_DEFAULT
    const signer = new AwsV4Signer({
      ...this.#credentials(),
      method,
      url: url.href,
      service: 's3',
      region,
      ...(headers !== undefined && { headers }),
    })
    const signed = await signer.sign()
    const limitMs = method === 'PUT' || headers === undefined ? WRITE_MS : READ_MS
    let response: Response
    try {
      response = await fetch(signed.url, {
        method,
        headers: signed.headers,
        ...(body !== undefined && { body }),
        redirect: 'error',
        signal: AbortSignal.timeout(limitMs),
      })
    } catch (error) {
      const cause = error instanceof Error && error.cause !== undefined ? error.cause : error
      throw new ArchiveError(this.place, `the server cannot be reached (${String(cause)})`, error)
    }
    if (response.ok) return response
    const [, code = ''] = /<Code>(\w+)<\/Code>/.exec(await response.text()) ?? []
    throw new ArchiveError(this.place, `the server answered ${response.status} ${code}`.trim())
  }

  #credentials(): Credentials {
    const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = env
    const token = env['AWS_SESSION_TOKEN']
    if (accessKeyId !== undefined && secretAccessKey !== undefined) {
      return { accessKeyId, secretAccessKey, ...(token !== undefined && { sessionToken: token }) }
    }
    const file = env['AWS_SHARED_CREDENTIALS_FILE']
    if (file === undefined || !existsSync(file)) {
      const names = 'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_SHARED_CREDENTIALS_FILE'
      throw new ArchiveError(this.place, `there are no credentials: set ${names}`)
    }
    const ini = parseIni(readFileSync(file, 'utf8'), file)
    const profile = env['AWS_PROFILE'] ?? 'default'
    const valueOf = (key: string): string => ini.text(`${profile}.${key}`, '')
    return {
      accessKeyId: valueOf('aws_access_key_id'),
      secretAccessKey: valueOf('aws_secret_access_key'),
    }
  }
}
