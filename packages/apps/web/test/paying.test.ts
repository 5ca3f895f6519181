// @module-tag system
/** One payment through the console, the wallet of the browser and the service, before and after a vote replaces the auditor. */
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { main, Terminal } from '@bcos-ts/cli/internal'
import { systemClock, systemTimers, to0x } from '@bcos-ts/common'
import { startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, write } from '@bcos-ts/fixtures/service/set-up'
import { devAccountOf } from '@bcos-ts/node/internal'
import {
  allowHiddenAuditor,
  createAuditorChange,
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  replaceHiddenAuditor,
} from '@bcos-ts/privacy'
import { accountOf, generateAccount, NativeContract } from '@bcos-ts/sdk'
import { commands, Keys } from '@bcos-ts/service/internal'
import { afterAll, expect, it } from 'vitest'
import { perform } from '../../web/src/app/hidden/perform.ts'

const asset = 'cny'
const members = await startMembers(['bank', 'shop'])
afterAll(() => members.stop())
const { client } = members
const { folder } = members.initOf('bank')
const [suite, keys] = [await client.suite(), new Keys(members.initOf('bank'))]
const shop = members.open('shop')
const bank = members.open('bank')
let receiver = ''

const hiddenOf = (account = generateAccount(suite)) =>
  new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)

async function printed(
  run: (terminal: Terminal) => Promise<number>,
  exitCode = 0,
): Promise<string> {
  const output = new PassThrough()
  expect(
    await run(new Terminal({ input: new PassThrough(), output, errors: output, hasColors: false })),
  ).toBe(exitCode)
  return text(output.end())
}

const byCommand = (...acceptedAuditors: string[]) =>
  printed((terminal) =>
    commands.pay(
      {
        client: bank,
        folder,
        terminal,
        clock: systemClock,
        timers: systemTimers,
        group: '1',
        account: undefined,
        key: undefined,
        waitSeconds: 120,
        isJson: false,
        acceptedAuditors,
      },
      { to: 'shop', amount: '1', asset },
    ),
  )

function byConsole(first = '', exitCode = 0) {
  const lines = `${first}loadAccount ${folder}/keys/service/main.pem; payHidden cny ${receiver} 1 ${folder}/keys/viewing.pem`
  const places = ['--state', join(folder, 'state'), '--accounts', join(folder, 'console')]
  return printed(
    (terminal) => main(['console', '--url', members.nodeUrl, ...places, '-c', lines], terminal),
    exitCode,
  )
}

/** As the page serves it to its worker. */
const served = (contract: NativeContract): HiddenAssetContract<string> => ({
  account: contract.account,
  at: (address) => served(contract.at(address)),
  read: (call) => contract.read(call),
  write: async (call) => (await contract.write(call)).receipt.transactionHash,
})

async function byBrowser(seenNotice?: string) {
  const account = await keys.account('main', suite)
  const order = {
    asset,
    owner: account.address,
    seenNotice,
    time: { nowMs: 0, blockMs: 0 },
    texts: { account: receiver, amount: '1' },
    file: undefined,
  }
  const contract = served(new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS))
  return perform(contract, { act: 'pay', ...order }, await keys.firstViewingKey(), (file) => file)
}

it('every interface stops until its payer accepts an auditor to which the old one has not agreed', async () => {
  const voter = hiddenOf(accountOf(devAccountOf(suite, 0).secretKey, suite))
  const [creator, next] = [hiddenOf(), createViewingKey()]
  await createHiddenAsset(creator, asset, publicViewingKey(createViewingKey()))
  const open = async (one: typeof bank) =>
    (await write(one, 'openAccount', { name: 'main', asset })).result?.address ?? ''
  receiver = await open(shop)
  await issueHiddenAsset(creator, asset, { to: await open(bank), amount: 100n })
  expect(JSON.stringify([await byCommand(), await byConsole(), await byBrowser()])).not.toContain(
    'auditor',
  )

  const key = to0x(publicViewingKey(next))
  await allowHiddenAuditor(voter, asset, publicViewingKey(next))
  const { receipt } = await replaceHiddenAuditor(
    creator,
    asset,
    await createAuditorChange(creator, { asset, viewingKey: next }),
  )
  const notice = `in block ${receipt.blockNumber} the auditor was replaced without its old key; ${key} now reads every payment`
  await expect(byCommand()).rejects.toThrow(notice)
  await expect(byCommand('0x02')).rejects.toThrow(`--accept-auditor ${key}`)
  const row = { group: '1', to: 'shop', amount: '1', asset }
  await expect(bank.call('pay', row, { key: 'row' })).rejects.toThrow(
    `bcos-ts asset accept-auditor cny ${key} -g 1`,
  )
  expect(await byConsole('', 1)).toContain(`acceptHiddenAuditor cny ${key}`)
  const other = to0x(publicViewingKey(createViewingKey()))
  expect(await byConsole(`acceptHiddenAuditor cny ${other};`, 1)).toContain(`and not ${other}`)
  expect(await byBrowser()).toMatchObject({ notice, isStopped: true })
  const account = await keys.account('main', suite)
  const contract = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  const wallet = new HiddenWallet({ contract, asset, viewingKey: await keys.firstViewingKey() })
  await expect(wallet.pay(receiver, 1n)).rejects.toThrow(`${key}, to which the auditor`)
  await expectBalance(shop, asset, '3')

  expect(await byCommand(key)).toContain(notice)
  expect(await byCommand()).toContain('Paid 1 cny to shop.')
  expect(await byBrowser(notice)).toEqual({ notice, noticeCause: expect.anything() })
  await byConsole(`acceptHiddenAuditor cny ${key};`)
  const { terms } = await write(bank, 'pay', { to: 'shop', amount: '1', asset })
  expect(terms).toMatchObject({ auditor: key, notice })
  wallet.acceptAuditor(publicViewingKey(next))
  await wallet.pay(receiver, 1n)
  await expectBalance(shop, asset, '9')
})

it('the console spends from the account transfers only with --spend-reserved', async () => {
  await write(bank, 'openAccount', { name: 'transfers' })
  const account = ['--account', `${folder}/keys/service/transfers.pem`]
  const words = ['console', '--url', members.nodeUrl, '--state', join(folder, 'state'), ...account]
  const send = (exitCode: number, ...more: string[]) =>
    printed(
      (terminal) => main([...words, ...more, '-c', 'createHiddenAsset own'], terminal),
      exitCode,
    )
  expect(await send(2)).toMatch(/holds the money of open transfers.*--spend-reserved/)
  await send(0, '--spend-reserved')
})
