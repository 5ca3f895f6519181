/**
 * Calls of contracts by name, for the SDK and the EVM. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export * from '../abi/index.ts'
export {
  type Abi,
  type AbiErrorItem,
  type AnyAbi,
  type ArgumentsAnd,
  asAnyAbi,
  type CallOf,
  type ConstructorArguments,
  type ErrorOf,
  type EventArguments,
  type EventFilter,
  type EventName,
  type EventOf,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  type FunctionResults,
  type GivenArguments,
  itemsOf,
  type LooseAbi,
  type ViewsOf,
} from '../abi/abi-types.ts'
export { type ContractError, decodeContractError } from '../abi/contract-error.ts'
export { decodeEventAs, eventItemOf } from '../abi/contract.ts'
export { fitsAnyContract, layoutOf } from '../abi/event-layout.ts'
export { type ArtifactCode, codeTextOf, linkedCode, type LinkReferences } from '../abi/linking.ts'
export { encodeArguments, takes, toAbiValues } from '../abi/values.ts'
export type { AbiArgument, NamedAbiValue } from '../abi/value-types.ts'
export { namedArguments, namedResult } from '../abi/named-values.ts'
export { canonicalType } from '../abi/type.ts'
export { firstInstruction } from '../abi/instructions.ts'
export { type LogReading, readLog, readOutput } from '../abi/fitting-form.ts'
export { decodeErrorText, encodeErrorText } from '../abi/contract.ts'
export { type AbiType, parseAbiType } from '../abi/type.ts'
export {
  decodeDescription,
  describedBy,
  encodeDescription,
  isDescription,
} from '../abi/description.ts'
export { admissionNameOf } from '../abi/time-admission.ts'
export { MILLISECONDS_MARK, timeInCode } from '../abi/time-in-code.ts'
export { TOKEN_ABIS } from '../abi/tokens.ts'
export { argumentsOf } from '../abi/event-arguments.ts'
export { nativeAbi, nativeAbiAddresses } from '../abi/native.ts'
