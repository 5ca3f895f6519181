/** Another member changes what an organisation has signed, or posts it again. The log takes only what its author meant. */
import { concatBytes, fromUtf8, silentLogger, toHex, utf8 } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { encodeMandate, encodeNodeList } from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it, onTestFinished } from 'vitest'
import { AllianceAgent } from '../src/agent/agent.ts'
import { greetingDigest } from '../src/agent/join-server.ts'
import type { NodeHost, StatementLog } from '../src/agent/ports.ts'
import { applyEntry } from '../src/log/apply.ts'
import { consentOf } from '../src/log/consent.ts'
import type { Content } from '../src/log/content.ts'
import { notesOf, REVISION } from '../src/log/notes.ts'
import type { AllianceState } from '../src/log/state.ts'
import { idOf, nodeDigest, proofDigest, signStatement } from '../src/log/statement.ts'

const REPETITION = 'it is a repetition of an old statement'

function allianceOf(...members: readonly TestOrganisation[]): TestLog {
  const log = new TestLog()
  for (const [at, member] of members.entries()) {
    if (at === 0) log.found(member, 'majority', { protection: 'closed' })
    else log.admit(member, members.slice(0, at))
    log.post(member, { kind: 'revision', revision: REVISION })
  }
  return log
}

function signed(log: TestLog, by: TestOrganisation, content: Content): Uint8Array {
  return signStatement({ alliance: log.state.id, at: log.nowMs + 1, content }, by.keys, by.suite)
}

describe.each([standardSuite, guomiSuite])('a statement with the suite $name', (suite) => {
  const organisation = (name: string) => new TestOrganisation(name, suite)
  const [a, b, c] = [organisation('bank-a'), organisation('bank-b'), organisation('bank-c')]

  function stateAfter(log: TestLog, bytes: Uint8Array): AllianceState | undefined {
    const { state, refusal } = applyEntry(log.state, { timeMs: log.nowMs, bytes }, suite)
    return refusal === undefined ? state : undefined
  }

  it.each<Content>([
    { kind: 'remove', member: b.id },
    { kind: 'invite', invitation: 'ab'.repeat(20), name: 'bank-d', untilMs: 5 },
    { kind: 'accounts', accounts: ['ab'.repeat(20), 'cd'.repeat(20)], groups: [], label: 'till' },
  ])('has no effect with a changed part: $kind', async (content) => {
    const log = allianceOf(a, b, c)
    const bytes = signed(log, a, content)
    const found = await uncoveredAlterations({
      message: {
        signature: bytes.slice(0, suite.signatureBytes),
        body: JSON.parse(fromUtf8(bytes.slice(suite.signatureBytes))) as unknown,
      },
      isTried: (name) => !name.startsWith('without'),
      receive: ({ signature, body }) =>
        stateAfter(log, concatBytes(signature, utf8(JSON.stringify(body)))),
    })
    expect(found).toEqual([])
  })

  it('has no effect twice, or in another alliance of the same members', () => {
    const [log, other] = [allianceOf(a, b, c), allianceOf(b, a, c)]
    const bytes = signed(log, a, { kind: 'remove', member: b.id })
    expect(other.add(bytes, suite).refusal).toBe('it is for another alliance')
    expect([0, 1].map(() => log.add(bytes, suite).refusal)).toEqual([undefined, REPETITION])
  })

  it('carries no changed list of nodes, and no text of one kind as another', async () => {
    const log = allianceOf(a, b)
    const place = { alliance: log.state.id, member: a.id, number: 1 }
    const texts = {
      nodes: encodeNodeList({ ...place, nodes: [a.organisation.place.nodeId] }),
      mandate: encodeMandate({ ...place, recoveryKey: c.id, trustee: b.id }),
    }
    for (const kind of ['nodes', 'mandate'] as const) {
      const { text, signature } = a.signText(texts[kind])
      const found = await uncoveredAlterations({
        message: { parts: text.split(':'), signature },
        isTried: keepsFields,
        receive: (one) => {
          const content = { kind, text: one.parts.join(':'), signature: one.signature }
          const state = stateAfter(log, signed(log, a, content))
          return state && consentOf(state)
        },
      })
      expect(found).toEqual([])
      for (const other of (['nodes', 'mandate', 'consent'] as const).filter((one) => one !== kind))
        expect(stateAfter(log, signed(log, a, { kind: other, text, signature }))).toBeUndefined()
    }
  })

  it('takes the proof of an invitation or a node only for its purpose and its organisation', () => {
    const log = allianceOf(a, b)
    const keys = log.invite(a, c.name)
    const [invitation, nodeId] = [idOf(keys.publicKey, suite), toHex(keys.publicKey)]
    const proofs = [
      proofDigest(log.state.id, c.id, suite),
      nodeDigest(a.id, suite),
      proofDigest(log.state.id, b.id, suite),
      proofDigest('ef'.repeat(32), c.id, suite),
      nodeDigest(b.id, suite),
      greetingDigest(c.id, log.state.id, suite),
    ].map((digest) => toHex(suite.sign(digest, keys)))
    const acceptedOf = (by: TestOrganisation, contentWith: (proof: string) => Content) =>
      proofs.filter((proof) => stateAfter(log, signed(log, by, contentWith(proof))) !== undefined)
    expect(
      acceptedOf(c, (proof) => ({ kind: 'ask', invitation, proof, organisation: c.organisation })),
    ).toEqual([proofs[0]])
    expect(
      acceptedOf(a, (proof) => ({ kind: 'addNode', nodeId, host: '127.0.1.2', port: 1, proof })),
    ).toEqual([proofs[1]])
  })
})

describe('a statement that has had no effect', () => {
  const [a, b, c] = ['bank-a', 'bank-b', 'bank-c'].map((name) => new TestOrganisation(name)) as [
    TestOrganisation,
    TestOrganisation,
    TestOrganisation,
  ]

  /** Starts the agent of `a`, whose clock is behind that with which it has signed before. */
  function agentOn(log: TestLog, post: StatementLog['post']): AllianceAgent {
    const host: Partial<NodeHost> = {
      openLog: () => ({ read: async (from) => log.entries.slice(from), post }),
      rolesOf: async () => undefined,
      applyNetwork: async () => {},
      applyGroups: async () => {},
    }
    const agent = new AllianceAgent({
      suite: a.suite,
      clock: { nowMs: () => 1000 },
      organisation: a.organisation,
      keys: a.keys,
      origin: { kind: 'founder', title: '', approvals: 'majority' },
      host: host as NodeHost,
      memory: { load: () => ({ isMember: true }), save: () => {} },
      timers: {
        after: (_, run) => {
          const timer = setTimeout(run, 1)
          return () => clearTimeout(timer)
        },
      },
      logger: silentLogger,
    })
    agent.start()
    onTestFinished(() => agent.stop())
    return agent
  }

  it('is cancelled by its agent after a refusal, so that nobody can use it later', async () => {
    const log = allianceOf(a, b)
    const vote = signed(log, a, { kind: 'remove', member: b.id })
    const note = signed(log, a, { kind: 'name', displayName: 'bank-b' })
    expect(log.add(vote).refusal).toMatch('of two members')
    expect(log.add(note).refusal).toMatch('can be mistaken')
    const { members } = log.state
    const length = log.entries.length
    const agent = agentOn(log, async (bytes) => void log.add(bytes))
    await until('both are cancelled', () => agent.entries.length === length + 2)
    expect([vote, note].map((one) => log.add(one).refusal)).toEqual([REPETITION, REPETITION])
    expect(log.state.members).toEqual(members)
    expect(notesOf(log.state).revisions.get(a.id)).toBe(REVISION)
    expect(JSON.stringify(await agent.history())).not.toMatch('moved')
  })

  it('is cancelled after a sealer has kept it, and its command has failed', async () => {
    const log = allianceOf(a, b, c)
    let kept: Uint8Array | undefined
    const agent = agentOn(log, async (bytes) => {
      if (kept !== undefined) return void log.add(bytes)
      kept = bytes
      throw new Error('the transaction has expired')
    })
    const length = log.entries.length
    await until('the agent has read the log', () => agent.entries.length === length)
    await expect(agent.declare({ kind: 'leave' })).rejects.toThrow('expired')
    await until('it is cancelled', () => log.entries.length > length)
    expect(log.add(kept!).refusal).toBe(REPETITION)
    expect(log.state.members.has(a.id)).toBe(true)
  })
})
