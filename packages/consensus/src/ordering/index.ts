/**
 * Orders byte strings among a fixed set of members with PBFT, without a chain.
 * @module
 */
export { InvalidOrdererError } from '../errors.ts'
export type { AwaitableOrderer, Orderer, OrdererInit, OrdererStore, OrderOptions } from './init.ts'
export { createOrderer } from './orderer.ts'
