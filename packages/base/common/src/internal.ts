/**
 * For the sibling packages. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { Backoff } from './backoff.ts'
export { groupBy } from './group-by.ts'
export { createThrottle } from './throttle.ts'
export {
  bytesArgument,
  copyOfArgument,
  integerArgument,
  integerOf,
  InvalidArgumentError,
  textArgument,
  typeNameOf,
  unsignedArgument,
} from './arguments.ts'
export { until } from './until.ts'
export { editDistance } from './edit-distance.ts'
export { fromGbk, textOfSettings } from './settings-file.ts'
export { typedPath, withHome } from './typed-path.ts'
export { commonErrorGuide } from './error-guide.ts'
export { rolesInClaim } from './claims.ts'
export { detailsOfText, type ErrorReason, hasReason, hasWording } from './error-reasons.ts'
export { KeyedQueue, SerialQueue } from './queues.ts'
export { csvText, csvValue } from './csv.ts'
export {
  asError,
  catchRejection,
  guardedLogger,
  guardedMetrics,
  inBackground,
  isThenable,
  saysYes,
} from './callbacks.ts'
export { ACCEPT_LIMITS_DEFAULT, AcceptGate, type AcceptLimits } from './accept-gate.ts'
export { InvariantViolation, isStackOverflow, messageOf, unreachable } from './errors.ts'
export { readyOf, whenLoaded } from './loading.ts'
export {
  bareHex,
  bigIntToMinimalBytes,
  compareBytes,
  EMPTY_BYTES,
  isHex,
  rangeToHex,
  writeHex,
} from './bytes.ts'
export { decodeSnappy } from './snappy.ts'
export { SteadyClock } from './steady-clock.ts'
export { compareText, fromUtf8, fromUtf8Document, halfWidth, withoutBidi } from './text.ts'
export { meetsComparison } from './text-comparison.ts'
export { listenAdvice } from './listen-advice.ts'
export { JsonTextError, parseJsonText } from './json-text.ts'
export { monotonicClock } from './clock.ts'
export { INTERRUPTED, runInterruptibly, runningClock, withCleanup } from './interruption.ts'
export { recordOf } from './record.ts'
export { sleep } from './timers.ts'
export { randomBelow } from './random.ts'
export { LOG_LEVELS, type LogFields } from './logger.ts'
export { createMetrics, recorderById } from './metrics.ts'
export { LruMap } from './lru.ts'
export { Emitter } from './emitter.ts'
export { type RateLimiter, TokenBucket, unlimited } from './rate-limit.ts'
export { type ChannelMessage, moved, WorkerChannel } from './worker-channel.ts'
export { errorOf, type PlainError, plainErrorOf } from './plain-error.ts'
export type { NumberedGuide } from './error-guide.ts'
export { csvHead, csvLine } from './csv.ts'
