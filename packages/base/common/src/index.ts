/**
 * Shared by all packages: errors with codes, assertions, bytes, byte text, and the ports for time, randomness, life
 * cycle, logs and metrics. Has no dependencies.
 * @module
 */
export {
  assert,
  BcosError,
  type BcosErrorOptions,
  type ErrorDetails,
  isBcosError,
} from './errors.ts'
export {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromHex,
  to0x,
  toHex,
} from './bytes.ts'
export { allocBytes, ByteSlab } from './slab.ts'
export { ByteQueue } from './byte-queue.ts'
export { bytesToText, type ByteText, textToBytes, textToUtf8, utf8, utf8ToText } from './text.ts'
export { editTextFile } from './settings-file.ts'
export { type TextFileOptions, textOfFile, textOfStream } from './text-file.ts'
export { type Clock, systemClock } from './clock.ts'
export { every, systemTimers, type Timers } from './timers.ts'
export { type RandomSource, systemRandom } from './random.ts'
export { type Startable, startAll, stopAll } from './lifecycle.ts'
export {
  createLogger,
  type Logger,
  type LogLevel,
  type LogRecord,
  type LogSink,
  silentLogger,
} from './logger.ts'
export { type Metrics, noMetrics, type Recorder, recorderOf, type Series } from './metrics.ts'
export type { ErrorGuide } from './error-guide.ts'
