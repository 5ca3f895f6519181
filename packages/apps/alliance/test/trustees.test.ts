/** Only a member chooses who can consent for it (protocol/consent). */
import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import type { TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { encodeMandates } from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it } from 'vitest'
import { trusteeOffer } from '../src/control/trustee-choice.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { applyAll } from '../src/log/apply.ts'
import { consentOf } from '../src/log/consent.ts'
import { SINCE } from '../src/log/notes.ts'
import { idOf } from '../src/log/statement.ts'
import { stepsOf } from '../src/log/steps.ts'
import { NOTICE_MS } from '../src/log/trustees.ts'
import { phraseOf } from '../src/phrase.ts'
import { Alliance, file, named, nextFile, REGULATOR, started } from './consenting.ts'

const questionsOf = async (all: Alliance, one = all.c) =>
  (await all.at(one).inbox()).items.filter(({ kind }) => kind === 'trustee')

async function answer(all: Alliance, isApproved: boolean, one = all.c): Promise<string> {
  const control = all.at(one)
  const item = (await control.inbox()).items.find(({ kind }) => kind === 'trustee')
  return (await control.decide({ id: item!.id, isApproved })).status
}

async function sign(all: Alliance, by = file): Promise<void> {
  await all.at(all.c).consent(by.signText((await all.shown()).waiting!.text))
}

/** As the agent of 0.3.0 has left it: the regulator is the trustee, and nobody was asked. */
async function unasked(): Promise<Alliance> {
  const all = new Alliance({ revision: SINCE.consent })
  const { log, c, regulator } = all
  c.trustee = undefined
  const text = `mandate:${log.state.id}:${c.id}:1:${file.id}:${regulator.id}:`
  log.post(c, { kind: 'mandate', ...c.signText(text) })
  return all
}

async function upgraded(): Promise<Alliance> {
  const all = await unasked()
  for (const one of [all.a, all.b, all.c, all.regulator]) await all.at(one).introduce()
  return all
}

/** The two banks admit a regulator. */
function admit(all: Alliance, one: TestOrganisation): void {
  all.log.admit(one, [all.a, all.b], REGULATOR)
}

describe('a new member', () => {
  it('gets no trustee that it has not chosen, also with a new recovery file', async () => {
    const all = new Alliance()
    all.c.trustee = undefined
    await all.runAgents()
    expect(await all.doctor()).toMatch(/^ok: only the recovery file gives it/)
    expect(await questionsOf(all)).toEqual([])
    all.c.recoveryKey = nextFile.id
    await all.runAgents()
    expect((await all.shown()).waiting).not.toHaveProperty('newTrustee')
    expect((await all.voteForNewKey(all.c)).consent(all.regulator)).toMatch(/neither/)
  })

  it('is offered the regulator with its key, or with its invitation', () => {
    const all = new Alliance({ hasRegulator: false })
    const offer = () => trusteeOffer(all.log.state, '', all.log.nowMs)
    expect(offer().proposed).toBeUndefined()
    const keys = all.log.invite(all.a, 'regulator', 24, REGULATOR)
    const invitation = idOf(keys.publicKey, file.suite)
    expect(offer().proposed).toEqual({ name: 'regulator', invitation })
    all.log.ask(all.regulator, keys)
    expect(offer().proposed).toEqual({ name: 'regulator', key: all.regulator.id })
  })

  it('does not get another party that has the name of its choice', async () => {
    const all = new Alliance()
    all.remove(all.regulator)
    admit(all, named('regulator'))
    await all.at(all.c).keepMandate({ isUrgent: true })
    expect(await all.shown()).toMatchObject({ recoveryKey: file.id, trustee: undefined })
    expect(await questionsOf(all)).toEqual([])
  })

  it.each([true, false])(
    'gets only the user of the invitation that it has seen (%s)',
    async (isSame) => {
      const all = new Alliance({ hasRegulator: false })
      const { log, a, b, c, regulator } = all
      const keys = log.invite(a, 'regulator', 24, REGULATOR)
      c.trustee = { name: 'regulator', invitation: idOf(keys.publicKey, file.suite) }
      await all.runAgents()
      log.ask(regulator, isSame ? keys : log.invite(a, 'regulator', 24, REGULATOR))
      const request = log.lastId
      for (const one of [a, b]) log.post(one, { kind: 'vote', request, isFor: true })
      await all.runAgents()
      expect((await all.shown()).trustee?.isChosen).toBe(isSame || undefined)
      expect(await questionsOf(all)).toHaveLength(isSame ? 0 : 1)
    },
  )

  it('knows its trustee by the words that it has compared itself', async () => {
    const all = new Alliance({ hasRegulator: false })
    const { log, a, c, regulator } = all
    c.trustee = { name: 'Regulator' }
    log.ask(regulator, log.invite(a, 'regulator', 24, REGULATOR))
    const words = phraseOf(log.lastId)
    await expect(all.approve(c, 'other words')).rejects.toThrow('not the words')
    expect(c.trustee).toEqual({ name: 'Regulator' })
    for (const one of [c, a]) await all.approve(one, words)
    await all.runAgents()
    expect(await all.doctor()).toBe('ok: only the recovery file or the trustee regulator gives it')
  })

  it.each([true, false])(
    'is shown the key of a trustee that it knew only by name (%s)',
    async (isYes) => {
      const all = new Alliance()
      all.c.trustee = { name: 'regulator' }
      await all.runAgents()
      expect((await questionsOf(all))[0]?.text).toContain(`root key 0x${all.regulator.id}`)
      expect(await answer(all, isYes)).toBe(isYes ? 'decided' : 'declined')
      await all.runAgents()
      expect(await all.doctor()).toMatch(
        isYes ? /^ok: .* trustee regulator/ : /^ok: only the recovery file gives/,
      )
      expect(await questionsOf(all)).toEqual([])
    },
  )
})

describe('a member without a recovery file', () => {
  it('is not left to the vote alone, and is told who stands in', async () => {
    const all = await started()
    expect(await all.doctor(undefined, all.b)).toMatch(/regulator can give it .* not confirmed/)
    await expect(answer(all, false, all.b)).rejects.toThrow('alliance backup')
    const { consent, isDone } = await all.voteForNewKey(all.b)
    all.log.post(all.c, {
      kind: 'vote',
      request: [...all.log.state.requests.keys()][0]!,
      isFor: true,
    })
    expect(isDone()).toBe(false)
    consent(all.regulator)
    expect(isDone()).toBe(true)
  })

  it.each([true, false])(
    'keeps that stand-in beside its first file only if it has confirmed it (%s)',
    async (isYes) => {
      const all = await started()
      if (isYes) await answer(all, true, all.b)
      all.b.recoveryKey = nextFile.id
      await all.runAgents()
      await all.approve(all.regulator)
      expect(await all.doctor(undefined, all.b)).toMatch(
        isYes ? /^ok: .* or the trustee/ : /^ok: only the recovery file gives/,
      )
    },
  )

  it('needs none where no vote can replace it', async () => {
    const all = await started({ approvals: 1 })
    expect((await all.at(all.b).view()).consent.trustee).toBeUndefined()
  })
})

describe('a trustee that nobody was asked for', () => {
  it('is confirmed once, for every folder of the member', async () => {
    const all = await upgraded()
    expect(await all.doctor()).toMatch(/regulator can give it .* not confirmed/)
    expect(await answer(all, true)).toBe('decided')
    expect(await questionsOf(all)).toEqual([])
    expect(await all.doctor()).toMatch(/^ok/)
    // Agents of 0.3.0 can still join, and return.
    expect(all.log.state.revisionMin).toBe(SINCE.consent)
  })

  it('is removed by the recovery file, without the banks and without itself', async () => {
    const all = await upgraded()
    const chain = all.chain()
    const asked = await all.voteForNewKey(all.c)
    expect(await answer(all, false)).toBe('counted')
    expect((await questionsOf(all))[0]?.text).toContain('it stays until your recovery file')
    const { text } = (await all.shown()).waiting!
    expect(all.log.post(all.c, { kind: 'dismiss', text })).toMatch(/needs an approval/)
    await sign(all)
    expect(await all.shown()).toMatchObject({ trustee: undefined, waiting: undefined })
    expect(asked.consent(all.regulator)).toMatch(/neither/)
    expect(stepsOf(agreedGroups(all.log.state)[0]!, chain, all.a.id)).toContainEqual(
      expect.objectContaining({ kind: 'mandate', text, isVote: true }),
    )
  })

  it('cannot stay by keeping an earlier release', async () => {
    const all = await unasked()
    await answer(all, false)
    await sign(all)
    const { text, dueMs } = (await all.shown()).waiting!
    expect(dueMs).toBe(0)
    expect(all.log.post(all.c, { kind: 'dismiss', text })).toMatch(/newer release/)
    for (const one of [all.a, all.b]) await all.at(one).keepMandate()
    expect((await all.shown()).trustee).toBeUndefined()
  })

  it('cannot stay by ignoring a new recovery file', async () => {
    const all = await upgraded()
    all.c.recoveryKey = nextFile.id
    await all.runAgents()
    await all.at(all.c).proposeMandate({ trustee: '', keepsRecoveryKey: true })
    await all.runAgents()
    await sign(all)
    expect(await all.shown()).toMatchObject({ recoveryKey: file.id, trustee: undefined })
  })

  it('lets the recovery file change nothing else alone', async () => {
    const all = await upgraded()
    for (const [trustee, { id: recoveryKey }] of [
      ['a', file],
      ['', nextFile],
    ] as const) {
      await all.at(Object.assign(all.c, { recoveryKey })).proposeMandate({ trustee })
      await sign(all)
      all.log.nowMs += NOTICE_MS
      await all.runAgents()
      const { text } = (await all.shown()).waiting!
      expect(all.log.post(all.c, { kind: 'dismiss', text })).toMatch(/needs an approval/)
    }
  })
})

describe('a chosen trustee', () => {
  it('is removed without an approval after a week', async () => {
    const all = await started()
    await all.at(all.c).proposeMandate({ trustee: '' })
    await sign(all)
    const { text, dueMs = 0 } = (await all.shown()).waiting!
    all.log.nowMs = dueMs - 1000
    expect(all.log.post(all.c, { kind: 'dismiss', text })).toMatch(/notice/)
    expect(await all.doctor()).toMatch(/waits; the trustee regulator can give it/)
    all.log.nowMs = dueMs
    await all.at(all.c).keepMandate()
    expect(await all.doctor()).toMatch(/^ok: only the recovery file gives it/)
  })

  it.each(['', 'a'])(
    'stays when the owner answers a thief with a new recovery file (%s)',
    async (trustee) => {
      const all = await started()
      await all.at(all.c).proposeMandate({ trustee })
      await sign(all)
      await all.at(Object.assign(all.c, { recoveryKey: nextFile.id })).proposeMandate({})
      await all.approve(all.regulator)
      expect(await all.shown()).toMatchObject({
        recoveryKey: nextFile.id,
        trustee: { name: 'regulator' },
      })
    },
  )

  it.each([true, false])(
    'must be confirmed again unless its own file has replaced its key (%s)',
    async (isOwn) => {
      const all = new Alliance()
      Object.assign(all.regulator, {
        recoveryKey: nextFile.id,
        trustee: { name: 'a', key: all.a.id },
      })
      await all.runAgents()
      const { consent, next } = await all.voteForNewKey(all.regulator)
      consent(isOwn ? nextFile : all.a)
      expect((await all.shown()).trustee).toMatchObject({ key: next.id, isChosen: isOwn })
      if (!isOwn) await answer(all, true)
      expect(await all.doctor()).toMatch(/^ok/)
    },
  )

  it('is a question for a new root key, which may belong to another organisation', async () => {
    const all = await started()
    const { consent, next } = await all.voteForNewKey(all.c)
    consent(file)
    expect(await all.doctor(undefined, next)).toMatch(
      /^warning: a recovery file that this folder does not know/,
    )
    expect(await questionsOf(all, next)).toHaveLength(1)
  })
})

it('reads a stored log with a choice and a dismissal', () => {
  const stored: { entries: [number, string][]; mandates: string } = JSON.parse(
    readFileSync(new URL('../vectors/dismissal.json', import.meta.url), 'utf8'),
  )
  const entries = stored.entries.map(([timeMs, digits]) => ({ timeMs, bytes: fromHex(digits) }))
  const state = applyAll(entries, file.suite)
  expect(encodeMandates(consentOf(state).mandates)).toBe(stored.mandates)
  expect([state.revisionMin, state.notes?.trustees?.size]).toEqual([SINCE.dismissal, 1])
})
