/**
 * Chain data of one group: blocks, pending transactions, and synchronisation with peers.
 * @module
 */
export { openBlockStore } from './chain/block-store.ts'
export { createGenesis } from './chain/genesis-block.ts'
export { type BlockCommitter, createBlockCommitter } from './committer.ts'
export { createGroup } from './group.ts'
export { createSynchronizer } from './sync/synchronizer.ts'
export { createTxPool } from './tx-pool/tx-pool.ts'
