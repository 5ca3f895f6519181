import { INDEX_METHODS } from '@bcos-ts/protocol/internal/ports'
import {
  InvalidAnswerError,
  NoConnectionError,
  RpcError,
  type Transport,
} from '@bcos-ts/sdk/internal'
import { askServer, memberOf } from './server.ts'

const BATCH_MAX = 100
const UNAUTHORIZED = 401
const OK = 200

interface Waiting {
  readonly method: string
  readonly params: readonly unknown[]
  readonly resolve: (result: unknown) => void
  readonly reject: (error: unknown) => void
}

interface RpcAnswer {
  readonly id?: unknown
  readonly result?: unknown
  readonly error?: { readonly code?: unknown; readonly message?: unknown } | null
}

const isOfIndex = ({ method }: Waiting): boolean => Object.values(INDEX_METHODS).includes(method)
const isSearch = ({ method }: Waiting): boolean => method.startsWith('find')

function batchesOf(all: readonly Waiting[]): readonly (readonly Waiting[])[] {
  return Array.from({ length: Math.ceil(all.length / BATCH_MAX) }, (_, at) =>
    all.slice(at * BATCH_MAX, (at + 1) * BATCH_MAX),
  )
}

/** Sends requests through the server of the console. Requests of the same moment travel together. */
export class PageTransport implements Transport {
  readonly #onLoggedOut: () => void
  readonly #askServer: typeof askServer
  #waiting: Waiting[] = []

  constructor(onLoggedOut: () => void, ask = askServer) {
    this.#askServer = ask
    this.#onLoggedOut = onLoggedOut
  }

  request(method: string, params: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ method, params, resolve, reject })
      if (this.#waiting.length === 1) setTimeout(() => this.#flush())
    })
  }

  close(): Promise<void> {
    return Promise.resolve()
  }

  #flush(): void {
    const all = this.#waiting
    this.#waiting = []
    // Each search is sent alone, because a node answers a batch in order and a slow search would delay the rest. Other queries of the index
    // get batches of their own, because the console's server may answer them from its own index.
    const batches = [
      ...all.filter(isSearch).map((one) => [one]),
      ...batchesOf(all.filter((one) => isOfIndex(one) && !isSearch(one))),
      ...batchesOf(all.filter((one) => !isOfIndex(one))),
    ]
    for (const batch of batches) {
      this.#send(batch).catch((error: unknown) => {
        for (const { reject } of batch) reject(error)
      })
    }
  }

  async #send(batch: readonly Waiting[]): Promise<void> {
    const answers = await this.#ask(
      batch.map(({ method, params }, id) => ({ jsonrpc: '2.0', id, method, params })),
    )
    const byId = new Map(answers.map((answer) => [answer.id, answer]))
    for (const [id, { method, resolve, reject }] of batch.entries()) {
      const { result, error } = byId.get(id) ?? {}
      if (error !== undefined && error !== null) {
        reject(new RpcError(method, Number(error.code), String(error.message)))
      } else if (result === undefined) reject(new InvalidAnswerError(method, 'it has no result'))
      else resolve(result)
    }
  }

  async #ask(requests: readonly unknown[]): Promise<readonly RpcAnswer[]> {
    const { status, body } = await this.#askServer('rpc', requests).catch((cause: unknown) => {
      const advice = 'does the console still run?'
      throw new NoConnectionError(location.host, 'the connection failed', {
        wasSent: true,
        cause,
        advice,
      })
    })
    if (status === UNAUTHORIZED) this.#onLoggedOut()
    if (status === OK && Array.isArray(body)) return body
    const reason = memberOf(body, 'reason') || `status ${status}`
    throw new NoConnectionError(memberOf(body, 'node') || location.host, reason, { wasSent: true })
  }
}
