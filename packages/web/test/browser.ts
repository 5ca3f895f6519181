/**
 * Chromium for tests.
 * @module
 */
import { accessSync, constants, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright-core'

const NAME = 'chromium'
/** This list replaces that of Playwright. The first two are pages that every window would load for its address bar. */
const UNUSED_FEATURES = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AimEnabled',
  'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'Translate',
]

/** Why the tests are skipped; `undefined` when there is a browser. */
export function whyNoBrowser(): string | undefined {
  return findBrowser() === undefined ? `${NAME} is missing: apt-get install ${NAME}` : undefined
}

function findBrowser(): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter)
  return folders.map((folder) => join(folder, NAME)).find(isExecutable)
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** A browser with an empty profile that sends nothing by itself. */
export function openBrowser(): Promise<Browser> {
  return chromium.launch(launchOptions())
}

export function launchOptions(): { readonly executablePath: string; readonly args: string[] } {
  return {
    executablePath: findBrowser() ?? NAME,
    args: [
      // Without a graphics card, its emulation costs more than the pages.
      '--disable-gpu',
      `--disable-features=${UNUSED_FEATURES.join()}`,
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  }
}

/** Messages about errors, also of refused resources. */
export function errorsOf(page: Page): readonly string[] {
  const errors: string[] = []
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text())
  })
  page.on('pageerror', (error) => void errors.push(error.message))
  return errors
}

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')
const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/** What people with disabilities could not use or read on the shown page, by the rules of WCAG 2.2 AA. */
export async function barriersOf(page: Page): Promise<unknown> {
  if (await page.evaluate("typeof axe === 'undefined'"))
    await page.evaluate(readFileSync(AXE, 'utf8'))
  return page.evaluate(
    `axe.run({ runOnly: ${JSON.stringify(RULES)}, resultTypes: ['violations'] }).then(({ violations }) =>
      violations.map(({ help, nodes }) => [help, ...nodes.map(({ html }) => html)]))`,
  )
}

/** The names of the tables that have columns outside of their frame. */
export function cutTablesOf(page: Page): Promise<unknown> {
  return page.evaluate(
    `[...document.querySelectorAll('.scroll')].filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.ariaLabel)`,
  )
}
