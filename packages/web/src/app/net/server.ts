import { BcosError, recordOf } from '@bcos-ts/common/internal'

/** An answer of the console's server. */
export interface ServerAnswer {
  readonly status: number
  readonly body: unknown
}

export async function askServer(path: string, request?: unknown): Promise<ServerAnswer> {
  const response = await fetch(`api/${path}`, {
    ...(request !== undefined && {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(request),
    }),
  })
  const text = await response.text()
  return { status: response.status, body: text === '' ? undefined : JSON.parse(text) }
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
  return code === '' ? new Error(message) : new BcosError(code, message, { details })
}

/** A member of an answer, as text. */
export function memberOf(body: unknown, name: string): string {
  const value = recordOf(body)[name]
  return typeof value === 'string' ? value : ''
}
