/**
 * For own methods beside those of Ethereum (`EthereumOptions.methods`): readers of parameters, and errors in geth's form.
 * The readers throw error -32602, which names the parameter.
 * @module
 */
export type { Params } from './context.ts'
export { invalidParams, refused } from './errors.ts'
export { failureOf } from './failures.ts'
export {
  optional,
  readAddress,
  readBytes,
  readFlag,
  readHash,
  readObject,
  readQuantity,
  unexpected,
} from './params.ts'
export { readCall } from './simulation.ts'
