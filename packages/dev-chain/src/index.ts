/**
 * A development chain for Ethereum's tools, in this process and in memory.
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
export { type DevChainInit, startDevChain } from './start-dev-chain.ts'
