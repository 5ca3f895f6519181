/**
 * Stands for `@bcos-ts/crypto/node` in the member test. All programs share one pair of suites, because each new pair
 * compiles and tests its engines.
 * @module
 */
import { guomiSuite, standardSuite, type SuiteName } from '@bcos-ts/crypto'
import { createNodeSuites as create, type NodeSuites } from '@bcos-ts/crypto/node'

export * from '@bcos-ts/crypto/node'

const suites = await create()
for (const portable of [standardSuite, guomiSuite]) {
  const { recover, sign } = suites[portable.name]
  Object.assign(portable, { recover, sign })
}

export const createNodeSuites = async (): Promise<NodeSuites> => suites
export const createNodeSuite = (name: SuiteName): NodeSuites[SuiteName] => suites[name]
