/**
 * How many connections the requests to the node share. A browser opens six connections to a server. Requests that wait for a frozen node
 * would take all, and even a logout would wait behind them. The other three stay free for the height, the examination and the console
 * itself.
 * @module
 */
const SHARED = 3

let used = 0
const waiting: (() => void)[] = []

/** Makes a request whose answer depends on the node. */
export async function inTurn<T>(request: () => Promise<T>): Promise<T> {
  if (used < SHARED) used++
  else await new Promise<void>((resolve) => waiting.push(resolve))
  try {
    return await request()
  } finally {
    const next = waiting.shift()
    if (next === undefined) used--
    else next()
  }
}
