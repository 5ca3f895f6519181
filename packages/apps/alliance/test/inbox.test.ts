import { toHex } from '@bcos-ts/common'
import { controlOf } from '@bcos-ts/fixtures/alliance/inboxes'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { decodeExtensionProposal, extensionDigest } from '@bcos-ts/protocol/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import type { AgentControl } from '../src/control/agent-control.ts'
import { answerStatement } from '../src/control/group-statements.ts'
import { callPhrases, sentenceOf } from '../src/inbox/item.ts'
import { notesOf, REVISION } from '../src/log/notes.ts'
import { phraseOf } from '../src/phrase.ts'

const named = (name: string) => new TestOrganisation(name)
const [a, b, c, d, authority] = [named('a'), named('b'), named('c'), named('d'), named('authority')]
let log: TestLog
let controls: Map<TestOrganisation, AgentControl>

const at = (one: TestOrganisation): AgentControl => controls.get(one)!
const itemsOf = async (one: TestOrganisation) => (await at(one).inbox()).items
const textsOf = async (one: TestOrganisation) => (await itemsOf(one)).map(({ text }) => text)
const answerFirst = async (one: TestOrganisation, isApproved = true, words = '') =>
  at(one).decide({ id: (await itemsOf(one))[0]!.id, isApproved, words })
const propose = (by: TestOrganisation, name: string, sealers = ['b', 'c']) =>
  at(by).proposeGroup({ name, sealers, observers: [] })

beforeEach(() => {
  log = new TestLog()
  log.release = { revision: REVISION }
  log.found(a, 'majority', { protection: 'closed' })
  log.post(a, { kind: 'revision', revision: REVISION })
  log.admit(b, [a])
  log.admit(c, [a, b])
  log.admit(authority, [a, b], { memberKind: 'regulator' })
  controls = new Map([a, b, c, authority].map((one) => [one, controlOf(log, one)]))
})

describe('the inbox', () => {
  it('asks the banks for the words of a candidate, and never shows them', async () => {
    log.ask(d, log.invite(a, 'd'))
    const words = phraseOf(log.lastId)
    expect(JSON.stringify(await at(b).inbox())).not.toContain(words)
    expect(await textsOf(authority)).toEqual([])
    await expect(answerFirst(b, true, 'other words')).rejects.toMatchObject({
      message: expect.stringContaining('not the words'),
      details: { reason: 'wrongWords' },
    })
    const [before] = await itemsOf(c)
    expect(await answerFirst(b, true, words)).toEqual({
      status: 'counted',
      votes: 1,
      votesNeeded: 2,
    })
    expect(await textsOf(b)).toEqual([])
    expect(await itemsOf(c)).toMatchObject([
      {
        id: before!.id,
        text: 'd asks to join as a bank, which seals and votes; a invited it, and its node is at 127.0.1.1:30300 (1 of 2 votes: b).',
      },
    ])
    expect(await answerFirst(c, true, words)).toMatchObject({ status: 'decided' })
    expect(await textsOf(a)).toEqual([])
  })

  it('names the members and terms of a group, and refuses one that has changed since', async () => {
    const members = { name: 'loans', sealers: ['b', 'c'], isBusiness: true }
    await at(a).proposeGroup({ ...members, observers: ['authority'] })
    const [listed] = await itemsOf(b)
    expect(listed!.text).toMatch(
      /^a proposes the group loans; sealers with a vote: a, b, c; observers: authority; every document goes to authority; .*3653 days.*table_owners \(1 of 4 have accepted\)\.$/,
    )
    const underWay = answerStatement(log.state, { groups: ['loans'], isYes: true })
    await answerFirst(c, false)
    await at(a).proposeGroup({ ...members, observers: [] })
    await expect(at(b).decide({ id: listed!.id, isApproved: true })).rejects.toThrow(
      'no longer waits',
    )
    expect(log.post(b, underWay)).toMatch(/^another group has taken the name/)
    await answerFirst(b)
    expect(await answerFirst(c)).toMatchObject({ status: 'decided' })
    expect(log.state.groups.get('loans')?.status).toBe('running')
  })

  it('shows a vote only to those that can still cast it, and starts no second one', async () => {
    await propose(a, 'loans')
    for (const one of [b, c]) await answerFirst(one)
    await at(a).changeRole({ groups: ['loans'], member: 'authority', role: 'observer' })
    const [late] = await itemsOf(c)
    await answerFirst(b)
    await expect(at(c).decide({ id: late!.id, isApproved: true })).rejects.toThrow(
      'no longer waits',
    )
    expect(await textsOf(authority)).toEqual([expect.stringContaining('The sealers of loans ask')])

    await at(a).changeRole({
      groups: ['1'],
      member: 'authority',
      role: 'observer',
      isWitness: true,
    })
    await at(a).remove({ member: 'c' })
    await at(a).revoke({ node: 'c' })
    expect((await itemsOf(b)).map(({ kind }) => kind)).toEqual(['removal', 'revocation', 'role'])
    expect(await textsOf(c)).toEqual([
      expect.stringContaining('authority seals group 1 as a witness'),
    ])
    await answerFirst(c)
    expect(log.state.members.get(authority.id)?.isWitness).toBe(true)
    await answerFirst(b, false)
    expect((await itemsOf(b)).map(({ kind }) => kind)).toEqual(['revocation'])
    expect(log.state.members.has(c.id)).toBe(true)
  })

  it('lets no member bury the proposals of another one', async () => {
    for (let count = 0; count < 25; count++) await propose(a, `flood${count}`, ['b'])
    await propose(c, 'honest', ['b'])
    const { items, moreFrom } = await at(b).inbox()
    expect([items.length, items.at(-1)?.group, moreFrom]).toEqual([21, 'honest', ['a']])
  })

  it('shows every argument of a call, also of a function without a sentence', () => {
    expect(sentenceOf(callPhrases('New.thing', { function: '"{name}"', n: '2' }))).toBe(
      'call New.thing, with function = "{name}", with n = 2',
    )
    expect(
      sentenceOf(callPhrases('GroupMembers.retireAccount', { account: '0x1', successor: '0x2' })),
    ).toBe('retire the account 0x1, with successor = 0x2')
  })
})

describe('a proposal of extensions in the log', () => {
  const [genesis, text] = ['ab'.repeat(32), 'documents=1 in a block from 1 to 9']
  const signedBy = ({ suite, nodeKeys }: TestOrganisation, signed = text) => [
    toHex(suite.sign(extensionDigest(genesis, decodeExtensionProposal(signed)!, suite), nodeKeys)),
  ]
  const proposal = (by: TestOrganisation, proposed = text) =>
    ({
      kind: 'extensions',
      group: 1,
      genesis,
      proposals: [proposed],
      signatures: signedBy(by, proposed),
    }) as const

  it('takes only the signatures of the own node, and no repeated statement', () => {
    const { lastAt } = notesOf(log.state)
    expect(log.post(authority, proposal(authority))).toMatch(/^only sealers/)
    expect(log.post(a, proposal(b))).toBe('the node has not signed this')
    expect(log.post(a, proposal(a))).toBeUndefined()
    const [id, { bytes }] = [log.lastId, log.entries.at(-1)!]
    const sign = (by: TestOrganisation, node = by) =>
      log.post(by, { kind: 'extensionsSigned', proposal: id, signatures: signedBy(node) })
    expect(sign(b, c)).toBe('the node has not signed this')
    expect(sign(d)).toMatch(/^only the members/)
    expect(sign(b)).toBeUndefined()
    expect(log.add(bytes).refusal).toMatch(/repetition/)
    log.post(a, proposal(a))
    expect(sign(c)).toMatch(/replaced/)
    // A release that ignores these notes must accept the same later ones.
    expect(notesOf(log.state).lastAt).toEqual(lastAt)
  })

  it.each([
    'documents=1 in a block from 1 until 2027-01-17T08:00:00.000Z',
    'safe_rules_2=1 in a block from 1 to 9',
    'safe_rules=1 in a block from 1 to 9, with safe_rules_2',
  ])('waits until every agent can read it, and then admits no older one: %s', (newer) => {
    log.release = { revision: 11 }
    log.admit(d, [a, b], true)
    expect(log.post(a, proposal(a, newer))).toBe(
      'the agents of these members must run a newer release first: d',
    )
    const { revisionMin } = log.state
    expect(log.post(a, proposal(a))).toBeUndefined()
    expect(log.state.revisionMin).toBe(revisionMin)

    log.post(d, { kind: 'revision', revision: REVISION })
    expect(log.post(a, proposal(a, newer))).toBeUndefined()
    expect(log.ask(named('e'), log.invite(a, 'e'))).toMatch(/needs a newer release/)
  })
})

describe('a new group', () => {
  const extensionsOf = (name: string) => log.state.groups.get(name)?.extensions

  it('has safe_rules_2 if all of its members know it', async () => {
    log.release = { revision: 11 }
    log.admit(d, [a, b])
    await propose(a, 'newer', ['b'])
    await propose(a, 'mixed', ['b', 'd'])
    expect(extensionsOf('newer')?.slice(-2)).toEqual(['safe_rules', 'safe_rules_2'])
    expect(extensionsOf('mixed')?.at(-1)).toBe('safe_rules')
  })

  it('does not get safe_rules_2 without safe_rules', () => {
    const members = { sealers: [a.id, b.id], observers: [] }
    log.post(a, {
      kind: 'group',
      name: 'odd',
      ...members,
      extensions: ['ownership', 'safe_rules_2'],
    })
    expect(extensionsOf('odd')).toEqual(['ownership'])
  })
})
