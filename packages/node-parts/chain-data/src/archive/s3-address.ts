/**
 * Addresses of folders in S3-compatible storages: `https://server/bucket/folder` or `https://bucket.server/folder`.
 * @module
 */
import { ArchiveError } from '@bcos-ts/storage-crud/internal'

/** Hosts of AWS, Alibaba OSS and Tencent COS that begin with a bucket. */
const BUCKET_HOSTS = [
  /\.s3(?:[.-][\w.-]+)?\.amazonaws\.com(?:\.cn)?$/,
  /^(?!s3\.oss-).+\.oss-[\w-]+\.aliyuncs\.com$/,
  /\.cos(?:-internal)?\.[\w-]+\.(?:myqcloud\.com|tencentcos\.cn)$/,
]
/** Endpoints of AWS PrivateLink begin with the word `bucket` when the bucket is in the path. */
const PRIVATE_LINK = /^bucket\.vpce-/

/** The options in the query, with their values. */
const OPTIONS: ReadonlyMap<string, RegExp> = new Map([
  ['addressing', /^(?:host|path)$/],
  ['sse', /^[\w:/]+$/],
  ['sse-kms-key', /^[!-~]+$/],
])

export interface S3Address {
  /** For messages. */
  readonly place: string
  /** Address of the bucket, without a slash at its end. */
  readonly bucket: string
  /** `folder/`, or empty for files in the bucket itself. */
  readonly prefix: string
  /** Headers that ask for server-side encryption of a new file. */
  readonly encryption: Readonly<Record<string, string>>
}

/** Whether a place of an archive is an address and no folder. */
export const isBucketAddress = (place: string): boolean => /^https?:\/\//.test(place)

/** Throws `STORAGE_ARCHIVE`, without the parts of the address that may be secret. */
export function readS3Address(address: string): S3Address {
  if (!URL.canParse(address)) throw new ArchiveError('the bucket', 'the address is invalid')
  const { origin, hostname, pathname, username, password, searchParams } = new URL(address)
  const place = `${origin}${pathname}`.replace(/\/+$/, '')
  const isOptions = [...searchParams].every(([name, value]) => OPTIONS.get(name)?.test(value))
  if (username !== '' || password !== '' || !isOptions) {
    const allowed = 'addressing=host or path, sse and sse-kms-key'
    throw new ArchiveError(
      place,
      `the address must not contain credentials or a query other than ${allowed}`,
    )
  }
  const folders = pathname.split('/').filter((part) => part !== '')
  const addressing = searchParams.get('addressing') ?? addressingOf(hostname)
  const bucket = addressing === 'host' ? origin : `${origin}/${folders.shift() ?? ''}`
  if (bucket.endsWith('/')) throw new ArchiveError(place, 'the address names no bucket')
  const prefix = folders.map((folder) => `${decoded(folder, place)}/`).join('')
  return { place, bucket, prefix, encryption: encryptionOf(searchParams) }
}

function addressingOf(host: string): 'host' | 'path' {
  return BUCKET_HOSTS.some((form) => form.test(host)) && !PRIVATE_LINK.test(host) ? 'host' : 'path'
}

function decoded(folder: string, place: string): string {
  try {
    return decodeURIComponent(folder)
  } catch {
    throw new ArchiveError(place, 'the address has an invalid % sequence; write %25 for %')
  }
}

function encryptionOf(options: URLSearchParams): S3Address['encryption'] {
  const key = options.get('sse-kms-key')
  const kind = options.get('sse') ?? (key === null ? null : 'aws:kms')
  return {
    ...(kind !== null && { 'x-amz-server-side-encryption': kind }),
    ...(key !== null && { 'x-amz-server-side-encryption-aws-kms-key-id': key }),
  }
}
