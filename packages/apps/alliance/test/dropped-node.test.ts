/** The others may drop or disconnect a node before its agent knows that the next node is announced, or that it has left. */
import { silentLogger, systemTimers, type Timers, toHex, utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { nodeOf, TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { expect, it, onTestFinished } from 'vitest'
import { AllianceAgent } from '../src/agent/agent.ts'
import { JoinServer } from '../src/agent/join-server.ts'
import type { AgentMemory, NodeHost } from '../src/agent/ports.ts'
import { Recovery } from '../src/agent/recovery.ts'
import { RefusedError } from '../src/errors.ts'

const GENESIS = '[group]\n    id=1\n'
const bank = new TestOrganisation('bank')
const shop = new TestOrganisation('shop')
const { place } = shop.organisation
const next = nodeOf(shop).nodeId
const dropped = (): Promise<never> => Promise.reject(new RefusedError('the node is dropped'))
const silent = (): Promise<never> => new Promise(() => {})

/** Turns and the wait for the own node pass at once. Longer deadlines never do. */
const timers: Timers = {
  after: (delayMs, run) => (delayMs > 5000 ? () => {} : systemTimers.after(1, run)),
}

function logWithRevocation(): TestLog {
  const log = new TestLog()
  log.found(bank, 1, { genesis: toHex(bank.suite.hash(utf8(GENESIS))) })
  log.admit(shop, [bank], true)
  log.post(shop, { kind: 'revoke', nodeId: place.nodeId })
  return log
}

/** Starts the reception of a member that shows this log. Resolves with its port. */
function receptionOf(log: TestLog): Promise<number> {
  const server = new JoinServer({
    host: '127.0.0.1',
    port: 0,
    suite: bank.suite,
    credentials: nodeOf(bank).credentials,
    clock: { nowMs: () => log.nowMs },
    timers: systemTimers,
    logger: silentLogger,
    desk: {
      get state() {
        return log.state
      },
      entries: log.entries,
      genesis: async () => GENESIS,
      publish: async (bytes) => void log.add(bytes),
    },
  })
  onTestFinished(() => server.stop())
  return server.start()
}

/** The machine of the shop. Its node has the log as it is now, and gets no further block. */
function machineWith(log: TestLog, ports: readonly number[]) {
  const entries = [...log.entries]
  const common = { suite: shop.suite, keys: shop.keys, clock: { nowMs: () => log.nowMs } }
  const link = { ...common, host: '127.0.0.1', credentials: nodeOf(shop).credentials }
  const machine = {
    memory: { isMember: true } as AgentMemory,
    isReplaced: false,
    read: async (from: number) => entries.slice(from),
    post: silent as (statement: Uint8Array) => Promise<void>,
    prepareNode: async () => next,
    start(): AllianceAgent {
      const agent = new AllianceAgent({
        ...common,
        organisation: shop.organisation,
        origin: { kind: 'founder', title: '', approvals: 1 },
        host: host as NodeHost,
        otherMembers: () =>
          ports.map((port) => new Recovery({ ...link, port, timers: systemTimers })),
        memory: { load: () => machine.memory, save: (memory) => (machine.memory = memory) },
        timers,
        logger: silentLogger,
      })
      agent.start()
      onTestFinished(() => agent.stop())
      return agent
    },
  }
  const host: Partial<NodeHost> = {
    openLog: () => ({ read: (from) => machine.read(from), post: (bytes) => machine.post(bytes) }),
    prepareNode: () => machine.prepareNode(),
    replaceNode: async () => void (machine.isReplaced = true),
    rolesOf: async () => undefined,
    applyNetwork: async () => {},
    applyGroups: async () => {},
  }
  return machine
}

const nodeIn = ({ state }: TestLog): string | undefined => state.members.get(shop.id)?.place.nodeId

it.each([
  ['dropped', dropped],
  ['disconnected', silent],
])('learns from a member that it has announced a node, when it is %s first', async (_, end) => {
  const log = logWithRevocation()
  const machine = machineWith(log, [await receptionOf(log)])
  const entries = log.entries.length
  machine.post = (statement) => {
    log.add(statement)
    return end()
  }
  machine.start()
  await until('the node is replaced', () => machine.isReplaced)
  expect(nodeIn(log)).toBe(next)
  expect(log.entries).toHaveLength(entries + 1)
})

it('announces the node through a member after a restart, when its node shows no log', async () => {
  const log = logWithRevocation()
  const machine = machineWith(log, [await receptionOf(log)])
  machine.prepareNode = silent
  const first = machine.start()
  await until('it has seen the revocation', () => machine.memory.revokedNode !== undefined)
  first.stop()
  Object.assign(machine, { read: dropped, post: dropped, prepareNode: async () => next })
  machine.start()
  await until('the node is replaced', () => machine.isReplaced)
  expect(nodeIn(log)).toBe(next)
})

it('is announced although one member writes the statement only to a copy of the log', async () => {
  const log = logWithRevocation()
  const copy = new TestLog()
  for (const { bytes } of log.entries) copy.add(bytes)
  const machine = machineWith(log, [await receptionOf(copy), await receptionOf(log)])
  machine.start()
  await until('it is replaced and announced', () => machine.isReplaced && nodeIn(log) === next)
  expect(nodeIn(copy)).toBe(next)
})

it('leaves a node alone that a recovery has announced meanwhile', async () => {
  const log = logWithRevocation()
  const machine = machineWith(log, [await receptionOf(log)])
  const recovered = nodeOf(shop).nodeId
  log.post(shop, { kind: 'move', place: { ...place, nodeId: recovered } })
  machine.post = dropped
  const agent = machine.start()
  await until('it reports a problem', () => agent.problem !== undefined)
  expect(agent.problem).toContain('the organisation has another one')
  expect([nodeIn(log), machine.isReplaced]).toEqual([recovered, false])
})

it('keeps its key when only another member shows a revocation', async () => {
  const log = logWithRevocation()
  const machine = machineWith(log, [await receptionOf(log)])
  machine.read = dropped
  const agent = machine.start()
  await until('it reports a problem', () => agent.problem !== undefined)
  expect(agent.problem).toContain('the node is dropped')
  expect([nodeIn(log), machine.isReplaced]).toEqual([place.nodeId, false])
})

it('ends its membership when its node is dropped right after the statement that it leaves', async () => {
  const log = new TestLog()
  log.found(bank, 1)
  log.admit(shop, [bank], true)
  const machine = machineWith(log, [])
  const agent = machine.start()
  await until('it has read the log', () => agent.state.members.size === 2)
  machine.post = (statement) => {
    log.add(statement)
    machine.read = async (from) => (from < log.entries.length ? log.entries.slice(from) : dropped())
    return dropped()
  }
  await agent.declare({ kind: 'leave' })
  await until('it has left', () => agent.phase === 'former')
  expect(machine.memory.isMember).toBe(false)
})
