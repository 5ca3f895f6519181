/**
 * A synchronous EVM with the rules of Osaka and of FISCO BCOS 2.x. `createEvm` runs contracts in memory. The interpreter, the
 * accounts in tables and the precompiled contracts are also the parts of a node.
 * @module
 */
export { tableAccountState } from './account-state.ts'
export type { EthereumCrypto, OsakaCrypto } from './ethereum-contract.ts'
export { ethereumContracts } from './ethereum-contracts.ts'
export { createInterpreter, type InterpreterInit } from './interpreter/interpreter.ts'
export { type GasSchedule } from './interpreter/gas.ts'
export { hardforkOf } from './hardfork-of.ts'
export {
  type CodeHardfork,
  runCode,
  type RunCodeOptions,
  type RunCodeResult,
  type RunEnd,
} from './run-code.ts'
export { type EvmErrorCode, evmErrorGuide } from './error-guide.ts'
export { EvmCallFailedError, EvmError } from './errors.ts'
export type { Hardfork } from './standalone/arguments.ts'
export type { AbiOf, EvmArtifact } from './standalone/artifact.ts'
export type {
  CallOptions,
  EvmCall,
  EvmEvent,
  EvmFailure,
  EvmLog,
  EvmResult,
  EvmStatus,
  EvmSuccess,
  EvmTrace,
} from './standalone/calls.ts'
export type { EvmContract, SendResult } from './standalone/contract.ts'
export {
  createEvm,
  type DeployOptions,
  type Evm,
  type EvmOptions,
  type EvmSnapshot,
} from './standalone/evm.ts'
export { type ForkBlock, forkOf, type ForkOptions } from './standalone/fork.ts'
export { formatTrace } from './standalone/format-trace.ts'
export type { SourceAccount, StateSource } from './standalone/state-source.ts'
