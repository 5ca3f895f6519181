/**
 * Sends JSON-RPC requests to a node over HTTP, in batches of a bounded size, each with a deadline.
 * @module
 */
import { messageOf, recordOf } from '@bcos-ts/common/internal'
import { ForkNodeError } from '../errors.ts'

declare const AbortSignal: { timeout(ms: number): { readonly aborted: boolean } }
declare function fetch(
  url: string,
  init: object,
): Promise<{ readonly status: number; text(): Promise<string> }>

export type RpcRequest = readonly [method: string, ...params: unknown[]]

export interface RpcEndpoint {
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly batchSize: number
  readonly timeoutMs: number
}

/** The answer to each request: its result, or a `ForkNodeError`. Throws that error if a whole batch fails. */
export async function sendAll(
  endpoint: RpcEndpoint,
  requests: readonly RpcRequest[],
): Promise<unknown[]> {
  const answers: unknown[] = []
  for (let at = 0; at < requests.length; at += endpoint.batchSize)
    answers.push(...(await sendBatch(endpoint, requests.slice(at, at + endpoint.batchSize))))
  return answers
}

/** The results of requests that must all succeed. */
export async function resultsOf(
  endpoint: RpcEndpoint,
  ...requests: readonly RpcRequest[]
): Promise<unknown[]> {
  return (await sendAll(endpoint, requests)).map(toResult)
}

/** Returns the result in an answer, or throws the answer if it is an error. */
export function toResult(answer: unknown): unknown {
  if (answer instanceof ForkNodeError) throw answer
  return answer
}

async function sendBatch(
  endpoint: RpcEndpoint,
  requests: readonly RpcRequest[],
): Promise<unknown[]> {
  const messages = requests.map(([method, ...params], id) => ({
    jsonrpc: '2.0',
    id,
    method,
    params,
  }))
  const isSingle = messages.length === 1
  const reply = await post(endpoint, isSingle ? messages[0] : messages)
  if (!isSingle && !Array.isArray(reply)) {
    throw new ForkNodeError(
      `refused a batch of ${messages.length} requests (${reasonOf(reply)}); lower the option batchSize`,
    )
  }
  // A node may answer in any order.
  const byId = new Map([reply].flat().map((one) => [isSingle ? 0 : recordOf(one)['id'], one]))
  return requests.map(([method], id) => {
    const answer = byId.get(id) ?? byId.get(null)
    const { result, error = null } = recordOf(answer)
    if (result !== undefined && error === null) return result
    return new ForkNodeError(`refused ${method}: ${reasonOf(answer)}`)
  })
}

function reasonOf(answer: unknown): string {
  const { message } = recordOf(recordOf(answer)['error'])
  return typeof message === 'string' ? message.slice(0, 300) : 'no result'
}

/** Posts a JSON-RPC message. Its errors do not show the URL, which often contains a key. */
async function post({ url, headers, timeoutMs }: RpcEndpoint, message: unknown): Promise<unknown> {
  const signal = AbortSignal.timeout(timeoutMs)
  let status: number | undefined
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(message),
      redirect: 'error',
      signal,
    })
    status = response.status
    return JSON.parse(await response.text())
  } catch (error) {
    if (signal.aborted) throw new ForkNodeError(`did not answer within ${timeoutMs} ms`, error)
    if (status !== undefined) throw new ForkNodeError(`answered HTTP ${status} without JSON`, error)
    throw new ForkNodeError(`cannot be reached: ${messageOf(Object(error).cause ?? error)}`, error)
  }
}
