/**
 * `@bcos-ts/crypto/wasm`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../wasm/index.ts'
export { loadWasmPointSums, wasmPointSums } from '../wasm/point-sums.ts'
export { type Sm4CbcDecryption, wasmSm4CbcDecryption } from '../wasm/sm4-gcm.ts'
