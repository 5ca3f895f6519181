/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { healthProbes } from './health-probes.ts'
