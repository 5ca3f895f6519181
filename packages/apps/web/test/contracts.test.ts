// @module-tag long
/**
 * One member publishes contracts, and another reads them in a browser that has never seen them.
 */
import { Buffer } from 'node:buffer'
import { bytesToBigInt, utf8 } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { barriersOf, errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import {
  addressOf,
  Contract,
  generateAccount,
  Permission,
  registerContract,
  Tables,
} from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { compileText, readPublishedSource } from '@bcos-ts/solidity/internal'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const PATIENCE_MS = 120_000

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`
const MARKUP = '<img src=x onerror=alert(1)>'
const PAYEE = `0x${'ab'.repeat(20)}`

const BOOKS = `pragma solidity ^0.8.20;
import "Table.sol";
abstract contract Books {
    function book(string memory memo) internal {
        Table table = TableFactory(address(0x1001)).openTable("t_books");
        Entry entry = table.newEntry();
        entry.set("memo", memo);
        table.update("last", entry, table.newCondition());
    }
}`
const COIN = `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import "./lib/Books.sol";
/* ${MARKUP} */
contract Coin is ERC20, Books {
    uint256 public immutable cap;
    constructor(uint256 supply) ERC20("Coin", "C") { cap = supply; _mint(msg.sender, supply); }
    function pay(address to, uint256 amount, string memory memo) public returns (bool) {
        book(memo);
        return transfer(to, amount);
    }
}`
const BOX = `pragma solidity ^0.8.0;
contract Box { event Put(uint256 indexed size); function put(uint256 size) public { emit Put(size); } }
contract Factory { function make() public returns (Box) { return new Box(); } }`

const fileOf = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
})

describe.skipIf(reason !== undefined)(`published contracts${note}`, { tags: 'long' }, () => {
  let test: TestConsole
  let browser: Browser
  let developer: Page
  let reader: Page
  let errors: (readonly string[])[] = []
  let coin = ''

  const open = async (): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' })
    page.setDefaultTimeout(PATIENCE_MS)
    errors = [...errors, errorsOf(page)]
    await page.goto(test.web.loginUrl)
    await page.getByRole('heading', { level: 1 }).waitFor()
    // The overview would list, and look up, the contracts of all tests.
    await page.getByRole('link', { name: 'Tables' }).click()
    return page
  }
  const visit = (page: Page, path: string) => page.goto(`${test.web.url}#/1/${path}`)
  const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })
  const check = async (page: Page, name: string): Promise<void> => {
    expect(await barriersOf(page), name).toEqual([])
    await page.setViewportSize({ width: 390, height: 844 })
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), name).toBe(0)
    await page.setViewportSize({ width: 1440, height: 900 })
  }
  const pay = async (amount: string): Promise<void> => {
    const form = developer.locator('details', { has: developer.getByText('pay', { exact: true }) })
    if ((await form.getAttribute('open')) === null) await form.locator('summary').click()
    await form.getByLabel('to address').fill(PAYEE)
    await form.getByLabel('amount').fill(amount)
    await form.getByLabel('memo').fill(MARKUP)
    await form.getByRole('button', { name: 'Sign and send' }).click()
    const link = form.locator('a[href*="/transaction/"]')
    await reader.goto(`${test.web.url}${await link.getAttribute('href')}`)
  }

  beforeAll(async () => {
    ;[test, browser] = await Promise.all([startTestConsole(), openBrowser()])
    const tables = new Tables(test.client, test.account)
    await tables.create('t_books', 'name', ['memo'])
    await tables.insert('t_books', 'last', { memo: 'nothing yet' })
    ;[developer, reader] = [await open(), await open()]
  })
  afterAll(async () => {
    await browser?.close()
    await test?.stop()
  })

  it('compiles uploaded files with OpenZeppelin, and marks errors at their lines', async () => {
    await visit(developer, 'contracts')
    const files = [
      fileOf('Coin.sol', `\uFEFF${COIN.replace('book(memo)', 'bok(memo)')}`),
      fileOf('Books.sol', BOOKS),
    ]
    await developer.getByLabel('Upload files').setInputFiles(files)
    await developer.getByText('Files read: 2').waitFor()
    await developer.getByRole('button', { name: 'Compile' }).click()
    expect(await developer.locator('.cm-lintRange-error').first().textContent()).toContain('bok')
    await check(developer, 'editor')
    const editor = developer.getByRole('textbox', { name: 'Source of Coin.sol' })
    for (const key of ['ControlOrMeta+a', 'Backspace']) await editor.press(key)
    await developer.keyboard.insertText(COIN)
    await developer.getByRole('button', { name: 'Compile' }).click()
    const deploy = region(developer, 'Deploy Coin')
    await deploy.getByLabel('supply').fill('1000')
    const publishing = deploy.getByLabel('Publish the name and the ABI')
    expect(await publishing.isChecked()).toBe(false)
    await publishing.check()
    await deploy.getByLabel('Publish the source too').check()
    await check(developer, 'deploy')
    await deploy.getByRole('button', { name: 'Sign and deploy' }).click()
    const dialog = developer.getByRole('dialog', { name: 'New key' })
    await dialog.getByLabel('Name of the key').fill('ann')
    for (const field of await dialog.locator('input[type=password]:visible').all()) {
      if (await field.evaluate((one) => one.matches('[required]')))
        await field.fill('correct horse')
    }
    await dialog.getByRole('button', { name: 'Create' }).click()
    await developer.getByRole('heading', { name: 'Coin', level: 1 }).waitFor()
    coin = developer.url().slice(-42)
  })

  it('deploys no contract that expects seconds where blocks count milliseconds', async () => {
    const source = 'pragma solidity ^0.8.0; contract Lock { uint at = block.timestamp + 1 hours; }'
    await visit(developer, 'contracts')
    await developer.getByLabel('Upload files').setInputFiles([fileOf('Lock.sol', source)])
    await developer.getByRole('textbox', { name: 'Source of Lock.sol' }).waitFor()
    await developer.getByRole('button', { name: 'Compile' }).click()
    const deploy = region(developer, 'Deploy Lock')
    await deploy.getByRole('button', { name: 'Sign and deploy' }).click()
    await deploy.getByText('Lock is not deployed: 1 hours in Lock.sol:1 counts seconds').waitFor()
  })

  it('shows another member the verified source', async () => {
    await visit(reader, 'contracts')
    await region(reader, 'Published contracts').getByRole('link', { name: 'Coin' }).click()
    const source = region(reader, 'Source')
    await source.getByText('The source is verified.').waitFor()
    await source.getByText('supply: 1000').waitFor()
    const editor = source.getByRole('textbox', { name: 'Source of Coin.sol' })
    await editor.getByText(MARKUP).waitFor()
    expect(await editor.getAttribute('aria-readonly')).toBe('true')
    await check(reader, 'contract')
    const [download] = await Promise.all([
      reader.waitForEvent('download'),
      reader.getByRole('button', { name: 'Download the ABI' }).click(),
    ])
    expect(download.suggestedFilename()).toBe('Coin.abi')
  })

  it('decodes a transaction with its calls and rows, and the error of a failed one', async () => {
    await new Permission({ client: test.client, account: test.account }).grantUserTable(
      't_books',
      coin,
    )
    await visit(developer, `contract/${coin}`)
    await pay('25')
    await region(reader, 'Call').getByText('pay(address,uint256,string)').waitFor()
    await region(reader, 'Output').getByText('true').waitFor()
    await region(reader, 'Events').getByText('value: 25').waitFor()
    await region(reader, 'Result').locator('time').waitFor()
    const rows = region(reader, 'Changed rows')
    await rows
      .getByRole('row', { name: `t_books last changed memo: nothing yet memo: ${MARKUP}` })
      .waitFor()
    for (const name of ['openTable', 'update'])
      await region(reader, 'Call tree').getByText(name, { exact: true }).waitFor()
    await check(reader, 'transaction')
    await pay('5000')
    await reader.getByText(/failed: ERC20InsufficientBalance\(.*needed: 5000/).waitFor()
    await rows.getByText('No row of a table was changed.').waitFor()
  })

  it('calls a refusal of a native contract refused, in the list and on the page', async () => {
    const { receipt } = await withRefusalAsCode(
      new Tables(test.client, test.account).insert('t_missing', 'a', { memo: '' }),
    )
    await visit(reader, `block/${receipt.blockNumber}`)
    await reader.getByRole('row', { name: /refused .* insert/ }).waitFor()
    await check(reader, 'block')
    await visit(reader, `transaction/${receipt.transactionHash}`)
    await reader.getByText('refused the call: the table does not exist (-50100)').waitFor()
  })

  it('shows the topics of an unknown event, until the contract is published from its build', async () => {
    const { client, account } = test
    const { abi, code, source } = compileText(BOX, 'Factory')
    const factory = await Contract.deploy({ client, account, abi }, code)
    const box = String((await factory.send('make')).values[0])
    const { receipt } = await new Contract(box, {
      client,
      account,
      abi: compileText(BOX, 'Box').abi,
    }).send('put', 7)
    const topic = bytesToBigInt(standardSuite.hash(utf8('Put(uint256)'))).toString(16)
    await visit(reader, `transaction/${receipt.transactionHash}`)
    await region(reader, 'Events').getByText(topic).waitFor()
    const input = {
      sources: { 'Factory.sol': { content: BOX } },
      settings: readPublishedSource(source)?.settings,
    }
    await visit(developer, `contract/${box}`)
    const form = region(developer, 'Publish an existing contract')
    await form.getByText('Show the form').click()
    await form.getByLabel('Name of the contract').fill('Box')
    await form
      .locator('[type=file]')
      .setInputFiles(fileOf('build.json', JSON.stringify({ solcVersion: '0.8.39', input })))
    await form.getByLabel('Publish the source').check()
    await form.getByRole('button', { name: 'Sign and publish' }).click()
    await developer.getByText('The code is verified, with the limits below.').waitFor()
    await developer.getByText('not the deployer').waitFor()
    await check(developer, 'register')
    await region(reader, 'Events').getByText('size: 7').waitFor()
  })

  it('does not believe a member that cheats', async () => {
    const user = { client: test.client, account: generateAccount(standardSuite) }
    const { abi, code } = compileText(BOX, 'Box')
    const publish = { name: 'coin', source: compileText(BOX, 'Factory').source }
    const fake = addressOf(await Contract.deploy({ ...user, abi }, code, [], { publish }))
    await registerContract(user, { address: coin, name: 'Stolen', abi })
    await visit(reader, `contract/${fake}`)
    await reader.getByText('This is not the source of the contract').waitFor()
    await reader.getByText('Other contracts with this name: 1.').waitFor()
    await check(reader, 'cheat')
    await visit(reader, `contract/${coin}`)
    await reader.getByText('The source is verified.').waitFor()
    expect(errors.flat()).toEqual([])
  })
})
