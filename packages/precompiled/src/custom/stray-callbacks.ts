/**
 * A contract can start a timer, or other work with a callback. An exception in that callback would end the process, on
 * every node and again after each start. It comes too late for the receipt, so it becomes a warning.
 * @module
 */
/// <reference types="node" />
import type { AsyncHook } from 'node:async_hooks'
import { messageOf } from '@bcos-ts/common/internal'

export function warnOfLateFailure(place: string, error: unknown): void {
  process.emitWarning(`native contract ${place} failed after its call: ${messageOf(error)}`)
}

/** For each timer or request that a contract has started, even through others: its contract and function. */
const places = new WeakMap<object, string>()
let runningPlace: string | undefined
/** The place of the callback that began last. A microtask has left its context when its exception arrives. */
let lastPlace: string | undefined
let hook: AsyncHook | undefined
/** The hook slows down every promise of its thread, so it stays on only after a contract has left work behind. */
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

/** A monitor runs before all handlers. Unlike a handler, it leaves the exceptions of other code as they are. */
function catchOfContract(_: unknown, origin: NodeJS.UncaughtExceptionOrigin): void {
  const place = origin === 'unhandledRejection' ? currentPlace() : lastPlace
  if (place === undefined || process.hasUncaughtExceptionCaptureCallback()) return
  process.setUncaughtExceptionCaptureCallback((error) => {
    process.setUncaughtExceptionCaptureCallback(null)
    warnOfLateFailure(place, error)
  })
}

/** `place` names the contract and the function. */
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
  try {
    return run()
  } finally {
    runningPlace = outerPlace
    if (!hasStrayWork && outerPlace === undefined) hook.disable()
  }
}
