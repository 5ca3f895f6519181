import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { systemTimers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, HoldingLink, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Actor } from '../src/index.ts'
import { type ApprovalRule, ServiceClient } from '../src/internal.ts'

const actor = (name: string, isPerson = true): Actor => ({
  name,
  credential: `of ${name}`,
  isPerson,
})
const knownActors = [
  actor('maker'),
  actor('checker'),
  actor('third'),
  actor('erp', false),
  actor('newcomer'),
]
const RULE: ApprovalRule = {
  people: ['maker', 'checker', 'third', 'erp'],
  limits: [{ asset: 'USD', amount: '100', perDay: '250' }],
  exemptAccounts: ['petty'],
}

/** No day ends during the test. */
const shiftMs = Date.UTC(2030, 0, 1) - quickTime.nowMs()
const parts = {
  time: { ...systemTimers, nowMs: () => quickTime.nowMs() + shiftMs },
}

let members: Members
let shop: ServiceClient
let maker: ServiceClient
let lost: ServiceClient
let token = ''

const as = (who: Actor): ServiceClient => new ServiceClient(maker.gateway, who)
const pay = (by: ServiceClient, amount: string, asset = 'usd') =>
  write(by, 'pay', { to: 'shop', amount, asset })
const approve = (by: Actor, id: string) =>
  as(by).call('approveOperation', { group, id, wait: 60 }, { key: 'approve' })
const setRule = (rule: ApprovalRule, key: string) =>
  maker.call('setApprovalRule', { group, ...rule }, { key, knownActors })
const WAITING = { state: 'awaitingApproval', outcome: 'unknown' }

beforeAll(async () => {
  members = await startMembers(['bank', 'shop', 'other', 'split'])
  ;[maker, shop] = [members.open('bank', { actor: actor('maker'), parts }), members.open('shop')]
  await write(shop, 'openAccount', { name: 'main' })
  await write(maker, 'openAccount', { name: 'petty' })
  for (const name of ['eur', 'usd']) {
    token =
      (await write(maker, 'createAsset', { name, decimals: 2, isPublic: true })).result?.address ??
      ''
    await write(maker, 'issue', { asset: name, amount: '10000' })
  }
  await write(maker, 'issue', { asset: 'usd', amount: '500', to: 'bank/petty' })
  await setRule(RULE, 'rule')
})
afterAll(() => members.stop())

describe('an approval rule', () => {
  it('lets one person pay up to the limit, until the sum of the day is reached', async () => {
    const states = []
    for (const amount of ['100.01', '100', '100', '100', '50'])
      states.push((await pay(maker, amount)).state)
    expect(states).toEqual([
      'awaitingApproval',
      'succeeded',
      'succeeded',
      'awaitingApproval',
      'succeeded',
    ])
    await expectBalance(shop, 'usd', '250.00')
  })

  it('takes the limit of a payment as that of the day, if the rule names none', async () => {
    const own = members.open('split', { actor: actor('maker'), parts })
    await write(own, 'createAsset', { name: 'chf', decimals: 0, isPublic: true })
    await write(own, 'issue', { asset: 'chf', amount: '1000' })
    const rule = { group, people: RULE.people, limits: [{ asset: 'chf', amount: '100' }] }
    await own.call('setApprovalRule', rule, { key: 'rule', knownActors })
    expect((await pay(own, '60', 'chf')).state).toBe('succeeded')
    expect(await pay(own, '60', 'chf')).toMatchObject(WAITING)
  })

  it('counts only payments with an effect towards the day, also when the journal is lost', async () => {
    const payments = async (amounts: readonly string[]) => {
      const states = []
      for (const amount of amounts)
        states.push((await write(lost, 'pay', { to: 'shop', amount, asset: 'gbp' })).state)
      return states
    }
    lost = members.open('other', { actor: actor('maker'), parts })
    await write(lost, 'openAccount', { name: 'empty' })
    await write(lost, 'createAsset', { name: 'gbp', decimals: 2 })
    await write(lost, 'issue', { asset: 'gbp', amount: '10000', reference: 'before the rule' })
    await write(shop, 'openAccount', { name: 'main', asset: 'gbp' })
    await lost.gateway.close()
    const time = { ...parts.time, nowMs: () => parts.time.nowMs() + 86_400_000 }
    lost = members.open('other', { actor: actor('maker'), parts: { time } })
    const limits = [{ asset: 'gbp', amount: '100', perDay: '250' }]
    await lost.call(
      'setApprovalRule',
      { group, people: RULE.people, limits },
      { key: 'rule', knownActors },
    )
    const { id } = await write(lost, 'pay', { to: 'shop', amount: '1000', asset: 'gbp' })
    await new ServiceClient(lost.gateway, actor('checker')).call(
      'approveOperation',
      { group, id, wait: 60 },
      { key: 'yes' },
    )
    const lacking = { to: 'shop', amount: '100', asset: 'gbp', account: 'empty' }
    await expect(write(lost, 'pay', lacking)).rejects.toThrow('the account has only')
    expect(await payments(['100', '100'])).toEqual(['succeeded', 'succeeded'])
    await lost.gateway.close()
    rmSync(join(members.initOf('other').folder, 'service', 'local'), { recursive: true })
    lost = members.open('other', { actor: actor('maker'), parts: { time } })
    expect(await payments(['50.01', '50'])).toEqual(['awaitingApproval', 'succeeded'])
  })

  it('pays once when another of its people approves', async () => {
    const { id } = await pay(maker, '1000')
    for (const other of [
      actor('maker'),
      actor('newcomer'),
      actor('erp', false),
      { ...actor('checker'), credential: 'reset by an administrator' },
    ])
      await expect(approve(other, id)).rejects.toMatchObject({ code: 'SERVICE_FORBIDDEN' })
    await expectBalance(shop, 'usd', '250.00')
    for (let count = 0; count < 2; count++)
      expect(await approve(actor('checker'), id)).toMatchObject({
        state: 'succeeded',
        approvedBy: ['checker'],
      })
    await expectBalance(shop, 'usd', '1250.00')
  })

  it('needs two approvals for a caller that it does not name, such as a new user of an approver', async () => {
    const { id } = await pay(as(actor('newcomer')), '200', 'eur')
    expect(await approve(actor('checker'), id)).toMatchObject(WAITING)
    expect(await approve(actor('third'), id)).toMatchObject({ state: 'succeeded' })
  })

  it('asks again for the retry of a declined payment', async () => {
    const request = { to: 'shop', amount: '300', asset: 'usd' }
    const { id } = await write(maker, 'pay', request, 'declined')
    expect(
      await as(actor('checker')).call('declineOperation', { group, id }, { key: 'no' }),
    ).toMatchObject({ outcome: 'never' })
    await expect(approve(actor('third'), id)).rejects.toMatchObject({ code: 'SERVICE_REFUSED' })
    expect(await write(maker, 'pay', { ...request, retry: true }, 'declined')).toMatchObject(
      WAITING,
    )
  })

  it('holds every other route to the money', async () => {
    const { address } = (await maker.call('listParties', { group })).items.find(
      ({ name }) => name === 'shop',
    )!
    const operations = [
      await pay(maker, '101', token),
      await pay(maker, '0.01', 'eur'),
      ...(
        await maker.call('payMany', {
          group,
          payments: [{ key: 'batch', to: 'shop', amount: '1', asset: 'usd' }],
        })
      ).operations,
      await write(maker, 'issue', { asset: 'usd', amount: '101', to: 'shop' }),
      await write(maker, 'call', {
        contract: 'usd',
        function: 'approve',
        arguments: [address, '1'],
      }),
      await write(maker, 'deploy', { name: 'Any', artifact: { abi: [], bytecode: '0x00' } }),
      await setRule({ people: [], limits: [] }, 'end'),
    ]
    for (const operation of operations) expect(operation).toMatchObject(WAITING)
    expect(await maker.call('getApprovalRule', { group })).toMatchObject({ people: RULE.people })
  })

  it('leaves an exempt account alone', async () => {
    expect(
      await write(maker, 'pay', { to: 'shop', amount: '500', asset: 'usd', account: 'petty' }),
    ).toMatchObject({ state: 'succeeded' })
  })

  it('asks two people for all else that an exempt account does in the name of the member', async () => {
    const account = 'petty'
    await write(maker, 'createAsset', { name: 'voucher', decimals: 0, isPublic: true, account })
    const artifact = { abi: [], bytecode: '0x00' }
    expect([
      await write(maker, 'issue', { asset: 'voucher', amount: '1', account }),
      await write(maker, 'deploy', { name: 'Empty', artifact, account }),
    ]).toMatchObject([WAITING, WAITING])
  })

  it.each([
    [{ ...RULE, people: ['maker', 'erp'] }, /needs two users/],
    [{ ...RULE, people: ['maker', 'nobody'] }, /no user or API token "nobody"/],
    [{ ...RULE, exemptAccounts: ['main'] }, /cannot be exempt/],
  ])('refuses the rule %j', async (rule, message) => {
    await expect(setRule(rule, 'wrong')).rejects.toThrow(message)
  })

  it('tells the second person that a rule with the same names has a new password', async () => {
    const reset = [{ ...actor('third'), credential: 'new' }, ...knownActors]
    expect(
      await maker.call('setApprovalRule', { group, ...RULE }, { key: 'same', knownActors: reset }),
    ).toMatchObject({
      ...WAITING,
      text: expect.stringContaining('; the password or token of third is new'),
    })
  })

  it('holds an approval only for the content that was shown', async () => {
    const seen = await setRule(RULE, 'changed')
    await maker.call('declineOperation', { group, id: seen.id }, { key: 'no' })
    const reset = [{ ...actor('third'), credential: 'known to maker' }, ...knownActors]
    const next = await maker.call(
      'setApprovalRule',
      { group, ...RULE, retry: true },
      { key: 'changed', knownActors: reset },
    )
    expect(next.approvalId).not.toBe(seen.approvalId)
    for (const id of [seen.id, seen.approvalId!])
      await expect(approve(actor('checker'), id)).rejects.toThrow('the request has changed')
    const { approvalId = '' } = await pay(maker, '1', 'eur')
    expect(await approve(actor('checker'), approvalId)).toMatchObject({ state: 'succeeded' })
  })

  it('counts only people who still have their rights', async () => {
    const approveAfter = (id: string, name: string, change?: Partial<Actor>) => {
      const present = knownActors.flatMap((one) =>
        one.name === name ? (change ? Object.assign({}, one, change) : []) : one,
      )
      return as(actor('checker')).call(
        'approveOperation',
        { group, id, wait: 60 },
        { key: 'yes', knownActors: present },
      )
    }
    for (const change of [undefined, { rights: ['read'] }])
      await expect(
        approveAfter((await pay(maker, '2', 'eur')).id, 'maker', change),
      ).rejects.toThrow('has been removed or has lost that right')
    await expect(
      approveAfter((await setRule(RULE, 'outdated')).id, 'third', { credential: 'reset' }),
    ).rejects.toThrow('request the rule again')
    const ofToken = await pay(as(actor('erp', false)), '2', 'eur')
    expect(await approveAfter(ofToken.id, 'erp', { credential: 'renewed' })).toMatchObject(WAITING)
    const { id } = await pay(as(actor('newcomer')), '2', 'eur')
    await approve(actor('third'), id)
    expect(await approveAfter(id, 'third')).toMatchObject({ ...WAITING, approvedBy: ['checker'] })
    await expectBalance(shop, 'eur', '201.00')
  })

  it('declines for good a payment whose signed bytes the journal has lost', async () => {
    const link = new HoldingLink(members.nodeUrl)
    const request = { to: 'shop', amount: '700', asset: 'gbp' }
    const reopen = async (transport?: HoldingLink) => {
      await lost.gateway.close()
      rmSync(join(members.initOf('other').folder, 'service', 'local'), { recursive: true })
      lost = members.open('other', {
        actor: actor('maker'),
        parts: { ...(transport && { transport }) },
      })
    }
    const decide = (name: 'approveOperation' | 'declineOperation', id: string) =>
      new ServiceClient(lost.gateway, actor('checker')).call(
        name,
        { group, id, wait: 0 },
        { key: name },
      )
    await reopen(link)
    const { id } = await write(lost, 'pay', request, 'held')
    link.isHolding = true
    await decide('approveOperation', id)
    await until('a leader has the bytes', () => link.held.length > 0)
    await reopen()
    expect(await write(lost, 'pay', request, 'held')).toMatchObject(WAITING)
    await decide('declineOperation', id)
    await expect(write(lost, 'pay', request, 'held')).rejects.toThrow('checker has declined it')
    await expect(members.client.transactRaw(link.held[0]!)).rejects.toMatchObject({
      code: 'SDK_TRANSACTION_REFUSED',
    })
    await reopen()
    await expect(write(lost, 'pay', request, 'held')).rejects.toThrow('it was declined')
    await write(lost, 'pay', { ...request, retry: true }, 'held')
    await decide('approveOperation', id)
    expect(await write(lost, 'pay', request, 'held')).toMatchObject({ state: 'succeeded' })
    await expectBalance(shop, 'gbp', '1950.00')
  })

  it('survives a restart with what waits, and ends with two people and a backup', async () => {
    await maker.gateway.close()
    const failures = [new Error('the disk is full')]
    const backUp = async () => (failures.length === 0 ? [] : Promise.reject(failures.pop()))
    maker = members.open('bank', { actor: actor('maker'), backUp })
    const { items } = await maker.call('listOperations', { group, unfinished: true })
    const { id } = items.find(({ key }) => key === 'end')!
    await expect(approve(actor('checker'), id)).rejects.toThrow('the rule is unchanged')
    expect(await pay(maker, '1000')).toMatchObject(WAITING)
    await approve(actor('checker'), id)
    expect(await pay(maker, '1000')).toMatchObject({ state: 'succeeded' })
  })
})
