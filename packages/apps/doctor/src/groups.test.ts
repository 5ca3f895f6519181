import type { Timers } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { hasSlowStorage } from './group-faults.ts'
import { checkHeight } from './groups.ts'
import { say } from './messages.ts'
import type { Ask } from './node-rpc.ts'

const AT_ONCE: Timers = {
  after: (_, run) => {
    queueMicrotask(run)
    return () => {}
  },
}

it.each([
  ['own', 'commits', 'its storage is slow or hangs'],
  ['own', 'votes', 'its storage is slow or hangs'],
  ['own', 'pauses', '"block cannot be added"'],
  ['other', 'commits', '"block cannot be added"'],
])('a node that stays behind, with the %s node slow by %s: %s', async (nodeId, cause, remedy) => {
  const results: Record<string, unknown> = {
    getSyncStatus: { blockNumber: 5, peers: [{ blockNumber: 114 }] },
    getBlockNumber: 5,
    getGroupFaults: { slowSealers: [{ nodeId, cause }] },
  }
  const ask: Ask = (method) => Promise.resolve({ result: results[method] })
  const question = { groupId: 1, ask, hasSlowWrites: await hasSlowStorage(1, ask, 'own') }
  expect(await checkHeight(say('groupHeight', { group: 1 }), question, AT_ONCE)).toMatchObject({
    state: 'wrong',
    remedy: expect.stringContaining(remedy),
  })
})
