/**
 * Guards against the functions of a program, which may throw, or return a promise where none is expected.
 * @module
 */
import type { Logger } from '@bcos-ts/common'

/** The queries of many database libraries have `then`, and are no instances of `Promise`. */
export function isThenable(result: unknown): result is PromiseLike<unknown> {
  return result !== undefined && typeof Object(result).then === 'function'
}

/** An unhandled rejection would end the process. */
export function catchRejection(result: unknown, onRejection: (error: unknown) => void): void {
  if (isThenable(result)) Promise.resolve(result).catch(onRejection)
}

/** An exception is a refusal. So is a promise, which would accept everything as a truthy value. */
export function saysYes(ask: () => unknown): boolean {
  try {
    const answer = ask()
    catchRejection(answer, () => {})
    return typeof answer !== 'object' && Boolean(answer)
  } catch {
    return false
  }
}

/** A logger that loses a record instead of throwing. */
export function guardedLogger(logger: Logger): Logger {
  const guarded =
    (name: 'log' | 'trace' | 'debug' | 'info' | 'warn' | 'error') =>
    (...record: unknown[]): void =>
      void saysYes(() => Reflect.apply(logger[name], logger, record))
  return {
    isOn: (level) => saysYes(() => logger.isOn(level)),
    log: guarded('log'),
    trace: guarded('trace'),
    debug: guarded('debug'),
    info: guarded('info'),
    warn: guarded('warn'),
    error: guarded('error'),
    child(...badges) {
      try {
        return guardedLogger(logger.child(...badges))
      } catch {
        return this
      }
    },
  }
}
