import { BcosError, recordOf } from '@bcos-ts/common/internal'
import { inTurn } from './connections.ts'
import { ServerFailure } from './node-errors.ts'

/** The routes whose answer waits for the node. */
const OF_NODE = /^(?:rpc|alliance|names|times|verify|evidence)\b/
const SERVER_ERROR = 500

/** An answer of the console's server. */
export interface ServerAnswer {
  readonly status: number
  readonly body: unknown
}

export function askServer(path: string, request?: unknown): Promise<ServerAnswer> {
  const ask = () => askServerAtOnce(path, request)
  return OF_NODE.test(path) ? inTurn(ask) : ask()
}

/** Sends a request to the console's server without waiting behind other requests for the node. */
export async function askServerAtOnce(path: string, request?: unknown): Promise<ServerAnswer> {
  const response = await fetch(`api/${path}`, {
    ...(request !== undefined && {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(request),
    }),
  })
  const text = await response.text()
  // The body is parsed only if it is JSON, because a proxy reports its failures as HTML pages.
  const isJson = response.ok || response.headers.get('Content-Type')?.includes('json') === true
  return { status: response.status, body: isJson && text !== '' ? JSON.parse(text) : undefined }
}

/** The answer of a route. Throws an error with the reason of a refusal. */
export async function callServer<T = unknown>(path: string, request?: unknown): Promise<T> {
  const { status, body } = await askServer(path, request)
  if (status !== 200) throw refusalIn({ status, body })
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server of this page answers
  return body as T
}

function refusalIn({ status, body }: ServerAnswer): Error {
  const [code, message] = [memberOf(body, 'code'), memberOf(body, 'reason') || `status ${status}`]
  const details = { reason: memberOf(recordOf(body)['details'], 'reason') }
  if (code !== '') return new BcosError(code, message, { details })
  return status >= SERVER_ERROR ? new ServerFailure(message) : new Error(message)
}

/** A member of an answer, as text. */
export function memberOf(body: unknown, name: string): string {
  const value = recordOf(body)[name]
  return typeof value === 'string' ? value : ''
}
