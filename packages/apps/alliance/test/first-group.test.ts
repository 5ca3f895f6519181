import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { beforeEach, describe, expect, it } from 'vitest'
import { FollowedLog } from '../src/agent/followed-log.ts'
import { type Founding, partnersOf } from '../src/control/founding.ts'
import { groupStatement, roleStatements } from '../src/control/group-statements.ts'
import { listsOf } from '../src/control/view.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { historyText } from '../src/log/history.ts'
import { REVISION } from '../src/log/notes.ts'
import { groupPlans } from '../src/log/plan.ts'

const named = (name: string) => new TestOrganisation(name)
const [a, b, c, authority, supplier, notary] = [
  named('a'),
  named('b'),
  named('c'),
  named('authority'),
  named('supplier'),
  named('notary'),
]
const [KEY, NEXT_KEY] = [`02${'ab'.repeat(32)}`, `03${'cd'.repeat(32)}`]
const FOUNDING: Founding = {
  founder: 'a',
  group: 'business',
  banks: ['B', 'c'],
  regulators: ['authority'],
  participants: ['supplier'],
  witnesses: [],
}
const REGULATOR = { memberKind: 'regulator', isWitness: true } as const
let log: TestLog
const lists = () => listsOf(log.state, a.id, log.nowMs)
const own = () => ({ state: log.state, self: a.id })
const rolesIn = (group: number) =>
  agreedGroups(log.state)[group - 1]?.members.map(({ role, isWriter }) =>
    isWriter ? 'writer' : role,
  )
const answer = (by: TestOrganisation, isYes = true, group = 'business') =>
  log.post(by, { kind: 'answer', groups: [group], isYes })

function propose(more: Partial<Parameters<typeof groupStatement>[1]>): string | undefined {
  const request = { name: 'business', sealers: [], observers: [], isBusiness: true, ...more }
  return log.post(a, groupStatement(own(), request))
}

function admitAll(): void {
  log.admit(b, [a])
  log.admit(c, [a, b])
  log.admit(authority, [a, b], REGULATOR)
  log.admit(supplier, [a, b], { memberKind: 'participant' })
}

beforeEach(() => {
  log = new TestLog()
  log.release = { revision: REVISION, viewingKey: KEY }
  log.found(a, 'majority', { protection: 'closed' })
  log.post(a, { kind: 'revision', revision: REVISION })
})

describe('the partners of a founder', () => {
  it('have their regulator as a witness only while the banks cannot lose one', () => {
    const regulatorOf = (more: Partial<Founding>) =>
      partnersOf({ ...FOUNDING, ...more }).find(({ name }) => name === 'authority')
    expect(regulatorOf({})).toEqual({ name: 'authority', ...REGULATOR })
    expect(regulatorOf({ banks: ['b', 'c', 'd'] })).not.toHaveProperty('isWitness')
    expect(regulatorOf({ witnesses: ['notary'] })).not.toHaveProperty('isWitness')
  })

  it('need different, valid names', () => {
    expect(() => partnersOf({ ...FOUNDING, regulators: ['A'] })).toThrow('A is named twice')
    expect(() => partnersOf({ ...FOUNDING, group: 'my group' })).toThrow('is not a name')
  })
})

describe('the first group', () => {
  beforeEach(() => void propose({ expected: partnersOf(FOUNDING) }))

  it('starts with its terms when all have joined and every bank has accepted', () => {
    expect(lists().groups[0]).toMatchObject({ status: 'proposed', needsAllSealers: false })
    admitAll()
    answer(b)
    expect(lists().groups[0]).toMatchObject({ status: 'proposed', waiting: [{ name: 'c' }] })
    answer(c)
    expect(groupPlans(log.state, authority.id)[0]?.genesis).toMatchObject({
      closed: { members: [a.id, b.id, c.id] },
      privateExtensions: ['hidden_settlement', 'documents'],
      extensions: [
        'ownership',
        'table_owners',
        'consent',
        'asset_creators',
        'own_mandates',
        'safe_rules',
        'safe_rules_2',
      ],
      terms: { documentDays: 3653, auditor: KEY },
    })
    expect(rolesIn(1)).toEqual(['sealer', 'sealer', 'sealer', 'leaving', 'observer'])
    expect(rolesIn(2)).toEqual(['sealer', 'leaving', 'writer', 'sealer', 'sealer'])
    expect(lists()).toMatchObject({
      ledger: { needsAllSealers: false },
      groups: [{ needsAllSealers: false, regulators: ['authority'], isAudited: true }],
    })
  })

  it('does not take an organisation that was invited as something else', () => {
    log.admit(authority, [a])
    log.admit(b, [a, authority], true)
    expect(lists().groups[0]).toMatchObject({ waiting: [], members: [{ name: 'a' }] })
  })

  it('can be given up only by its founder, or by a bank that is asked', () => {
    log.admit(authority, [a], REGULATOR)
    expect(answer(authority, false)).toMatch(/no request/)
    expect(answer(a, false)).toBeUndefined()
    expect(lists().groups[0]?.status).toBe('ended')
  })

  it('is the only one that enrols organisations before they are members', () => {
    const again = { name: 'trap', expected: [{ name: 'authority', ...REGULATOR }] }
    expect(propose(again)).toMatch(/only the first group/)
  })
})

describe('a later business group', () => {
  it('has neither a participant nor a neutral witness as a regulator, and the latest key of the real one', () => {
    admitAll()
    log.admit(notary, [a, b], { memberKind: 'witness' })
    log.post(authority, { kind: 'viewingKey', viewingKey: NEXT_KEY })
    propose({ observers: ['supplier', 'authority'], witnesses: ['notary'] })
    for (const one of [supplier, notary, authority]) answer(one)
    expect(agreedGroups(log.state)[1]?.regulators).toEqual([authority.id])
    expect(groupPlans(log.state, a.id)[0]?.genesis.terms?.auditor).toBe(NEXT_KEY)
  })
})

describe('a witness', () => {
  const change = (by: TestOrganisation, groups: readonly string[], flags: object) =>
    roleStatements(own(), { groups, member: 'authority', role: 'observer', ...flags }).map(
      (content) => log.post(by, content),
    )

  function startAsObserver(): void {
    log.admit(b, [a])
    log.admit(c, [a, b])
    log.admit(authority, [a, b], true)
    propose({ sealers: ['b', 'c'], observers: ['authority'] })
    for (const one of [b, c, authority]) answer(one)
  }

  it('is an observer for which most banks have voted, and stays the regulator', () => {
    startAsObserver()
    expect(change(authority, ['1', 'business'], { isWitness: true })).toEqual([
      'the banks decide this',
      'only sealers of business decide this',
    ])
    change(a, ['1', '2'], { isWitness: true })
    expect(lists().members[3]?.witnessVotes).toEqual(['a'])
    expect([rolesIn(1)?.[3], rolesIn(2)?.[3]]).toEqual(['observer', 'observer'])
    change(b, ['1', 'business'], { isWitness: true })
    expect([rolesIn(1)?.[3], rolesIn(2)?.[3]]).toEqual(['leaving', 'leaving'])
    expect(agreedGroups(log.state)[1]?.regulators).toEqual([authority.id])
    const followed = new FollowedLog(a.suite)
    for (const entry of log.entries) followed.add(entry)
    expect(followed.events.map((event) => historyText(event))).toEqual(
      expect.arrayContaining(
        ['group 1', 'business'].map((one) => `authority became a witness of ${one}`),
      ),
    )
  })

  it('neither votes nor makes itself a writer, and steps down alone', () => {
    startAsObserver()
    for (const one of [a, b]) change(one, ['1', 'business'], { isWitness: true })
    expect(log.post(authority, { kind: 'remove', member: c.id })).toMatch(/does not invite/)
    expect(change(authority, ['business'], { isWriter: true })).toEqual([
      'only sealers of business decide this',
    ])
    change(authority, ['1', 'business'], {})
    expect([rolesIn(1)?.[3], rolesIn(2)?.[3]]).toEqual(['observer', 'observer'])
  })

  it('counts for nothing while one member runs an earlier release, which would ignore it', () => {
    log.release = { revision: 6 }
    log.admit(b, [a])
    log.admit(authority, [a, b], REGULATOR)
    expect(rolesIn(1)).toEqual(['sealer', 'sealer', 'observer'])
    expect(change(a, ['1'], { isWitness: true })[0]).toMatch(/newer release first: b, authority/)
  })

  it('cannot be prevented by a bank that reports an earlier release later', () => {
    startAsObserver()
    log.post(a, { kind: 'revision', revision: 3 })
    for (const one of [b, c]) change(one, ['1'], { isWitness: true })
    expect(rolesIn(1)?.[3]).toBe('leaving')
  })
})
