import { type Startable, stopAll, type Timers } from '@bcos-ts/common'

/** How long all parts of a group together may take to stop. */
export interface StopLimit {
  readonly ms: number
  readonly timers: Timers
  /** Gets the name of the part that has not stopped in time. */
  readonly onOverdue: (part: string) => void
}

/**
 * Stops the components of a group in reverse order. Once the time limit has passed, the remaining
 * ones are still told to stop, but nobody waits for them.
 */
export async function stopParts(
  parts: readonly (readonly [name: string, part: Startable])[],
  limit: StopLimit | undefined,
): Promise<void> {
  let current = ''
  let cancel: (() => void) | undefined
  const overdue = new Promise<void>((resolve) => {
    cancel = limit?.timers.after(limit.ms, () => resolve(limit.onOverdue(current)))
  })
  const limited = parts.map(([name, part]) => ({
    start: () => {},
    stop: () => {
      current = name
      return Promise.race([part.stop(), overdue])
    },
  }))
  await stopAll(limited).finally(cancel)
}
