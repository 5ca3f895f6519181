/**
 * What the tests of actions do in a browser.
 * @module
 */
import { join } from 'node:path'
import { barriersOf } from '@bcos-ts/fixtures/web/browser'
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { expect } from 'vitest'

const PATIENCE_MS = 120_000
const pictures = process.env['BCOS_TS_SCREENSHOTS']

export const button = (place: Page | Locator, name: string): Locator =>
  place.getByRole('button', { name, exact: true })
export const dialog = (page: Page): Locator => page.getByRole('dialog')
export const sees = (place: Page | Locator, text: string | RegExp): Promise<void> =>
  place.getByText(text).first().waitFor()
/** The outcomes of actions that the user has left. */
export const leftActions = (page: Page): Locator => page.getByRole('log')

export async function openTab(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  await page.goto(url)
  return page
}

/** Answers the question that `act` causes, and returns its text. */
export async function answer(page: Page, isYes: boolean, act: Locator): Promise<string> {
  const asked = page.waitForEvent('dialog').then(async (question) => {
    await (isYes ? question.accept() : question.dismiss())
    return question.message()
  })
  await act.click()
  return asked
}

/** Holds back the requests to `url` whose body has `text`, until `release`. */
export async function hold(page: Page, url: string | RegExp, text = '') {
  const [arrival, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  await page.route(url, async (route) => {
    if (route.request().postData()?.includes(text) === true) {
      arrival.resolve()
      await end.promise
    }
    await route.fallback()
  })
  return { arrived: arrival.promise, release: () => end.resolve() }
}

/** The page has no barriers, and fits a phone. Pictures also show it in the dark theme. */
export async function check(page: Page, name: string): Promise<void> {
  expect(await barriersOf(page), name).toEqual([])
  const wide = page.viewportSize()
  if (pictures !== undefined) await page.screenshot({ path: join(pictures, `${name}.png`) })
  await page.setViewportSize({ width: 375, height: 740 })
  expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), name).toBe(0)
  if (pictures !== undefined) {
    // A dialog covers the button.
    await page.locator('button[lang=zh-CN]').dispatchEvent('click')
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.screenshot({ path: join(pictures, `${name}-phone-zh.png`) })
    await page.emulateMedia({ colorScheme: 'light' })
    await page.locator('button[lang=en]').dispatchEvent('click')
  }
  if (wide !== null) await page.setViewportSize(wide)
}
