export type { BatchSuite, CryptoSuite, KeyPair, SuiteName } from '@bcos-ts/common/crypto'
