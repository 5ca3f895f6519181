import { toHex } from '@bcos-ts/common'
import { HOUR_MS, TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import type { GroupMember } from '@bcos-ts/protocol/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import { FollowedLog } from '../src/agent/followed-log.ts'
import { Seats } from '../src/agent/seats.ts'
import { listsOf } from '../src/control/view.ts'
import { agreedGroups, nodesOf, withSeats } from '../src/log/agreed-group.ts'
import { historyText } from '../src/log/history.ts'
import { REVISION } from '../src/log/notes.ts'
import { groupPlans, networkPlan } from '../src/log/plan.ts'
import { nodeDigest } from '../src/log/statement.ts'
import { stepsOf } from '../src/log/steps.ts'

const named = (name: string) => new TestOrganisation(name)
const [a, b, c, d, spare, nextOfD] = [
  named('a'),
  named('b'),
  named('c'),
  named('d'),
  named('spare'),
  named('d'),
]
const nodeOf = ({ organisation }: TestOrganisation): string => organisation.place.nodeId
let log: TestLog
const lists = () => listsOf(log.state, a.id, log.nowMs)
const update = () => log.post(a, { kind: 'revision', revision: REVISION })

function startLoans(): void {
  log.post(a, {
    kind: 'group',
    name: 'loans',
    sealers: [a.id],
    observers: [d.id],
    writers: [d.id],
    hasHiddenTransfers: true,
  })
  log.post(d, { kind: 'answer', groups: ['loans'], isYes: true })
}

beforeEach(() => {
  log = new TestLog()
  log.release = { revision: REVISION }
  log.found(a, 1, { protection: 'closed' })
  for (const one of [b, c, d]) log.admit(one, [a])
})

describe('writers and hidden transfers', () => {
  it('are ignored, as by earlier releases, while one member has such a release', () => {
    startLoans()
    expect(lists().groups[0]?.members[1]).toEqual({ name: 'd', role: 'observer' })
    expect(groupPlans(log.state, a.id)[0]?.genesis.hasHiddenTransfers).toBeUndefined()
  })

  it('count when all know them, and earlier releases then stay out', () => {
    update()
    startLoans()
    expect(lists().groups[0]).toMatchObject({
      needsAllSealers: true,
      members: [{}, { isWriter: true }],
    })
    expect(groupPlans(log.state, a.id)[0]?.genesis.hasHiddenTransfers).toBe(true)
    expect(log.post(a, { kind: 'revision', revision: 1 })).toMatch(/newer release/)
    log.release = {}
    expect(log.ask(spare, log.invite(a, 'spare'))).toMatch(/needs a newer release/)
  })

  it('let no observer make itself a writer', () => {
    update()
    startLoans()
    const change = { kind: 'role', groups: ['loans'], member: d.id, role: 'observer' } as const
    expect(log.post(d, change)).toBeUndefined()
    expect(log.post(d, { ...change, isWriter: true })).toBe('only sealers of loans decide this')
    expect(log.post(a, { ...change, isWriter: true })).toBeUndefined()
    expect(lists().groups[0]?.members[1]?.isWriter).toBe(true)
  })
})

describe('hidden settlement and documents', () => {
  it('have as regulators only those that were invited to observe', () => {
    const [regulator, supplier] = [named('regulator'), named('supplier')]
    for (const one of [regulator, supplier]) log.admit(one, [a], true)
    update()
    const observers = [b, regulator, supplier]
    const members = {
      sealers: [a.id],
      observers: observers.map(({ id }) => id),
      writers: [supplier.id],
    }
    log.post(a, { kind: 'group', name: 'loans', ...members })
    for (const one of observers) log.post(one, { kind: 'answer', groups: ['loans'], isYes: true })
    const regulators = () => agreedGroups(log.state)[1]?.regulators
    expect(regulators()).toEqual([regulator.id])
    const stepDown = {
      kind: 'role',
      groups: ['loans'],
      member: supplier.id,
      role: 'observer',
    } as const
    expect(log.post(supplier, stepDown)).toBeUndefined()
    expect(regulators()).toEqual([regulator.id])
  })

  function extensionsOf(name: string, hasHiddenTransfers = true) {
    const privateExtensions = ['documents', 'hidden_settlement'] as const
    log.post(a, {
      kind: 'group',
      name,
      sealers: [a.id],
      observers: [],
      hasHiddenTransfers,
      privateExtensions,
    })
    const genesis = groupPlans(log.state, a.id).at(-1)?.genesis
    return [genesis?.hasHiddenTransfers, genesis?.privateExtensions]
  }

  it('count only when all know them, and only with the extension that they need', () => {
    log.post(a, { kind: 'revision', revision: 3 })
    expect(extensionsOf('early')).toEqual([true, undefined])
    update()
    expect(extensionsOf('both')).toEqual([true, ['hidden_settlement', 'documents']])
    expect(extensionsOf('plain', false)).toEqual([undefined, ['documents']])
    startLoans()
    log.release = { revision: 3 }
    expect(log.ask(spare, log.invite(a, 'spare'))).toMatch(/needs a newer release/)
  })
})

describe('a new root key', () => {
  const invite = (by: TestOrganisation, name = 'd') =>
    log.post(by, {
      kind: 'invite',
      invitation: spare.id,
      name,
      untilMs: log.nowMs + HOUR_MS,
      replaces: d.id,
    })

  it('needs most other members, keeps the roles, and ends the old key', () => {
    update()
    startLoans()
    invite(a)
    log.ask(nextOfD, spare.keys)
    const vote = { kind: 'vote', request: log.lastId, isFor: true } as const
    expect(log.post(d, { ...vote, isFor: false })).toMatch(/the other members decide/)
    log.post(a, vote)
    expect(lists().requests).toMatchObject([{ isNewKey: true, votesNeeded: 2 }])
    log.post(b, vote)
    expect(agreedGroups(log.state)[1]?.members[1]).toEqual({
      member: nextOfD.id,
      nodeId: nodeOf(nextOfD),
      role: 'observer',
      isWriter: true,
    })
    expect(log.post(d, { kind: 'leave' })).toBe('only members can state this')
    expect(networkPlan(log.state, new Set()).authorities).not.toContain(d.organisation.authority)
    const followed = new FollowedLog(a.suite)
    for (const entry of log.entries) followed.add(entry)
    expect(followed.events.map((one) => historyText(one))).toContain(
      'the root key of d was replaced',
    )
  })

  it('is told to each chain with ownership, once the old key has left it', () => {
    update()
    startLoans()
    const before = agreedGroups(log.state)[1]!
    invite(a)
    log.ask(nextOfD, spare.keys)
    const vote = { kind: 'vote', request: log.lastId, isFor: true } as const
    for (const one of [a, b]) log.post(one, vote)
    const agreed = agreedGroups(log.state)[1]!
    const votesAt = (closed: typeof agreed, replacedMembers: string | undefined) => {
      const nodes = new Set(closed.members.map(({ nodeId }) => nodeId))
      const roles = { sealers: [nodeOf(a)], observers: [], current: nodes, connected: nodes }
      const steps = stepsOf(agreed, { ...roles, closed, replacedMembers }, a.id)
      return steps.filter(({ kind }) => kind === 'newKey')
    }
    expect(votesAt(agreed, '')).toEqual([{ kind: 'newKey', former: d.id, member: nextOfD.id }])
    expect(votesAt(before, '')).toEqual([])
    expect(votesAt(agreed, `${d.id}:${nextOfD.id}`)).toEqual([])
    expect(votesAt(agreed, undefined)).toEqual([])
  })

  it('does not let members outside of a group vote somebody into it', () => {
    update()
    startLoans()
    invite(b)
    log.ask(nextOfD, spare.keys)
    const vote = { kind: 'vote', request: log.lastId, isFor: true } as const
    for (const one of [b, c]) log.post(one, vote)
    expect(lists().groups[0]).toMatchObject({
      members: [{ name: 'a' }],
      changes: [{ name: 'd', isWriter: true, votes: [], votesNeeded: 1 }],
    })
  })

  it('is not for another name, for oneself, or for the only other member', () => {
    update()
    expect(invite(a, 'spare')).toMatch(/not a member with that root key/)
    expect(invite(d)).toMatch(/another member must send/)
    for (const one of [b, c]) log.post(one, { kind: 'leave' })
    expect(invite(a)).toMatch(/of two members/)
  })
})

describe('the votes on the node of a sealer', () => {
  const [first, standby] = [nodeOf(d), nodeOf(spare)]
  const ledger = () => agreedGroups(log.state)[0]!
  let seats: Seats
  let present: readonly GroupMember[]

  function addStandby(): void {
    const proof = toHex(a.suite.sign(nodeDigest(d.id, a.suite), spare.nodeKeys))
    log.post(d, { kind: 'addNode', ...spare.organisation.place, proof, isStandby: true })
    present = nodesOf(ledger())
  }

  /** What the agent of `a` sends at a time at which these nodes are cut off. */
  function stepsAt(nowMs: number, ...silent: readonly string[]) {
    const ids = (role: string) => present.flatMap((one) => (one.role === role ? [one.nodeId] : []))
    const heard = new Set(present.map(({ nodeId }) => nodeId).filter((id) => !silent.includes(id)))
    const consents = present.map(({ member }) => `${member}:write`).join()
    const actual = {
      sealers: ids('sealer'),
      observers: ids('observer'),
      heard,
      current: heard,
      connected: heard,
      consents,
      closed: { ...ledger(), members: present },
    }
    return stepsOf(seats.choose(ledger(), actual, nowMs), actual, a.id)
  }

  const seatOn = (nodeId: string) => [{ kind: 'member', member: d.id, role: 'sealer', nodeId }]

  /** So that evidence can follow the change of one of four sealers. */
  const emptySeatFor = (nodeId: string) => [
    { ...seatOn(nodeId)[0], role: 'observer', isWriter: true },
  ]

  beforeEach(() => {
    update()
    seats = new Seats()
  })

  it('give a silent seat to the standby, and give it back when the first node has followed for a while', () => {
    addStandby()
    expect(stepsAt(0, first)).toEqual([])
    expect(stepsAt(2000, first)).toEqual(emptySeatFor(standby))
    const seated = nodesOf(withSeats(ledger(), [standby]))
    present = seated.with(3, { ...seated[3]!, role: 'observer', isWriter: true })
    expect(stepsAt(2500, first)).toEqual(seatOn(standby))
    present = seated
    expect([stepsAt(3000), stepsAt(23_000, first), stepsAt(40_000)].flat()).toEqual([])
    expect(stepsAt(70_000)).toEqual(emptySeatFor(first))
  })

  it.each([
    ['the standby is down too', [first, standby]],
    ['this node is cut off', [b, c, d].map(nodeOf)],
  ])('wait when %s', (_, silent) => {
    addStandby()
    expect([stepsAt(0, ...silent), stepsAt(60_000, ...silent)].flat()).toEqual([])
  })

  it('follow a planned hand-over, also among three sealers', () => {
    log.post(c, { kind: 'leave' })
    addStandby()
    expect([stepsAt(0), stepsAt(60_000)].flat()).toEqual([])
    log.post(d, { kind: 'handOver', isToStandby: true })
    expect(stepsAt(61_000)).toEqual(seatOn(standby))
  })

  it('do not hold up the end of the rights of another member', () => {
    addStandby()
    log.post(c, { kind: 'leave' })
    stepsAt(0, first)
    expect(stepsAt(2000, first)).toMatchObject([
      ...emptySeatFor(standby),
      { member: c.id, role: 'leaving' },
    ])
  })

  it('cannot give the standby to another member', () => {
    addStandby()
    expect(log.post(b, { kind: 'move', place: spare.organisation.place })).toMatch(
      /belongs to another member/,
    )
  })

  it.each([
    ['let its accounts write', [], { role: 'observer', isWriter: true }],
    ['never leave one of two sealers alone', [b, c], { role: 'sealer' }],
  ])('%s while its key is replaced', (_, leavers, step) => {
    for (const one of leavers) log.post(one, { kind: 'leave' })
    present = nodesOf(ledger())
    log.post(d, { kind: 'revoke', nodeId: first })
    log.post(d, { kind: 'move', place: nextOfD.organisation.place })
    expect(stepsAt(0)).toMatchObject([{ ...step, nodeId: nodeOf(nextOfD) }])
  })
})
