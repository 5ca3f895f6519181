import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { Exchange } from '@bcos-ts/secure-link/internal/http'

export { type Exchange, readBody, sendJson } from '@bcos-ts/secure-link/internal/http'

/** The size in bytes from which an answer is compressed. Shorter answers do not get smaller. */
const COMPRESSED_FROM = 1024
/** The gzip level: fast rather than small, because most users are near. */
const LEVEL = 1

/** Sends a stream, compressed if the browser supports it. A broken connection is not an error. */
export async function sendStream(
  { request, response }: Exchange,
  body: AsyncIterable<Uint8Array>,
  headers: Readonly<Record<string, string>>,
): Promise<void> {
  const isShort = Number(headers['Content-Length'] ?? Infinity) < COMPRESSED_FROM
  const isCompressed = !isShort && /\bgzip\b/.test(String(request.headers['accept-encoding']))
  const { 'Content-Length': length, ...others } = headers
  response.writeHead(200, {
    ...others,
    ...(isCompressed
      ? { 'Content-Encoding': 'gzip', Vary: 'Accept-Encoding' }
      : length !== undefined && { 'Content-Length': length }),
  })
  const source = Readable.from(body, { objectMode: false })
  try {
    if (isCompressed) await pipeline(source, createGzip({ level: LEVEL }), response)
    else await pipeline(source, response)
  } catch {
    // After a failure the connection is closed, and the browser notices that the end of the answer is missing.
    response.destroy()
  }
}
