/**
 * Encrypted files, for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { derive, hashOf, seal, unseal } from './sealed/algorithms.ts'
export { Readings, readingsOfUser } from './sealed/readings.ts'
