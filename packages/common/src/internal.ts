/**
 * For the sibling packages. This entry promises nothing to other programs.
 * @module
 */
export { bytesArgument, InvalidArgumentError, typeNameOf } from './arguments.ts'
export { createThrottle } from './throttle.ts'
