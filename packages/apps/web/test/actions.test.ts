// @module-tag long
/** Actions run once and end with their outcome, and tabs share what the browser stores. The chain has national cryptography. */
import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { logIn, send, startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import { Permission, Tables } from '@bcos-ts/sdk'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import { listWebUsers, setWebPassword } from '../src/server/password-file.ts'
import type { SetupState } from '../src/server/setup.ts'
import { answer, button, check, dialog, hold, leftActions, openTab, sees } from './acting.ts'

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`
const PASSWORD = 'correct horse'
const PEM = generateKeyPairSync('ec', { namedCurve: 'SM2' }).privateKey.export({
  type: 'pkcs8',
  format: 'pem',
  cipher: 'aes-256-cbc',
  passphrase: 'of the file',
})
/** As earlier releases have stored them, and an item that none can read. */
const OLD_SOURCES = [['Old.sol', 'pragma solidity ^0.8.0; contract Old {}'], 7]

const editorOf = (page: Page, name: string) =>
  page.getByRole('textbox', { name: `Source of ${name}` })

async function enterKey(page: Page, name: string): Promise<void> {
  await page.getByLabel('Name of the key').fill(name)
  await page.getByLabel('New passphrase').fill(PASSWORD)
  await page.getByLabel('Repeat the passphrase').fill(PASSWORD)
}

async function sendRow(page: Page, id: string): Promise<void> {
  await button(page, 'Add a row').click()
  await dialog(page).getByLabel('id').fill(id)
  await button(page, 'Sign and send').click()
}

describe.skipIf(reason !== undefined)(`actions in a browser${note}`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-actions-'))
  const passwordFile = join(folder, 'users')
  let test: TestConsole
  let tables: Tables
  let browser: Browser
  let context: BrowserContext
  let page: Page
  let other: Page

  const visit = (tab: Page, path: string) => tab.goto(`${test.web.url}#/1/${path}`)
  const roles = async () => (await listWebUsers(passwordFile)).map(({ role }) => role)

  beforeAll(async () => {
    await setWebPassword(passwordFile, { name: 'ann', password: PASSWORD })
    ;[test, browser] = await Promise.all([
      startTestConsole({ passwordFile, dataFolder: folder }, { isGuomi: true }),
      openBrowser(),
    ])
    tables = new Tables(test.client, test.account)
    await tables.create('t', 'id', ['text'])
    const localStorage = [{ name: 'bcos-ts:sources', value: JSON.stringify(OLD_SOURCES) }]
    const origins = [{ origin: new URL(test.web.url).origin, localStorage }]
    context = await browser.newContext({ locale: 'en-GB', storageState: { cookies: [], origins } })
    page = await openTab(context, test.web.loginUrl)
    await page.getByRole('link', { name: 'Contracts', exact: true }).click()
    await editorOf(page, 'Old.sol').waitFor()
    other = await openTab(context, page.url())
  })
  afterAll(async () => {
    await browser?.close()
    await test?.stop()
    rmSync(folder, { recursive: true })
  })

  it('switches the language of the login, which keeps its entries after a failure', async () => {
    const guest = await openTab(await browser.newContext({ locale: 'en-GB' }), test.web.url)
    await guest.getByLabel('Name').fill('ann')
    await button(guest, '中文').click()
    await guest.getByLabel('密码').fill(PASSWORD)
    await button(guest, 'English').click()
    await guest.route('**/api/login', (route) => route.abort(), { times: 1 })
    await button(guest, 'Log in').click()
    await sees(guest, 'The console does not answer.')
    await check(guest, 'login')
    await button(guest, 'Log in').click()
    await guest.getByRole('heading', { name: 'Overview' }).waitFor()
    await guest.close()
  })

  it('shares source files between tabs', async () => {
    await editorOf(other, 'Old.sol').waitFor()
    await page.getByLabel('New file').fill('New')
    await button(page, 'Create').click()
    await button(other, 'New.sol').waitFor()
    await editorOf(other, 'Old.sol').press('ControlOrMeta+End')
    await other.keyboard.type(' // more')
    await button(page, 'Old.sol').click()
    await sees(editorOf(page, 'Old.sol'), '// more')
    await page.reload()
    await button(page, 'New.sol').waitFor()
  })

  it('offers no code for deployment that the editor no longer shows', async () => {
    await page.route('**/api/compile', (route) =>
      route.fulfill({ json: { name: 'Old', abi: [], code: '00' } }),
    )
    const compilation = await hold(page, '**/api/compile')
    await button(page, 'Compile').click()
    await compilation.arrived
    await editorOf(page, 'Old.sol').press('Space')
    compilation.release()
    await sees(page, 'The source has changed during the compilation.')
    expect(await button(page, 'Sign and deploy').count()).toBe(0)
    await button(page, 'Compile').click()
    await button(page, 'Sign and deploy').waitFor()
    await editorOf(other, 'Old.sol').press('Space')
    await button(page, 'Sign and deploy').waitFor({ state: 'detached' })
    await page.unrouteAll()
  })

  // Each passphrase costs 600,000 rounds of hashing.
  describe('with keys', () => {
    it('creates one key for a double click, and replaces none unasked', async () => {
      for (const tab of [other, page]) await visit(tab, 'accounts')
      await page.getByText('New key', { exact: true }).click()
      await enterKey(page, 'first')
      await button(page, 'Create').dblclick()
      await button(other, 'Remove first').waitFor()
      await page.getByText('New key', { exact: true }).click()
      await enterKey(page, 'first')
      await page.getByText('Use an existing key').click()
      await page.locator('[name=secret]').fill(PEM)
      await button(page, 'Create').click()
      await sees(page, 'This key is encrypted. Enter the password of the file.')
      await page.getByLabel('Password of the file').fill('of the file')
      await button(page, 'Create').click()
      await sees(page, 'Another key has the name first.')
      await page.getByLabel('Name of the key').fill('second')
      await button(page, 'Create').click()
      await button(other, 'Remove second').waitFor()

      await other.getByText('New key', { exact: true }).click()
      await enterKey(other, 'third')
      await other.getByText('Use an existing key').click()
      await other.locator('[name=secret]').fill(PEM)
      await other.getByLabel('Password of the file').fill('of the file')
      expect(await answer(other, false, button(other, 'Create'))).toContain('already, as second')
      await sees(other, 'This browser has this key already')
      const keys = other.getByRole('table', { name: /keys/i }).getByRole('row')
      expect(await keys.allTextContents()).toEqual([
        expect.anything(),
        expect.stringMatching(/^first/),
        expect.stringMatching(/^second/),
      ])
      expect(await leftActions(page).count()).toBe(0)
      for (const [address] of String(await keys.allTextContents()).matchAll(/0x[0-9a-f]{40}/g))
        await new Permission({ client: test.client, account: test.account }).grantUserTable(
          't',
          address,
        )
    })

    it('shows the outcome and the row after the dialog was closed', async () => {
      await visit(page, 'table/t')
      const sending = await hold(page, '**/api/rpc', 'sendRawTransaction')
      await sendRow(page, 'escaped')
      await sending.arrived
      await page.keyboard.press('Escape')
      await sees(leftActions(page), 'It is still running')
      sending.release()
      await sees(leftActions(page), 'Added rows: 1')
      await page.getByRole('cell', { name: 'escaped', exact: true }).waitFor()
      await check(page, 'late-outcome')
      await button(leftActions(page), 'Close').click()
      await page.unrouteAll()
    })

    it('asks before a grant, and shows its outcome on the next page', async () => {
      await visit(page, 'accounts')
      await page.getByLabel('Address', { exact: true }).fill(`0x${'ab'.repeat(20)}`)
      await page.getByRole('combobox', { name: 'Role' }).selectOption('mayManageNames')
      const sending = await hold(page, '**/api/rpc', 'sendRawTransaction')
      expect(await answer(page, true, button(page, 'Sign and grant'))).toMatch(/^Add 0xabab/)
      await sending.arrived
      await visit(page, 'table/t')
      await sees(leftActions(page), 'It is still running')
      sending.release()
      await leftActions(page).locator('.notice').waitFor()
      await sees(leftActions(page), 'Accounts · Roles and permissions')
      await button(leftActions(page), 'Close').click()
      await page.unrouteAll()
    })

    it('signs nothing with a key that another tab has removed, or after "Manage keys"', async () => {
      await answer(other, true, button(other, 'Remove second'))
      await button(page, 'Lock key').waitFor({ state: 'detached' })
      await sendRow(page, 'unmeant')
      await page.getByRole('link', { name: 'Manage keys' }).click()
      await page.getByRole('heading', { name: /^Accounts/, level: 1 }).waitFor()
      expect(await dialog(page).count()).toBe(0)
      await visit(page, 'table/t')
      await sendRow(page, 'meant')
      await page.getByLabel('Passphrase').fill(PASSWORD)
      await button(page, 'Open').dblclick()
      await sees(dialog(page), 'Added rows: 1')
      expect(await tables.select('t', 'meant')).toHaveLength(1)
      expect(await tables.select('t', 'unmeant')).toEqual([])
    })
  })

  it('changes a role only after a question, and keeps an administrator', async () => {
    await visit(page, 'settings')
    await page.getByLabel('Role ann').press('ArrowUp')
    const change = button(page, 'Change the role of ann')
    await answer(page, false, change)
    await check(page, 'role')
    expect(await answer(page, true, change)).toMatch(/^Change the role of ann to/)
    await sees(page, 'ann is the last administrator.')
    await change.waitFor({ state: 'detached' })
    expect(await page.getByLabel('Role ann').inputValue()).toBe('administrator')
    expect(await roles()).toEqual(['administrator'])
  })

  it('lets two administrators not remove each other at once', async () => {
    await setWebPassword(passwordFile, { name: 'bo', password: PASSWORD })
    const headers = { cookie: await logIn(test.web) }
    const replies = await Promise.all(
      [
        { change: 'remove', name: 'bo' },
        { change: 'role', name: 'ann', role: 'viewer' },
      ].map((one) => send(test.web.port, '/api/users', { headers, body: JSON.stringify(one) })),
    )
    expect(new Set(replies.map(({ status }) => status))).toEqual(new Set([200, 400]))
    expect(await roles()).toContain('administrator')
  })

  it('keeps the entries of the setup after a late refusal', async () => {
    let state: SetupState = { stage: 'new' }
    const start = (): void => void (state = { stage: 'working' })
    const web = await startWebConsole({
      nodeUrl: '',
      setup: { nodeUrl: '', state: async () => state, start },
    })
    try {
      await page.goto(web.loginUrl)
      await page.getByLabel('Organisation', { exact: true }).fill('bank a')
      await page.locator('[name=title]').fill('Harbour')
      await button(page, 'Create').click()
      await button(page, 'Create').waitFor({ state: 'hidden' })
      state = { stage: 'new', problem: 'a name has no space' }
      await sees(page, 'a name has no space')
      await check(page, 'setup')
      await button(page, '中文').click()
      await button(page, '创建').waitFor()
      expect(await page.locator('[name=name]').inputValue()).toBe('bank a')
      expect(await page.locator('[name=title]').inputValue()).toBe('Harbour')
    } finally {
      await web.stop()
    }
  })
})
