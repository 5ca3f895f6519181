import { recordOf } from '@bcos-ts/common'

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

/** A member of an answer, as text. */
export function memberOf(body: unknown, name: string): string {
  const value = recordOf(body)[name]
  return typeof value === 'string' ? value : ''
}
