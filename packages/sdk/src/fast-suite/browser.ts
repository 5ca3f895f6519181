import type { CryptoSuite } from '@bcos-ts/crypto'

/** A web page has only the portable engines. */
export const fastSuiteOf = (suite: CryptoSuite): CryptoSuite => suite
