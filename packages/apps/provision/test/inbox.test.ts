// @module-tag system
import { REVISION } from '@bcos-ts/alliance/internal'
import type { AgentControl } from '@bcos-ts/alliance/internal/agent'
import { bareHex, concatBytes, fromHex, systemClock, toHex, utf8 } from '@bcos-ts/common/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { controlOf, memoryOfInbox } from '@bcos-ts/fixtures/alliance/inboxes'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { votedFunctions } from '@bcos-ts/node/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { accountOf, generateAccount, NativeAddress } from '@bcos-ts/sdk'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { ChainExtensions } from '../src/alliance/inbox/chain-extensions.ts'
import { ClosedGroupVotes } from '../src/alliance/inbox/closed-group-votes.ts'
import { Members, suite } from './alliance-members.ts'

const suites = await createNodeSuites()
const named = (name: string) => new TestOrganisation(name)
const [a, b, c, authority] = [named('a'), named('b'), named('c'), named('authority')]
const all = [a, b, c, authority]
const memories = new Map(all.map((one) => [one, memoryOfInbox()]))
const controls = new Map<TestOrganisation, AgentControl>()
const log = new TestLog()
const DAY_MS = 86_400_000
/** The clock of the agents. While it is ahead, the group looks to them as if it had been idle for so long. */
const clock = { aheadMs: 0, nowMs: (): number => systemClock.nowMs() + clock.aheadMs }
let members: Members

const accountAt = ({ keys }: TestOrganisation) => accountOf(keys.secretKey, suite)
const at = (one: TestOrganisation): AgentControl => controls.get(one)!

function startAgent(one: TestOrganisation): void {
  const { client, host } = members.of(one)
  const user = { client, account: accountAt(one), clock }
  const inbox = {
    nodeId: one.organisation.place.nodeId,
    votes: new ClosedGroupVotes(user, suites),
    extensions: new ChainExtensions({ ...user, nodeKeys: one.nodeKeys, nodeFolder: '' }),
    memory: memories.get(one)!,
  }
  controls.set(one, controlOf(log, one, { host, inbox }))
}

async function settle(): Promise<void> {
  const heights = () => Promise.all(all.map((one) => members.of(one).client.getBlockNumber()))
  await expect.poll(async () => new Set(await heights()).size).toBe(1)
}

async function itemsOf(one: TestOrganisation) {
  await settle()
  return (await at(one).inbox()).items
}

const textsOf = async (one: TestOrganisation) => (await itemsOf(one)).map(({ text }) => text)
const setting = (key: string, value: string) => ({
  to: NativeAddress.systemConfig,
  data: concatBytes(
    selectorOf('setValueByKey(string,string)', suite),
    encodeAbi(['string', 'string'], [key, value]),
  ),
})
const vote = (
  by: TestOrganisation,
  key: string,
  value: string,
  extraData: Uint8Array = new Uint8Array(),
) => members.of(by).client.send(accountAt(by), { ...setting(key, value), extraData })
const approve = (by: TestOrganisation, id = '') => at(by).decide({ id, isApproved: true })

beforeAll(async () => {
  log.release = { revision: REVISION }
  log.found(a, 'majority', { protection: 'closed' })
  log.post(a, { kind: 'revision', revision: REVISION })
  log.admit(b, [a])
  log.admit(c, [a, b])
  log.admit(authority, [a, b], true)
  members = new Members(log, all)
  await members.start()
})

beforeEach(async () => {
  if (controls.size > 0) return
  const nodes = ['sealer', 'sealer', 'sealer', 'observer'].map((role) => ({ role }))
  for (const one of all) {
    await members.until(() => members.listsAt(one).ledger?.chain, { nodes })
    startAgent(one)
  }
})

afterAll(() => members.dispose())

it('knows the votes of people from the declarations, without those of agents', () => {
  const names = votedFunctions(suites).map(({ name }) => name)
  const ofPeople =
    'setValueByKey insert freeze freezeAccount setLimits setRetention requireAuditor allowAuditor retireAccount releaseAccount'
  expect(names).toEqual(expect.arrayContaining(ofPeople.split(' ')))
  expect(
    names.filter((name) => /^(?:set|replace)(?:Member|Regulators|Observer)/.test(name)),
  ).toEqual([])
})

it('signs the vote of an account that has none, and nothing else', async () => {
  const { to, data } = setting('tx_count_limit', '2000')
  const call = { group: 1, to, data: toHex(data), account: generateAccount(suite).address }
  const other = toHex(selectorOf('setAccounts(string,string)', suite))
  expect(await at(a).signVote({ ...call, data: other })).toEqual({})
  const retire =
    toHex(selectorOf('retireAccount(address,address)', suite)) + '11'.repeat(20).padStart(64, '0')
  const retirement = (successor: string) =>
    at(a).signVote({
      ...call,
      to: GROUP_MEMBERS_ADDRESS,
      data: retire + successor.padStart(64, '0'),
    })
  expect(await retirement(call.account)).toEqual({})
  expect(await retirement('')).toHaveProperty('raw')
  expect(await at(a).signVote({ ...call, account: b.id })).toEqual({})
  expect(await at(authority).signVote(call)).toEqual({})
  const { raw = '' } = await at(a).signVote(call)
  await members.of(a).client.transactRaw(fromHex(raw))
  expect(await at(a).countVotes(call)).toEqual({ votes: 1, votesNeeded: 2 })
  expect(await textsOf(b)).toEqual([
    'a proposes in group 1 to set "tx_count_limit" to "2000" (1 of 2 votes: a).',
  ])
  expect([await textsOf(a), await textsOf(authority)]).toEqual([[], []])
})

it('approves no replaced or decided vote, and shows no approval that came too late', async () => {
  const [replaced] = await itemsOf(b)
  await vote(a, 'tx_count_limit', '3000')
  const [[ofB], [ofC]] = [await itemsOf(b), await itemsOf(c)]
  await expect(approve(b, replaced?.id)).rejects.toThrow('no longer waits')
  expect(await approve(b, ofB?.id)).toEqual({ status: 'decided', votes: 2, votesNeeded: 2 })
  await settle()
  expect(await members.of(c).client.getSystemConfigByKey('tx_count_limit')).toBe('3000')
  await expect(approve(c, ofC?.id)).rejects.toThrow('no longer waits')
  await vote(c, 'tx_count_limit', '3000', utf8('approval'))
  startAgent(b)
  expect([await textsOf(a), await textsOf(b)]).toEqual([[], []])
})

it('keeps hostile text in its quotes, and remembers what was declined', async () => {
  await vote(a, 'x" to "1\u001b[2K\n\u202e', '{key}银行')
  const [item] = await itemsOf(b)
  expect(item?.text).toContain(
    String.raw`set "x\u{22} to \u{22}1\u{1b}[2K\u{a}\u{202e}" to "{key}银行" (1 of`,
  )
  await expect(approve(b, item?.id)).rejects.toThrow('the chain refuses this call')
  await at(b).decide({ id: item!.id, isApproved: false })
  startAgent(b)
  expect(await textsOf(b)).toEqual([])
})

it('shows the proposal of one member in the flood of another, and each of the flood in turn', async () => {
  await vote(c, 'tx_gas_limit', '400000000')
  await Promise.all(Array.from({ length: 22 }, (_, index) => vote(a, `key${index}`, '1')))
  await settle()
  const { items, moreFrom } = await at(b).inbox()
  expect([items.length, items[0]?.by, moreFrom]).toEqual([21, 'c', ['a']])
  for (const { id } of items) await at(b).decide({ id, isApproved: false })
  expect(await at(b).inbox()).toMatchObject({ items: { length: 2 }, moreFrom: [] })
})

it('switches extensions on when all sealers have approved and the other nodes have signed', async () => {
  const { client } = members.of(a)
  const genesis = bareHex(await client.getBlockHashByNumber(0))
  const proposals = ['hidden_transfers=2', 'hidden_settlement=1', 'documents=1'].map(
    (text) => `${text} in a block from 1 to 100000`,
  )
  const request = { group: 1, genesis, proposals }
  await expect(at(a).proposeExtensions({ ...request, genesis: 'ab'.repeat(32) })).rejects.toThrow(
    'cannot switch',
  )
  expect(await at(a).proposeExtensions(request)).toMatchObject({ votes: 1, votesNeeded: 3 })
  const idAt = async (one: TestOrganisation) =>
    (await itemsOf(one)).find(({ kind }) => kind === 'extension')?.id
  await approve(b, await idAt(b))
  const { length } = log.entries
  await at(authority).advanceExtensions()
  expect(log.entries).toHaveLength(length)
  expect(await approve(c, await idAt(c))).toMatchObject({
    status: 'agreed',
    awaited: [expect.stringContaining('of authority')],
  })
  for (const one of [authority, a]) await at(one).advanceExtensions()
  expect(await client.request('getExtensions')).toMatchObject({
    hidden_settlement: { isOn: true },
    documents: { isOn: true },
  })
})

it('shows when a proposal lapses, and then neither lists nor makes it', async () => {
  const genesis = bareHex(await members.of(a).client.getBlockHashByNumber(0))
  const proposals = ['table_owners=1 in a block from 1 until 2999-01-17T08:00:00.000Z']
  const request = { group: 1, genesis, proposals }
  const proposalsAt = async (one: TestOrganisation) =>
    (await textsOf(one)).filter((text) => text.includes('to switch'))
  await at(a).proposeExtensions(request)
  expect(await proposalsAt(b)).toEqual([
    'a proposes to switch table_owners on in group 1 for good, from block 1 on; the proposal lapses at 2999-01-17 08:00 UTC (1 of 3 votes: a).',
  ])
  clock.aheadMs = Date.UTC(2999, 0, 18) - systemClock.nowMs()
  expect(await proposalsAt(b)).toEqual([])
  await expect(at(a).proposeExtensions(request)).rejects.toThrow('cannot switch')
  clock.aheadMs = 0
})

it('lists votes for seven days once the group has safe_rules_2, also if it makes no block', async () => {
  const votesAt = async (one: TestOrganisation) =>
    (await textsOf(one)).flatMap((text) => /"(earlier|later)"/.exec(text)?.[1] ?? [])
  const { client } = members.of(a)
  const genesis = bareHex(await client.getBlockHashByNumber(0))
  const until = new Date(clock.nowMs() + 7 * DAY_MS).toISOString()
  const proposals = [
    `safe_rules=1 in a block from 1 until ${until}, with safe_rules_2`,
    `safe_rules_2=1 in a block from 1 until ${until}`,
  ]
  await vote(b, 'earlier', '1')
  clock.aheadMs = 8 * DAY_MS
  expect(await votesAt(c)).toEqual(['earlier'])
  clock.aheadMs = 0
  await at(a).proposeExtensions({ group: 1, genesis, proposals })
  for (const one of [b, c])
    await approve(one, (await itemsOf(one)).find(({ kind }) => kind === 'extension')?.id)
  for (const one of [authority, a]) await at(one).advanceExtensions()
  expect(await client.getExtensions()).toMatchObject({ safe_rules_2: { isOn: true } })
  const { blockNumber } = await vote(b, 'later', '1')
  await settle()
  const endOf = async (block: number) =>
    Number((await client.getBlockHeaderByNumber(block)).timestamp) + 7 * DAY_MS
  for (const [nowMs, expected] of [
    [await endOf(blockNumber - 1), ['earlier', 'later']],
    [await endOf(blockNumber), ['later']],
    [(await endOf(blockNumber)) + 1, []],
  ] as const) {
    clock.nowMs = () => nowMs
    expect(await votesAt(c)).toEqual(expected)
    startAgent(c)
    expect(await votesAt(c)).toEqual(expected)
  }
})
