/**
 * DER and PEM, the formats of key files, for keys of algorithms that are not part of a chain.
 * @module
 */
export { decodePem, encodePem, type PemBlock } from './pem.ts'
export { type DerElement, DerReader } from './read.ts'
export { algorithm, nothing } from './write.ts'
