/**
 * Native contracts of a BCOS chain: the framework in which they are declared, and those that chains of 2.x have.
 *
 * @example
 * ```ts
 * import { defineContract } from '@bcos-ts/precompiled'
 *
 * export const greeter = defineContract({
 *   name: 'Greeter',
 *   address: 0x5100,
 *   functions: { 'greet(string name) pure returns (string)': (_, name) => `Hello, ${name}!` },
 * })
 * ```
 * @module
 */
export { builtInContracts, hiddenTransferContracts } from './built-in.ts'
export { ethereumBalances } from './contracts/balances.ts'
export { helloWorld } from './contracts/hello-world.ts'
export { ownTable, where } from './contracts/rows.ts'
export { defineContract } from './define/define-contract.ts'
export type {
  ContractCall,
  ContractDefinition,
  DefinedContract,
  ViewCall,
} from './define/definition.ts'
export type { Hex, LoggedEvent, OutputOf } from './define/types.ts'
export { PrecompiledError, type PrecompiledErrorCode } from './errors.ts'
export { nativeAddress } from './framework/address.ts'
export {
  type Administration,
  CodeWord,
  type DeclareFunction,
  type FunctionTable,
  functionsOf,
  native,
  type NativeContract,
  type NativeFunction,
  type NativeObject,
  type NativeResult,
  type UnknownFunction,
} from './framework/declaration.ts'
export { abiOf, interfacesOf, solidityOf } from './framework/describe.ts'
export { createNativeContracts, type NativeContractsInit } from './framework/native-contracts.ts'
export { refuse } from './framework/refusal.ts'
export type { NativeCrypto } from './native-crypto.ts'
export type { NativeHiddenTransfers } from './native-hidden-transfers.ts'
export type { NativePrivacy } from './native-privacy.ts'
export { forEvm } from './standalone/for-evm.ts'
export { type ContractTest, type ContractTestInit, testContract } from './test-contract.ts'
export type {
  ArgumentValue,
  /** An argument of a native function. */
  InputParameter,
  /** Whether a native function writes, reads, or does neither. */
  Mutability,
  /** A result of a native function. */
  OutputParameter,
  ResultValue,
} from './framework/signature.ts'
export type { AbiOf } from './define/types.ts'
