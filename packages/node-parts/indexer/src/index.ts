/**
 * An index of a group: transactions, decoded events, token transfers and balances, registered contracts, and the changes
 * of table rows. A node has one for each group; this package also follows any node of 2.x from outside.
 *
 * @example
 * ```ts
 * import { createIndexer, indexFolder, rpcSource } from '@bcos-ts/indexer'
 * import { Client, httpTransport } from '@bcos-ts/sdk'
 *
 * const client = new Client({ transport: httpTransport({ url: 'http://127.0.0.1:8545' }) })
 * const index = createIndexer({ source: rpcSource(client), place: indexFolder('index'), suite: await client.suite() })
 * await index.start()
 * await index.reached(await client.getBlockNumber())
 * console.log(await index.transfers({ minAmount: '1000000' }))
 * await index.stop()
 * ```
 * @module
 */
export { indexFolder } from './index-place.ts'
export { createIndexer } from './indexer.ts'
export { chainSource } from './sources/chain-source.ts'
export { rpcSource } from './sources/rpc-source.ts'
export { createThreadedIndexer } from './thread/threaded-indexer.ts'
