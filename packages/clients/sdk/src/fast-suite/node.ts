import { type CryptoSuite, guomiSuite, standardSuite, type SuiteName } from '@bcos-ts/crypto'
import { createNodeSuite } from '@bcos-ts/crypto/internal/node'

const suites: Partial<Record<SuiteName, CryptoSuite>> = {}

/** The suite with the fastest engines of this platform in the place of a portable one. A suite of the program stays. */
export function fastSuiteOf(suite: CryptoSuite): CryptoSuite {
  if (suite !== standardSuite && suite !== guomiSuite) return suite
  return (suites[suite.name] ??= createNodeSuite(suite.name))
}
