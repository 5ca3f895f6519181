import {
  agreedGroups,
  type Protection,
  type Registration,
  stopText,
} from '@bcos-ts/alliance/internal'
import { register, registeredAccounts } from '@bcos-ts/alliance/internal/agent'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
// @module-tag system
import { Consensus, generateAccount, Governance, type SigningAccount, Tables } from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { Members, suite } from './alliance-members.ts'

const [a, b, c, regulator] = ['bank-a', 'bank-b', 'bank-c', 'regulator'].map(
  (name) => new TestOrganisation(name),
) as [TestOrganisation, TestOrganisation, TestOrganisation, TestOrganisation]
let log: TestLog
let members: Members
let tables = 0

const nodeOf = ({ organisation }: TestOrganisation): string => organisation.place.nodeId
const chain = () => members.listsAt(a).ledger?.chain
const rolesAre = (...roles: readonly string[]): Promise<void> =>
  members.until(chain, { nodes: roles.map((role) => ({ role, agreedRole: role })) })
const write = async (account: SigningAccount): Promise<number> =>
  (
    await withRefusalAsCode(
      new Tables(members.of(a).client, account).create(`t${tables++}`, 'k', ['v']),
    )
  ).code
const registrar = (by: TestOrganisation) => ({
  state: log.state,
  self: by.id,
  host: members.of(by).host,
})
const enrol = (
  by: TestOrganisation,
  { address }: SigningAccount,
  more: Partial<Registration> = {},
) => register(registrar(by), { accounts: [address], groups: [1], right: 'write', ...more })

async function found(protection: Protection, others: readonly TestOrganisation[]): Promise<void> {
  log = new TestLog()
  log.found(a, 'majority', { protection })
  for (const [index, one] of others.entries())
    log.admit(one, [a, ...others.slice(0, index)], one === regulator)
  members = new Members(log, [a, ...others])
  await members.start()
}

afterEach(() => members.dispose())

describe('agents', () => {
  it('keep a removed sealer connected while a group needs it, and say that the group has stopped', async () => {
    await found('closed', [b, c, regulator])
    await rolesAre('sealer', 'sealer', 'sealer', 'observer')
    const account = generateAccount(suite)
    await members.until(() => members.listsAt(c).ledger?.chain?.nodes[2], { role: 'sealer' })
    await expect(enrol(regulator, account)).rejects.toThrow(/its accounts can only read/)
    await enrol(c, account)
    // A pool refuses the account until its own node has that block.
    const registeredAt = await members.of(c).client.getBlockNumber()
    await expect
      .poll(() => members.of(a).client.getBlockNumber())
      .toBeGreaterThanOrEqual(registeredAt)
    expect(await write(account)).toBe(0)
    expect(await registeredAccounts(registrar(c))).toMatchObject([{ account: account.address }])

    await members.of(c).stop()
    for (const one of [a, b]) log.post(one, { kind: 'remove', member: c.id })
    await members.until(chain, { stop: 'quorum' })
    await members.pass(3_600_000)
    expect(stopText(chain()!)).toMatch(/^bank-c is offline, and a block needs 3 of 3 sealers/)
    expect(members.of(a).host.plan?.nodeIds).toContain(nodeOf(c))

    await members.of(c).start()
    await rolesAre('sealer', 'sealer', 'observer')
    expect(members.of(a).host.plan?.nodeIds).not.toContain(nodeOf(c))
    expect(await enrol(a, account, { isNewOnly: true })).toEqual([])
    await expect(write(account)).rejects.toThrow(/bcos-ts account register/)
  })

  it('show the real roles of an open group that refuses them, send nothing, and try less and less often', async () => {
    await found('open', [b])
    await rolesAre('sealer', 'sealer')
    const user = { client: members.of(a).client, account: generateAccount(suite) }
    await new Governance(user).grantCommitteeMember(user.account.address)
    await new Consensus(user).addObserver(nodeOf(b))
    const before = await user.client.getTotalTransactionCount()
    await members.until(chain, {
      nodes: [{ role: 'sealer' }, { name: 'bank-b', role: 'observer', agreedRole: 'sealer' }],
      protection: 'open',
      refusal: expect.stringContaining('no permission'),
    })
    const attempts = vi.spyOn(members.of(a).host, 'changeRole')
    for (let round = 0; round < 40; round++) await members.pass(3000)
    expect(attempts.mock.calls.length).toBeLessThanOrEqual(5)
    expect(await user.client.getTotalTransactionCount()).toEqual(before)
  })

  it(
    'give an open group the committee of 2.x, and close it, when all sealers have voted',
    { tags: 'long' },
    async () => {
      await found('open', [b])
      await rolesAre('sealer', 'sealer')
      const [account, stranger] = [generateAccount(suite), generateAccount(suite)]
      for (const one of [a, b])
        log.post(one, { kind: 'close', group: 1, protection: 'committee', signature: '' })
      const actual = () => members.of(a).reconciler.statuses.get(1)?.actual
      await members.until(actual, { committee: [a.id, b.id], hasOperators: true })
      await enrol(a, account)
      expect(await write(account)).toBe(0)
      expect(await write(stranger)).toBe(-50_000)
      const consensus = new Consensus({ client: members.of(a).client, account })
      await expect(consensus.addObserver(nodeOf(b))).rejects.toMatchObject({
        details: { nativeCode: -50_000 },
      })

      for (const one of [a, b]) {
        const signature = await members
          .of(one)
          .host.rules.signClosing(1, agreedGroups(log.state)[0]!)
        log.post(one, { kind: 'close', group: 1, protection: 'closed', signature })
      }
      await members.until(chain, { protection: 'closed' })
      await expect(write(account)).rejects.toThrow(/bcos-ts account register/)
      await enrol(a, account)
      expect(await write(account)).toBe(0)

      log.post(b, { kind: 'leave' })
      await rolesAre('sealer')
    },
  )
})
