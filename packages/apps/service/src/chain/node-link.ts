/**
 * The transports from the service to the member's main (first) node. A group can run on another node of the member. The
 * main node then forwards the requests for that group, but only those over HTTP (protocol/p2p §20).
 * @module
 */
import { type Clock, isBcosError } from '@bcos-ts/common'
import type { Transport } from '@bcos-ts/sdk'
import { localTransport } from '@bcos-ts/sdk/internal'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { Cache } from '../cache.ts'
import type { ServiceInit } from '../host.ts'

const NO_SUCH_GROUP = -40_001
const FORWARDED_VALID_MS = 10_000

async function groupsAt(transport: Transport): Promise<readonly number[]> {
  const groups: unknown = await transport.request('getGroupList', [])
  return Array.isArray(groups) ? groups.map(Number) : []
}

export class NodeLink {
  /** The transport that answers requests for every group. */
  readonly transport: Transport
  /**
   * Set when a group that was reached over the WebSocket has moved to another node of the member. The WebSocket is not
   * forwarded there, so sending to that group needs a new `NodeLink`.
   */
  hasLostGroup = false
  readonly #direct: Transport
  readonly #http: Transport | undefined
  readonly #reached: Cache<readonly number[]>
  readonly #pushed = new Set<number>()

  /** With the kind `websocket`, the node pushes receipts, so they need not be polled. */
  constructor(init: ServiceInit, kind: 'websocket' | 'http', clock: Clock) {
    const url = init.nodeUrl
    const getToken = localTokenOf(init.nodeFolder)
    const given = init.parts?.transport
    const isWebSocket = given === undefined && kind === 'websocket'
    const direct = isWebSocket
      ? webSocketTransport({ url: url.replace(/^http/, 'ws'), getToken })
      : (given ?? localTransport({ url, getToken }))
    this.#direct = direct
    this.#http = isWebSocket ? localTransport({ url, getToken }) : undefined
    this.#reached = new Cache(clock, FORWARDED_VALID_MS)
    this.transport = isWebSocket
      ? {
          request: (method, params) =>
            direct.request(method, params).catch((error) => this.#forward(error, method, params)),
          close: () => direct.close(),
          ...(direct.push && { push: direct.push }),
        }
      : direct
  }

  /** The numbers of the groups that the node runs or forwards. */
  async groups(): Promise<readonly number[]> {
    return [...new Set([...(await groupsAt(this.#direct)), ...(await this.#overHttp())])]
  }

  /** Returns the transport for a group: HTTP if the first node only forwards it, and otherwise the direct one. */
  async transportOf(group: number): Promise<Transport> {
    if (this.#http === undefined) return this.transport
    if (!(await groupsAt(this.#direct)).includes(group)) {
      if ((await groupsAt(this.#http)).includes(group)) return this.#http
    }
    this.#pushed.add(group)
    return this.transport
  }

  async close(): Promise<void> {
    await Promise.all([this.#direct.close(), this.#http?.close()])
  }

  async #overHttp(): Promise<readonly number[]> {
    const http = this.#http
    return http === undefined ? [] : this.#reached.get('', () => groupsAt(http))
  }

  async #forward(error: unknown, method: string, params: readonly unknown[]): Promise<unknown> {
    const isMissing =
      isBcosError(error, 'SDK_RPC_ERROR') && error.details['rpcCode'] === NO_SUCH_GROUP
    if (!isMissing || this.#http === undefined) throw error
    const group = Number(params[0])
    const answer = await this.#http.request(method, params)
    // The request had to go over HTTP, so the group may have moved to another node. Check again before recording that,
    // because the group may instead have started on the first node a moment ago.
    if (this.#pushed.has(group) && !(await groupsAt(this.#direct)).includes(group))
      this.hasLostGroup = true
    return answer
  }
}
