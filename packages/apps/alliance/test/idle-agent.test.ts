/** What an agent asks of its node while nothing changes, and how soon it then sees a change. */
import { setImmediate } from 'node:timers/promises'
import { silentLogger, type Timers } from '@bcos-ts/common'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { expect, it, onTestFinished } from 'vitest'
import { AllianceAgent } from '../src/agent/agent.ts'
import type { NodeHost } from '../src/agent/ports.ts'

const bank = new TestOrganisation('bank')
const { nodeId } = bank.organisation.place

async function idleAgent({ canPush = true } = {}) {
  const log = new TestLog()
  log.found(bank, 'majority')
  const node = { reads: 0, pending: 0, listeners: new Set<() => void>() }
  const due = new Map<() => void, number>()
  let nowMs = log.nowMs
  const timers: Timers = {
    after(delayMs, run) {
      due.set(run, nowMs + delayMs)
      return () => void due.delete(run)
    },
  }
  const own = new Set([nodeId])
  const roles = { sealers: [nodeId], observers: [], connected: own, current: own }
  const host: Partial<NodeHost> = {
    openLog: () => ({
      read: async (from) => {
        node.reads++
        return log.entries.slice(from)
      },
      post: async (statement) => void log.add(statement),
    }),
    rolesOf: async () => ({ ...roles, pending: node.pending }),
    applyNetwork: async () => {},
    applyGroups: async () => {},
  }
  const agent = new AllianceAgent({
    suite: bank.suite,
    clock: { nowMs: () => nowMs },
    organisation: bank.organisation,
    keys: bank.keys,
    origin: { kind: 'founder', title: '', approvals: 'majority' },
    host: host as NodeHost,
    memory: { load: () => ({ isMember: true }), save: () => {} },
    timers,
    logger: silentLogger,
    onBlock: (listener) => {
      node.listeners.add(listener)
      if (canPush) queueMicrotask(listener)
      return () => void node.listeners.delete(listener)
    },
  })
  const readsIn = async (seconds: number): Promise<number> => {
    node.reads = 0
    for (let half = 0; half < 2 * seconds; half++) {
      nowMs += 500
      for (const [run, atMs] of due) if (atMs <= nowMs && due.delete(run)) run()
      await setImmediate()
    }
    return node.reads
  }
  agent.start()
  onTestFinished(() => agent.stop())
  await readsIn(66)
  return { agent, log, node, readsIn }
}

it('sleeps, and reads a new statement as soon as its block is pushed', async () => {
  const { agent, log, node, readsIn } = await idleAgent()
  expect(await readsIn(30)).toBe(3)
  log.post(bank, { kind: 'revision', revision: 1 })
  for (const listener of node.listeners) listener()
  await setImmediate()
  expect(agent.entries).toEqual(log.entries)
  expect(await readsIn(30)).toBe(60)
  agent.stop()
  expect(node.listeners.size).toBe(0)
})

it('shows a command the present state of the node, and stays awake while transactions wait', async () => {
  const { agent, node, readsIn } = await idleAgent()
  node.pending = 7
  await agent.catchUp()
  expect(agent.statuses.get(1)?.actual.pending).toBe(7)
  expect(await readsIn(90)).toBe(180)
})

it('keeps polling a node that does not push', async () => {
  const { readsIn } = await idleAgent({ canPush: false })
  expect(await readsIn(30)).toBe(60)
})
