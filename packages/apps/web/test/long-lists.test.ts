// @module-tag long
/** Lists that are too long for a page, in a real browser. Times are measured by `bench/long-chain.ts`. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import type { WebConsole } from '../src/server/web-console.ts'
import { type LongChain, startLongChain, USERS } from './long-chain.ts'

const PATIENCE_MS = 120_000

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`
/** Blocks after the first one. */
const BLOCKS = 60
const ROWS_MAX = 50

describe.skipIf(reason !== undefined)(`long lists${note}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-long-lists-'))
  let chain: LongChain
  let web: WebConsole
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    chain = await startLongChain(
      folder,
      Array.from({ length: BLOCKS }, () => 1),
    )
    web = await startWebConsole({ nodeUrl: chain.url })
    browser = await openBrowser()
    page = await browser.newPage({ locale: 'en-GB' })
    page.setDefaultTimeout(PATIENCE_MS)
    await page.goto(web.loginUrl)
    await page.getByRole('heading', { name: 'Overview' }).waitFor()
  })
  afterAll(async () => {
    await browser?.close()
    await web?.stop()
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const firstCell = (): Promise<string | null> =>
    page.locator('tbody tr:first-child td:first-child').textContent()
  const firstCellIsNot = async (text: string | undefined): Promise<void> => {
    await expect.poll(firstCell, { timeout: PATIENCE_MS }).not.toBe(text)
  }

  /** The first cells of all rows from the first to the last page, and the largest number of rows in the document. */
  const readAll = async (name: string): Promise<{ all: readonly string[]; most: number }> => {
    await page.getByRole('table', { name }).waitFor()
    const pager = page.getByRole('navigation', { name, exact: true })
    await pager.getByRole('button', { name: 'Next' }).waitFor()
    // A search by role computes the names of all cells, which is too slow for every page.
    const rows = page.locator(`table:has(> caption:text("${name}")) tbody tr`)
    const next = page.locator(`nav[aria-label="${name}"] button`, { hasText: 'Next' })
    const all: string[] = []
    let most = 0
    for (;;) {
      const cells = await rows.locator('td:first-child').allTextContents()
      all.push(...cells)
      most = Math.max(most, cells.length)
      if (await next.isDisabled()) return { all, most }
      await next.click()
      await firstCellIsNot(cells[0])
    }
  }

  it('of transactions have one page in the document, and all rows can be reached', async () => {
    await page.goto(`${web.url}#/1/block/1`)
    await page.getByText(`Transactions: ${USERS.toLocaleString('en-GB')}`).waitFor()
    await page.getByRole('button', { name: 'Last page' }).click()
    await page.getByRole('cell', { name: String(USERS - 1), exact: true }).waitFor()
    await page.getByRole('button', { name: 'First page' }).click()
    await expect.poll(firstCell, { timeout: PATIENCE_MS }).toBe('0')
    const { all, most } = await readAll('Transactions')
    expect(all).toEqual(Array.from({ length: USERS }, (_, index) => String(index)))
    expect(most).toBe(ROWS_MAX)
  })

  it('of blocks too', async () => {
    await page.goto(`${web.url}#/1/blocks`)
    await page.getByRole('link', { name: String(BLOCKS + 1), exact: true }).waitFor()
    const { all, most } = await readAll('Blocks')
    expect(all).toEqual(
      Array.from({ length: BLOCKS + 2 }, (_, index) => String(BLOCKS + 1 - index)),
    )
    expect(most).toBeLessThanOrEqual(ROWS_MAX)
  })
})
