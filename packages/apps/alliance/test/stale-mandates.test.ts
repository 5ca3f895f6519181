/** What agents do so that no former recovery key or trustee counts in a group with property (protocol/consent). */
import { controlOf } from '@bcos-ts/fixtures/alliance/inboxes'
import type { TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { encodeMandates } from '@bcos-ts/protocol/internal/groups'
import { expect, it } from 'vitest'
import type { GroupRules } from '../src/agent/ports.ts'
import { agreedGroups } from '../src/log/agreed-group.ts'
import { consentOf } from '../src/log/consent.ts'
import type { ActualRoles } from '../src/log/plan.ts'
import { stepsOf } from '../src/log/steps.ts'
import { type Alliance, file, named, nextFile, started } from './consenting.ts'

const LACKS_TRUSTEE = /lacks the present recovery key or trustee of regulator/
const LACKS_OWN = /lacks the present recovery key or trustee of this organisation/
const ACCOUNT = named('till').id

const rowOf = (all: Alliance) => encodeMandates(consentOf(all.log.state).mandates)
const textOf = (all: Alliance, { id }: TestOrganisation) =>
  consentOf(all.log.state).accepted.findLast(({ mandate }) => mandate.member === id)!.text
const rowOfBanks = (all: Alliance) => [all.a, all.b, all.c].map((one) => textOf(all, one)).join()

/** A group of the three banks, in which their trustee takes no part. */
function groupOfBanks(all: Alliance, mandates: string): ActualRoles {
  const chain = all.chain()
  const members = chain.closed!.members.filter(({ role }) => role === 'sealer')
  return { ...chain, closed: { ...chain.closed!, members }, mandates }
}

const mandateStepsOf = (all: Alliance, actual: ActualRoles) =>
  stepsOf(agreedGroups(all.log.state)[0]!, actual, all.a.id).filter(
    ({ kind }) => kind === 'mandate',
  )

/** Asks the agent of `c` whether a new account may accept it as the owner. */
function acceptAccount(all: Alliance, actual: ActualRoles, isAdditionalNode = false) {
  const registrars = [all.c.id]
  const rules: Partial<GroupRules> = {
    ownerOf: async () => ({ owner: undefined, successor: undefined, isRetired: false, registrars }),
    registrarsOf: async () => registrars,
    send: async () => {},
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the control uses only these members
  const host = { rolesOf: async () => actual, rules: rules as GroupRules }
  return controlOf(all.log, all.c, { host, isAdditionalNode }).ownerToAccept({
    account: ACCOUNT,
    group: 1,
  })
}

/** The regulator, which is the trustee of `c`, has a recovery file, and proposes to replace it. */
async function withProposedFile() {
  const all = await started()
  all.regulator.recoveryKey = file.id
  await all.runAgents()
  const first = textOf(all, all.regulator)
  all.regulator.recoveryKey = nextFile.id
  await all.runAgents()
  return { all, first, next: consentOf(all.log.state).waiting.get(all.regulator.id)!.text }
}

it('takes property without the mandate of a trustee that has only ever had one', async () => {
  const all = await started()
  all.regulator.recoveryKey = file.id
  await all.runAgents()
  const actual = groupOfBanks(all, rowOfBanks(all))
  expect(mandateStepsOf(all, actual)).toEqual([])
  expect(await acceptAccount(all, actual)).toEqual({ owner: all.c.id })
})

it('takes no property while a chain has, or could get, an older mandate of its trustee', async () => {
  const { all, first, next } = await withProposedFile()
  all.log.post(all.a, { kind: 'consent', ...file.signText(next) })
  for (const one of [all.a, all.b]) all.log.post(one, { kind: 'mandateVote', text: next })
  const own = rowOfBanks(all)
  for (const row of [own, `${own},${first}`]) {
    const actual = groupOfBanks(all, row)
    await expect(acceptAccount(all, actual)).rejects.toThrow(LACKS_TRUSTEE)
    expect(await all.doctor(actual)).toMatch(/^warning: these groups lack/)
    expect(mandateStepsOf(all, actual)).toMatchObject([{ text: next, isVote: true }])
  }
  const current = groupOfBanks(all, rowOf(all))
  expect(await acceptAccount(all, current)).toEqual({ owner: all.c.id })
  expect(await all.doctor(current)).toMatch(/^ok/)
})

it('takes no property while a chain has, or could get, a withdrawn mandate of its trustee', async () => {
  const { all, first, next } = await withProposedFile()
  const withdrawal = all.regulator.signText(next.replace(nextFile.id, file.id))
  expect(all.log.post(all.regulator, { kind: 'mandate', ...withdrawal })).toBeUndefined()
  const own = rowOfBanks(all)
  for (const row of [own, `${own},${next}`])
    await expect(acceptAccount(all, groupOfBanks(all, row))).rejects.toThrow(LACKS_TRUSTEE)
  expect(mandateStepsOf(all, groupOfBanks(all, own))).toMatchObject([{ text: first }])
})

it('takes no property where its own mandate is another one, or its root key counts as replaced', async () => {
  const all = await started()
  const own = textOf(all, all.c)
  for (const row of [own.replace(file.id, nextFile.id), `${own}>${all.a.id}`])
    await expect(acceptAccount(all, groupOfBanks(all, row))).rejects.toThrow(LACKS_OWN)
})

it('takes no property through an additional node before the chain has its mandate', async () => {
  const all = await started()
  await expect(acceptAccount(all, groupOfBanks(all, ''), true)).rejects.toThrow(LACKS_OWN)
  const current = groupOfBanks(all, rowOfBanks(all))
  expect(await acceptAccount(all, current, true)).toEqual({ owner: all.c.id })
})

it('votes at once for the texts of a member that may not write, and replaces a foreign list', async () => {
  const all = await started()
  all.regulator.recoveryKey = file.id
  await all.runAgents()
  const { id: member, organisation } = all.regulator
  const nodeLists = `nodes:${'cd'.repeat(32)}:${member}:9:${organisation.place.nodeId}`
  const actual = { ...all.chain(), mandates: '', nodeLists }
  const steps = stepsOf(agreedGroups(all.log.state)[0]!, actual, all.a.id)
  for (const kind of ['mandate', 'nodes'])
    expect(steps).toContainEqual(expect.objectContaining({ kind, member, isVote: true }))
})
