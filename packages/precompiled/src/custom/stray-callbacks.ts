/**
 * Catches the exceptions in callbacks that a contract has started, such as those of timers. They would end the process, on every node and
 * again after each start. They come too late for the receipt, so they become warnings.
 * @module
 */
/// <reference types="node" />
import type { AsyncHook } from 'node:async_hooks'
import { messageOf, withCleanup } from '@bcos-ts/common/internal'

export function warnOfLateFailure(place: string, error: unknown): void {
  process.emitWarning(`native contract ${place} failed after its call: ${messageOf(error)}`)
}

/** For each timer or request that a contract has started, even through others: its contract and function. */
const places = new WeakMap<object, string>()
let runningPlace: string | undefined
/** The contract and function of the callback that began last. A microtask has left its context when its exception arrives. */
let lastPlace: string | undefined
let hook: AsyncHook | undefined
/** Whether a contract has left work behind. Only then does the async hook stay on, because it slows down every promise of its thread. */
let hasStrayWork = false

function currentPlace(): string | undefined {
  const { executionAsyncResource } = process.getBuiltinModule('node:async_hooks')
  return runningPlace ?? places.get(executionAsyncResource())
}

function noteWork(_id: number, _type: string, _triggerId: number, resource: object): void {
  const place = currentPlace()
  if (place === undefined) return
  places.set(resource, place)
  if (hasStrayWork) return
  hasStrayWork = true
  process.on('uncaughtExceptionMonitor', catchOfContract)
}

/**
 * Turns an uncaught exception of a contract into a warning. As a monitor it runs before all handlers and, unlike a handler, leaves the
 * exceptions of other code as they are.
 */
function catchOfContract(_: unknown, origin: NodeJS.UncaughtExceptionOrigin): void {
  const place = origin === 'unhandledRejection' ? currentPlace() : lastPlace
  if (place === undefined || process.hasUncaughtExceptionCaptureCallback()) return
  process.setUncaughtExceptionCaptureCallback((error) => {
    process.setUncaughtExceptionCaptureCallback(null)
    warnOfLateFailure(place, error)
  })
}

/** Runs code of a contract, and watches the callbacks that it starts. `place` names the contract and the function. */
export function watchingCallbacks<T>(place: string, run: () => T): T {
  hook ??= globalThis.process?.getBuiltinModule?.('node:async_hooks').createHook({
    init: noteWork,
    before: () => void (lastPlace = currentPlace()),
  })
  // A browser has no such hooks, and survives the exception.
  if (hook === undefined) return run()
  const outerPlace = runningPlace
  runningPlace = place
  hook.enable()
  return withCleanup(run, () => {
    runningPlace = outerPlace
    if (!hasStrayWork && outerPlace === undefined) hook?.disable()
  })
}
