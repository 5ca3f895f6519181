import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { systemTimers, type Timers } from '@bcos-ts/common'
import {
  findRclone,
  type ObjectServer,
  startObjectServer,
} from '@bcos-ts/fixtures/chain-data/object-server'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { readS3Address } from './s3-address.ts'
import { S3Bucket } from './s3-bucket.ts'

describe('the address of a bucket', () => {
  it.each([
    'bcos.s3.eu-central-1.amazonaws.com',
    'bcos.s3.amazonaws.com',
    'my.bcos.s3-us-west-2.amazonaws.com',
    'bcos.s3.cn-north-1.amazonaws.com.cn',
    'bcos.oss-cn-hangzhou.aliyuncs.com',
    'bcos.s3.oss-cn-hangzhou-internal.aliyuncs.com',
    'bcos-1250000000.cos.ap-guangzhou.myqcloud.com',
  ])('has the bucket in the host %s', (host) => {
    const bucket = `https://${host}`
    expect(readS3Address(`${bucket}/a/b/`)).toMatchObject({ bucket, prefix: 'a/b/' })
    expect(readS3Address(bucket)).toMatchObject({ bucket, prefix: '' })
  })

  it.each([
    's3.eu-central-1.amazonaws.com',
    's3.dualstack.us-east-1.amazonaws.com',
    'bucket.vpce-1a2b.s3.us-east-1.vpce.amazonaws.com',
    'oss-cn-hangzhou.aliyuncs.com',
    's3.oss-cn-hangzhou.aliyuncs.com',
    'cos.ap-guangzhou.myqcloud.com',
    'storage.s3.bank.example',
  ])('has the bucket in the path after %s', (host) => {
    const bucket = `https://${host}/a`
    expect(readS3Address(`${bucket}/b`)).toMatchObject({ bucket, prefix: 'b/' })
  })

  it.each(['me:secret@h/b', 'h/b?X-Amz-Signature=secret', 'h/b?addressing=secret', 'h/b/%zz', 'h'])(
    'is refused without its secrets: %s',
    (rest) => {
      expect(() => readS3Address(`https://${rest}`)).toThrow('the address')
      expect(() => readS3Address(`https://${rest}`)).not.toThrow('secret')
    },
  )
})

const rclone = findRclone()
const note =
  rclone === undefined
    ? ' (skipped: needs rclone 1.65 or newer: install it from rclone.org or conda-forge)'
    : ''

interface Exchange {
  /** Such as `PUT part`. */
  readonly kind: string
  readonly incoming: IncomingMessage
  readonly body: Uint8Array
  readonly response: ServerResponse
  /** Asks the real server. */
  readonly forward: () => Promise<IncomingMessage>
}

type Fault = (exchange: Exchange) => unknown

const answer =
  (status: number, code: string, headers = {}): Fault =>
  ({ response }) =>
    response.writeHead(status, headers).end(`\n <Error><Code>${code}</Code></Error>`)
const cutBefore: Fault = ({ response }) => response.destroy()
const cutInAnswer: Fault = async ({ response, forward }) => {
  const { statusCode = 0, headers } = (await forward()).resume()
  const { 'transfer-encoding': _, ...others } = headers
  response.writeHead(statusCode, { ...others, 'content-length': '99' })
  response.write(' ', () => response.destroy())
}

function kindOf({ method, url = '' }: IncomingMessage): string {
  const kinds = { 'list-type': 'list', uploads: 'start', partNumber: 'part', uploadId: 'upload' }
  const [, kind = 'file'] = Object.entries(kinds).find(([word]) => url.includes(`${word}=`)) ?? []
  return `${method} ${kind}`
}

describe.skipIf(rclone === undefined)(
  `a bucket behind a faulty network${note}`,
  { tags: 'system' },
  () => {
    const content = randomBytes(2500)
    let folder: string
    let file: string
    let server: ObjectServer
    let origin: string
    let seen: Exchange[]
    let pauses: number[]
    /** For the next requests of each kind. */
    let faults: Record<string, Fault[]>

    async function pass(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
      const body = await buffer(incoming)
      const { method, url: path, headers } = incoming
      const forward = async (): Promise<IncomingMessage> => {
        const sent = request(new URL(server.address).origin, { method, path, headers }).end(body)
        return (await once(sent, 'response'))[0]
      }
      const exchange = { kind: kindOf(incoming), incoming, body, response, forward }
      seen.push(exchange)
      const fault = faults[exchange.kind]?.shift()
      if (fault !== undefined) return void (await fault(exchange))
      const real = await forward()
      real.pipe(response.writeHead(real.statusCode ?? 0, real.headers))
    }

    const proxy = createServer((incoming, response) => void pass(incoming, response))
    const timers: Timers = {
      after: (delayMs, run) => {
        pauses.push(delayMs)
        return systemTimers.after(0, run)
      },
    }
    const bucketAt = (path: string, partBytes = 10_000) =>
      new S3Bucket(`${origin}/archive/${path}`, { timers, partBytes })
    const stored = (path: string) => readFileSync(join(folder, 'archive', path))
    const of = (kind: string) => seen.filter((one) => one.kind === kind)

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'bcos-ts-s3-'))
      file = join(folder, 'draft')
      writeFileSync(file, content)
      server = await startObjectServer(rclone ?? '', folder)
      await once(proxy.listen(0, '127.0.0.1'), 'listening')
      origin = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
    })
    beforeEach(() => {
      ;[seen, pauses, faults] = [[], [], {}]
      for (const [name, value] of Object.entries(server.environment)) vi.stubEnv(name, value)
    })
    afterEach(() => void vi.unstubAllEnvs())
    afterAll(async () => {
      proxy.close().closeAllConnections()
      await server.stop()
      rmSync(folder, { recursive: true })
    })

    it('repeats writes, lists and reads, with growing pauses', async () => {
      const all = () => [
        answer(503, 'SlowDown'),
        answer(500, 'InternalError'),
        cutBefore,
        cutInAnswer,
      ]
      faults = { 'PUT file': [...all(), answer(400, 'RequestTimeout')] }
      const bucket = bucketAt('repeat')
      await bucket.write('a', file)
      expect(pauses).toHaveLength(5)
      expect(pauses).toEqual(pauses.toSorted((a, b) => a - b))
      faults = { 'GET list': all(), 'GET file': [answer(429, '', { 'retry-after': 7 }), ...all()] }
      expect(await bucket.names()).toEqual(['a'])
      const bytes = new Uint8Array(content.subarray(5, 205))
      expect(await bucket.read('a', 5, 200)).toEqual({ bytes, size: 2500 })
      expect(pauses).toContain(7000)
    })

    it('gives up in the end, and at once after a refusal', async () => {
      faults = { 'GET file': Array.from({ length: 9 }, () => answer(503, 'SlowDown')) }
      await expect(bucketAt('').read('a', 0, 1)).rejects.toThrow('503 SlowDown, after 6 attempts')
      faults = { 'GET list': [answer(403, 'SecondLevelDomainForbidden')] }
      await expect(bucketAt('').names()).rejects.toThrow('https://BUCKET.SERVER/FOLDER')
      expect(of('GET list')).toHaveLength(1)
    })

    it('uploads in parts, also after an error with status 200 and a lost last answer', async () => {
      faults = {
        'POST start': [answer(503, 'SlowDown')],
        'PUT part': [cutInAnswer],
        'POST upload': [
          answer(200, 'InternalError'),
          ({ response }) => response.end(' '),
          cutInAnswer,
        ],
      }
      const sent: number[] = []
      await bucketAt('parts', 1000).write('a', file, (bytes) => void sent.push(bytes))
      expect(stored('parts/a')).toEqual(content)
      expect(sent).toEqual([1000, 2000, 2500])
      expect(of('DELETE upload')).toEqual([])
    })

    it.each([
      ['PUT part', 403],
      ['POST upload', 200],
    ])('aborts the upload when %s is refused with status %i', async (kind, status) => {
      faults = { [kind]: [answer(status, 'AccessDenied')] }
      const bucket = bucketAt('aborted', 1000)
      await expect(bucket.write('a', file)).rejects.toThrow(`${status} AccessDenied; check`)
      expect(of('DELETE upload')).toHaveLength(1)
      expect(await bucket.names()).toEqual([])
      faults = { [kind]: [answer(status, 'AccessDenied')], 'DELETE upload': [answer(403, '')] }
      await expect(bucket.write('a', file)).rejects.toThrow('abort the multipart upload')
    })

    it('notices a file that was not stored as it was sent', async () => {
      const bucket = bucketAt('other')
      await bucket.write('a', file)
      writeFileSync(`${file}2`, randomBytes(2500))
      faults = { 'PUT file': [({ response }) => response.end()] }
      await expect(bucket.write('a', `${file}2`)).rejects.toThrow('another content')
    })

    it('sends checksums, and asks for encryption only where a file begins', async () => {
      await bucketAt('locked?sse=AES256').write('a', file)
      await bucketAt('locked?sse-kms-key=alias/bcos', 2000).write('b', file)
      for (const { incoming, body } of [...of('PUT file'), ...of('PUT part')]) {
        expect(incoming.headers['content-md5']).toBe(
          createHash('md5').update(body).digest('base64'),
        )
      }
      const name = 'x-amz-server-side-encryption'
      const asked = seen
        .map(({ kind, incoming: { headers } }) => [
          kind,
          headers[name],
          headers[`${name}-aws-kms-key-id`],
        ])
        .filter(([, kind]) => kind !== undefined)
      expect(asked).toEqual([
        ['PUT file', 'AES256', undefined],
        ['POST start', 'aws:kms', 'alias/bcos'],
      ])
    })

    it.each(['R&D', 'a b+c', `<"it's">`, '100%?#', '银行'])(
      'keeps files in the folder %s',
      async (name) => {
        const bucket = bucketAt(encodeURIComponent(name))
        await bucket.write('a', file)
        expect(stored(`${name}/a`)).toEqual(content)
        expect(await bucket.names()).toEqual(['a'])
      },
    )

    it('follows an escaped token to the next page', async () => {
      const page =
        '<Key>p/a</Key><IsTruncated>true</IsTruncated><NextContinuationToken>1&amp;&#x2B;</NextContinuationToken>'
      const pages = [page, '<Key>p/b</Key>'].map(
        (xml) => `<ListBucketResult>${xml}</ListBucketResult>`,
      )
      faults = {
        'GET list': pages.map(
          (xml): Fault =>
            ({ response }) =>
              response.end(xml),
        ),
      }
      expect(await bucketAt('p').names()).toEqual(['a', 'b'])
      expect(seen[1]?.incoming.url).toContain('continuation-token=1%26%2B')
    })

    it('asks again for a list that is cut off, and reads any numbered character', async () => {
      const start = '<ListBucketResult><Key>p/&#x1F375;</Key>'
      faults = {
        'GET list': [start, `${start}<Key><![CDATA[p/b]]></Key></ListBucketResult>`].map(
          (xml): Fault =>
            ({ response }) =>
              response.end(xml),
        ),
      }
      expect(await bucketAt('p').names()).toEqual(['🍵', 'b'])
    })

    it('signs with the session token of a file, whose lines are in no error', async () => {
      const credentials = join(folder, 'credentials')
      vi.stubEnv('AWS_ACCESS_KEY_ID', undefined)
      vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', credentials)
      vi.stubEnv('AWS_PROFILE', 'bank')
      const keys = `aws_access_key_id = test\naws_secret_access_key = ${server.secret}`
      writeFileSync(credentials, `[bank]\n${keys}\naws_session_token = a+b/c==\n`)
      await bucketAt('token').names()
      expect(seen[0]?.incoming.headers['x-amz-security-token']).toBe('a+b/c==')
      writeFileSync(credentials, `[bank]\n${server.secret}\n`)
      const failure = await bucketAt('token').names().catch(String)
      expect(failure).toContain(credentials)
      expect(failure).not.toContain(server.secret)
    })

    it('works with the bucket in the host name', async () => {
      // The first label of the host 127.0.0.1 is the bucket.
      mkdirSync(join(folder, '127'))
      const byHost = await startObjectServer(rclone ?? '', folder, ['--force-path-style=false'])
      try {
        const address = `${new URL(byHost.address).origin}/node0?addressing=host`
        const bucket = new S3Bucket(address, { timers, partBytes: 1000 })
        await bucket.write('a', file)
        expect(readFileSync(join(folder, '127/node0/a'))).toEqual(content)
        expect(await bucket.names()).toEqual(['a'])
      } finally {
        await byHost.stop()
      }
    })
  },
)
