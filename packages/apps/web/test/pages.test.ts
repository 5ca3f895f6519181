// @module-tag system
/**
 * The console in a real browser. `BCOS_TS_SCREENSHOTS=FOLDER` also writes the pictures of the guide.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { barriersOf, errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { deployCounter } from '@bcos-ts/fixtures/web/deploy-counter'
import { type MemoryChain, startMemoryChain } from '@bcos-ts/node'
import { Client, DagTransfer, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import type { WebConsole } from '../src/server/web-console.ts'

/** Machines of continuous integration can be slow. */
const PATIENCE_MS = 120_000

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`
const pictures = process.env['BCOS_TS_SCREENSHOTS']
/** Names that a page could mistake for something else. */
const MARKUP = '<img src=x onerror=alert(1)>'
const FORMULA = '=HYPERLINK("http://a.example")'

describe.skipIf(reason !== undefined)(`a browser${note}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-pages-'))
  let chain: MemoryChain
  let client: Client
  let web: WebConsole
  let browser: Browser
  let page: Page
  let errors: readonly string[] = []

  const open = async (isGuomi: boolean): Promise<void> => {
    chain = await startMemoryChain({ folder: join(folder, String(isGuomi)), size: 4, isGuomi })
    const [url = '', ...otherNodeUrls] = chain.urls
    client = new Client({ transport: httpTransport({ url }) })
    web = await startWebConsole({
      nodeUrl: url,
      otherNodeUrls: isGuomi ? [] : otherNodeUrls,
      examine: () =>
        Promise.resolve([
          { check: 'disk', state: 'warning', detail: 'is nearly full', remedy: 'Remove old logs.' },
        ]),
    })
    page = await browser.newPage({ viewport: { width: 1200, height: 760 }, locale: 'en-GB' })
    page.setDefaultTimeout(PATIENCE_MS)
    errors = errorsOf(page)
    await page.goto(web.loginUrl)
    await heading('Overview')
  }
  const close = async (): Promise<void> => {
    await page.close()
    await web.stop()
    await client.close()
    await chain.stop()
  }
  const heading = (name: string): Promise<void> =>
    page.getByRole('heading', { name, level: 1, exact: true }).waitFor()
  const visit = async (name: string): Promise<void> => {
    await page.getByRole('navigation').getByRole('link', { name, exact: true }).click()
    await heading(name)
    expect(await barriersOf(page), name).toEqual([])
  }
  const picture = async (name: string): Promise<void> => {
    if (pictures === undefined) return
    const clip = { x: 0, y: 0, width: 1200, height: 660 }
    await page.screenshot({ path: join(pictures, `${name}.png`), clip })
  }

  beforeAll(async () => {
    browser = await openBrowser()
  })
  afterAll(async () => {
    await browser?.close()
    rmSync(folder, { recursive: true, force: true })
  })

  const useContract = async (): Promise<void> => {
    await visit('Contracts')
    await deployCounter(page, MARKUP)
  }

  describe('on a chain with four nodes', () => {
    beforeAll(async () => {
      await open(false)
      const account = generateAccount(standardSuite)
      const dag = new DagTransfer({ client, account })
      await Promise.all(['a', 'b', 'c', 'd'].map((user) => dag.userAdd(user, 10)))
      const tables = new Tables(client, account)
      await tables.create('t_fruit', 'name', ['item', 'price'])
      for (const [key, item, price] of [
        ['apple', MARKUP, '3'],
        ['pear', FORMULA, '12'],
      ] as const) {
        await tables.insert('t_fruit', key, { item, price })
      }
    })
    afterAll(close)

    it('shows blocks, and finds them', async () => {
      expect(page.url()).not.toContain('login')
      await page.getByRole('searchbox').fill('1')
      await page.getByRole('searchbox').press('Enter')
      await heading('Block 1')
      await page.getByRole('table', { name: 'Transactions' }).getByRole('link').first().click()
      await heading('Transaction')
      await page.getByText('userAdd(string,uint256)').waitFor()
      const way = page.getByRole('region', { name: 'Propagation and commit' })
      for (const name of ['node0', 'node1', 'node2', 'node3']) {
        await way.getByRole('row', { name: new RegExp(`^${name} `) }).waitFor()
      }
      expect(await way.getByText('The console reaches').count()).toBe(0)
      expect(await barriersOf(page)).toEqual([])
      if (pictures !== undefined) {
        await way.screenshot({ path: join(pictures, 'web-transaction.png') })
      }
      await page.getByRole('searchbox').fill('nonsense')
      await page.getByRole('searchbox').press('Enter')
      await page.getByText('Nothing was found in the groups').waitFor()
      await page.getByRole('searchbox').fill('')
    })

    it('deploys and calls a contract with a key that stays in the browser', async () => {
      await useContract()
      const add = page.locator('details', { hasText: 'add' })
      await picture('web-contract')
      const label = page.locator('details', { hasText: 'label' })
      await label.locator('summary').click()
      await label.getByRole('button', { name: 'Read' }).click()
      await label.getByText(MARKUP).waitFor()
      await add.getByLabel('amount').fill('0')
      await add.getByRole('button', { name: 'Sign and send' }).click()
      await add.getByText('nothing to add').waitFor()
      const stored = String(await page.evaluate('JSON.stringify(localStorage)'))
      expect(stored).toContain('sealed')
      await page.getByRole('button', { name: 'Lock key' }).click()
      await add.getByRole('button', { name: 'Sign and send' }).click()
      const dialog = page.getByRole('dialog', { name: 'Sign with a key' })
      await dialog.getByLabel('Passphrase').fill('wrong')
      await dialog.getByRole('button', { name: 'Open' }).click()
      await dialog.getByText('The passphrase is wrong.').waitFor()
      await dialog.getByRole('button', { name: 'Cancel' }).click()
    })

    it('filters a table and exports it, whatever its rows contain', async () => {
      await visit('Tables')
      await page.getByRole('link', { name: 't_fruit' }).click()
      await page.getByRole('cell', { name: MARKUP }).waitFor()
      await page.getByLabel('Column').selectOption('price')
      await page.getByLabel('Condition').selectOption('is greater than')
      await page.getByLabel('Value').fill('5')
      await page.getByRole('button', { name: 'Filter' }).click()
      await page.getByRole('cell', { name: MARKUP }).waitFor({ state: 'detached' })
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Export as CSV' }).click(),
      ])
      const text = readFileSync(await download.path(), 'utf8')
      expect(text).toBe(`\uFEFFname,item,price\r\npear,"'=HYPERLINK(""http://a.example"")",12\r\n`)
    })

    it('shows nodes, permissions, measurements and problems', async () => {
      await visit('Nodes')
      await page.getByRole('row', { name: /node3 \w+ sealer/ }).waitFor()
      await visit('Accounts')
      await page.getByText('The list is empty.').waitFor()
      await visit('Performance')
      await page.getByRole('img', { name: /^Throughput/ }).waitFor()
      await visit('Problems')
      await page.getByText('Remove old logs.').waitFor()
      await page.getByText('Menu').click()
      await page.getByRole('button', { name: 'Dark' }).click()
      await visit('Blocks')
      await page.getByText('Last leader').waitFor()
      await page.getByText('Menu').click()
      await page.getByRole('button', { name: 'Light' }).click()
      await visit('Overview')
      await page.getByRole('region', { name: 'Members' }).getByText('node3').waitFor()
      await page.getByRole('table', { name: 'Recent transactions' }).waitFor()
    })

    it('speaks Chinese, and fits on a phone', async () => {
      await page.goto(`${web.url}#/1/`)
      await page.getByRole('button', { name: '中文' }).click()
      await heading('概览')
      await page.setViewportSize({ width: 375, height: 700 })
      const menu = page.getByRole('navigation', { name: '页面' })
      const links = await menu.getByRole('link', { includeHidden: true }).all()
      expect(links).toHaveLength(12)
      for (const link of links) {
        await menu.getByRole('button', { expanded: false }).click()
        await link.click()
        await heading((await link.textContent()) ?? '')
        const overflow = await page.evaluate('document.documentElement.scrollWidth - innerWidth')
        expect(overflow, (await link.textContent()) ?? '').toBe(0)
      }
    })

    it('reports no error', () => {
      expect(errors).toEqual([])
    })
  })

  describe('on a chain with national cryptography', () => {
    beforeAll(() => open(true))
    afterAll(close)

    it('deploys and calls a contract', async () => {
      await useContract()
      expect(guomiSuite.name).toBe((await client.suite()).name)
      await visit('Blocks')
      await page.getByRole('link', { name: '1', exact: true }).click()
      await page.getByRole('table', { name: 'Transactions' }).getByRole('link').first().click()
      await page.getByText('The console reaches 1 of 4 nodes of the group.').waitFor()
      expect(errors).toEqual([])
    })
  })
})
