import type { IncomingMessage } from 'node:http'

/** The options of `fetch` that clients of a node use. */
export interface FetchInit {
  readonly method: string
  readonly headers: Record<string, string>
  readonly body?: string
  readonly signal: AbortSignal
  readonly redirect: 'follow' | 'manual'
}

/** Like `fetch`, but it can trust the certificate authority `ca`, which `fetch` cannot be given. With `ca`, it follows no redirect. */
export async function trustingFetch(url: string, init: FetchInit, ca?: string): Promise<Response> {
  if (ca === undefined || !/^https:/i.test(url)) return fetch(url, init)
  const { request } = await import('node:https')
  const { method, headers, signal, body } = init
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { method, headers, signal, ca }, resolve).on('error', reject).end(body)
  })
  return new Response(answer, { status: answer.statusCode ?? 0 })
}
