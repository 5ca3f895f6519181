import { messageOf, recordOf } from '@bcos-ts/common/internal'
import type { FollowedNode } from '@bcos-ts/indexer/server'
import {
  Client,
  credentialHeaders,
  httpTransport,
  type NodeAddress,
  RpcError,
  shownUrl,
  tokenOf,
  type Transport,
  trustingFetch,
  withoutLogin,
} from '@bcos-ts/sdk/internal'
import { type Exchange, sendJson, sendStream } from './exchange.ts'

const TIMEOUT_MS = 30_000

/** The node behind the console. */
export class NodeProxy {
  readonly #findUrl: () => string
  readonly #access: Omit<NodeAddress, 'url'>
  readonly #followed: FollowedNode | undefined

  /** `findUrl` gives the node's address, which can change from '' to that of a new node. `followed` answers for the index, if the node cannot. */
  constructor(
    findUrl: () => string,
    followed?: FollowedNode,
    access: Omit<NodeAddress, 'url'> = {},
  ) {
    this.#access = access
    this.#followed = followed
    this.#findUrl = findUrl
  }

  /** The node's URL without secrets, because browsers and alerts get it. */
  get url(): string {
    return shownUrl(this.#findUrl())
  }

  /** Lends out a client of a group, with the console's own index if it has one. */
  async withClient<T>(groupId: number, use: (client: Client) => Promise<T>): Promise<T> {
    const http = httpTransport({ ...this.#access, url: this.#findUrl() })
    const request: Transport['request'] = async (method, params) => {
      const own = await this.#followed?.answerOfIndex({ method, params })
      if (own === undefined) return http.request(method, params)
      const { result, error } = recordOf(own)
      if (error === undefined) return result
      const { code, message } = recordOf(error)
      throw new RpcError(method, Number(code), String(message))
    }
    const client = new Client({ transport: { request, close: () => http.close() }, groupId })
    return use(client).finally(() => client.close())
  }

  /** Passes JSON-RPC text to the node, and its answer to the browser as it arrives. */
  async forward(exchange: Exchange, text: string): Promise<void> {
    let answer: Response
    try {
      answer = await this.#post(text)
    } catch (error) {
      sendJson(exchange, 502, { reason: reasonOf(error), node: this.url })
      return
    }
    const { body, ok, status } = answer
    if (!ok || body === null) {
      await body?.cancel()
      sendJson(exchange, 502, { reason: `it answers with status ${status}`, node: this.url })
      return
    }
    const length = answer.headers.get('content-length')
    await sendStream(exchange, body, {
      'Content-Type': 'application/json',
      'Cache-Control': 'no-store',
      ...(length !== null && { 'Content-Length': length }),
    })
  }

  /** The result of one request; `undefined` when there is none. */
  async ask(
    method: string,
    params: readonly unknown[],
    timeoutMs: number = TIMEOUT_MS,
  ): Promise<unknown> {
    try {
      const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
      const answer = await this.#post(request, timeoutMs)
      const { result } = recordOf(await answer.json())
      return answer.ok ? result : undefined
    } catch {
      // The request fails if the node is stopped, or if another kind of server has the address.
      return undefined
    }
  }

  /** The metrics of the node; `undefined` when it offers none. */
  async metrics(): Promise<string | undefined> {
    try {
      const { origin, search } = new URL(this.#findUrl())
      const answer = await this.#fetch(`${origin}/metrics${search}`, TIMEOUT_MS)
      if (answer.ok) return await answer.text()
      await answer.body?.cancel()
    } catch {
      // A node that is stopped, or another kind of server, offers no metrics.
    }
    return undefined
  }

  async #post(body: string, timeoutMs: number = TIMEOUT_MS): Promise<Response> {
    const own = await this.#followed?.answerOfIndex(JSON.parse(body))
    if (own !== undefined) return Response.json(own)
    return this.#fetch(withoutLogin(this.#findUrl()), timeoutMs, body)
  }

  async #fetch(target: string, timeoutMs: number, body?: string): Promise<Response> {
    const url = this.#findUrl()
    const credentials = credentialHeaders(url, await tokenOf({ ...this.#access, url }))
    const options = {
      ...(body === undefined ? { method: 'GET' } : { method: 'POST', body }),
      headers: { 'Content-Type': 'application/json', ...credentials },
      signal: AbortSignal.timeout(timeoutMs),
      // With `redirect: 'error'`, Node.js 20 can lose the deadline while it reads the body.
      redirect: 'manual' as const,
    }
    return trustingFetch(target, options, this.#access.ca)
  }
}

/** Why a request has failed. `fetch` hides the reason in the `cause` of its error. */
function reasonOf(error: unknown): string {
  return messageOf(error instanceof Error && error.cause !== undefined ? error.cause : error)
}
