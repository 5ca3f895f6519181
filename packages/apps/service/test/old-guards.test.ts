// @module-tag system
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { interruptedAfter, runCommand } from '@bcos-ts/fixtures/service/run-command'
import { quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { changeGuardDoubts, doubtsAboutGuards, memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { GuardsReview } from '../src/call.ts'
import type { GuardsVersion } from '../src/host.ts'
import type { Actor, ServiceInit } from '../src/index.ts'
import { commands, LOCAL_ACTOR, ServiceClient, ServiceGateway } from '../src/internal.ts'

const knownActors: readonly Actor[] = ['ann', 'bo'].map((name) => ({
  name,
  credential: name,
  isPerson: true,
}))
const PAYMENT = { to: 'shop', amount: '900', asset: 'usd' }
const OLD = { code: 'SERVICE_DAMAGED', message: expect.stringContaining('confirm-guards') }
/** What the agent says, and in which order it has been called. */
const log = {
  own: undefined as GuardsVersion | undefined,
  isCurrent: true,
  calls: [] as string[],
  reads: 0,
}

let members: Members
let client: ServiceClient
let folder = ''

async function reopen(between: () => void = () => {}): Promise<void> {
  await client?.gateway.close()
  between()
  const init = members.initOf('bank')
  const host: ServiceInit['host'] = {
    ...init.host,
    backUp: async () => (log.calls.push('backUp'), []),
    guardsInLog: async () => (log.reads++, { isCurrent: log.isCurrent, own: log.own, former: {} }),
    noteGuards: async (version) => void (log.calls.push('note'), (log.own = version)),
  }
  const all = { ...init, host, parts: { time: quickTime } }
  client = new ServiceClient(new ServiceGateway(all, { hasThread: false }), LOCAL_ACTOR)
  folder = init.folder
}

const untilNoted = (number: number) =>
  until(`the log has version ${number}`, () => log.own?.number === number)

let resets = 0
const setLimit = (amount: string) =>
  client.call(
    'setApprovalRule',
    { group, people: ['ann', 'bo'], limits: [{ asset: 'usd', amount, perDay: '100000' }] },
    { key: `rule-${++resets}`, knownActors, isReset: true },
  )
const review = async (code?: string): Promise<GuardsReview> =>
  Object(await client.gateway.send({ name: 'reviewGuards', code }))
const vote = () =>
  client.gateway.assertVoteAllowed(knownActors[0]!, async () => ({
    digest: 'a vote',
    text: 'a vote',
    isRepeatable: false,
    knownActors,
  }))

beforeAll(async () => {
  members = await startMembers(['bank', 'shop', 'mill'])
  await reopen()
  await write(members.open('shop'), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
  await write(client, 'issue', { asset: 'usd', amount: '100000' })
})
afterAll(async () => {
  await client.gateway.close()
  await members.stop()
})

describe('a folder with an old copy of its guards', { concurrent: false }, () => {
  it('neither pays nor votes, but lets its owner correct and confirm what it shows', async () => {
    const file = memberPath(folder, 'serviceSettings')
    const old = readFileSync(file)
    expect(log.own).toBeUndefined()
    await setLimit('100')
    await untilNoted(1)
    expect(log.calls.slice(-2)).toEqual(['backUp', 'note'])
    await reopen(() => writeFileSync(file, old))
    await expect(vote()).rejects.toMatchObject(OLD)
    await expect(write(client, 'pay', PAYMENT)).rejects.toMatchObject(OLD)
    const payments = [{ ...PAYMENT, key: 'many' }]
    await expect(client.call('payMany', { group, payments }, { key: 'x' })).rejects.toMatchObject(
      OLD,
    )
    expect((await client.call('listBalances', { group })).items).toHaveLength(1)
    expect(doubtsAboutGuards(folder)).toEqual([expect.stringContaining('version 1')])

    const shown = await review()
    expect(shown.rules).toEqual([{ group, text: 'Require no second person' }])
    await setLimit('1000')
    expect((await review(shown.code)).doubts).toHaveLength(1)
    expect((await review((await review()).code)).doubts).toEqual([])
    expect(await write(client, 'pay', PAYMENT)).toMatchObject({ state: 'succeeded' })
    await untilNoted(2)
  })

  it('is noticed by a removed token that returns, also while the service runs', async () => {
    const token = join(memberPath(folder, 'apiTokens'), `${'1'.repeat(64)}.json`)
    mkdirSync(dirname(token), { recursive: true })
    writeFileSync(token, '{"name":"erp","role":"application"}')
    await untilNoted(3)
    cpSync(token, join(folder, 'copy'))
    rmSync(token)
    await untilNoted(4)
    cpSync(join(folder, 'copy'), token)
    await expect(write(client, 'pay', PAYMENT)).rejects.toThrow('logins of token:erp are back')
    rmSync(token)
    expect(await write(client, 'pay', PAYMENT)).toMatchObject({ state: 'succeeded' })
  })

  it('keeps the doubt of a recovery, although the log agrees', async () => {
    changeGuardDoubts(folder, { ofBackup: ['the file was replaced'] })
    await reopen()
    await expect(write(client, 'pay', PAYMENT)).rejects.toThrow('the file was replaced')
    await review((await review()).code)
    expect(await write(client, 'pay', PAYMENT)).toMatchObject({ state: 'succeeded' })
  })

  it('signs no further row of a batch until the guards are confirmed', async () => {
    const file = join(folder, 'list')
    writeFileSync(file, 'shop,11\nshop,12')
    const options = { file, asset: 'usd', batch: undefined, isAgreed: true }
    const payList = () =>
      runCommand((context) => commands.payList(context, options), { client, folder })
    const waiting = async () =>
      (await client.call('listOperations', { group, unfinished: true })).items
    const confirmLater = async () => {
      await until('a row waits', async () => (await waiting())[0]?.problem?.code === OLD.code)
      const held = await waiting()
      await review((await review()).code)
      return held
    }
    const [{ exitCode }, [held]] = await interruptedAfter(1, 'list', payList, async () => {
      changeGuardDoubts(folder, { ofBackup: ['the file was replaced'] })
      return [confirmLater()]
    })
    expect([exitCode, await held]).toMatchObject([0, [{ state: 'preparing' }]])
  })

  it('waits until its node has seen the log of another member', async () => {
    await reopen(() => (log.isCurrent = false))
    const paying = write(client, 'pay', PAYMENT)
    const reads = log.reads
    await until('the service has asked again', () => log.reads > reads + 3)
    Object.assign(log, { isCurrent: true, own: { number: 99, tag: 'of another copy' } })
    await expect(paying).rejects.toThrow('version 99')
  })

  it('lets the user of a company login wait too, in a folder from before the first rule', async () => {
    const init = members.initOf('mill')
    const seen = { reads: 0, isCurrent: false, own: undefined as GuardsVersion | undefined }
    const guardsInLog = async () => (seen.reads++, { ...seen, former: {} })
    const all = { ...init, host: { ...init.host, guardsInLog }, parts: { time: quickTime } }
    const clerk = new ServiceClient(new ServiceGateway(all, { hasThread: false }), knownActors[0]!)
    const paying = write(clerk, 'pay', { ...PAYMENT, to: 'bank' })
    await until('the service has asked again', () => seen.reads > 5)
    Object.assign(seen, { isCurrent: true, own: { number: 1, tag: 'of the first rule' } })
    await expect(paying).rejects.toMatchObject(OLD)
    await clerk.gateway.close()
  })
})
