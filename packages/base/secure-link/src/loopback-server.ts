/**
 * Serves other processes of the same user, which read port and token from a private file. `callLoopback` of `common` is the other side.
 * @module
 */
import { timingSafeEqual } from 'node:crypto'
import { utf8 } from '@bcos-ts/common'
import type { LoopbackAnswer } from '@bcos-ts/common/internal/loopback'
import { type Exchange, type HttpListener, readBody, sendJson, serveHttp } from './http.ts'

export interface LoopbackServerInit {
  /** The header that every request needs: `Bearer TOKEN`. */
  readonly authorization: string
  readonly bodyBytesMax: number
  readonly answer: (text: string, path: string) => Promise<LoopbackAnswer>
  /** Takes each line of a request to `/lines`, and must not reject. The answer has a line `[INDEX, RESULT]` as soon as a result is known. */
  readonly answerLine?: (text: string) => Promise<unknown>
  /** The answer to a request that lacks the token (401) or is too long (413). */
  readonly refuse: (status: number, message: string) => LoopbackAnswer
}

/** Listens on a free port of the loopback address. Throws `HTTP_LISTEN_FAILED`. */
export function serveLoopback(init: LoopbackServerInit): Promise<HttpListener> {
  return serveHttp({ host: '127.0.0.1', port: 0 }, async (exchange) => {
    const answer = await answerTo(exchange, init)
    if (answer !== undefined) sendJson(exchange, answer.status, answer.body)
  })
}

/** `undefined` if the answer has been sent. */
async function answerTo(
  { request, response, url }: Exchange,
  { authorization, bodyBytesMax, answer, answerLine, refuse }: LoopbackServerInit,
): Promise<LoopbackAnswer | undefined> {
  const [given, expected] = [utf8(request.headers.authorization ?? ''), utf8(authorization)]
  if (given.length !== expected.length || !timingSafeEqual(given, expected))
    return refuse(401, 'a token is needed')
  const text = await readBody(request, bodyBytesMax)
  if (text === undefined) return refuse(413, `a request has at most ${bodyBytesMax} bytes`)
  if (answerLine === undefined || url.pathname !== '/lines') return answer(text, url.pathname)
  const send = async (line: string, index: number): Promise<void> =>
    void response.write(`${JSON.stringify([index, await answerLine(line)])}\n`)
  await Promise.all(text.split('\n').map(send))
  response.end()
  return undefined
}
