import {
  asError,
  catchRejection,
  guardedLogger,
  guardedMetrics,
  type Logger,
  messageOf,
  type Metrics,
  type Timers,
} from '@bcos-ts/common/internal'

interface Parts {
  readonly timers: Timers
  readonly logger: Logger
  readonly metrics: Metrics
  readonly onFailure: (error: Error) => void
}

/**
 * Keeps the failures of a program's parts from ending its process. A failing logger loses its record, and failing metrics
 * lose their value. Any part can fail inside the work of a timer, so an exception of that work goes to `onFailure`.
 */
export function guardedParts<T extends Parts>(given: T): T {
  const logger = guardedLogger(given.logger)
  let lastReason: string | undefined
  const metrics = guardedMetrics(given.metrics, (error) => {
    const reason = messageOf(error)
    if (reason !== lastReason) logger.error('The metrics have refused a value', { reason })
    lastReason = reason
  })
  const fail = (error: unknown): void => given.onFailure(asError(error))
  const timers: Timers = {
    after: (delayMs, run) =>
      given.timers.after(delayMs, () => {
        try {
          catchRejection(run(), fail)
        } catch (error) {
          fail(error)
        }
      }),
  }
  return { ...given, timers, logger, metrics }
}
