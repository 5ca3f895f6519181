/**
 * For the sibling packages. This entry promises nothing to other programs.
 * @module
 */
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
export { commonErrorGuide } from './error-guide.ts'
