import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import type { GroupMember } from '@bcos-ts/protocol/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import { listsOf } from '../src/control/view.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import type { Role } from '../src/log/content.ts'
import { type ActualRoles, groupPlans, roleSteps } from '../src/log/plan.ts'
import { stepsOf } from '../src/log/steps.ts'

const [a, b, c, regulator] = ['bank-a', 'bank-b', 'bank-c', 'regulator'].map(
  (name) => new TestOrganisation(name),
) as [TestOrganisation, TestOrganisation, TestOrganisation, TestOrganisation]
let log: TestLog

const nodeOf = ({ organisation }: TestOrganisation): string => organisation.place.nodeId
const lists = () => listsOf(log.state, a.id, log.nowMs)
const role = (by: TestOrganisation, member: TestOrganisation, to: Role) =>
  log.post(by, { kind: 'role', groups: ['loans'], member: member.id, role: to })

function start(name: string, ...sealers: readonly TestOrganisation[]): void {
  log.post(a, { kind: 'group', name, sealers: [a, ...sealers].map(({ id }) => id), observers: [] })
  for (const one of sealers) log.post(one, { kind: 'answer', groups: [name], isYes: true })
}

describe('in a closed alliance', () => {
  beforeEach(() => {
    log = new TestLog()
    log.found(a, 'majority', { protection: 'closed' })
    log.admit(b, [a])
    log.admit(regulator, [a, b], true)
  })

  it('a group is closed from its first block', () => {
    start('loans', b)
    expect(groupPlans(log.state, b.id)[0]?.genesis).toMatchObject({
      sealers: [nodeOf(a), nodeOf(b)],
      closed: { approvals: 'majority', members: [a.id, b.id] },
    })
  })

  it('an observer does not invite, vote or seal, and does not raise the number of approvals', () => {
    log.admit(c, [a, b])
    start('loans', b)
    log.ask(...candidate())
    const request = log.lastId
    expect(lists().requests).toMatchObject([{ votesNeeded: 2 }])
    const refused = [
      log.post(regulator, { kind: 'vote', request, isFor: true }),
      log.post(regulator, { kind: 'invite', invitation: a.id, name: 'friend', untilMs: 1 }),
      log.post(regulator, { kind: 'remove', member: b.id }),
      log.post(regulator, { kind: 'revoke', nodeId: nodeOf(b) }),
      log.post(regulator, { kind: 'group', name: 'own', sealers: [regulator.id], observers: [] }),
      log.post(regulator, { kind: 'close', group: 1, protection: 'closed', signature: '' }),
      role(regulator, b, 'none'),
    ]
    for (const refusal of refused) expect(refusal).toMatch(/does not invite, propose or vote/)
    expect(role(a, regulator, 'sealer')).toMatch(/cannot be a sealer/)
    const sealers = [a.id, regulator.id]
    expect(log.post(a, { kind: 'group', name: 'x', sealers, observers: [] })).toMatch(
      /cannot be a sealer/,
    )
    expect(agreedGroups(log.state)[0]?.members.map((one) => one.role)).toEqual([
      'sealer',
      'sealer',
      'observer',
      'sealer',
    ])
  })

  function candidate(): Parameters<TestLog['ask']> {
    return [new TestOrganisation('bank-d'), log.invite(a, 'bank-d')]
  }

  it('an observer accepts groups, moves and leaves by itself', () => {
    start('loans')
    role(a, regulator, 'observer')
    expect(log.post(regulator, { kind: 'answer', groups: ['loans'], isYes: true })).toBeUndefined()
    const place = { ...regulator.organisation.place, host: '10.0.0.9' }
    expect(log.post(regulator, { kind: 'move', place })).toBeUndefined()
    expect(role(regulator, regulator, 'none')).toBeUndefined()
    expect(log.post(regulator, { kind: 'leave' })).toBeUndefined()
  })

  it('neither of two members can exclude the other', () => {
    start('loans', b)
    expect(log.post(a, { kind: 'remove', member: b.id })).toMatch(/of two members/)
    expect(log.post(a, { kind: 'revoke', nodeId: nodeOf(b) })).toMatch(/of two members/)
    expect(role(a, b, 'observer')).toMatch(/of two sealers/)
    expect(log.post(b, { kind: 'leave' })).toBeUndefined()
    expect(log.post(a, { kind: 'leave' })).toMatch(/the last member/)
  })

  it('roles need a majority, even where one approval admits a member', () => {
    log = new TestLog()
    log.found(a, 1, { protection: 'closed' })
    for (const one of [b, c, regulator]) log.admit(one, [a])
    start('loans', b, c)
    role(a, c, 'none')
    role(a, regulator, 'sealer')
    expect(lists().groups[0]?.changes).toMatchObject([{ votesNeeded: 2 }, { votesNeeded: 2 }])
  })
})

describe('an open alliance', () => {
  const close = (
    by: TestOrganisation,
    group: number,
    protection: 'closed' | 'committee' = 'closed',
  ) => log.post(by, { kind: 'close', group, protection, signature: '' })

  beforeEach(() => {
    log = new TestLog()
    log.found(a)
    log.admit(b, [a])
    log.admit(c, [a, b])
  })

  it('closes a group when all its sealers have voted for it with its present members', () => {
    start('loans', b)
    expect(close(c, 2)).toBe('only sealers of loans decide this')
    close(a, 2)
    for (const one of [a, b]) role(one, c, 'observer')
    log.post(c, { kind: 'answer', groups: ['loans'], isYes: true })
    close(b, 2)
    expect(lists().groups[0]).toMatchObject({ protection: 'open', closingVotes: ['bank-b'] })
    close(a, 2)
    expect(lists().groups[0]?.protection).toBe('closed')
    expect(groupPlans(log.state, a.id)[0]?.genesis.closed).toBeUndefined()
    expect(close(a, 2, 'committee')).toMatch(/which is final/)
  })

  it('starts closed groups after all members have closed the first one', () => {
    for (const one of [a, b, c]) close(one, 1)
    start('loans', b)
    expect(groupPlans(log.state, a.id)[0]?.genesis.closed).toBeDefined()
  })
})

describe('a removal that would stop a group', () => {
  const sealers = ['a', 'b', 'c', 'd']
  const actualWith = (...online: readonly string[]): ActualRoles => ({
    sealers,
    observers: [],
    current: new Set(online),
    connected: new Set(online),
  })
  const entry = (id: string, now: GroupMember['role'] = 'sealer'): GroupMember => ({
    member: id,
    role: now,
    nodeId: id,
  })

  function steps(
    present: readonly GroupMember[],
    wanted: string,
    online: string,
  ): readonly string[] {
    const terms = { approvals: 'majority', observerContract: '' } as const
    const members = wanted.split('').map((id) => entry(id))
    const agreed = {
      ...terms,
      number: 2,
      name: 'loans',
      protection: 'closed',
      members,
      closingVotes: new Map(),
    } as const
    const actual = { ...actualWith(...online.split('')), closed: { ...terms, members: present } }
    return stepsOf(agreed, actual, 'a').map((step) =>
      step.kind === 'member' ? `${step.member} ${step.role}` : step.kind,
    )
  }

  it('takes the rights of the member at once, and its node when the others are online', () => {
    const all = sealers.map((id) => entry(id))
    expect(steps(all, 'abc', 'abd')).toEqual(['d leaving'])
    const leaving = all.with(3, entry('d', 'leaving'))
    expect(steps(leaving, 'abc', 'abd')).toEqual([])
    expect(steps(leaving, 'abc', 'abcd')).toEqual(['d none'])
  })

  it('drops one node at a time, the offline one first', () => {
    const present = [entry('a'), entry('b'), entry('c', 'leaving'), entry('d', 'leaving')]
    expect(steps(present, 'ab', 'abc')).toEqual(['d none'])
  })

  it('waits in an open group too', () => {
    const wanted = new Map(['a', 'b', 'c'].map((id) => [id, 'sealer'] as const))
    expect(roleSteps(wanted, actualWith('a', 'b', 'd'))).toEqual([])
    expect(roleSteps(wanted, actualWith('a', 'b', 'c'))).toEqual([{ nodeId: 'd', role: 'none' }])
  })
})
