/**
 * The EVM of a BCOS chain: a synchronous interpreter with the chain's gas prices, accounts stored in tables, and
 * Ethereum's contracts at addresses 1 to 9.
 * @module
 */
export { tableAccountState } from './account-state.ts'
export type { EthereumCrypto, OsakaCrypto } from './ethereum-contract.ts'
export { ethereumContracts } from './ethereum-contracts.ts'
export { createInterpreter, type InterpreterInit } from './interpreter/interpreter.ts'
export { type GasSchedule } from './interpreter/gas.ts'
export { runCode, type RunCodeOptions, type RunCodeResult } from './run-code.ts'
