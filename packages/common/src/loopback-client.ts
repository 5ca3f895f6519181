/**
 * Calls another process of the same user. `serveLoopback` of `secure-link` is the other side.
 * @module
 */
import { systemTimers, type Timers } from './timers.ts'

declare const AbortController: new () => { readonly signal: unknown; abort(reason: unknown): void }
declare function fetch(
  url: string,
  init: object,
): Promise<{ readonly status: number; json(): Promise<unknown> }>

/** A call can wait for several blocks in a row. This is the longest time that `fetch` of Node.js waits for an answer. */
const DEADLINE_MS = 300_000

/** The HTTP status and the JSON of an answer. */
export interface LoopbackAnswer {
  readonly status: number
  readonly body: unknown
}

/** Posts JSON. Rejects unless a whole answer in JSON arrives before the deadline; the call may then still take effect. */
export async function callLoopback(
  { url, authorization }: { readonly url: string; readonly authorization: string },
  request: unknown,
  timers: Timers = systemTimers,
): Promise<LoopbackAnswer> {
  const deadline = new AbortController()
  const cancel = timers.after(DEADLINE_MS, () =>
    deadline.abort(new Error(`no answer within ${DEADLINE_MS / 1000} s`)),
  )
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: {
        Authorization: authorization,
        'Content-Type': 'application/json',
        // A busy machine could send the next request just when the server closes an idle connection.
        Connection: 'close',
      },
      body: JSON.stringify(request),
      redirect: 'manual',
      signal: deadline.signal,
    })
    return { status: response.status, body: await response.json() }
  } finally {
    cancel()
  }
}
