/**
 * The pairing-friendly curve alt_bn128 (bn254): addition and multiplication (EIP-196) and pairing (EIP-197). Contracts
 * call them at addresses 6, 7 and 8. Inputs have the encoding of these contracts. `undefined` is a failure, which
 * consumes all gas. This is the portable engine and the reference. The fast one in `@bcos-ts/privacy` reads its input
 * and splits its scalars with the functions of this module.
 * @module
 */
export { bn254Add, bn254Multiply, bn254Pairing } from '../bn254.ts'
