/**
 * Shared by all packages: errors with codes, assertions, bytes, byte text, and the ports for time, randomness, life
 * cycle, logs and metrics. Has no dependencies.
 * @module
 */
export { ACCEPT_LIMITS_DEFAULT, AcceptGate, type AcceptLimits } from './accept-gate.ts'
export {
  assert,
  BcosError,
  type BcosErrorOptions,
  type ErrorDetails,
  InvariantViolation,
  isBcosError,
  messageOf,
  unreachable,
} from './errors.ts'
export { readyOf, whenLoaded } from './loading.ts'
export {
  bareHex,
  bigIntToBytes,
  bigIntToMinimalBytes,
  bytesToBigInt,
  compareBytes,
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  fromHex,
  InvalidHexError,
  isHex,
  rangeToHex,
  to0x,
  toHex,
  writeHex,
} from './bytes.ts'
export { allocBytes, ByteSlab } from './slab.ts'
export { decodeSnappy } from './snappy.ts'
export { SteadyClock } from './steady-clock.ts'
export { ByteQueue } from './byte-queue.ts'
export {
  bytesToText,
  type ByteText,
  compareText,
  fromUtf8,
  textToBytes,
  textToUtf8,
  utf8,
  utf8ToText,
  withoutBidi,
} from './text.ts'
export { listenAdvice } from './listen-advice.ts'
export {
  JSON_DEPTH_MAX,
  JSON_VALUES_MAX,
  type JsonCode,
  type JsonLimits,
  JsonTextError,
  parseJsonText,
} from './json-text.ts'
export { editTextFile } from './settings-file.ts'
export { type TextFileOptions, textOfFile, textOfStream } from './text-file.ts'
export { type Clock, monotonicClock, systemClock } from './clock.ts'
export { recordOf } from './record.ts'
export { every, sleep, systemTimers, type Timers } from './timers.ts'
export { randomBelow, type RandomSource, systemRandom } from './random.ts'
export { type Startable, startAll, stopAll } from './lifecycle.ts'
export {
  createLogger,
  LOG_LEVELS,
  type LogFields,
  type Logger,
  type LogLevel,
  type LogRecord,
  type LogSink,
  silentLogger,
} from './logger.ts'
export {
  createMetrics,
  type Metrics,
  noMetrics,
  type Recorder,
  recorderById,
  recorderOf,
  type Series,
} from './metrics.ts'
export { LruMap } from './lru.ts'
export { Emitter } from './emitter.ts'
export { type RateLimiter, TokenBucket, type TokenBucketOptions, unlimited } from './rate-limit.ts'
export {
  type ChannelMessage,
  type Functions,
  moved,
  type PostMessage,
  WorkerChannel,
} from './worker-channel.ts'
export { errorOf, type PlainError, plainErrorOf } from './plain-error.ts'
export { type ErrorGuide, type NumberedGuide } from './error-guide.ts'
export { csvHead, csvLine } from './csv.ts'
