/**
 * A thread of `createSignatureBatches`. It answers parts in the order of their arrival.
 * @module
 */
import { serveThread } from '@bcos-ts/common/internal/threads'
import type { SuiteName } from '../../suite.ts'
import { createNodeSuite } from '../node-suites.ts'
import { type BatchWorker, computePart } from './part.ts'

await serveThread((name: SuiteName): BatchWorker => {
  const suite = createNodeSuite(name)
  return { compute: (part) => computePart(part, suite) }
})
