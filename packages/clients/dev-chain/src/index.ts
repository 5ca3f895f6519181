/**
 * A chain for tests, with snapshots and time travel, in this process and in memory: for Ethereum's tools, or of 2.x.
 *
 * @example
 * ```ts
 * import { startDevChain } from '@bcos-ts/dev-chain'
 *
 * const chain = await startDevChain()
 * console.log(chain.url, chain.accounts[0]?.address)
 * await chain.stop()
 * ```
 * @module
 */
export type { ChainControls } from './chain-controls.ts'
export type { DevChainInit } from './open-dev-chain.ts'
export { type DevChain, startDevChain } from './start-dev-chain.ts'
