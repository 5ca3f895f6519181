/** A bucket in memory, with the habits and faults that AWS S3 and Alibaba OSS document. */
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { onTestFinished, vi } from 'vitest'

type Answer = readonly [
  status: number,
  body?: string | Uint8Array,
  headers?: Record<string, string>,
]

export const refuse = (status: number, code: string): Answer => [
  status,
  `<Error><Code>${code}</Code></Error>`,
]

export class MockBucket {
  address = ''
  readonly objects: Map<string, Uint8Array> = new Map()
  /** The removed objects of a bucket with versions. */
  versions: Set<string> | undefined
  hasOssRanges = false
  isLocked: (key: string) => boolean = () => false
  /** The answer to a change of a locked file. */
  lock: Answer = refuse(409, 'FileImmutable')
  isCold: (key: string) => boolean = () => false
  fault: (method: string, key: string, query: URLSearchParams) => Answer | 'hang' | false = () =>
    false

  /** It ends with the test. */
  static async start(): Promise<MockBucket> {
    const bucket = new MockBucket()
    const server = createServer((request, response) => {
      void buffer(request).then((sent) => {
        const answer = bucket.#answer(request, sent)
        return answer === 'hang' || response.writeHead(answer[0], answer[2]).end(answer[1])
      })
    })
    // A request that meets a closing connection is repeated after a pause, which never ends with a manual clock.
    server.keepAliveTimeout = 0
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const bound = server.address()
    bucket.address = `http://127.0.0.1:${typeof bound === 'object' ? bound?.port : ''}/bucket`
    for (const name of ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY']) vi.stubEnv(name, 'made-up')
    onTestFinished(() => {
      vi.unstubAllEnvs()
      server.close().closeAllConnections()
    })
    return bucket
  }

  #answer({ method = '', url = '', headers }: IncomingMessage, sent: Uint8Array): Answer | 'hang' {
    const { pathname, searchParams: query } = new URL(url, this.address)
    const key = decodeURIComponent(pathname.slice('/bucket/'.length))
    const fault = this.fault(method, key, query)
    if (fault !== false) return fault
    if (method === 'GET') return key === '' ? this.#list(query) : this.#read(key, headers.range)
    if (this.objects.has(key) && this.isLocked(key)) return this.lock
    if (method === 'PUT') this.objects.set(key, sent)
    else if (query.has('versionId')) this.versions?.delete(key)
    else if (this.objects.delete(key) && this.versions?.add(key))
      return [204, '', { 'x-amz-delete-marker': 'true' }]
    return [200]
  }

  #list(query: URLSearchParams): Answer {
    const [root, tag, keys = []] = query.has('versions')
      ? ['ListVersionsResult', 'Version', this.versions]
      : ['ListBucketResult', 'Contents', this.objects.keys()]
    const found = [...keys].filter((key) => key.startsWith(query.get('prefix') ?? ''))
    const items = found.map((key) => `<${tag}><Key>${key}</Key><VersionId>1</VersionId></${tag}>`)
    return [200, `<${root}>${items.join('')}</${root}>`]
  }

  #read(key: string, range = ''): Answer {
    const bytes = this.objects.get(key)
    if (bytes === undefined) return refuse(404, 'NoSuchKey')
    if (this.isCold(key)) return refuse(403, 'InvalidObjectState')
    const [from, to = 0] = range.match(/\d+/g)?.map(Number) ?? []
    if (from === undefined || (this.hasOssRanges && to >= bytes.length)) return [200, bytes]
    if (from >= bytes.length) return refuse(416, 'InvalidRange')
    const part = bytes.subarray(from, to + 1)
    return [
      206,
      part,
      { 'content-range': `bytes ${from}-${from + part.length - 1}/${bytes.length}` },
    ]
  }
}
