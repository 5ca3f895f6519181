/**
 * What the JSON-RPC port answers to `GET` and `HEAD`: metrics, health checks and downloads.
 * @module
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { pipeline } from 'node:stream/promises'
import { isBcosError, type Logger, messageOf } from '@bcos-ts/common/internal'
import type { Gate } from './access/gate.ts'
import type { Grant } from './access/grant.ts'
import { Refusal, tooMuch } from './access/refusal.ts'
import { DownloadFailures, FAILURE_PATH } from './download-failures.ts'
import { refuse, refuseMethod, respond } from './http-answers.ts'
import { pathOf, queryOf } from './management-access.ts'

/** What a server offers besides JSON-RPC. */
export interface HttpPagesInit {
  /** The text for `GET /metrics`, in the format of Prometheus. @default nothing is served there */
  readonly metrics?: () => string
  /** The text for `GET /metrics` from an asynchronous source, such as `prom-client`. Takes the place of `metrics`. */
  readonly scrape?: () => Promise<string>
  /**
   * Checks for load balancers and service managers, by path. They answer with status 200, or 503 when `isOk` is false.
   * @default none
   */
  readonly probes?: Readonly<Record<string, Probe>>
  /**
   * What clients with the permission to change groups can download, by path. Returns `undefined` for an invalid query,
   * and throws an error with a code when the download is not possible at present.
   * @default nothing
   */
  readonly downloads?: Readonly<Record<string, Download>>
}

/** Answers a health check over HTTP, given the query of its URL. */
export type Probe = (query: URLSearchParams) => { readonly isOk: boolean; readonly details: object }
/** Supplies the body of a streamed HTTP response; `undefined` for an invalid query. */
export type Download = (query: URLSearchParams) => AsyncIterable<Uint8Array> | undefined

export class HttpPages {
  readonly #init: HttpPagesInit
  readonly #gate: Gate
  readonly #log: Logger
  readonly #failures = new DownloadFailures()

  constructor(init: HttpPagesInit, gate: Gate, log: Logger) {
    this.#init = init
    this.#gate = gate
    this.#log = log
  }

  async serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    const { probes = {}, scrape, metrics } = this.#init
    const path = pathOf(request)
    const probe = Object.hasOwn(probes, path) ? probes[path] : undefined
    if (probe === undefined && (path !== '/metrics' || (scrape ?? metrics) === undefined)) {
      return this.#serveOperator(request, response)
    }
    const visitor = await this.#gate.identify(request, address, probe !== undefined)
    if (visitor instanceof Refusal) return refuse(response, visitor)
    const { grant } = visitor
    if (grant?.takeBytes(0) === false) return refuse(response, tooMuch(grant.inputWaitMs()))
    if (probe === undefined) return this.#serveMetrics(response, grant)
    return serveProbe(response, { probe, grant, query: queryOf(request) })
  }

  async #serveMetrics(response: ServerResponse, grant: Grant | undefined): Promise<void> {
    if (!mayObserve(grant)) {
      refuse(response, new Refusal(403, 'this needs a token with "metrics" and all groups'))
      return
    }
    try {
      const text = await (this.#init.scrape ?? this.#init.metrics)?.()
      response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4' }).end(text)
    } catch (error) {
      this.#log.warn('Metrics cannot be collected', { reason: messageOf(error) })
      respond(response, 500, '{}')
    }
  }

  async #serveOperator(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { downloads = {} } = this.#init
    const path = request.method === 'GET' ? pathOf(request) : ''
    const download = Object.hasOwn(downloads, path) ? downloads[path] : undefined
    const refusal = this.#gate.downloadRefusal(request)
    if (path === FAILURE_PATH && refusal === undefined) {
      const reason = this.#failures.reasonFor(request)
      respond(response, reason === undefined ? 404 : 200, reason ?? 'no such download has failed')
    } else if (download === undefined) refuseMethod(request, response)
    else if (refusal === undefined) await this.#download(request, response, download)
    else respond(response, 401, `not allowed${refusal}`)
  }

  async #download(
    request: IncomingMessage,
    response: ServerResponse,
    open: Download,
  ): Promise<void> {
    const query = queryOf(request)
    query.delete('token')
    let bytes: AsyncIterable<Uint8Array> | undefined
    try {
      bytes = open(query)
    } catch (error) {
      if (!isBcosError(error)) throw error
      respond(response, 409, error.message)
      return
    }
    if (bytes === undefined) {
      respond(response, 404, 'there is nothing for this query')
      return
    }
    response.writeHead(200, { 'Content-Type': 'application/octet-stream' })
    try {
      await pipeline(bytes, response)
    } catch (error) {
      // The client detects the failure, because the end of the response is missing.
      this.#failures.note(request, error)
      const url = `${pathOf(request)}?${query.toString()}`
      this.#log.warn('A download ended early', { url, reason: messageOf(error) })
    }
  }
}

/** Whether a client may see metrics and the details of health. They name every group, so its rights must cover all groups. */
function mayObserve(grant: Grant | undefined): boolean {
  return grant === undefined || (grant.groups === undefined && grant.allows('metrics'))
}

function serveProbe(
  response: ServerResponse,
  { probe, grant, query }: { probe: Probe; grant: Grant | undefined; query: URLSearchParams },
): void {
  if (query.has('group') && grant?.groups?.has(Number(query.get('group'))) === false) {
    refuse(response, new Refusal(403, 'this client may not use this group'))
    return
  }
  const { isOk, details } = probe(query)
  respond(response, isOk ? 200 : 503, JSON.stringify(mayObserve(grant) ? details : {}))
}
