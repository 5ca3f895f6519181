/** Sends every form of the hidden account. A program is the other party. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { type generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import type { TestConsole } from '@bcos-ts/fixtures/web/console'
import {
  createBackedAsset,
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetBacking,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  reportHiddenAsset,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import { accountOf, NativeContract, verifyEvidence } from '@bcos-ts/sdk'
import { compileContract, compileText, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'

/** Number 7 is an NFT, and all other numbers are amounts. */
const GOODS = `pragma solidity ^0.8.0;
contract Goods {
    mapping(address => uint256) public balanceOf;
    mapping(uint256 => address) public ownerOf;
    function set(address owner, uint256 balance) public { balanceOf[owner] = balance; }
    function allowance(address, address) public pure returns (uint256) { return 1e9; }
    function transfer(address to, uint256 value) public { transferFrom(msg.sender, to, value); }
    function transferFrom(address from, address to, uint256 value) public {
        if (value == 7) ownerOf[7] = to;
        else { balanceOf[from] -= value; balanceOf[to] += value; }
    }
}`

interface TradeInit {
  readonly test: TestConsole
  readonly page: Page
  readonly folder: string
  readonly owner: Uint8Array
  readonly auditor: ReturnType<typeof generateAccountKey>
  readonly saved: (by: Locator) => Promise<string>
  readonly check: (name: string) => Promise<void>
}

async function setUp({ test, folder, owner, auditor }: TradeInit) {
  const { client, account } = test
  const contract = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  const deploy = async (data: Uint8Array) => (await client.send(account, { data })).contractAddress
  const goods = await deploy(compileText(GOODS, 'Goods').code)
  const sale = await deploy(
    compileContract(
      await sourcesOfFile(join(INCLUDED_FOLDER, 'HiddenNftSale.sol'), INCLUDED_FOLDER),
    ).code,
  )
  const [own, other] = [`0x${accountOf(owner, account.suite).address}`, `0x${account.address}`]
  const set = (holder: string, amount: number) =>
    contract.at(goods).write({ signature: 'set(address,uint256)', values: [holder, amount] })
  const walletOf = (asset: string) =>
    new HiddenWallet({ contract, asset, viewingKey: createViewingKey() })
  const [cny, bond, auditorFile] = [walletOf('cny'), walletOf('bond'), join(folder, 'auditor.pem')]
  writeFileSync(auditorFile, privateKeyToPem(auditor))
  await createBackedAsset(contract, 'cny', {
    token: goods,
    auditor: publicViewingKey(auditor.secretKey),
  })
  await createHiddenAsset(contract, 'bond', publicViewingKey(auditor.secretKey))
  await Promise.all([cny.open(), bond.open(), set(own, 1900)])
  await issueHiddenAsset(contract, 'bond', { to: other, amount: 9n })
  return { contract, goods, sale, own, other, set, cny, bond, auditorFile }
}

async function openForm({ test, page, saved }: TradeInit) {
  await page.goto(`${test.web.url}#/1/tokens`)
  await page.getByRole('link', { name: 'Hidden payments' }).click()
  const form = page.getByRole('form', { name: 'Hidden account' })
  const submit = form.locator('button[type=submit]')
  const newKey = () => saved(page.getByRole('button', { name: 'Save a new viewing key' }))
  const fill = async (act: string, fields: Readonly<Record<string, string>>): Promise<Locator> => {
    await form.getByLabel('Action').selectOption(act)
    for (const [name, value] of Object.entries({ asset: 'cny', ...fields })) {
      const input = form.locator(`[name=${name}]`)
      await (name === 'key' || name === 'file' ? input.setInputFiles(value) : input.fill(value))
    }
    return submit
  }
  const outcome = page.locator('.outcome .notice')
  const perform = async (act: string, fields = {}, expected = 'Done'): Promise<void> => {
    await (await fill(act, fields)).click()
    expect(await outcome.textContent(), act).toContain(expected)
  }
  const told = async () => (await page.locator('output').textContent()) ?? ''
  return { newKey, fill, perform, told }
}

export async function tradeInBrowser(init: TradeInit): Promise<void> {
  const { page, saved, check } = init
  const { client } = init.test
  const market = await setUp(init)
  const { goods, sale, own, other, cny, bond, auditorFile } = market
  const { newKey, fill, perform, told } = await openForm(init)
  const key = await newKey()
  await perform('open', { key })
  await perform('deposit', { token: goods, amount: '1,900' })
  await perform('open', { asset: 'bond' })
  await perform('collect')
  const item = { sale, goods, item: '7' }
  await perform(
    'offer',
    { ...item, sale: other, account: other, amount: '1', minutes: '60' },
    'no contract has this address',
  )
  await perform('offer', { ...item, account: other, amount: '1234', minutes: '60' })
  const offer = await told()
  await check('offer')
  await perform('release', { offer }, 'only its receiver')
  expect(await page.getByRole('button', { name: /again/ }).count()).toBe(0)
  await perform('show')
  await page.getByRole('cell', { name: '1,234' }).waitFor()
  await check('wallet')
  const delivery = {
    contract: sale,
    signature: 'sell(bytes32,address,uint256)',
    values: [goods, 7],
  }
  const { receipt } = await cny.take(offer, { amount: 1234n, delivery })
  await Promise.all([cny.collect(), bond.collect()])
  const terms = { to: own, amount: 2n, expiresAt: Math.floor(systemClock.nowMs()) + 3_600_000 }
  await perform('take', {
    ...item,
    amount: '2',
    offer: (await cny.offer({ ...terms, delivery })).id,
  })
  const { id } = await bond.offerSwap({ ...terms, price: { asset: 'cny', amount: 30n } })
  const price = { priceAsset: 'cny', price: '30', file: key }
  await perform('takeSwap', { ...price, asset: 'bond', offer: id, amount: '2' })
  const swap = { amount: '20', priceAsset: 'bond', price: '1' }
  await perform('offerSwap', { ...swap, account: other, minutes: '5' })
  await cny.takeSwap(await told(), { amount: 20n, price: { wallet: bond, amount: 1n } })
  await perform('pay', { account: other, amount: '18' })
  const file = JSON.parse(
    readFileSync(await saved(await fill('disclose', { record: '1' })), 'utf8'),
  )
  const proven = verifyEvidence(file.evidence, { blockHash: await client.getBlockHashByNumber(0) })
  expect(verifyHiddenDisclosure(file.disclosure, proven)).toMatchObject({ amount: 1234n, offer })
  await perform('replaceKey', { file: await newKey() })
  await perform('cancel')
  const found = await newKey()
  await perform('requestRecovery', { key: found })
  const answer = await saved(
    await fill('answer', { key: auditorFile, account: own, publicKey: await told() }),
  )
  await perform('recover', { key: found, file: answer })
  await perform('withdraw', { amount: '600' })
  await createAndChangeAuditor(init, market)
  await audit(init, market, receipt.transactionHash)
}

async function createAndChangeAuditor(
  init: TradeInit,
  { contract, goods, auditorFile }: Awaited<ReturnType<typeof setUp>>,
): Promise<void> {
  const { newKey, fill, perform, told } = await openForm(init)
  const [asset, next] = ['fen', await newKey()]
  await perform('showKey', { key: auditorFile })
  await perform('create', { asset, token: goods, unit: '100', auditorKey: await told() })
  expect(await hiddenAssetBacking(contract, asset)).toMatchObject({ unit: 100n })
  const file = await init.saved(await fill('changeAuditor', { asset, file: next }))
  await perform('replaceAuditor', { asset, file })
  await perform('showKey', { key: next })
  const { events } = await reportHiddenAsset(contract, {
    asset,
    viewingKey: init.auditor.secretKey,
  })
  expect(events).toMatchObject([{ kind: 'auditor', detail: await told() }])
}

async function audit(
  { test, page, auditor }: TradeInit,
  { contract, set, other, auditorFile }: Awaited<ReturnType<typeof setUp>>,
  hash: string,
): Promise<void> {
  const decrypt = async (name = /Settlement 1,234 cny .*sell\(/): Promise<void> => {
    await page.getByLabel('Viewing key of the auditor').setInputFiles(auditorFile)
    await page.getByRole('button', { name: 'Decrypt' }).click()
    await page.getByRole('row', { name }).waitFor()
  }
  await page.getByLabel('Asset', { exact: true }).fill('cny')
  await decrypt()
  await page.getByText('The vault has 1,300 and owes 1,300').waitFor()
  await page.getByText('in one hidden unit: 1').waitFor()
  for (const name of ['Deposit', 'Withdrawal', 'New key', 'Recovery'])
    await page.getByRole('cell', { name, exact: true }).waitFor()
  await set((await hiddenAssetBacking(contract, 'cny'))!.vault, 1000)
  await page.goto(`${test.web.url}#/1/transaction/${hash}`)
  await page.getByText(hash).waitFor()
  await decrypt()
  await page.getByText('The reserve is short.').waitFor()

  const asset = '\uFEFFcny'
  await createHiddenAsset(contract, asset, publicViewingKey(auditor.secretKey))
  await new HiddenWallet({ contract, asset, viewingKey: createViewingKey() }).open()
  const { receipt } = await issueHiddenAsset(contract, asset, { to: other, amount: 5n })
  await page.goto(`${test.web.url}#/1/transaction/${receipt.transactionHash}`)
  await page.getByText(receipt.transactionHash).waitFor()
  await decrypt(/Issue 5 \\u\{feff\}cny/)
  await page.getByText('No token backs this asset.').waitFor()
  const { items } = await test.client.index.tokens({ token: `0x${HIDDEN_ASSET_ADDRESS}` })
  expect(items.filter((one) => one.asset?.includes('cny'))).toHaveLength(1)

  await page.goto(`${test.web.url}#/1/audit`)
  await page.getByRole('combobox', { name: 'Token' }).selectOption({ label: 'bond' })
  await page.getByRole('button', { name: 'Find' }).click()
  const totals = page.getByRole('region', { name: 'Totals' }).locator('tbody td:first-child')
  await expect.poll(() => totals.allTextContents()).toEqual(['bond'])
}
