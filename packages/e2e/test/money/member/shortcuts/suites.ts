/**
 * Stands for `@bcos-ts/crypto/node` in the member test. All programs share one pair of suites, because each new pair
 * compiles and tests its engines.
 * @module
 */
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { createNodeSuites as create, type NodeSuites } from '@bcos-ts/crypto/node'

export * from '@bcos-ts/crypto/internal/node'

const suites = await create()
for (const portable of [standardSuite, guomiSuite]) {
  const fast = suites[portable.name]
  Object.assign(portable, { recover: fast.recover.bind(fast), sign: fast.sign.bind(fast) })
}

export const createNodeSuites = async (): Promise<NodeSuites> => suites
