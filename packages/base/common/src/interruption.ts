/**
 * Ends synchronous code that has run for too long, with the `timeout` of `node:vm`. That also ends
 * code which never checks a deadline. An interruption runs no `catch` and no `finally` block of the
 * interrupted code, so state that outlives it needs {@link withCleanup}.
 * @module
 */
/// <reference types="node" />
import { type Clock, monotonicClock } from './clock.ts'

/** The result of {@link runInterruptibly} for work that has not ended in time. */
export const INTERRUPTED: unique symbol = Symbol('interrupted')

/** An interruption comes by real time, so no other clock can explain it. */
const realClock: Clock = monotonicClock
let runner:
  | { readonly run: (timeout: number) => void; readonly context: Record<string, unknown> }
  | undefined
/** The cleanups of the calls of {@link withCleanup} that are running on this thread, the outermost first. */
const cleanups: (() => void)[] = []
let waitedMs = 0
let waitingSinceMs: number | undefined

/**
 * Runs `work`, and ends it after `limitMs`. Each call costs about 0.1 ms. A browser cannot end
 * running code, so there the work has no limit.
 */
export function runInterruptibly<T>(limitMs: number, work: () => T): T | typeof INTERRUPTED {
  if (globalThis.process?.getBuiltinModule === undefined || limitMs === Infinity) return work()
  const { run, context } = (runner ??= createRunner())
  const depth = cleanups.length
  let outcome: { readonly result: T } | { readonly error: unknown } | undefined
  context['work'] = () => {
    try {
      outcome = { result: work() }
    } catch (error) {
      outcome = { error }
    }
  }
  try {
    run(Math.max(1, Math.ceil(limitMs)))
  } catch (error) {
    if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    while (cleanups.length > depth) cleanups.pop()!()
  } finally {
    context['work'] = undefined
  }
  if (outcome === undefined) return INTERRUPTED
  if ('error' in outcome) throw outcome.error
  return outcome.result
}

function createRunner(): NonNullable<typeof runner> {
  const vm = process.getBuiltinModule('node:vm')
  const script = new vm.Script('work()')
  const context = vm.createContext()
  return { run: (timeout) => script.runInContext(context, { timeout }), context }
}

/** Like `try … finally`, but `cleanup` also runs after an interruption. It must be safe to run twice. */
export function withCleanup<T>(work: () => T, cleanup: () => void): T {
  const depth = cleanups.push(cleanup) - 1
  try {
    return work()
  } finally {
    // A stack overflow can have kept inner calls from their cleanups.
    while (cleanups.length > depth) {
      cleanups.at(-1)!()
      cleanups.pop()
    }
  }
}

/** Runs `wait`, which blocks this thread until another one answers. {@link runningClock} stands still meanwhile. */
export function whileWaiting(wait: () => void): void {
  waitingSinceMs = realClock.nowMs()
  withCleanup(wait, () => {
    if (waitingSinceMs !== undefined) waitedMs += realClock.nowMs() - waitingSinceMs
    waitingSinceMs = undefined
  })
}

/** The clock for the time that code itself takes, without the waits of its thread for others, such as for a database server. */
export const runningClock: Clock = { nowMs: () => realClock.nowMs() - waitedMs }
