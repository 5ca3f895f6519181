/**
 * Guards against the functions of a program, which may throw, or return a promise where none is expected.
 * @module
 */
import type { LogFields, Logger, LogLevel } from './logger.ts'
import type { Metrics } from './metrics.ts'
import type { Timers } from './timers.ts'

/** Converts any thrown value to an error. */
export function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error))
}

/** The queries of many database libraries have `then`, and are no instances of `Promise`. */
export function isThenable(result: unknown): result is PromiseLike<unknown> {
  return result !== undefined && typeof Object(result).then === 'function'
}

/** An unhandled rejection would end the process. */
export function catchRejection(result: unknown, onRejection: (error: unknown) => void): void {
  if (isThenable(result)) Promise.resolve(result).catch(onRejection)
}

/**
 * For work that nobody awaits. Its failure is thrown from a timer, where the owner of the timers can catch it, as a node
 * does. The result never rejects.
 */
export function inBackground(timers: Timers, work: Promise<unknown> | undefined): Promise<void> {
  return Promise.resolve(work).then(ignore, (error: unknown) => {
    timers.after(0, () => {
      throw error
    })
  })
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
  const log = (level: LogLevel, message: string, fields?: LogFields): void => {
    try {
      catchRejection(logger.log(level, message, fields), ignore)
    } catch {}
  }
  const guarded =
    (level: Exclude<LogLevel, 'fatal'>) =>
    (message: string, fields?: LogFields): void => {
      try {
        catchRejection(logger[level](message, fields), ignore)
      } catch {}
    }
  return {
    isOn: (level) => saysYes(() => logger.isOn(level)),
    log,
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

/** Metrics that lose a value instead of throwing. `onError` gets each exception. */
export function guardedMetrics(metrics: Metrics, onError: (error: unknown) => void): Metrics {
  const guarded =
    <TFirst, TSecond>(record: (first: TFirst, second: TSecond) => unknown) =>
    (first: TFirst, second: TSecond): void => {
      try {
        catchRejection(record(first, second), onError)
      } catch (error) {
        onError(error)
      }
    }
  const plain: Metrics = {
    count: guarded((name, by) => metrics.count(name, by)),
    gauge: guarded((name, value) => metrics.gauge(name, value)),
    snapshot: () => metrics.snapshot(),
  }
  const seriesOf = metrics.series?.bind(metrics)
  if (seriesOf === undefined) return plain
  return {
    ...plain,
    series(series) {
      try {
        return guarded<number, void>(seriesOf(series))
      } catch (error) {
        onError(error)
        return ignore
      }
    },
  }
}

function ignore(): void {}
