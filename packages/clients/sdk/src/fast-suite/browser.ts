import type { CryptoSuite } from '@bcos-ts/crypto'

/** Returns the suite unchanged, because a web page has only the portable engines. */
export const fastSuiteOf = (suite: CryptoSuite): CryptoSuite => suite
