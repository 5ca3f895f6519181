/** A component with `start` and `stop`. Both may return a promise. Stopping twice has no effect. */
export interface Startable {
  start(): void | Promise<void>
  stop(): void | Promise<void>
}

/** Starts components in order. When one fails, stops the started ones in reverse order. */
export async function startAll(parts: readonly Startable[]): Promise<void> {
  for (const [index, part] of parts.entries()) {
    try {
      await part.start()
    } catch (error) {
      await stopAll(parts.slice(0, index))
      throw error
    }
  }
}

/** Stops components in reverse order. Continues after a failure and throws the first one at the end. */
export async function stopAll(parts: readonly Startable[]): Promise<void> {
  const failures: unknown[] = []
  for (const part of [...parts].toReversed()) {
    try {
      await part.stop()
    } catch (error) {
      failures.push(error)
    }
  }
  if (failures.length > 0) throw failures[0]
}
