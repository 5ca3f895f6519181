import { toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { describe, expect, it } from 'vitest'
import { register } from '../src/agent/accounts.ts'
import { FollowedLog } from '../src/agent/followed-log.ts'
import type { GroupRules, NodeHost } from '../src/agent/ports.ts'
import { Directory } from '../src/control/directory.ts'
import { listsOf } from '../src/control/view.ts'
import { isConfusable, isDisplayName, typedName } from '../src/display-names.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { isNote } from '../src/log/apply-notes.ts'
import { applyAll } from '../src/log/apply.ts'
import type { Content } from '../src/log/content.ts'
import { historyText } from '../src/log/history.ts'
import { displayNameOf } from '../src/log/notes.ts'
import { networkPlan } from '../src/log/plan.ts'
import { idOf, nodeDigest, readStatement } from '../src/log/statement.ts'
import { digitsOf, isPhraseOf, phraseOf } from '../src/phrase.ts'

const a = new TestOrganisation('bank-a')
const b = new TestOrganisation('bank-b')
const c = new TestOrganisation('bank-c')
const [X, Y] = ['11'.repeat(20), '22'.repeat(20)]

/** bank-a and bank-b, with the group loans. */
function twoBanks(protection: 'open' | 'closed' = 'closed'): TestLog {
  const log = new TestLog()
  log.found(a, 'majority', { protection })
  log.admit(b, [a])
  log.post(a, { kind: 'group', name: 'loans', sealers: [a.id, b.id], observers: [] })
  log.post(b, { kind: 'answer', groups: ['loans'], isYes: true })
  return log
}

function followed({ entries }: TestLog): FollowedLog {
  const log = new FollowedLog(suite)
  for (const entry of entries) log.add(entry)
  return log
}

const named = (displayName: string): Content => ({ kind: 'name', displayName })

describe('display names', () => {
  it.each(['Bank of China', '中国银行（香港）', "Société Générale & Co., O'Neil Ltd."])(
    'can be %s',
    (text) => {
      expect(isDisplayName(text)).toBe(true)
    },
  )

  it.each([
    '',
    'a\nb',
    'a\u001B[2J',
    'a\u202Eb',
    'a\u200Bb',
    'B\u0430nk',
    'Ｂank',
    'a  b',
    'a ',
    '=1+1',
    '<b>',
    'x'.repeat(65),
  ])('cannot be %j', (text) => {
    expect(isDisplayName(text)).toBe(false)
  })

  it('are read as people type them', () => {
    expect(typedName(' Socie\u0301te\u0301\u3000 d’Or ')).toBe("Société d'Or")
  })

  it.each([
    ['Bank of China', 'BANK-OF-CHlNA.'],
    ['Bank of China', 'Bánk 0f Chìna'],
    ['Commerz', 'Cornrnerz'],
    ['中国银行', '中國 銀行'],
  ])('%s can be mistaken for %s', (one, other) => {
    expect(isConfusable(one, other)).toBe(true)
  })

  it('never resemble a name of another member, of a former one or of a later one', () => {
    const log = twoBanks()
    expect(log.post(a, named('Bank of China'))).toBeUndefined()
    expect(log.post(a, named('BANK OF CHINA'))).toBeUndefined()
    for (const text of ['Bank 0f China', 'Bank A'])
      expect(log.post(b, named(text))).toContain('the name of bank-a')
    expect(log.post(b, named('Bank C'))).toBeUndefined()
    log.admit(c, [a, b])
    expect(displayNameOf(log.state, b.id)).toBe('bank-b')
    log.post(a, { kind: 'leave' })
    expect(log.post(b, named('Bank of China'))).toContain('the name of bank-a')
  })
})

describe('notes', () => {
  it('cannot be repeated, and change nothing that an earlier release computes', () => {
    const log = twoBanks()
    log.post(a, named('First'))
    const first = log.entries.at(-1)!.bytes
    const keys = log.invite(a, 'bank-c')
    log.nowMs += 1000
    log.post(a, named('Second'))
    expect(log.add(first).refusal).toContain('repetition')
    log.post(a, { kind: 'withdraw', invitation: idOf(keys.publicKey, suite) })
    // A statement that is signed before a note, and a candidate that reaches the agent of an earlier release.
    log.nowMs -= 500
    expect(
      log.post(a, { kind: 'move', place: { ...a.organisation.place, port: 1 } }),
    ).toBeUndefined()
    expect(log.ask(c, keys)).toBeUndefined()
    expect(listsOf(log.state, a.id, log.nowMs).requests).toMatchObject([{ isWithdrawn: true }])
    const known = log.entries.filter(({ bytes }) => !isNote(readStatement(bytes, suite).content))
    expect({ ...log.state, notes: undefined }).toEqual(applyAll(known, suite))
  })

  it('withdraw only an own invitation', () => {
    const log = twoBanks()
    const invitation = idOf(log.invite(a, 'bank-c').publicKey, suite)
    expect(log.post(b, { kind: 'withdraw', invitation })).toContain('only the member')
    expect(log.post(a, { kind: 'withdraw', invitation })).toBeUndefined()
    expect(listsOf(log.state, a.id, log.nowMs).invitations).toEqual([])
  })

  it('add a further node as an observer, when all agents know them', () => {
    const log = twoBanks()
    const { nodeId, host, port } = c.organisation.place
    const proof = toHex(suite.sign(nodeDigest(a.id, suite), c.nodeKeys))
    const node = { kind: 'addNode', nodeId, host, port, proof } as const
    log.post(a, { kind: 'revision', revision: 1 })
    expect(log.post(a, node)).toContain('newer release first: bank-b')
    log.post(b, { kind: 'revision', revision: 1 })
    expect(log.post(b, node)).toContain('has not signed')
    expect(log.post(a, node)).toBeUndefined()
    const group = { members: { length: 2 }, further: [{ nodeId, role: 'observer' }] }
    expect(agreedGroups(log.state)).toMatchObject([group, group])
    expect(networkPlan(log.state, new Set()).nodeIds).toContain(nodeId)
    expect(log.post(b, { kind: 'removeNode', nodeId })).toContain('no such further node')
    expect(log.post(a, { kind: 'removeNode', nodeId })).toBeUndefined()
    expect(networkPlan(log.state, new Set()).nodeIds).not.toContain(nodeId)
    expect(log.post(a, node)).toContain('already')
  })
})

describe('the owner of an account', () => {
  /** `registrations`: member and account, in the order of the chain of loans. */
  async function ownersIn(
    log: TestLog,
    registrations: readonly (readonly [string, string])[],
    further: Partial<GroupRules> = {},
  ) {
    const rules: Partial<GroupRules> = {
      ...further,
      registeredBy: async (group, member, from) =>
        registrations
          .flatMap(([by, one]) => (group === 2 && by === member ? [one] : []))
          .slice(from),
      registrarsOf: async (_, account) =>
        registrations.flatMap(([by, one]) => (one === account ? [by] : [])),
    }
    const { state, nodeOwners, events } = followed(log)
    const { organisations } = await new Directory({
      state,
      nodeOwners,
      history: async () => events,
      self: a.id,
      host: { rules: rules as GroupRules },
    }).read()
    return Object.fromEntries(organisations.map(({ name, accounts }) => [name, accounts.slice(1)]))
  }

  it('is the first member that registers it in a closed group, also after it has left', async () => {
    const log = twoBanks()
    expect(log.post(a, { kind: 'accounts', accounts: [X], groups: [2] })).toContain('closed')
    log.post(b, { kind: 'accounts', accounts: [X], groups: [], label: 'payroll' })
    log.post(a, { kind: 'accounts', accounts: [X], groups: [], label: 'not mine' })
    log.post(b, { kind: 'leave' })
    expect(
      await ownersIn(log, [
        [b.id, X],
        [a.id, X],
        [a.id, b.id],
      ]),
    ).toEqual({
      'bank-a': [],
      'bank-b': [{ address: `0x${X}`, group: 2, label: 'payroll', sharedWith: ['bank-a'] }],
    })
  })

  it('loses its label when only another member lets it write, and remembers a removed label', async () => {
    const log = twoBanks()
    log.post(b, { kind: 'accounts', accounts: [X], groups: [], label: 'main' })
    const withWriters = async (...registrars: string[]) => {
      const ownerOf = async () => ({
        owner: undefined,
        successor: undefined,
        isRetired: false,
        registrars,
      })
      return (
        await ownersIn(
          log,
          [
            [b.id, X],
            [a.id, X],
          ],
          { ownerOf },
        )
      )['bank-b']?.[0]
    }
    expect(await withWriters(a.id, b.id)).toHaveProperty('label', 'main')
    expect(await withWriters(a.id)).not.toHaveProperty('label')
    expect(await withWriters(a.id)).toHaveProperty('removedLabel.label', 'main')
    log.post(b, { kind: 'accounts', accounts: [X], groups: [], label: '' })
    expect(await withWriters(b.id)).toHaveProperty('removedLabel.label', 'main')
  })

  it('keeps the label of a former root key for the past', async () => {
    const [log, next] = [twoBanks(), new TestOrganisation(b.name)]
    log.post(b, { kind: 'accounts', accounts: [X], groups: [], label: 'main' })
    log.post(b, { kind: 'leave' })
    log.admit(next, [a])
    const admittedMs = log.entries.at(-1)!.timeMs
    const ownerOf = async () => ({
      owner: undefined,
      successor: undefined,
      isRetired: false,
      registrars: [a.id],
    })
    const removed = async (...by: string[]) =>
      (
        await ownersIn(
          log,
          by.map((id) => [id, X]),
          { ownerOf },
        )
      )['bank-b']?.[0]?.removedLabel
    expect(await removed(b.id, a.id)).toEqual({ label: 'main', timeMs: admittedMs })
    log.nowMs += 1000
    log.post(next, { kind: 'accounts', accounts: [X], groups: [], label: '' })
    expect(await removed(b.id)).toEqual({ label: 'main', timeMs: log.entries.at(-1)!.timeMs })
    expect(await removed(b.id, a.id)).toHaveProperty('timeMs', admittedMs)
  })

  it('is the first member that claims it in an open group, also after the group is closed', async () => {
    const log = twoBanks('open')
    expect(log.post(b, { kind: 'accounts', accounts: [X], groups: [2] })).toBeUndefined()
    for (const account of [X, b.id]) {
      expect(log.post(a, { kind: 'accounts', accounts: [account], groups: [1] })).toContain(
        'belongs to bank-b',
      )
    }
    expect(
      log.post(a, { kind: 'accounts', accounts: [Y], groups: [2], label: 'Bank B' }),
    ).toContain('mistaken')
    for (const one of [a, b])
      log.post(one, { kind: 'close', group: 2, protection: 'closed', signature: '' })
    expect(
      await ownersIn(log, [
        [a.id, X],
        [a.id, Y],
      ]),
    ).toMatchObject({
      'bank-a': [{ address: `0x${Y}` }],
      'bank-b': [{ address: `0x${X}`, sharedWith: ['bank-a'] }],
    })
  })
})

it('tells the history in sentences, without refused statements', () => {
  const log = twoBanks()
  log.ask(c, log.invite(b, 'bank-c', 24, true))
  log.post(a, { kind: 'vote', request: log.lastId, isFor: false })
  log.post(c, { kind: 'leave' })
  log.post(b, { kind: 'leave' })
  expect(followed(log).events.map((event) => historyText(event))).toEqual([
    'bank-a created the alliance "trade"',
    'bank-a invited bank-b',
    'bank-b asked to join',
    'bank-a approved bank-b',
    'bank-b became a member',
    'bank-a proposed the group loans with bank-a, bank-b',
    'bank-b accepted to take part in loans',
    'loans started as group 2',
    'bank-b invited bank-c as an observer',
    'bank-c asked to join',
    'bank-a declined bank-c',
    'bank-c was not admitted',
    'bank-b left the alliance',
    'bank-b no longer takes part in loans',
  ])
})

it('accepts the words or digits of a request as people type them, and shows them to no member', () => {
  const log = twoBanks()
  log.ask(c, log.invite(a, 'bank-c'))
  const id = log.lastId
  const [words, digits] = [phraseOf(id), digitsOf(id)]
  expect(digits).toMatch(/^\d{4}( \d{4}){3}$/)
  const wide = digits.replaceAll(/\d/g, (digit) => String.fromCodePoint(0xff10 + Number(digit)))
  for (const heard of [
    words.toUpperCase().replaceAll(' ', ', '),
    digits.replaceAll(' ', ''),
    wide.replaceAll(' ', '，'),
  ]) {
    expect(isPhraseOf(id, heard)).toBe(true)
  }
  for (const heard of ['', ' ', digits.slice(1), words.replace(/ \w+$/, '')])
    expect(isPhraseOf(id, heard)).toBe(false)
  const shown = JSON.stringify([listsOf(log.state, a.id, 0), followed(log).events])
  for (const secret of [words, digits, id.slice(0, 16)]) expect(shown).not.toContain(secret)
})

it('claims an account once when it is registered in an open group, and none of another member', async () => {
  const log = twoBanks('open')
  log.post(b, { kind: 'accounts', accounts: [Y], groups: [2] })
  const roles = { sealers: [], observers: [], current: new Set(), connected: new Set() }
  const host = { rolesOf: async () => roles } as unknown as NodeHost
  const declared: Content[] = []
  const declare = async (content: Content) => {
    declared.push(content)
    expect(log.post(a, content)).toBeUndefined()
  }
  for (const right of ['none', 'write', 'write'] as const) {
    await register(
      { state: log.state, self: a.id, host, declare },
      { accounts: [`0x${X}`, Y], right },
    )
  }
  expect(declared).toEqual([{ kind: 'accounts', accounts: [X], groups: [2] }])
})

const noted = (number: unknown, tag: unknown): Content =>
  Object({ kind: 'revision', revision: 1, guards: { number, tag } })

describe('the version of the guards of a member', () => {
  it('only grows, is no event, and changes nothing that an earlier release computes', () => {
    const log = twoBanks()
    const events = followed(log).events.length
    const [first, second] = ['1'.repeat(32), '2'.repeat(32)]
    for (const content of [noted(2, first), noted(2, second), noted(1, second), noted(3, 'odd')])
      log.post(a, content)
    log.post(b, noted(7, second))
    const after = new FollowedLog(suite)
    expect(log.entries.map((entry) => after.add(entry)).slice(-5)).toEqual(
      Array.from({ length: 5 }),
    )
    expect([...(after.state.notes?.guards ?? [])]).toEqual([
      [a.id, { number: 2, tag: first }],
      [b.id, { number: 7, tag: second }],
    ])
    expect(after.events).toHaveLength(events)
  })
})
