/**
 * For the sibling packages. This entry promises nothing to other programs.
 * @module
 */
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
export { csvText } from './csv.ts'
export {
  asError,
  catchRejection,
  guardedLogger,
  guardedMetrics,
  inBackground,
  isThenable,
  saysYes,
} from './callbacks.ts'
