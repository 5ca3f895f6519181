// @module-tag system
/**
 * Every page of a member's console in a real browser, while its node runs, is frozen or is stopped, and while requests fail.
 * `BCOS_TS_SCREENSHOTS=FOLDER` also writes pictures, in both sizes and languages.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { MockBucket, refuse } from '@bcos-ts/fixtures/chain-data/mock-bucket'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { barriersOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import type { Browser, Page, Route } from 'playwright-core'
import { afterAll, beforeAll, afterEach, describe, expect, it } from 'vitest'
import { TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { COMMAND } from '../support/chain-kit.ts'
import { check, panel, press, sees, WIDE } from './business-pages/pages.ts'

/** Machines of continuous integration can be slow. */
const PATIENCE = { timeout: 120_000, interval: 25 }
const SILENT = 'The node does not answer.'
const NO_ONE = `0x${'ab'.repeat(20)}`

/** The table of pages needs a browser to load, so its names are read from its text. */
const TABLE = join(folderOf('web'), 'src/app/shell/navigation.tsx')
const [PAGES_TEXT = ''] = /^const PAGES\b.*?^\}/ms.exec(readFileSync(TABLE, 'utf8')) ?? []
const PAGES = Array.from(PAGES_TEXT.matchAll(/^ {2}(\w+): \{/gm), ([, name = '']) => name)

/** What the frame asks the node. These requests go on while those of a page fail, so the page must notice by itself. */
const OF_FRAME = /^get(?:BlockNumber|GroupList|ClientVersion|NodeInfo|Peers|Extensions)$/
const ROUTES_OF_FRAME =
  /api\/(?:session|names)$|unfinished=true&limit=200$|"method":"(?:view|inbox)"/
/** These show only what the frame has loaded. */
const WITHOUT_REQUESTS = new Set(['inbox', 'password', 'list'])
/** What may stand in the place of a list while requests fail: waiting, the failure, and what the frame or the browser knows. */
const NO_CLAIM = /…$|^—$|502|^Nothing waits|^There is no (?:request|open invitation|key yet)/
/** The tier of every change visits one page of each source of data. The long tier visits the others. */
const SAMPLES = new Set(['desk', 'nodes', 'blocks', 'performance', 'tokens'])

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`

describe.skipIf(reason !== undefined)(`pages when something fails${note}`, () => {
  let alliance: TestAlliance
  let bank: Machine
  let browser: Browser
  let page: Page
  const commands: ChildProcess[] = []
  const crashes: string[] = []
  const args: Record<string, string> = {
    block: '1',
    address: NO_ONE,
    token: NO_ONE,
    contract: `0x${'1000'.padStart(40, '0')}`,
    table: '_sys_config_',
    rows: '_sys_config_',
    batch: 'none',
  }

  async function openConsole(): Promise<void> {
    const command = spawn(process.execPath, [COMMAND, 'web', 'alliance', '-p', '0'], {
      cwd: bank.folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    commands.push(command)
    for await (const line of createInterface(command.stdout)) {
      const [link] = /http\S+#login=\w+/.exec(line) ?? []
      if (link !== undefined) return void (await page.goto(link))
    }
    throw new Error('the console has ended')
  }

  const signal = (name: 'SIGSTOP' | 'SIGCONT'): void => {
    const file = join(bank.folder, 'alliance', 'node0', 'node.pid')
    process.kill(Number.parseInt(readFileSync(file, 'utf8')), name)
  }
  /** Finds and reads in one step, because the page can turn "Loading …" into an error between two. */
  const textsOf = (selector: string): Promise<string[]> =>
    page.evaluate(
      `[...document.querySelectorAll(${JSON.stringify(selector)})].map((one) => one.innerText)`,
    )
  const notice = async (): Promise<string> => (await textsOf('.freshness')).join()

  /** Resolves when the page before it is gone. */
  async function visit(name: string): Promise<void> {
    await page.evaluate("location.hash = '#/2/nowhere'")
    await page.getByText('There is no such page.').waitFor()
    await page.evaluate(`location.hash = '#/2/${[name, args[name] ?? []].flat().join('/')}'`)
    await page.locator('main > :not(.freshness)', { hasNotText: 'no such page' }).first().waitFor()
  }

  /** Lets the time of the page pass until it has noticed. */
  async function untilNoticed(text: string): Promise<void> {
    const look = (): Promise<string> => page.clock.fastForward(4000).then(notice)
    await expect.poll(look, PATIENCE).toContain(text)
  }

  /** Everything that says that the page is not complete and current. That there is no such batch is a current answer. */
  const doubts = (): Promise<string[]> =>
    page.evaluate(`[...document.querySelectorAll('.freshness p, main [role=alert], main .empty, main .badge')]
      .filter((one) => one.matches('.notice') || /…$|^unknown$|^Not known|as soon as/.test(one.innerText))
      .map((one) => one.innerText)
      .filter((text) => text !== 'There is no such list.')`)

  const untilCurrent = (name: string): Promise<void> =>
    expect.poll(doubts, { ...PATIENCE, message: name }).toEqual([])

  /** What only a node that answers can justify. */
  async function expectNoClaims(name: string): Promise<void> {
    const claims = async (): Promise<string[]> =>
      (await textsOf('.top .height, main .badge, main .legend, .findings li')).filter((text) =>
        /^(?:Block \d|connected$|online$|Now )|process: runs/.test(text),
      )
    await expect.poll(claims, { ...PATIENCE, message: name }).toEqual([])
  }

  beforeAll(async () => {
    alliance = await TestAlliance.open()
    bank = alliance.addMachine('bank')
    ;[browser] = await Promise.all([openBrowser(), bank.create('bank')])
    await bank.do('group', 'create', 'business', '--business')
    page = await browser.newPage({ viewport: WIDE, locale: 'en-GB' })
    page.setDefaultTimeout(PATIENCE.timeout)
    page.on('pageerror', ({ message }) => void crashes.push(message))
    await page.clock.install()
    await openConsole()
    await page.locator('h1').waitFor()
    await visit('block')
    const link = await page.locator('a[href*="/transaction/"]').first().getAttribute('href')
    args['transaction'] = link?.split('/').at(-1) ?? ''
  })

  afterEach(async () => {
    await page.unrouteAll({ behavior: 'ignoreErrors' })
    if (crashes.length > 0) throw new Error(crashes.splice(0).join('\n'))
  })

  afterAll(async () => {
    await browser.close()
    for (const command of commands) if (command.kill()) await once(command, 'close')
    await alliance.dispose()
  })

  async function failAndFreeze(name: string): Promise<void> {
    await page.route('**/api/**', fail)
    await visit(name)
    if (!WITHOUT_REQUESTS.has(name))
      await expect.poll(notice, PATIENCE).toContain('could not be loaded')
    const empties = await textsOf('main .empty')
    expect(empties.filter((text) => !NO_CLAIM.test(text))).toEqual([])
    await page.unrouteAll({ behavior: 'ignoreErrors' })
    await page.clock.fastForward(2000)
    await untilCurrent(name)
    signal('SIGSTOP')
    try {
      await untilNoticed(`${SILENT} Its values are as of`)
      await expectNoClaims(name)
    } finally {
      signal('SIGCONT')
    }
    await untilCurrent(name)
  }

  it.each([...SAMPLES])('%s tells failed requests and a frozen node, and recovers', failAndFreeze)
  describe('all other pages', { tags: 'long' }, () => {
    it.each(PAGES.filter((name) => !SAMPLES.has(name)))(
      '%s tells failed requests and a frozen node, and recovers',
      failAndFreeze,
    )
  })

  it('has the verdict of doctor, and takes no short text for an address', async () => {
    const { out } = await bank.run('doctor', 'alliance')
    const reasons = Array.from(out.matchAll(/^\d+\. (.*)$/gm), ([, text = '']) => text)
    expect(reasons.length).toBeGreaterThan(2)
    await visit('problems')
    for (const text of reasons) await sees(panel(page, 'Not ready for production'), text)
    await check(page, 'web-problems')
    await page.evaluate("location.hash = '#/2/contract/0x12'")
    await sees(page, 'This is not an address.')
  })

  it('works without the node, also after a reload, and follows its start', async () => {
    await visit('problems')
    await sees(page, 'process: runs')
    await bank.script('node0/stop.sh')
    await sees(page, 'the node is stopped')
    expect(PAGES).toEqual(expect.arrayContaining([...SAMPLES, 'settings', 'table']))
    for (const name of PAGES) {
      await visit(name)
      expect(await notice(), name).toContain(SILENT)
      await expectNoClaims(name)
    }
    await visit('nodes')
    await page.reload()
    await sees(page, 'This page appears as soon as the node answers.')
    await check(page, 'web-no-node')
    await page.getByRole('navigation').getByRole('link', { name: 'Backups' }).click()
    await sees(panel(page, 'State of the backups'), 'bcos-ts alliance backup')
    await page.getByRole('link', { name: 'Find the cause' }).click()
    await sees(page, 'the node is stopped')
    await check(page, 'web-problems-stopped')
    await bank.script('start_all.sh')
    await sees(page, 'process: runs')
    await untilCurrent('problems')
  })

  it('backs up to a bucket, and says when it refuses', { tags: 'long' }, async () => {
    const bucket = await MockBucket.start()
    await bank.do('alliance', 'backup', '--backup-to', bucket.address)
    await openConsole()
    await page.locator('h1').waitFor()
    await visit('upkeep')
    await sees(panel(page, 'State of the backups'), bucket.address)
    bucket.fault = () => refuse(403, 'AccessDenied')
    await press(page, 'Back up now')
    await sees(page, 'The backup has failed:')
    bucket.fault = () => false
    await press(page, 'Back up now')
    await sees(page, 'The last backup is complete and was read back.')
  })

  it('follows the node of another member without a click', { tags: 'long' }, async () => {
    const partner = alliance.addMachine('partner')
    await alliance.admit(partner, 'partner')
    await visit('problems')
    const connected = page.getByText('all 2 are connected')
    await connected.waitFor()
    await partner.script('node0/stop.sh')
    await page.locator('.findings .badge.bad').first().waitFor()
    expect(await connected.count()).toBe(0)
    await partner.script('start_all.sh')
    await connected.waitFor()
    await expect.poll(() => textsOf('.findings .badge.bad'), PATIENCE).toEqual([])
  })

  it('says that a paused page is old', async () => {
    await visit('nodes')
    await page.locator('.menu summary').click()
    await press(page, 'Pause')
    await sees(page, 'Paused. The values are as of')
    await press(page, 'Continue')
    await untilCurrent('nodes')
  })

  it('diagnoses a frozen node after a reload, and logs out', async () => {
    await visit('desk')
    signal('SIGSTOP')
    try {
      await untilNoticed(SILENT)
      await page.reload()
      await page.locator('.empty').waitFor()
      await untilNoticed(SILENT)
      await page.getByRole('link', { name: 'Find the cause' }).click()
      await expect
        .poll(async () => (await textsOf('main')).join(), PATIENCE)
        .toContain('accepts connections, but the node does not answer')
      expect(await barriersOf(page)).toEqual([])
      await page.locator('.menu summary').click()
      await press(page, 'Log out')
      await page.getByRole('navigation').waitFor({ state: 'detached' })
    } finally {
      signal('SIGCONT')
    }
  })
})

/** The node refuses what pages ask, and the other routes fail as behind a proxy. */
async function fail(route: Route): Promise<void> {
  const url = route.request().url()
  if (ROUTES_OF_FRAME.test(url + (route.request().postData() ?? ''))) return route.continue()
  if (!url.endsWith('/rpc'))
    return route.fulfill({ status: 502, contentType: 'text/html', body: '<h1>Bad Gateway</h1>' })
  const requests: readonly { id: number; method: string }[] = route.request().postDataJSON()
  const failed = requests.filter(({ method }) => !OF_FRAME.test(method))
  if (failed.length === 0) return route.continue()
  const passed: readonly unknown[] =
    failed.length < requests.length ? await (await route.fetch()).json() : []
  const error = { code: -32_603, message: 'it has failed' }
  // Of two answers with one id, the page takes the last.
  return route.fulfill({ json: [...passed, ...failed.map(({ id }) => ({ id, error }))] })
}
