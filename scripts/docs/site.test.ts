// @module-tag platform
/** Builds the site as a user does, and reads it in Chromium. A broken link of the API reference fails the build. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { preview } from 'vite'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'

const ROOT = join(import.meta.dirname, '..', '..')
const SITE = join(ROOT, 'site')
const DIST = join(SITE, 'dist')

const read = (file: string): string => readFileSync(join(DIST, file), 'utf8')

beforeAll(() => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/docs/build-site.mjs'], {
    cwd: ROOT,
    encoding: 'utf8',
    // Vitest sets it to `test`, which would make a development build.
    env: { ...process.env, NODE_ENV: 'production' },
  })
  if (status !== 0) throw new Error(stdout + stderr)
}, 900_000)

it('has the file and the heading of every link', () => {
  // TypeDoc checks the links of its own pages.
  const pages = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.html') && !file.startsWith('api/') && file !== '404.html',
  )
  const links = new Set(
    pages.flatMap((page) =>
      Array.from(read(page).matchAll(/ (?:href|src)="(?![a-z]+:)([^"]+)"/g), ([, link = '']) =>
        link.startsWith('#') ? `/${page}${link}` : posix.resolve('/', page, '..', link),
      ),
    ),
  )
  const broken = [...links].filter((link) => {
    const [path = '', anchor] = link.split('#').map(decodeURIComponent)
    const file = posix.extname(path) === '' ? posix.join(path, 'index.html') : path
    if (!existsSync(join(DIST, file))) return true
    return anchor !== undefined && !read(file).includes(` id="${anchor}"`)
  })
  expect(links).toContain('/files/scripts/rules/imports.test.ts.txt')
  expect(links).toContain('/reference/errors/the-chain-on-disk.html#storage_lease_lost')
  expect(broken).toEqual([])
})

it('has the API reference', () => {
  expect(read('api/index.html')).toContain('@bcos-')
})

/** Opens a page, and checks at the end of the test that there was no error and no request to another host. */
async function visit(path: string, width = 1280) {
  const server = await preview({ root: SITE, preview: { host: '127.0.0.1', port: 0 } })
  const [address = ''] = server.resolvedUrls?.local ?? []
  const browser = await openBrowser()
  const page = await browser.newPage({ viewport: { width, height: 800 } })
  const errors = errorsOf(page)
  const outside: string[] = []
  await page.route(
    (url) => !url.href.startsWith(address),
    (route) => {
      outside.push(route.request().url())
      return route.abort()
    },
  )
  onTestFinished(async () => {
    await browser.close()
    await server.close()
    expect([...errors, ...outside]).toEqual([])
  })
  await page.goto(address + path, { waitUntil: 'networkidle' })
  return page
}

const reason = whyNoBrowser()

describe.skipIf(reason !== undefined)(
  `in a browser${reason === undefined ? '' : ` (skipped: ${reason})`}`,
  () => {
    it.each([
      ['', 'standby takeover', '/guides/mongodb.html'],
      ['', 'STORAGE_LEASE_LOST', '#storage_lease_lost'],
      ['zh/', '隐匿支付', '/zh/guides/privacy.html'],
      // The word stands inside a sentence, and in no heading.
      ['zh/', '守护人', '/zh/reference/glossary.html'],
    ])('the search on /%s finds %s', async (path, words, target) => {
      const page = await visit(path)
      await page.locator('.DocSearch-Button').click()
      await page.locator('#localsearch-input').fill(words)
      await page.locator(`a.result[href*="${target}"]`).first().click()
      await page.waitForURL((url) => url.href.includes(target))
    })

    it('leads to the API reference', async () => {
      const page = await visit('')
      await page.getByRole('link', { name: 'API', exact: true }).click()
      await page.locator('a[href$="sdk.html"]').first().click()
      await page.locator('a[href$="sdk.Client.html"]:visible').first().click()
      await page.getByRole('heading', { name: 'Class Client' }).waitFor()
    })

    it('draws every diagram', { timeout: 180_000 }, async () => {
      const pages = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter(
        (file) =>
          file.endsWith('.html') && !file.startsWith('api/') && read(file).includes('"diagram"'),
      )
      expect(pages).toContain('explanation/architecture.html')
      const page = await visit('')
      for (const file of pages) {
        await page.goto(new URL(`/${file}`, page.url()).href)
        // The source of a diagram stays in place until Mermaid has drawn it.
        await page.locator('pre.diagram').first().waitFor({ state: 'detached' })
        expect(await page.locator('.diagram > svg').count(), file).toBeGreaterThan(0)
      }
    })

    it.each(['', 'zh/operating/data.html'])('/%s fits a phone', async (path) => {
      const page = await visit(path, 375)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375)
    })
  },
)
