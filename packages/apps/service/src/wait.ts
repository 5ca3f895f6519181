import type { Timers } from '@bcos-ts/common'

/** Resolves with the first value that the listener receives, or with `undefined` after `limitMs`. `listen` returns a function that removes the listener. */
export async function waitFor<T>(
  timers: Timers,
  limitMs: number,
  listen: (listener: (value?: T) => void) => () => void,
): Promise<T | undefined> {
  const { promise, resolve } = Promise.withResolvers<T | undefined>()
  const cancels = [
    listen((value) => resolve(value)),
    timers.after(limitMs, () => resolve(undefined)),
  ]
  const value = await promise
  for (const cancel of cancels) cancel()
  return value
}
