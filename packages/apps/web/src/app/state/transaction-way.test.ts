import { expect, it } from 'vitest'
import { type NodeTimes, wayOf } from './transaction-way.ts'

const timesOf = (nodeId: string, times: readonly (number | null)[]): NodeTimes => {
  const [receivedMs = null, executionStartMs = null, executionEndMs = null, committedMs = null] =
    times
  return { nodeId, from: null, receivedMs, executionStartMs, executionEndMs, committedMs }
}

it('begins with the node that received the transaction first, and leaves out what is unknown', () => {
  const { nodes, lengthMs } = wayOf([
    timesOf('late', [null, 1030, 1035]),
    timesOf('first', [1000, 1020, 1021, 1040]),
  ])
  expect(lengthMs).toBe(40)
  expect(nodes).toEqual([
    {
      nodeId: 'first',
      from: null,
      committedMs: 40,
      bars: [
        { stage: 'inPool', fromMs: 0, toMs: 20 },
        { stage: 'inExecution', fromMs: 20, toMs: 21 },
        { stage: 'inVote', fromMs: 21, toMs: 40 },
      ],
    },
    {
      nodeId: 'late',
      from: null,
      committedMs: undefined,
      bars: [{ stage: 'inExecution', fromMs: 30, toMs: 35 }],
    },
  ])
})
