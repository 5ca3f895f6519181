/** An agent follows the log in turns. These tests never give it a second turn, as on a busy machine. */
import { silentLogger, systemRandom } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { AllianceAgent } from '../src/agent/agent.ts'
import type { NodeHost, StatementLog } from '../src/agent/ports.ts'
import { AgentControl } from '../src/control/agent-control.ts'
import { controlClient } from '../src/control/client.ts'
import { ControlServer } from '../src/control/server.ts'
import { notesOf, REVISION } from '../src/log/notes.ts'

const [a, b] = [new TestOrganisation('bank-a'), new TestOrganisation('bank-b')]
const target = { url: '', token: '', noAnswer: (cause: unknown) => new Error(String(cause)) }
let log: TestLog
let server: ControlServer
let isNodeSilent: boolean
let timeouts: (() => void)[]

beforeEach(async () => {
  log = new TestLog()
  log.found(a, 'majority', { protection: 'closed' })
  log.admit(b, [a])
  isNodeSilent = false
  timeouts = []
  const ofNode: StatementLog = {
    read: async (from) => (isNodeSilent ? new Promise(() => {}) : log.entries.slice(from)),
    post: async (statement) => void log.add(statement),
  }
  const host: Partial<NodeHost> = { openLog: () => ofNode }
  const common = { suite: b.suite, clock: { nowMs: () => log.nowMs } }
  const agent = new AllianceAgent({
    ...common,
    organisation: b.organisation,
    keys: b.keys,
    origin: { kind: 'founder', title: '', approvals: 'majority' },
    host: host as NodeHost,
    memory: { load: () => ({ isMember: true }), save: () => {} },
    // The timer of the next turn is shorter than a second, and never fires.
    timers: { after: (delayMs, run) => (delayMs > 1000 && timeouts.push(run), () => {}) },
    logger: silentLogger,
  })
  server = new ControlServer({
    control: new AgentControl({ ...common, agent, name: b.name, random: systemRandom }),
    catchUp: () => agent.catchUp(),
    random: systemRandom,
    onListening: ({ port, token }) =>
      Object.assign(target, { url: `http://127.0.0.1:${port}`, token }),
  })
  agent.start()
  await server.start()
  await until('the agent has read the log', () => agent.state.members.size === 2)
})
afterEach(() => server.stop())

it('accepts a group that another member has proposed a moment ago', async () => {
  log.post(a, { kind: 'group', name: 'loans', sealers: [a.id, b.id], observers: [] })
  await controlClient(target).answer({ groups: ['loans'], isYes: true })
  const { groups } = await controlClient(target).view()
  expect(groups).toMatchObject([{ name: 'loans', number: 2 }])
})

it('reports its revision before it proposes a group that needs it', async () => {
  log.post(a, { kind: 'revision', revision: REVISION })
  const group = {
    name: 'trade',
    sealers: [],
    observers: [],
    privateExtensions: ['documents'] as const,
  }
  await controlClient(target).proposeGroup(group)
  expect(notesOf(log.state).revisions.get(b.id)).toBe(REVISION)
})

it('shows what it knows while its node is silent', async () => {
  isNodeSilent = true
  const view = controlClient(target).view()
  await until('the agent waits for its node', () => timeouts.length > 0)
  for (const run of timeouts) run()
  expect((await view).members).toHaveLength(2)
})

const UNKNOWN = JSON.parse('{"kind":"merge"}')
const rename = (displayName: string) => controlClient(target).rename?.({ displayName })

it('goes on after a statement that another member has invented', async () => {
  log.post(a, { kind: 'revision', revision: REVISION + 1 })
  log.post(a, UNKNOWN)
  log.post(b, UNKNOWN, 'ef'.repeat(32))
  await rename('Second Bank')
  expect(notesOf(log.state).displayNames.get(b.id)).toBe('Second Bank')
})

it('stops acting at an unknown statement, if its organisation has run a newer release', async () => {
  log.post(b, { kind: 'revision', revision: REVISION + 1 })
  log.post(new TestOrganisation('stranger'), UNKNOWN)
  await rename('Second Bank')
  log.post(a, UNKNOWN)
  await expect(rename('Other Bank')).rejects.toThrow('has stopped acting')
  expect((await controlClient(target).view()).members).toHaveLength(2)
})
