import { EMPTY_BYTES, type Timers } from '@bcos-ts/common/internal'

/** The silence after which an empty piece is sent. HTTP clients and proxies give up a body after a silence of a minute or more. */
const HEARTBEAT_MS = 10_000

/** Passes the pieces on, and adds an empty one whenever the next is late. */
export async function* withHeartbeat(
  pieces: AsyncIterable<Uint8Array>,
  timers: Timers,
): AsyncIterable<Uint8Array> {
  const iterator = pieces[Symbol.asyncIterator]()
  try {
    for (let next = iterator.next(); ;) {
      let cancel: (() => void) | undefined
      const late = new Promise<undefined>((resolve) => {
        cancel = timers.after(HEARTBEAT_MS, () => resolve(undefined))
      })
      const result = await Promise.race([next, late]).finally(cancel)
      if (result?.done === true) return
      yield result?.value ?? EMPTY_BYTES
      if (result !== undefined) next = iterator.next()
    }
  } finally {
    await iterator.return?.()
  }
}
