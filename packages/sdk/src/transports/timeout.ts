import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'

/** A timer with a longer delay fires at once. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1

/** Throws `PROTOCOL_INVALID_OPTION` for a time that would fail every request. */
export function assertTimeout(timeoutMs: number): void {
  if (timeoutMs > 0 && timeoutMs <= TIMEOUT_MS_MAX) return
  throw new InvalidOptionError('timeoutMs', `1 to ${TIMEOUT_MS_MAX} milliseconds`, timeoutMs)
}
