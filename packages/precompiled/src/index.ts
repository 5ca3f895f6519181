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
/** Result codes are defined in `protocol` and exported here for contract authors. */
export { ResultCode } from '@bcos-ts/protocol'
export { ethereumBalances } from './contracts/balances.ts'
export { helloWorld } from './contracts/hello-world.ts'
export { fieldOf, newRow, ownTable, putRow, where } from './contracts/rows.ts'
export { tableObjects } from './contracts/table-objects.ts'
export { defineContract } from './define/define-contract.ts'
export type {
  ContractCall,
  ContractDefinition,
  DefinedContract,
  FunctionDefinition,
  ViewCall,
} from './define/definition.ts'
export type { Hex, ReadableVariable, Variable } from './define/types.ts'
export {
  CallRefusedError,
  InvalidDeclarationError,
  PrecompiledError,
  type PrecompiledErrorCode,
} from './errors.ts'
export { EXTENSION_ADDRESSES, nativeAddress } from './framework/address.ts'
export {
  CodeWord,
  type DeclareFunction,
  type FunctionDetails,
  type FunctionTable,
  functionsOf,
  native,
  type NativeContract,
  type NativeFrame,
  type NativeFunction,
  type NativeObject,
  type NativeObjects,
  type NativeResult,
  type UnknownFunction,
} from './framework/declaration.ts'
export { abiOf, interfacesOf, solidityOf } from './framework/describe.ts'
export { type GasMeter, memoryGas, type Operation, type PriceList } from './framework/gas-meter.ts'
export { createNativeContracts, type NativeContractsInit } from './framework/native-contracts.ts'
export { Refusal, refuse } from './framework/refusal.ts'
export type {
  ArgumentsOf,
  ArgumentValue,
  ElementaryType,
  ResultOf,
  ResultValue,
} from './framework/signature.ts'
export type { NativeCrypto, VrfClaim } from './native-crypto.ts'
export type { NativeHiddenTransfers } from './native-hidden-transfers.ts'
export type { NativePrivacy } from './native-privacy.ts'
export { forEvm } from './standalone/for-evm.ts'
export {
  type CallOptions,
  type ContractTest,
  type ContractTestInit,
  testContract,
} from './test-contract.ts'
export { precompiledErrorGuide } from './error-guide.ts'
