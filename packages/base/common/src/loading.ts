import { isBcosError } from './errors.ts'

/**
 * For an error of a synchronous read whose data are being loaded: resolves when the read can be repeated. It never
 * rejects; a repeated read throws the reason of a failure.
 */
export function readyOf(error: unknown): Promise<void> | undefined {
  if (!isBcosError(error) || !('ready' in error)) return undefined
  return error.ready instanceof Promise ? error.ready : undefined
}

/** Repeats a synchronous read until its data are loaded. */
export async function whenLoaded<T>(read: () => T): Promise<T> {
  for (;;) {
    try {
      return read()
    } catch (error) {
      const ready = readyOf(error)
      if (ready === undefined) throw error
      await ready
    }
  }
}
