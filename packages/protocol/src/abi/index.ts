/**
 * Contract ABI: standard encoding, strict decoding, and selectors with the hash of the chain's suite.
 * @module
 */
export {
  type AbiItem,
  decodeErrorText,
  decodeEvent,
  type DecodedEvent,
  decodeResult,
  encodeCall,
  encodeErrorText,
  parseAbi,
  selectorOf,
  signatureOf,
} from './contract.ts'
export { decodeAbi, type DecodedAbiValue } from './decode.ts'
export { type AbiValue, encodeAbi } from './encode.ts'
export { type AbiParameter, type AbiType, parseAbiType } from './type.ts'
export {
  type ContractDescription,
  decodeDescription,
  describedBy,
  encodeDescription,
} from './description.ts'
export { TOKEN_ABIS } from './tokens.ts'
export { argumentsOf } from './event-arguments.ts'
export { nativeAbi, nativeAbiAddresses, NativeAddress, type NativeContractName } from './native.ts'
