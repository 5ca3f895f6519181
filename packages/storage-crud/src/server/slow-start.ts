import {
  type Clock,
  type Logger,
  messageOf,
  isBcosError,
  sleep,
  type Timers,
} from '@bcos-ts/common/internal'

/** How long the opening of a group is retried. A server gets the same time to accept the first connection. */
const RETRY_FOR_MS = 60_000
const PAUSE_MS = 1000
/** The reasons of `DatabaseClient` for a late answer. */
const LATE = /^(?:no answer in|it does not answer)/

function isLateAnswer(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  if (!isBcosError(error, 'STORAGE_UNAVAILABLE')) return isLateAnswer(error.cause)
  return LATE.test(String(Object(error.details).reason))
}

/** Opens a group again when its database has answered a read too late. `open` must close what it has opened before it fails. */
export async function retrySlowStart<T>(
  open: () => Promise<T>,
  {
    clock,
    timers,
    logger,
  }: { readonly clock: Clock; readonly timers: Timers; readonly logger: Logger },
): Promise<T> {
  let endMs: number | undefined
  for (;;) {
    try {
      return await open()
    } catch (error) {
      endMs ??= clock.nowMs() + RETRY_FOR_MS
      if (!isLateAnswer(error) || clock.nowMs() >= endMs) throw error
      logger.warn('The database is slow, so the group is opened again', {
        reason: messageOf(error),
      })
      await sleep(timers, PAUSE_MS)
    }
  }
}
