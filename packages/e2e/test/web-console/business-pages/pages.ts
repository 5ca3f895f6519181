/**
 * What a user does on the pages of the web console, and what every page must fulfil.
 * @module
 */
import { join } from 'node:path'
import { barriersOf } from '@bcos-ts/fixtures/web/browser'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'

export const WIDE = { width: 1280, height: 824 }
const PHONE = { width: 375, height: 740 }
/** A table scrolls by itself, so a reason can leave the screen although the page fits. */
const CUT_CAUSES = `[...document.querySelectorAll('.cause')]
  .filter((one) => one.getBoundingClientRect().right > innerWidth)
  .map((one) => one.textContent)`
const pictures = process.env['BCOS_TS_SCREENSHOTS']

export const panel = (page: Page, name: string): Locator =>
  page.getByRole('region', { name, exact: true })
export const dialog = (page: Page): Locator => page.getByRole('dialog')
export const press = (place: Page | Locator, name: string): Promise<void> =>
  place.getByRole('button', { name, exact: true }).click()
export const follow = (page: Page, name: string): Promise<void> =>
  page.getByRole('navigation').getByRole('link', { name, exact: true }).click()
export const sees = (place: Page | Locator, text: string | RegExp): Promise<void> =>
  place.getByText(text).first().waitFor()

/** The page has no barriers, and fits a phone in both languages. */
export async function check(page: Page, name: string): Promise<void> {
  expect(await barriersOf(page), name).toEqual([])
  await page.setViewportSize(PHONE)
  for (const [language, next] of Object.entries({ '': '中文', '-zh': 'English' })) {
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), name).toBe(0)
    expect(await page.evaluate(CUT_CAUSES), name).toEqual([])
    if (pictures !== undefined) {
      await page.setViewportSize(WIDE)
      await page.screenshot({ path: join(pictures, `${name}${language}.png`) })
      await page.setViewportSize(PHONE)
      const fullPage = (await dialog(page).count()) === 0
      await page.screenshot({ path: join(pictures, `${name}-phone${language}.png`), fullPage })
    }
    // A dialog covers the button.
    await page.locator('header button', { hasText: next }).dispatchEvent('click')
    await page.locator('header button', { hasText: next }).waitFor({ state: 'detached' })
  }
  await page.setViewportSize(WIDE)
}
