import { guomiSuite } from '@bcos-ts/crypto'
import { HOUR_MS, TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { beforeEach, describe, expect, it } from 'vitest'
import { applyAll } from '../src/log/apply.ts'
import { networkPlan } from '../src/log/plan.ts'

const [a, b, c, d] = ['bank-a', 'bank-b', '银行c', 'bank-d'].map(
  (name) => new TestOrganisation(name),
) as [TestOrganisation, TestOrganisation, TestOrganisation, TestOrganisation]
let log: TestLog
const names = (): string[] => [...log.state.members.values()].map(({ name }) => name)

beforeEach(() => {
  log = new TestLog()
  log.found(a)
})

describe('an organisation joins', () => {
  it('when more than half of the members approve its request', () => {
    log.ask(b, log.invite(a, b.name))
    expect(names()).toEqual([a.name])
    log.post(a, { kind: 'vote', request: log.lastId, isFor: true })
    expect(names()).toEqual([a.name, b.name])
    log.ask(c, log.invite(b, c.name))
    const request = log.lastId
    log.post(b, { kind: 'vote', request, isFor: true })
    expect(names()).toHaveLength(2)
    log.post(a, { kind: 'vote', request, isFor: true })
    expect(names()).toHaveLength(3)
    expect(log.state.decided.get(request)).toBe(true)
  })

  it('not when too many members decline', () => {
    log.admit(b, [a])
    log.ask(c, log.invite(a, c.name))
    const request = log.lastId
    log.post(b, { kind: 'vote', request, isFor: false })
    expect(log.state.decided.get(request)).toBe(false)
    expect(log.post(a, { kind: 'vote', request, isFor: true })).toMatch(/it was decided/)
  })

  it('with an invitation that is its own, unused, valid and known', () => {
    const keys = log.invite(a, b.name)
    expect(log.ask(c, keys)).toBe('the invitation is for bank-b')
    expect(log.ask(b, new TestOrganisation('x').keys)).toBe('no member has sent this invitation')
    expect(log.ask(b, keys)).toBeUndefined()
    expect(log.ask(new TestOrganisation(b.name), keys)).toBe('the invitation was already used')
    const late = log.invite(a, c.name, 1)
    log.nowMs += 2 * HOUR_MS
    expect(log.ask(c, late)).toBe('the invitation has expired')
  })

  it('not with a copied proof, a name that differs by case only, or the node of a member', () => {
    const keys = log.invite(a, b.name)
    log.ask(b, keys)
    const { content, ...asked } = JSON.parse(
      new TextDecoder().decode(log.entries.at(-1)!.bytes.subarray(65)),
    )
    const thief = new TestOrganisation(b.name)
    const copy = { ...asked, organisation: thief.organisation }
    expect(log.post(thief, copy)).toBe('the candidate does not have the secret of the invitation')
    expect(
      log.post(a, { kind: 'invite', invitation: '00'.repeat(20), name: 'BANK-A', untilMs: 0 }),
    ).toBe('a member has the name BANK-A already')
    const place = a.organisation.place
    expect(log.ask(d, log.invite(a, d.name), { ...d.organisation, place })).toBe(
      'its node belongs to another member',
    )
    expect(content).toBeUndefined()
  })

  it('only with the certificate of its own authority', () => {
    const stolen = { ...b.organisation, authority: a.organisation.authority }
    expect(log.ask(b, log.invite(a, b.name), stolen)).toMatch(/authority does not belong/)
    const renamed = { ...b.organisation, name: d.name }
    expect(log.ask(b, log.invite(a, d.name), renamed)).toMatch(/authority does not belong/)
  })
})

describe('a lying member', () => {
  beforeEach(() => {
    log.admit(b, [a])
    log.admit(c, [a, b])
  })

  it('cannot repeat, alter or transfer a statement', () => {
    const old = log.entries.at(-1)!.bytes
    expect(log.add(old).refusal).toBe('it is a repetition of an old statement')
    const altered = old.slice()
    altered[altered.length - 3]! ^= 1
    expect(log.add(altered).refusal).toBeDefined()
    const other = new TestLog()
    other.found(a, 'all')
    other.admit(b, [a])
    other.admit(c, [a, b])
    expect(other.add(old).refusal).toBe('it is for another alliance')
  })

  it('cannot remove another one alone, and a stranger can state nothing', () => {
    expect(log.post(c, { kind: 'remove', member: a.id })).toBeUndefined()
    expect(log.post(c, { kind: 'remove', member: a.id })).toBeUndefined()
    expect(names()).toContain(a.name)
    expect(log.post(d, { kind: 'remove', member: a.id })).toBe('only members can state this')
    log.post(b, { kind: 'remove', member: a.id })
    expect(names()).toEqual([b.name, c.name])
  })

  it('cannot write to the configuration of others with its address', () => {
    for (const host of ['127.0.0.1\nlisten_port=1', 'a b', ':::', '-x', '']) {
      const place = { ...c.organisation.place, host }
      expect(log.post(c, { kind: 'move', place }), host).toMatch(/"host" is missing or invalid/)
    }
    const place = { ...c.organisation.place, host: 'fd00::1' }
    expect(log.post(c, { kind: 'move', place })).toBeUndefined()
  })
})

it('a member leaves, and its authority and node disappear from the files of the others', () => {
  log.admit(b, [a])
  expect(networkPlan(log.state, new Set()).authorities).toHaveLength(2)
  log.post(b, { kind: 'leave' })
  const plan = networkPlan(log.state, new Set())
  expect(plan.authorities).toEqual([a.organisation.authority])
  expect(plan.nodeIds).toEqual([a.organisation.place.nodeId])
  const { nodeId } = b.organisation.place
  expect(networkPlan(log.state, new Set([nodeId])).nodeIds).toContain(nodeId)
  expect(log.post(a, { kind: 'leave' })).toMatch(/the last member cannot leave/)
})

describe('the certificate of a node', () => {
  const { nodeId } = b.organisation.place
  const revoke = (by: TestOrganisation, node = nodeId): string | undefined =>
    log.post(by, { kind: 'revoke', nodeId: node })

  beforeEach(() => {
    log.admit(b, [a])
    log.admit(c, [a, b])
  })

  it('is revoked by its organisation alone, which goes on with another node', () => {
    expect(revoke(b)).toBeUndefined()
    expect(revoke(b)).toBe('the certificate is revoked already')
    expect(names()).toHaveLength(3)
    const next = { ...b.organisation.place, nodeId: 'ab'.repeat(64) }
    expect(log.post(b, { kind: 'move', place: next })).toBeUndefined()
    const plan = networkPlan(log.state, new Set())
    expect(plan.nodeIds).toContain(next.nodeId)
    expect(plan.nodeIds).not.toContain(nodeId)
    expect(plan.revokedIds).toEqual([nodeId])
    const early = networkPlan(log.state, new Set([nodeId]))
    expect(early.nodeIds).toContain(nodeId)
    expect(early.revokedIds).toEqual([])
    expect(log.post(b, { kind: 'move', place: b.organisation.place })).toMatch(/is revoked/)
  })

  it('is revoked by others only with the votes of more than half of them', () => {
    revoke(a)
    revoke(a)
    expect(log.state.revoked.size).toBe(0)
    revoke(c)
    expect([...log.state.revoked.keys()]).toEqual([nodeId])
    expect(revoke(a, 'cd'.repeat(64))).toBe('no member has this node')
  })

  it('stays while a group has no other sealer', () => {
    log.post(b, { kind: 'group', name: 'own', sealers: [b.id], observers: [] })
    expect(revoke(b)).toMatch(/the only sealer of own/)
    const alone = new TestLog()
    alone.found(a)
    expect(alone.post(a, { kind: 'revoke', nodeId: a.organisation.place.nodeId })).toMatch(
      /the last member/,
    )
  })
})

it('all readers of the log compute the same list', () => {
  log.admit(b, [a])
  log.admit(c, [a, b])
  log.add(Uint8Array.of(1, 2, 3))
  expect(applyAll(log.entries, a.suite)).toEqual(log.state)
})

it('works with national cryptography', () => {
  const [first, second] = [
    new TestOrganisation('甲', guomiSuite),
    new TestOrganisation('乙', guomiSuite),
  ]
  const national = new TestLog()
  const add = national.add.bind(national)
  national.add = (bytes) => add(bytes, guomiSuite)
  national.found(first)
  national.admit(second, [first])
  expect(national.state.members.size).toBe(2)
})
