/**
 * A thread of `createSignatureBatches`. It answers parts in the order of their arrival.
 * @module
 */
import { serveThread } from '@bcos-ts/common/threads'
import type { SuiteName } from '../../suite.ts'
import { createNodeSuites } from '../node-suites.ts'
import { type BatchWorker, computePart } from './part.ts'

await serveThread(async (name: SuiteName): Promise<BatchWorker> => {
  const suite = (await createNodeSuites())[name]
  return { compute: (part) => computePart(part, suite) }
})
