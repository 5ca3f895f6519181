/**
 * The result of `read`, or `undefined` if it throws. It is for readings that fail for reasons outside this program, such as data that
 * anybody can have written.
 */
export function orNothing<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
