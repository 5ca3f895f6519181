/**
 * Watches the promises that a contract starts and does not return, as in `list.forEach(async …)`. Node.js would end the process when such a
 * promise is rejected, on every node and again after each start.
 * @module
 */
/// <reference types="node" />
import { withCleanup } from '@bcos-ts/common/internal'
import { Mistake } from './mistake.ts'
import { warnOfLateFailure } from './stray-callbacks.ts'

/** Whether a promise is already rejected. Only `inspect` tells its state at once. */
function isRejected(promise: Promise<unknown>): boolean {
  const { inspect } = process.getBuiltinModule('node:util')
  return /^Promise \{\s+<rejected>/.test(inspect(promise, { depth: 0, colors: false }))
}

/**
 * Runs code of a contract, and watches the promises that it starts. A rejection during the run is a {@link Mistake}. A later one cannot
 * change the receipt, and becomes a warning.
 */
export function watchingPromises<T>(place: string, run: () => T): T {
  const hooks = globalThis.process?.getBuiltinModule?.('node:v8').promiseHooks
  // A browser has no such hooks, and survives a rejection.
  if (hooks === undefined) return run()
  const started: Promise<unknown>[] = []
  const stopWatching = hooks.onInit((promise) => void started.push(promise))
  const watched = (): T => {
    const result = run()
    const cause = started.find(isRejected)
    if (cause !== undefined)
      throw new Mistake('failed in an async function, but must be synchronous', { cause })
    return result
  }
  return withCleanup(watched, () => {
    stopWatching()
    for (const promise of started.splice(0)) {
      const isInReceipt = isRejected(promise)
      promise.catch((error: unknown) => {
        if (!isInReceipt) warnOfLateFailure(place, error)
      })
    }
  })
}
