/**
 * Calls another process on this machine.
 * @module
 */
import type { IncomingMessage } from 'node:http'
import { systemTimers, type Timers } from './timers.ts'

/** A call can wait for several blocks in a row. */
const DEADLINE_MS = 300_000

/** What a client reads of an answer over HTTP. */
export interface PostAnswer {
  readonly status: number
  readonly retryAfter: string | null
  readonly text: string
}

interface Post {
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  readonly signal: AbortSignal
}

/**
 * Sends a POST request, and follows no redirect. On Node.js it avoids `fetch` for a plain loopback address: loading that
 * delays each command, and each of its requests needs several times the processor time.
 */
export async function postLocally(url: string, post: Post): Promise<PostAnswer> {
  // An import would keep browsers from loading this entry.
  const http = isLoopbackUrl(url) ? globalThis.process?.getBuiltinModule?.('node:http') : undefined
  if (http === undefined)
    return postAnswerOf(await fetch(url, { ...post, method: 'POST', redirect: 'manual' }))
  const { headers, body, signal } = post
  try {
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      http.request(url, { method: 'POST', headers, signal }, resolve).on('error', reject).end(body)
    })
    let text = ''
    for await (const piece of answer.setEncoding('utf8')) text += piece
    return {
      status: answer.statusCode ?? 0,
      retryAfter: answer.headers['retry-after'] ?? null,
      text,
    }
  } catch (error) {
    throw signal.aborted ? signal.reason : error
  }
}

/** Whether an address has the form that our programs give to the ports of their own machine. */
export const isLoopbackUrl = (url: string): boolean =>
  /^http:\/\/127\.0\.0\.1:\d+(?:\/|$)/.test(url)

/** Reads an answer of `fetch` to its end. */
export async function postAnswerOf(response: Response): Promise<PostAnswer> {
  const { status, headers } = response
  return { status, retryAfter: headers.get('retry-after'), text: await response.text() }
}

/** The HTTP status and the JSON of an answer. */
export interface LoopbackAnswer {
  readonly status: number
  readonly body: unknown
}

interface LoopbackTarget {
  readonly url: string
  readonly authorization: string
  /** Only for a caller that can repeat its request: a busy machine can send one just when the server closes an idle connection. */
  readonly isKeptAlive?: boolean
}

/**
 * Posts JSON to `serveLoopback` of `secure-link`. Rejects unless a whole answer in JSON arrives before the deadline; the
 * call may then still take effect.
 */
export async function callLoopback(
  { url, authorization, isKeptAlive = false }: LoopbackTarget,
  request: unknown,
  timers: Timers = systemTimers,
): Promise<LoopbackAnswer> {
  const deadline = new AbortController()
  const cancel = timers.after(DEADLINE_MS, () =>
    deadline.abort(new Error(`no answer within ${DEADLINE_MS / 1000} s`)),
  )
  const headers = {
    Authorization: authorization,
    'Content-Type': 'application/json',
    ...(!isKeptAlive && { Connection: 'close' }),
  }
  try {
    const { status, text } = await postLocally(url, {
      headers,
      body: JSON.stringify(request),
      signal: deadline.signal,
    })
    return { status, body: JSON.parse(text) }
  } finally {
    cancel()
  }
}

/**
 * Posts several lines in one request, and passes on the result of each as soon as it arrives. It needs Node.js. Rejects if the
 * answer ends early, or has not ended before the deadline; the calls without a result may then still take effect.
 */
export async function callLoopbackLines(
  { url, authorization }: LoopbackTarget,
  lines: readonly string[],
  onResult: (index: number, result: unknown) => void,
): Promise<void> {
  const { request } = process.getBuiltinModule('node:http')
  const options = {
    method: 'POST',
    headers: { Authorization: authorization },
    signal: AbortSignal.timeout(DEADLINE_MS),
  }
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request(`${url}lines`, options, resolve).on('error', reject).end(lines.join('\n'))
  })
  if (answer.statusCode !== 200) throw new Error(`status ${answer.resume().statusCode}`)
  let rest = ''
  for await (const piece of answer.setEncoding('utf8')) {
    const [first, ...others] = String(piece).split('\n')
    const parts = [rest + first, ...others]
    rest = parts.pop() ?? ''
    for (const part of parts) {
      const [index, result]: [number, unknown] = JSON.parse(part)
      onResult(index, result)
    }
  }
}
