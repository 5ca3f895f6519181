import { once } from 'node:events'

const SIGNALS = ['SIGINT', 'SIGTERM']

let hasCome = false

/** Whether {@link stopSignal} has resolved because the process was asked to stop. */
export const wasAskedToStop = (): boolean => hasCome

/**
 * Resolves when the user or the system asks the process to stop, or when the parent process with an IPC channel has
 * ended. A second signal ends the process immediately. Also resolves when `isOver` is aborted.
 */
export async function stopSignal(isOver?: AbortSignal): Promise<void> {
  const waiting = new AbortController()
  const { signal } = waiting
  const end = (): void => waiting.abort()
  isOver?.addEventListener('abort', end, { once: true })
  const events = process.channel === undefined ? SIGNALS : [...SIGNALS, 'disconnect']
  try {
    await Promise.race(events.map((event) => once(process, event, { signal })))
    hasCome = true
  } catch (error) {
    if (isOver?.aborted !== true) throw error
  }
  waiting.abort()
}
