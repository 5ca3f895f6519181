/**
 * A thread of `createSignatureBatches`. It answers parts in the order of their arrival.
 * @module
 */
import { parentPort, workerData } from 'node:worker_threads'
import type { SuiteName } from '../../suite.ts'
import { createNodeSuites } from '../node-suites.ts'
import { computePart, type Part, type PartResult } from './part.ts'

export type ToBatchWorker = Part | 'end'
export type FromBatchWorker = PartResult | 'ready'

const name: SuiteName = workerData
const suite = (await createNodeSuites())[name]

function send(message: FromBatchWorker): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
  parentPort?.postMessage(message)
}

parentPort?.on('message', (message: ToBatchWorker) => {
  if (message === 'end') parentPort?.close()
  else send(computePart(message, suite))
})
send('ready')
