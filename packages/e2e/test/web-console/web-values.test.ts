// @module-tag system
/** In the web console, a value is typed, shown and exported exactly: in the functions of contracts, and in the rows of tables. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { barriersOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import { prepareChain, startNodes } from '@bcos-ts/provision'
import { Client, Contract, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity/internal'
import { startWebConsole } from '@bcos-ts/web'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { BUILT_COMMAND, testPorts } from '../support/chain-kit.ts'

const reason = whyNoBrowser()
const SOURCE = `pragma solidity ^0.8.4;
contract Shop {
  struct Lot { string product; uint256 grams; }
  error Unknown(address caller);
  event Packed(Lot[] lots);
  uint256 public paid;
  function pack(Lot[] memory list) public { emit Packed(list); }
  function caller() public view returns (address who) { return msg.sender; }
  function secret() public view { revert Unknown(msg.sender); }
  function echo(string[] memory texts) public pure returns (string[] memory same) { return texts; }
  function echo(uint256[] memory numbers) public pure returns (uint256[] memory same) { return numbers; }
  function lots(Lot[] memory list) public pure returns (Lot[] memory same) { return list; }
  function buy() public payable returns (uint256 sum) { return paid += msg.value; }
}`
const LONG = '12345678901234567891'

let browser: Browser
beforeAll(async () => {
  if (reason === undefined) browser = await openBrowser()
})
afterAll(() => browser?.close())

type Site = Omit<TestConsole, 'chain'>

/** A node with the extension `ethereum`, whose account has coins. */
async function startEthereumSite(): Promise<Site> {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-web-values-'))
  const account = generateAccount(standardSuite)
  const ethereum = { chainId: 7001, balances: [[account.address, 10n ** 20n] as const] }
  const { nodes, endpoints } = await prepareChain({
    folder: join(folder, 'nodes'),
    command: BUILT_COMMAND,
    print: () => {},
    nodeCount: 1,
    options: { ports: await testPorts(1), ethereum },
  })
  await startNodes(nodes)
  const nodeUrl = `http://127.0.0.1:${endpoints[0]!.rpc}`
  const client = new Client({ transport: httpTransport({ url: nodeUrl, timeoutMs: HANG_MS }) })
  const web = await startWebConsole({ nodeUrl })
  const stop = async (): Promise<void> => {
    await Promise.all([web.stop(), client.close(), nodes[0]!.stop()])
    rmSync(folder, { recursive: true })
  }
  return { client, account, web, stop }
}

async function pageOf({ web }: Site, path: string, locale = 'en-US'): Promise<Page> {
  const page = await browser.newPage({ locale, viewport: { width: 390, height: 844 } })
  page.setDefaultTimeout(HANG_MS)
  await page.goto(web.loginUrl)
  await page.getByRole('heading', { level: 1 }).waitFor()
  await page.goto(`${web.url}#/1/${path}`)
  return page
}

const press = (place: Page | Locator, name: string) =>
  place.getByRole('button', { name, exact: true }).click()
const refusalOf = (field: Locator) => field.evaluate((one) => Reflect.get(one, 'validationMessage'))

async function opened(page: Page, heading: string): Promise<Locator> {
  const form = page.locator('details.function', { hasText: heading })
  await form.locator('summary').click()
  return form
}

describe.skipIf(reason !== undefined)('the functions of a contract', () => {
  describe('on a national chain', { tags: 'long' }, () => {
    describeFunctions(false)
  })
  describe('on an Ethereum chain', () => {
    describeFunctions(true)
  })
})

function describeFunctions(hasCoins: boolean): void {
  let test: Site
  let page: Page
  let path: string

  beforeAll(async () => {
    test = await (hasCoins ? startEthereumSite() : startTestConsole({}, { isGuomi: true }))
    const { client, account } = test
    const { abi, code } = compileText(SOURCE, 'Shop', account.suite.name)
    const publish = { name: 'Shop' }
    path = `contract/${(await Contract.deploy({ client, account, abi }, code, [], { publish })).address0x}`
    page = await pageOf(test, path)
  })
  afterAll(() => test?.stop())

  it('takes and shows each text of a list as it is', async () => {
    const form = await opened(page, 'echo(string[] texts)')
    for (const [at, text] of ['dropped', 'a, b', '', `${LONG}\n"`].entries()) {
      await press(form, 'Add an item: texts')
      await form.getByRole('textbox', { name: `texts ${at + 1}` }).fill(text)
    }
    await press(form, 'Remove texts 1')
    await press(form, 'Read')
    expect(await form.locator('dd').textContent()).toBe(`["a, b", "", "${LONG}\\n\\""]`)
    await form.getByRole('textbox').first().fill('changed')
    await form.locator('dd').waitFor({ state: 'detached' })
  })

  it('rounds no number, and guesses no comma', async () => {
    const form = await opened(page, 'echo(uint256[] numbers)')
    const field = form.getByLabel('numbers')
    for (const [text, message] of [
      ['1, 1.0000000000000001', 'Item 2: Enter a whole number from 0 to 2^256 − 1'],
      ['1,,2', 'Item 2: Enter a whole number'],
      ['1,250', 'could separate thousands or items'],
    ] as const) {
      await field.fill(text)
      expect(await refusalOf(field)).toContain(message)
    }
    await field.fill(`[1,250, "${LONG}"]`)
    await press(form, 'Read')
    expect(await form.locator('dd').textContent()).toBe(`[1, 250, ${LONG}]`)
  })

  it('names the members of a struct, in fields and results', async () => {
    const form = await opened(page, 'lots(')
    await press(form, 'Add an item: list')
    await form.getByLabel('product').fill('tea')
    await form.getByLabel('grams').fill(LONG)
    await press(form, 'Read')
    expect(await form.locator('dd').textContent()).toBe(`[(product: "tea", grams: ${LONG})]`)
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0)
    // On a phone, the menu at the bottom covers a field, which counts as a barrier.
    await page.setViewportSize({ width: 1200, height: 900 })
    expect(await barriersOf(page)).toEqual([])
  })

  it('says who has called, and calls as the open key', async () => {
    const form = await opened(page, 'caller()')
    await press(form, 'Read')
    await form.getByText('Called without an account').waitFor()
    await press(form, 'Read with a key')
    const dialog = page.getByRole('dialog', { name: 'New key' })
    await dialog.getByLabel('Name of the key').fill('ann')
    for (const field of await dialog.locator('input[type=password][required]').all())
      await field.fill('correct horse')
    await press(dialog, 'Create')
    await form.getByText('Called as').waitFor()
    const [result, caller] = await Promise.all(
      ['dd a', 'p a'].map((one) => form.locator(one).getAttribute('href')),
    )
    expect(result).toBe(caller)
  })

  it('sends coins with a payable function where the group has any', async () => {
    const form = await opened(page, 'buy()')
    if (hasCoins) {
      const to = (await page.locator('details p.note a').first().getAttribute('href'))!.slice(-40)
      const { account, client } = test
      const sign: typeof account.sign = (all) => account.sign({ ...all, value: 10n ** 19n })
      await client.send({ ...account, sign }, { to, data: new Uint8Array() })
      await form.getByLabel('Value').fill('1,500')
      expect(await refusalOf(form.getByLabel('Value'))).toContain('without separators')
      await form.getByLabel('Value').fill('1.000000000000000001')
    } else expect(await form.getByRole('textbox').count()).toBe(0)
    await press(form, 'Sign and send')
    expect(await form.locator('dd').textContent()).toBe(hasCoins ? '1000000000000000001' : '0')
  })

  it('names the members of a struct in the events of an audit, and shows invisible characters', async () => {
    const { client, account } = test
    const { abi } = compileText(SOURCE, 'Shop', account.suite.name)
    const address = path.slice(-42)
    await new Contract(address, { client, account, abi }).transact('pack', [['\u200B', 7n]])
    const audit = await pageOf(test, 'audit')
    await audit.goto(`${test.web.url}#/1/address/${address}`)
    await audit.getByText(String.raw`[(product: "\u{200b}", grams: 7)]`).waitFor()
    await audit.close()
  })

  it('words refusals in Chinese', async () => {
    const chinese = await pageOf(test, path, 'zh-CN')
    const form = await opened(chinese, 'secret()')
    await press(form, '查询')
    await form.getByText('合约拒绝了该调用：Unknown(').waitFor()
    const field = (await opened(chinese, 'echo(uint256[]')).getByLabel('numbers')
    await field.fill('-1')
    expect(await refusalOf(field)).toContain('第 1 项：请输入')
  })
}

describe.skipIf(reason !== undefined)('the rows of a table', () => {
  let test: TestConsole
  let page: Page
  const ODD = ['', '25.50', '007', LONG, '1,250.50']
  const amounts = () => page.locator('tbody td:nth-child(2)').allTextContents()
  const saved = async (button: string): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)])
    return readFileSync(await file.path(), 'utf8')
  }
  const filter = async (value: string): Promise<void> => {
    await page.getByLabel('Column').selectOption('amount')
    await page.getByLabel('Value').fill(value)
    await press(page, 'Filter')
  }

  beforeAll(async () => {
    test = await startTestConsole()
    const tables = new Tables(test.client, test.account)
    await tables.create('t_books', 'id', ['amount'])
    const all = [...Array.from({ length: 200 }, (_, at) => String(at)), ...ODD]
    await Promise.all(all.map((amount, at) => tables.insert('t_books', `k${at}`, { amount })))
    page = await pageOf(test, 'table/t_books')
  })
  afterAll(() => test?.stop())

  it('are sorted as a whole, on the page and in both files', async () => {
    const heading = page.getByRole('columnheader', { name: 'amount' })
    await heading.getByRole('button').click()
    await expect.poll(() => heading.getAttribute('aria-sort')).toBe('ascending')
    await heading.getByRole('button').click()
    await expect.poll(async () => (await amounts()).slice(0, 3)).toEqual([LONG, '1,250.50', '199'])
    const lines = (await saved('Export as CSV')).trimEnd().split('\r\n')
    expect(lines).toHaveLength(206)
    expect(lines.slice(1, 4)).toEqual([`k203,'${LONG}`, `k204,"'1,250.50"`, 'k199,199'])
    expect(lines).toEqual(expect.arrayContaining(["k202,'007", 'k201,25.50']))
    const rows: { amount: string }[] = JSON.parse(await saved('Export as JSON'))
    expect([rows[0], rows.at(-1)]).toEqual([
      { id: 'k203', amount: LONG },
      { id: 'k200', amount: '' },
    ])
  })

  it.for([
    ['', ['']],
    ['25.5', ['25.50']],
    ['7', ['7']],
    ['１２５０.５', ['1,250.50']],
  ] as const)('are filtered by %j', async ([value, found]) => {
    await filter(value)
    await expect.poll(amounts).toEqual(found)
  })

  it('are not saved when the node fails', async () => {
    const files: string[] = []
    page.on('download', (file) => files.push(file.suggestedFilename()))
    await page.route('**/*', async (route) => {
      const body = route.request().postData() ?? ''
      if (!body.includes('getTableRows')) return route.continue()
      const error = { code: -32_603, message: 'the disk has failed' }
      const answers = [JSON.parse(body)].flat().map(({ id }) => ({ jsonrpc: '2.0', id, error }))
      return route.fulfill({ json: body.startsWith('[') ? answers : answers[0] })
    })
    await press(page, 'Export as CSV')
    await page.getByText('the disk has failed').waitFor()
    expect(files).toEqual([])
  })
})
