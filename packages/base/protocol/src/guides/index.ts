/**
 * Help for errors and result codes of the protocol: cause, evidence, remedy.
 * @module
 */
export { protocolErrorGuide } from './errors.ts'
export { groupCodeGuide } from './group-codes.ts'
export { nativeCodeGuide } from './native-codes.ts'
export { statusGuide, type StatusName } from './status.ts'
