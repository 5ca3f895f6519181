/**
 * Contract ABI: standard encoding, strict decoding, and selectors with the hash of the chain's suite.
 * @module
 */
export {
  type AbiItem,
  decodeEvent,
  type DecodedEvent,
  decodeResult,
  encodeCall,
  parseAbi,
  selectorOf,
  signatureOf,
} from './contract.ts'
export { decodeAbi, type DecodedAbiValue } from './decode.ts'
export { type AbiValue, encodeAbi } from './encode.ts'
export type { AbiParameter } from './type.ts'
export type { ContractDescription } from './description.ts'
export { NativeAddress, type NativeContractName } from './native.ts'
