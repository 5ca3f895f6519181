import { type Clock, messageOf, monotonicClock } from '@bcos-ts/common/internal'
import { StorageError } from '../errors.ts'
import { DatabaseUnavailableError } from './server-errors.ts'

const FIRST_PAUSE_MS = 50
const PAUSE_MS = 1000

/** How long an operation is repeated, and who is told. */
export interface Persistence {
  readonly database: string
  readonly retryMs: number
  /** Ends the attempts early. */
  readonly isOver: () => boolean
  readonly onTrouble: (reason: string) => void
  readonly onEnd: (ms: number) => void
}

/**
 * Repeats an operation until the database accepts it. Throws `STORAGE_UNAVAILABLE` after the time limit, and typed
 * errors immediately.
 */
export async function persistently<T>(
  operate: () => Promise<T>,
  { database, retryMs, isOver, onTrouble, onEnd }: Persistence,
  clock: Clock = monotonicClock,
): Promise<T> {
  const startMs = clock.nowMs()
  for (let attempt = 0; ; attempt++) {
    try {
      const result = await operate()
      if (attempt > 0) onEnd(clock.nowMs() - startMs)
      return result
    } catch (error) {
      if (error instanceof StorageError && error.code !== 'STORAGE_UNAVAILABLE') throw error
      const reason = reasonOf(error)
      if (attempt === 0) onTrouble(reason)
      if (isOver() || clock.nowMs() - startMs >= retryMs) {
        throw new DatabaseUnavailableError(database, reason)
      }
      const pauseMs = Math.min(PAUSE_MS, FIRST_PAUSE_MS * 2 ** attempt)
      await new Promise((resolve) => void setTimeout(resolve, pauseMs))
    }
  }
}

const REASON_LENGTH_MAX = 300

/** A short reason for an error. Messages of database systems can contain the statement, which can be megabytes long. */
export function reasonOf(error: unknown): string {
  if (error instanceof DatabaseUnavailableError) return error.details.reason
  const [first] = error instanceof AggregateError ? error.errors : []
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const message = messageOf(first ?? error).slice(0, REASON_LENGTH_MAX)
  return message === '' ? code || 'no connection' : message
}
