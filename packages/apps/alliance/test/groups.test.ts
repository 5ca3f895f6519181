import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { beforeEach, describe, expect, it } from 'vitest'
import { assertKnowsExtensions } from '../src/agent/candidate-release.ts'
import { assertPossible, assertUpdated } from '../src/control/ethereum-groups.ts'
import { listsOf } from '../src/control/view.ts'
import type { GroupExtensionFields } from '../src/log/content.ts'
import { groupPlans, roleSteps } from '../src/log/plan.ts'

const [a, b, c, regulator] = ['bank-a', 'bank-b', 'bank-c', 'regulator'].map(
  (name) => new TestOrganisation(name),
) as [TestOrganisation, TestOrganisation, TestOrganisation, TestOrganisation]
let log: TestLog

beforeEach(() => {
  log = new TestLog()
  log.found(a)
  log.admit(b, [a])
  log.admit(c, [a, b])
  log.admit(regulator, [a, b, c])
})

function propose(name: string, ...sealers: readonly TestOrganisation[]): string | undefined {
  const ids = sealers.map(({ id }) => id)
  return log.post(sealers[0]!, { kind: 'group', name, sealers: ids, observers: [] })
}
const answer = (by: TestOrganisation, isYes: boolean, ...groups: string[]) =>
  log.post(by, { kind: 'answer', groups, isYes })
const viewOf = (name: string) =>
  listsOf(log.state, a.id, log.nowMs).groups.findLast((group) => group.name === name)

describe('a group', () => {
  it('starts when all have accepted, with a number and one first block for all', () => {
    propose('loans', a, b, c)
    answer(b, true, 'loans')
    expect(viewOf('loans')).toMatchObject({ status: 'proposed', number: undefined })
    expect(groupPlans(log.state, b.id)).toEqual([])
    answer(c, true, 'loans')
    const [plan] = groupPlans(log.state, b.id)
    const nodes = [a, b, c].map(({ organisation }) => organisation.place.nodeId)
    expect(plan).toMatchObject({ number: 2, genesis: { sealers: nodes, timeMs: log.nowMs } })
    expect(groupPlans(log.state, regulator.id)).toEqual([])
  })

  it('can have the extension ethereum, with a free id and updated agents', () => {
    const group = { kind: 'group', sealers: [a.id], observers: [] } as const
    log.post(a, { ...group, name: 'coins', ethereumChainId: 7 })
    // Earlier releases accept it, so this one must.
    log.post(a, { ...group, name: 'plain', ethereumChainId: -1 })
    expect(groupPlans(log.state, a.id).map(({ genesis }) => genesis.ethereumChainId)).toEqual([
      7,
      undefined,
    ])
    const check = (name: string, chainId: number) => () =>
      assertPossible(log.state, { name, chainId }, 'standard', [{ group: 1, chainId: 8 }])
    expect(check('coins', 7)).not.toThrow()
    expect(check('other', 7)).toThrow('group coins has the chain id 7')
    expect(check('other', 8)).toThrow('group 1 has the chain id 8')
    log.post(b, { kind: 'revision', revision: 2 })
    log.post(c, { kind: 'revision', revision: 1 })
    expect(() => assertUpdated(log.state, [b.id, c.id], ['ethereum'])).toThrow(
      'the agent of bank-c has',
    )
  })

  it('has work_receipts only if its statement names it, and all its members know it', () => {
    log.post(b, { kind: 'revision', revision: 5 })
    log.post(c, { kind: 'revision', revision: 4 })
    const start = (name: string, other: TestOrganisation, fields: GroupExtensionFields) => {
      log.post(a, { kind: 'group', name, sealers: [a.id, other.id], observers: [], ...fields })
      answer(other, true, name)
      return groupPlans(log.state, a.id).at(-1)?.genesis.extensions
    }
    const extensions = ['work_receipts'] as const
    expect(start('new', b, { ethereumChainId: 7, extensions })).toEqual(extensions)
    expect(start('mixed', c, { ethereumChainId: 8, extensions })).toBeUndefined()
    expect(start('earlier', b, { ethereumChainId: 9 })).toBeUndefined()
    expect(start('plain', b, { extensions })).toBeUndefined()
    expect(() => assertUpdated(log.state, [c.id], extensions)).toThrow(/work_receipts.*bank-c/)
    const invitation = c.id
    log.post(a, { kind: 'invite', invitation, name: 'bank-z', untilMs: log.nowMs + 1000 })
    const genesis = '[extensions]\n    work_receipts=true\n'
    const ask = (revision: number, text: string) => () =>
      assertKnowsExtensions(log.state, { invitation, revision }, text)
    expect(ask(4, genesis)).toThrow('needs a newer release')
    expect(ask(5, genesis)).not.toThrow()
    expect(ask(4, '')).not.toThrow()
  })

  it('does not start when one declines, and its name becomes free', () => {
    propose('loans', a, b)
    expect(propose('LOANS', b, a)).toBe('there is a group LOANS already')
    answer(b, false, 'loans')
    expect(viewOf('loans')?.status).toBe('ended')
    expect(propose('loans', a, c)).toBeUndefined()
    expect(viewOf('loans')?.status).toBe('proposed')
  })

  it('gets a regulator as observer, in several groups with one statement of each', () => {
    for (const name of ['loans', 'bonds']) {
      propose(name, a, b)
      answer(b, true, name)
    }
    const groups = ['loans', 'bonds']
    const vote = { kind: 'role', groups, member: regulator.id, role: 'observer' } as const
    expect(log.post(c, vote)).toBe('only sealers of loans decide this')
    log.post(a, vote)
    expect(viewOf('bonds')?.changes).toEqual([
      { name: 'regulator', role: 'observer', votes: ['bank-a'], votesNeeded: 2 },
    ])
    log.post(b, vote)
    answer(regulator, true, ...groups)
    expect(groupPlans(log.state, regulator.id).map(({ number }) => number)).toEqual([2, 3])
  })

  it('loses a sealer by its own decision or by that of the others, but never the last one', () => {
    propose('loans', a, b, c)
    answer(b, true, 'loans')
    answer(c, true, 'loans')
    const role = (by: TestOrganisation, member: TestOrganisation, to: 'observer' | 'none') =>
      log.post(by, { kind: 'role', groups: ['loans'], member: member.id, role: to })
    role(a, c, 'observer')
    expect(viewOf('loans')?.members.at(-1)?.role).toBe('sealer')
    role(b, c, 'observer')
    expect(viewOf('loans')?.members.at(-1)?.role).toBe('observer')
    role(b, b, 'none')
    expect(role(a, a, 'none')).toBe('loans needs at least one sealer')
    log.post(a, { kind: 'leave' })
    expect(viewOf('loans')?.status).toBe('ended')
  })
})

describe('the steps to the agreed roles', () => {
  const wanted = new Map([
    ['a', 'sealer'],
    ['b', 'sealer'],
    ['c', 'observer'],
  ] as const)
  const actual = {
    sealers: ['a'],
    observers: [],
    current: new Set<string>(),
    connected: new Set(['a', 'b', 'c']),
  }

  it('add nodes as observers first, and sealers when they have all blocks', () => {
    const observer = (nodeId: string) => ({ nodeId, role: 'observer' })
    expect(roleSteps(wanted, actual)).toEqual([observer('b'), observer('c')])
    const later = { ...actual, observers: ['b', 'c'] }
    expect(roleSteps(wanted, later)).toEqual([])
    expect(roleSteps(wanted, { ...later, current: new Set(['b', 'c']) })).toEqual([
      { nodeId: 'b', role: 'sealer' },
    ])
  })

  it('remove others, but not the only sealer before there is another one', () => {
    expect(roleSteps(wanted, { ...actual, sealers: ['a', 'x'], observers: ['b', 'c'] })).toEqual([
      { nodeId: 'x', role: 'none' },
    ])
    const alone = { ...actual, sealers: ['x'], observers: ['a', 'b', 'c'] }
    expect(roleSteps(wanted, alone)).toEqual([])
  })
})
