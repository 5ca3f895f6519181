/**
 * For own methods beside those of Ethereum (`EthereumOptions.methods`): readers of parameters, and errors in geth's form.
 * The readers throw error -32602, which names the parameter.
 * @module
 */
export { invalidParams } from './errors.ts'
export { readAddress, readBytes, readHash, readQuantity } from './params.ts'
