/** The result of `run`, or `undefined` when the engine does not work on this platform. */
export function attempt<T>(run: () => T): T | undefined {
  try {
    return run()
  } catch {
    return undefined
  }
}

/** The engine, if it exists and passes its test. */
export function tested<T>(engine: T | undefined, test: (engine: T) => boolean): T | undefined {
  if (engine === undefined) return undefined
  return attempt(() => test(engine)) === true ? engine : undefined
}
