/**
 * Test suites for vitest, one for each port that a program can replace.
 * @module
 */
export { describeCryptoSuite, describeSigner } from '@bcos-ts/crypto/compliance'
export { describeBlockStore, type TestedBlockStore } from './block-store.ts'
export { type ByteStoreSetup, describeByteStore } from './byte-store.ts'
export { type ConsensusEngineOptions, describeConsensusEngine } from './consensus-engine.ts'
export type { CreateTestedEngine } from './engine-node.ts'
export { describeEthereumMachine } from './ethereum-machine.ts'
export { describeStorageEngine } from './storage-engine.ts'
export { describeTableStorage, type TableStorageSetup } from './table-storage.ts'
export { describeTransport, type TransportSetup } from './transport.ts'
export { describeTxPool, type TestedPool } from './tx-pool.ts'
export { describeVirtualMachine, type VirtualMachineTestInit } from './virtual-machine.ts'
