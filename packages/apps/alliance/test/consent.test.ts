/** What the log and the agents do so that no member is replaced without its consent (protocol/consent). */
import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import type { TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { encodeMandates } from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it } from 'vitest'
import { decodeInvitation, keysOfSecret } from '../src/invitation.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { applyAll } from '../src/log/apply.ts'
import { consentOf } from '../src/log/consent.ts'
import { REVISION } from '../src/log/notes.ts'
import { stepsOf } from '../src/log/steps.ts'
import { Alliance, file, named, nextFile, REGULATOR, started } from './consenting.ts'

describe('a new root key', () => {
  it('needs the recovery key beside the vote, and the next one needs the next recovery key', async () => {
    const all = await started()
    const first = await all.voteForNewKey(all.c)
    for (const one of [all.a, all.c, first.next, nextFile])
      expect(first.consent(one)).toMatch(/neither the recovery key/)
    expect(first.isDone()).toBe(false)
    first.consent(file)
    expect(first.isDone()).toBe(true)
    const second = await all.voteForNewKey(first.next)
    for (const signed of [first.text, second.text]) second.consent(file, signed)
    expect(second.isDone()).toBe(false)
    second.consent(nextFile)
    expect(second.isDone()).toBe(true)
  })

  it('is given by a majority together with the trustee', async () => {
    const all = await started()
    const { words, isDone } = await all.voteForNewKey(all.c)
    await expect(all.approve(all.regulator, 'other words')).rejects.toThrow('not the words')
    expect(await all.approve(all.regulator, words)).toContain('you are its trustee')
    expect(isDone()).toBe(true)
  })

  it('cannot ask without a mandate', async () => {
    const all = await started()
    const { text } = await all.at(all.a).inviteNewKey({ name: 'bank-c', hours: 1 })
    expect(all.log.ask(named('bank-c'), keysOfSecret(decodeInvitation(text)))).toMatch(
      /only with its consent/,
    )
  })

  it('needs only the vote for a member with neither recovery key nor trustee, whose agent does not help', async () => {
    const all = new Alliance({ hasRegulator: false })
    all.c.recoveryKey = undefined
    await all.runAgents()
    expect(await all.doctor()).toMatch(/^warning: .*neither a recovery key nor a trustee/)
    const chain = all.chain()
    expect((await all.voteForNewKey(all.c)).isDone()).toBe(true)
    const votesOf = ({ id }: TestOrganisation) =>
      stepsOf(agreedGroups(all.log.state)[0]!, chain, id)
    expect(votesOf(all.a)).not.toEqual([])
    expect(votesOf(all.c)).toEqual([])
  })

  it('is never given by the vote alone where one bank admits members', async () => {
    const all = await started({ approvals: 1, hasRegulator: false })
    all.log.admit(named('branch'), [all.a])
    expect(all.log.state.members.size).toBe(4)
    await expect(all.voteForNewKey(all.b)).rejects.toThrow('one bank admits members here')
    const { consent, isDone } = await all.voteForNewKey(all.c)
    consent(file)
    expect(isDone()).toBe(true)
  })
})

describe('the name of a removed member', () => {
  it('goes to nobody else, and its owner can return', async () => {
    const all = await started()
    all.remove(all.c)
    for (const name of ['bank-c', 'BANK-C', 'bank.c'])
      await expect(all.at(all.a).invite({ name, hours: 1 })).rejects.toThrow(
        /former member|mistaken for bank-c/,
      )
    const { consent, isDone } = await all.voteForNewKey(all.c)
    expect(isDone()).toBe(false)
    consent(file)
    expect(isDone()).toBe(true)
  })
})

describe('the trustee', () => {
  it.each([true, false])(
    'is no regulator that a majority admits later (%s)',
    async (hasRegulator) => {
      const [all, puppet] = [await started({ hasRegulator }), named('puppet')]
      all.remove(all.regulator)
      all.log.admit(puppet, [all.a, all.b], REGULATOR)
      await all.runAgents()
      const { consent, isDone } = await all.voteForNewKey(all.c)
      expect(consent(puppet)).toMatch(/neither the recovery key/)
      consent(all.regulator)
      expect(isDone()).toBe(hasRegulator)
    },
  )

  it.each([true, false])(
    'passes its office to its new root key only with consent (%s)',
    async (hasFile) => {
      const all = new Alliance()
      all.regulator.recoveryKey = hasFile ? nextFile.id : undefined
      await all.runAgents()
      const ofRegulator = await all.voteForNewKey(all.regulator)
      if (hasFile) ofRegulator.consent(nextFile)
      expect(ofRegulator.isDone()).toBe(true)
      expect(await all.doctor()).toMatch(hasFile ? /^ok/ : /^warning: .*no member any more/)
      const { consent } = await all.voteForNewKey(all.c)
      const [wrong, right] = hasFile
        ? [all.regulator, ofRegulator.next]
        : [ofRegulator.next, all.regulator]
      expect(consent(wrong)).toMatch(/neither the recovery key/)
      expect(consent(right)).toBeUndefined()
    },
  )

  it('approves the key of a new recovery file', async () => {
    const all = await started()
    all.c.recoveryKey = nextFile.id
    await all.runAgents()
    expect(await all.doctor()).toBe(
      'warning: the present recovery file cannot give it yet; the trustee regulator can give it',
    )
    expect((await all.at(all.a).inbox()).items.map(({ kind }) => kind)).not.toContain('mandate')
    expect(await all.approve(all.regulator)).toContain(nextFile.id)
    expect(await all.doctor()).toMatch(/^ok/)
    expect((await all.voteForNewKey(all.c)).consent(file)).toMatch(/neither the recovery key/)
  })

  it('is not changed by the root key and a vote', async () => {
    const all = await started()
    await all.at(all.c).proposeMandate({ trustee: 'a' })
    const { text } = (await all.shown()).waiting!
    for (const one of [all.a, all.b]) all.log.post(one, { kind: 'mandateVote', text })
    await expect(all.at(all.a).consent(all.a.signText(text))).rejects.toThrow('neither')
    await all.at(all.c).proposeMandate({ trustee: 'regulator' })
    expect(await all.shown()).toMatchObject({ trustee: { name: 'regulator' }, waiting: undefined })
  })

  it('is shown before it is signed, and a signed change ends only with another mandate', async () => {
    const all = await started()
    await all.at(all.c).proposeMandate({ trustee: 'a' })
    const { text, newTrustee } = (await all.shown()).waiting!
    expect(newTrustee).toBe('a')
    await all.at(all.c).consent(file.signText(text))
    await all.at(all.c).proposeMandate({ trustee: 'regulator' })
    expect(await all.doctor()).toContain('warning: a change')
    await all.approve(all.regulator)
    expect(consentOf(all.log.state).mandates.get(all.c.id)).toMatchObject({
      number: 2,
      trustee: all.regulator.id,
    })
  })

  it('is not asked for an earlier recovery key by a twin with an old folder', async () => {
    const all = await started()
    for (const { id: recoveryKey } of [nextFile, file]) {
      await all.at(Object.assign(all.c, { recoveryKey })).keepMandate()
      await all.approve(all.regulator)
    }
    expect(await all.shown()).toMatchObject({ recoveryKey: nextFile.id, waiting: undefined })
  })

  it('is changed by the recovery file only with most other banks', async () => {
    const all = await started()
    await all.at(all.c).proposeMandate({ trustee: 'a' })
    await all.at(all.c).consent(file.signText((await all.shown()).waiting!.text))
    await all.approve(all.a)
    expect((await all.shown()).trustee?.name).toBe('regulator')
    await all.approve(all.b)
    expect((await all.shown()).trustee?.name).toBe('a')
  })
})

describe('an older log', () => {
  it('keeps its replacements, and has the rules once all agents know them and a group has adopted them', async () => {
    const all = new Alliance({ revision: 7, approvals: 1 })
    const { log, a, b, c } = all
    all.hasExtension = false
    c.trustee = undefined
    const earlier = await all.voteForNewKey(all.regulator)
    expect(log.post(c, { kind: 'mandate', ...c.signText('any') })).toMatch(/newer release/)
    for (const one of [a, b, c]) log.post(one, { kind: 'revision', revision: REVISION })
    await all.runAgents()
    expect(log.state.revisionMin).toBe(7)
    expect(await all.doctor()).toMatch(/^warning: .*a vote alone can take/)
    all.hasExtension = true
    await all.runAgents()
    expect(await all.doctor()).toMatch(/^ok: only the recovery file gives it/)
    expect([earlier.isDone(), (await all.voteForNewKey(c)).isDone()]).toEqual([true, false])
    expect(await all.doctor()).toMatch(/^warning: somebody asks to take the place/)
  })
})

it('tells a new chain the mandate of a member, and the doctor warns until it is there', async () => {
  const all = await started({ hasRegulator: false })
  const chain = { ...all.chain(), mandates: '', nodeLists: '' }
  expect(await all.doctor(chain)).toMatch(/^warning: these groups lack/)
  expect(stepsOf(agreedGroups(all.log.state)[0]!, chain, all.c.id)).toMatchObject([
    { kind: 'mandate', member: all.c.id, isVote: false },
    { kind: 'nodes', member: all.c.id, isVote: false },
  ])
})

it('shows that a group lacks the next node of a member, until its chain has the new list', async () => {
  const all = await started()
  const { log, c } = all
  const listInLog = () => consentOf(log.state).nodeLists.get(c.id)?.text
  const lacking = async (nodeLists: string | undefined) =>
    (await all.at(c, { ...all.chain(), nodeLists }).view()).consent.groupsWithoutNode
  const [old, { place }] = [listInLog(), c.organisation]
  expect(await lacking(old)).toEqual([])
  log.post(c, { kind: 'revoke', nodeId: place.nodeId })
  log.post(c, {
    kind: 'move',
    place: { ...place, nodeId: named('next').organisation.place.nodeId },
  })
  expect([await lacking(old), await lacking(''), await lacking(undefined)]).toEqual([[1], [1], []])
  await all.runAgents()
  expect([await lacking(old), await lacking(listInLog())]).toEqual([[1], []])
})

it('reads a stored log with a changed trustee and a new root key', () => {
  const stored: { entries: [number, string][]; mandates: string } = JSON.parse(
    readFileSync(new URL('../vectors/consent.json', import.meta.url), 'utf8'),
  )
  const entries = stored.entries.map(([timeMs, digits]) => ({ timeMs, bytes: fromHex(digits) }))
  expect(encodeMandates(consentOf(applyAll(entries, file.suite)).mandates)).toBe(stored.mandates)
})
