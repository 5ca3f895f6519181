/** The suites with the fastest engines, made once for each worker, for tests whose subject is not an engine. */
import { createNodeSuites, type NodeSuites } from '../src/node/index.ts'

const suites = await createNodeSuites()

export const standardSuite: NodeSuites['standard'] = suites.standard
export const guomiSuite: NodeSuites['guomi'] = suites.guomi
