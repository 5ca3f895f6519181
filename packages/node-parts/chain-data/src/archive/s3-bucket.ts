/**
 * A folder in an S3-compatible object storage as a place.
 * @module
 */
import { createReadStream, statSync } from 'node:fs'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import {
  equalBytes,
  fromUtf8Document,
  isBcosError,
  type Metrics,
  noMetrics,
  recorderOf,
  systemTimers,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import { failedWrite } from '../target-folder.ts'
import {
  type Place,
  refusalOf,
  type Removal,
  unlessStored,
  type Upload,
  type UploadProgress,
} from './place.ts'
import { readS3Address, type S3Address } from './s3-address.ts'
import { S3Client, type S3Request, TOO_LARGE } from './s3-client.ts'
import { elementsOf, escaped, textsOf, type XmlElement } from './s3-xml.ts'

const PART_BYTES = 33_554_432
/** The limit of S3. */
const PARTS_MAX = 10_000
/** A slower transfer is started again. */
const BYTES_PER_MS_MIN = 20
/** S3 can take minutes to join the parts. */
const COMPLETE_MS = 3_600_000

/** All but the metrics and the variables are for tests. */
export interface S3BucketOptions {
  /** The variables of AWS. @default those of this process */
  readonly env?: NodeJS.ProcessEnv | undefined
  readonly metrics?: Metrics | undefined
  readonly deadlines?: Timers
  readonly timers?: Timers
  /** Larger files are uploaded in parts. S3 needs at least 5 MiB. */
  readonly partBytes?: number
}

interface FilePart {
  readonly bytes: Uint8Array
  readonly size: number
}

/** All methods throw `STORAGE_ARCHIVE`. */
export class S3Bucket implements Place {
  readonly place: string
  readonly #address: S3Address
  readonly #client: S3Client
  readonly #partBytes: number

  constructor(address: string, options: S3BucketOptions = {}) {
    this.#address = readS3Address(address)
    this.place = this.#address.place
    const { timers = systemTimers, deadlines = systemTimers, metrics = noMetrics } = options
    const countFailure = recorderOf(metrics, {
      name: 'bcos_bucket_failures_total',
      type: 'counter',
    })
    countFailure(0)
    this.#client = new S3Client(this.#address, {
      timers,
      deadlines,
      countFailure,
      env: options.env ?? process.env,
    })
    this.#partBytes = options.partBytes ?? PART_BYTES
  }

  /** The names that begin with `start`. */
  async names(start = ''): Promise<readonly string[]> {
    const { prefix } = this.#address
    const names: string[] = []
    let token: string | undefined
    do {
      const next = token !== undefined && { 'continuation-token': token }
      const query = { 'list-type': '2', prefix: prefix + start, ...next }
      const result = 'ListBucketResult'
      const { bytes } = await this.#client.send({ method: 'GET', role: 'reader', query, result })
      const xml = elementsOf(fromUtf8Document(bytes))
      for (const key of textsOf(xml, 'Key')) names.push(key.slice(prefix.length))
      const isTruncated = textsOf(xml, 'IsTruncated')[0] === 'true'
      token = isTruncated ? this.#required(xml, 'NextContinuationToken') : undefined
    } while (token !== undefined)
    return names
  }

  read(name: string, start: number, length: number): Promise<FilePart> {
    return this.#read({ name, role: 'reader' }, start, length)
  }

  async get(name: string, bytesMax: number): Promise<Uint8Array | undefined> {
    const { bytes, code } = await this.#client.send({
      method: 'GET',
      role: 'reader',
      name,
      bytesMax,
      extraMs: bytesMax / BYTES_PER_MS_MIN / 100,
      acceptedCodes: ['NoSuchKey', TOO_LARGE],
    })
    return code === 'NoSuchKey' ? undefined : bytes
  }

  /** Writes a small file. It gives up as early as a reader does, because its caller waits. */
  async put(name: string, body: Uint8Array): Promise<void> {
    const [headers, extraMs] = [this.#address.encryption, body.length / BYTES_PER_MS_MIN]
    await this.#client
      .send({ method: 'PUT', role: 'reader', name, headers, body, extraMs })
      .catch(unlessStored(this, name, body))
  }

  /** A file is locked if the bucket refuses to remove it, but answers a reader. Wrong credentials fail at both. */
  async remove(name: string): Promise<Removal> {
    try {
      const { headers } = await this.#delete(name)
      return headers.get('x-amz-delete-marker') === 'true' ? 'hidden' : 'removed'
    } catch (error) {
      if (refusalOf(error) !== 'denied') throw error
      await this.names(name)
      return 'locked'
    }
  }

  async removeVersions(name: string): Promise<Removal> {
    const key = this.#address.prefix + name
    try {
      const query = { versions: '', prefix: key }
      const { bytes } = await this.#client.send({ method: 'GET', role: 'reader', query })
      const versions = elementsOf(fromUtf8Document(bytes)).flatMap((one) =>
        one.name === 'Version' ? [one.children] : [],
      )
      for (const version of versions.filter((one) => textsOf(one, 'Key')[0] === key))
        await this.#delete(name, { versionId: this.#required(version, 'VersionId') })
      return 'removed'
    } catch (error) {
      // Servers refuse a locked version with different codes, and the caller tries again in any case.
      if (!isBcosError(error, 'STORAGE_ARCHIVE')) throw error
      return 'hidden'
    }
  }

  #delete(name: string, query: Readonly<Record<string, string>> = {}) {
    return this.#client.send({
      method: 'DELETE',
      role: 'reader',
      name,
      query,
      acceptedCodes: ['NoSuchKey'],
    })
  }

  async add(
    name: string,
    pieces: Iterable<Uint8Array>,
    { drafts, progress }: Upload,
  ): Promise<void> {
    const draft = join(drafts, `${name}.partial`)
    try {
      await writeFile(draft, pieces, { mode: 0o600 }).catch((error: unknown) =>
        failedWrite(drafts, error),
      )
      await this.write(name, draft, progress)
    } finally {
      await rm(draft, { force: true })
    }
  }

  /** Copies a file into the bucket, and reads it again to make sure that it is complete. */
  async write(name: string, path: string, progress?: UploadProgress): Promise<void> {
    const { size } = statSync(path)
    const partBytes = Math.max(this.#partBytes, Math.ceil(size / PARTS_MAX))
    const parts = async function* (): AsyncIterable<Uint8Array> {
      for (let start = 0; start < size; start += partBytes) {
        yield await buffer(createReadStream(path, { start, end: start + partBytes - 1 }))
      }
    }
    if (size > partBytes) await this.#putInParts(name, parts(), (sent) => progress?.(sent, size))
    else await this.#put(await readFile(path), { name, headers: this.#address.encryption })
    let start = 0
    for await (const part of parts()) {
      const copy = await this.#read({ name, role: 'writer' }, start, part.length)
      if (copy.size !== size || !equalBytes(copy.bytes, part)) {
        throw new ArchiveError(this.place, `${name} has another content after it was written`)
      }
      start += part.length
    }
  }

  async #read(
    of: Pick<S3Request, 'name' | 'role'>,
    start: number,
    length: number,
  ): Promise<FilePart> {
    const { bytes, headers } = await this.#client.send({
      ...of,
      method: 'GET',
      headers: { range: `bytes=${start}-${start + length - 1}` },
      bytesMax: Math.min(start, PART_BYTES) + length,
      extraMs: length / BYTES_PER_MS_MIN,
    })
    // Alibaba OSS ignores a range that ends after the file, and sends all of it.
    if (!headers.has('content-range')) return { bytes: bytes.subarray(start), size: bytes.length }
    const size = Number(headers.get('content-range')?.split('/')[1])
    if (Number.isNaN(size)) throw new ArchiveError(this.place, 'the server names no size of files')
    return { bytes, size }
  }

  /** Returns the ETag. */
  async #put(body: Uint8Array, to: Pick<S3Request, 'name' | 'query' | 'headers'>): Promise<string> {
    const { headers } = await this.#client.send({
      ...to,
      method: 'PUT',
      role: 'writer',
      body,
      extraMs: body.length / BYTES_PER_MS_MIN,
    })
    return headers.get('etag') ?? ''
  }

  async #putInParts(
    name: string,
    parts: AsyncIterable<Uint8Array>,
    progress: (sent: number) => void,
  ): Promise<void> {
    const post = { method: 'POST', role: 'writer', name } as const
    const { bytes } = await this.#client.send({
      ...post,
      query: { uploads: '' },
      headers: this.#address.encryption,
      result: 'UploadId',
    })
    const uploadId = this.#required(elementsOf(fromUtf8Document(bytes)), 'UploadId')
    try {
      let [list, number, sent] = ['', 0, 0]
      for await (const part of parts) {
        number += 1
        const tag = await this.#put(part, { name, query: { partNumber: `${number}`, uploadId } })
        list += `<Part><PartNumber>${number}</PartNumber><ETag>${escaped(tag)}</ETag></Part>`
        sent += part.length
        progress(sent)
      }
      await this.#client.send({
        ...post,
        query: { uploadId },
        headers: { 'content-type': 'application/xml' },
        body: utf8(`<CompleteMultipartUpload>${list}</CompleteMultipartUpload>`),
        result: 'ETag',
        doneCode: 'NoSuchUpload',
        extraMs: COMPLETE_MS,
      })
    } catch (error) {
      throw await this.#abort(name, uploadId, error)
    }
  }

  /** The storage keeps and bills the parts of an upload until it is aborted. Returns the error to throw. */
  async #abort(name: string, uploadId: string, error: unknown): Promise<unknown> {
    try {
      const query = { uploadId }
      await this.#client.send({
        method: 'DELETE',
        role: 'reader',
        name,
        query,
        doneCode: 'NoSuchUpload',
      })
      return error
    } catch {
      if (!isBcosError<ArchiveError>(error, 'STORAGE_ARCHIVE')) return error
      const left = `parts of ${name} may be left: abort the multipart upload ${uploadId}`
      return new ArchiveError(this.place, `${error.details.reason}; ${left}`, error)
    }
  }

  #required(xml: readonly XmlElement[], element: string): string {
    const [text = ''] = textsOf(xml, element)
    if (text === '')
      throw new ArchiveError(this.place, `the answer of the server has no ${element}`)
    return text
  }
}
