/**
 * Serves a relay's metrics to Prometheus. Only for the other packages of bcos-ts: this entry can change in any release.
 * @module
 */
import type { Metrics } from '@bcos-ts/common'
import { type HttpListener, serveHttp } from '@bcos-ts/secure-link/http'

/**
 * Listens on 127.0.0.1, and answers every request with the current metrics in the text format of Prometheus. Each line
 * is a key and its value, because `gaugeOf` has already put the labels into the keys. Throws `HTTP_LISTEN_FAILED` if
 * the port cannot be opened.
 */
export function serveRelayMetrics(metrics: Metrics, port: number): Promise<HttpListener> {
  return serveHttp({ host: '127.0.0.1', port }, ({ response }) => {
    const lines = Object.entries(metrics.snapshot()).map(([name, value]) => `${name} ${value}\n`)
    response.setHeader('content-type', 'text/plain; version=0.0.4').end(lines.join(''))
  })
}
