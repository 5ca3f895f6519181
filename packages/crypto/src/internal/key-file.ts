/**
 * `@bcos-ts/crypto/key-file`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../key-file/index.ts'
export { curveOf } from '../curve.ts'
export { decodePkcs8, decodeSec1, decodeSpki, ecKeyPair, encodeSec1 } from '../key-file/ec-key.ts'
export type { KeyFileFormat } from '../key-file/open-key-file.ts'
