/**
 * Clerks finance an invoice and close a month in a real browser, in an alliance of real processes. Nobody types an address.
 * `BCOS_TS_SCREENSHOTS=FOLDER` also writes a picture of each page, in both sizes and languages.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { setWebPassword, type WebRole } from '@bcos-ts/web/internal'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { invitationsIn, TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { COMMAND } from '../support/chain-kit.ts'
import {
  clearPrepayment,
  confirmInvoices,
  payInParts,
  paySoldInvoice,
  payTooMuch,
  prepay,
} from './business-pages/invoices.ts'
import {
  cancelWorkbook,
  chooseColumns,
  chooseEncoding,
  Month,
  payList,
  readStatement,
  repeatList,
} from './business-pages/month.ts'
import { check, dialog, follow, panel, press, sees, WIDE } from './business-pages/pages.ts'

/** Machines of continuous integration can be slow. */
const PATIENCE_MS = 300_000
const PASSWORD = 'a long password'
const INVOICE = 'Invoice 2026-0417\n1,200 battery packs\n48,300,000.00 cny, due in 90 days'
const MEMBERS = {
  bank: ['Harbour Bank', { admin: 'administrator', chen: 'clerk', wu: 'clerk', ops: 'operator' }],
  supplier: ['Delta Batteries', { li: 'clerk' }],
  buyer: ['River Motors', { zhao: 'clerk' }],
  authority: ['Banking Authority', { wang: 'auditor' }],
} as const satisfies Record<string, readonly [string, Record<string, WebRole>]>
type Member = keyof typeof MEMBERS

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`

const menuOf = (page: Page): Promise<string[]> => page.locator('nav.pages a').allTextContents()

/** Confirms the open dialog, and closes it after its outcome. */
async function confirm(page: Page, outcome = 'Done.', button = 'Confirm'): Promise<void> {
  await press(dialog(page), button)
  await sees(dialog(page).getByRole('status'), new RegExp(`^${outcome}`))
  await press(dialog(page), 'Close')
}

/** A form loads its assets after it has appeared, and cannot be sent before. This waits for them. */
async function chooseCny(form: Locator): Promise<void> {
  await form.getByLabel('Asset').selectOption({ label: 'cny, issued by Harbour Bank' })
}

async function showAllInvoices(page: Page): Promise<void> {
  await panel(page, 'Invoices').getByLabel('Show').selectOption('All of the group, also to buy')
}

async function enterPayment(page: Page, amount: string): Promise<void> {
  await press(page, 'Pay')
  await dialog(page).getByLabel('Receiver').selectOption({ label: 'River Motors (buyer)' })
  await chooseCny(dialog(page))
  await dialog(page).getByLabel('Amount').fill(amount)
  await press(dialog(page), 'Continue')
}

describe.skipIf(reason !== undefined)(`business in a browser${note}`, () => {
  let alliance: TestAlliance
  let backups: string
  const machines = new Map<string, Machine>()
  const urls = new Map<string, string>()
  const commands: ChildProcess[] = []
  const errors: (readonly string[])[] = []
  let browser: Browser
  /** The asset and the rule, which a month also needs when it runs alone. */
  let treasury: Promise<void> | undefined
  let clerk: Page
  let supplier: Page

  async function createAlliance(): Promise<void> {
    alliance = await TestAlliance.open()
    backups = join(alliance.folder, 'backups')
    mkdirSync(backups)
    for (const [name, [displayName]] of Object.entries(MEMBERS))
      machines.set(
        name,
        alliance.addMachine(name, '--backup-to', backups, '--display-name', displayName),
      )
    const bank = machines.get('bank')!
    const invited = ['--invite', 'supplier,buyer', '--regulator', 'authority', '--approvals', '1']
    const lines = invitationsIn(await bank.create('bank', ...invited))
    await Promise.all(
      ['supplier', 'buyer', 'authority'].map((name, at) =>
        alliance.admitInvited(machines.get(name)!, name, lines[at] ?? ''),
      ),
    )
    for (const name of ['supplier', 'buyer'])
      await machines.get(name)?.do('group', 'accept', 'business')
  }

  async function startConsole([member, [, users]]: readonly [
    string,
    (typeof MEMBERS)[Member],
  ]): Promise<void> {
    const file = join(alliance.folder, member, 'users')
    for (const [name, role] of Object.entries(users))
      await setWebPassword(file, { name, role, password: PASSWORD })
    const command = spawn(
      process.execPath,
      [COMMAND, 'web', 'alliance', '-p', '0', '--users', file, '--open-node'],
      {
        cwd: join(alliance.folder, member),
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    )
    commands.push(command)
    for await (const line of createInterface(command.stdout))
      if (line.includes('#login=')) return void urls.set(member, line.split('#')[0] ?? '')
    throw new Error('the console has ended')
  }

  async function logIn(member: Member, name: string, page?: Page): Promise<Page> {
    if (page === undefined) {
      page = await browser.newPage({ viewport: WIDE, locale: 'en-GB' })
      page.setDefaultTimeout(PATIENCE_MS)
      errors.push(errorsOf(page))
      // The message of the browser names neither the request nor the cause.
      page.on('response', async (answer) => {
        if (answer.status() < 500) return
        errors.push([`${name} ${answer.url()}: ${await answer.text().catch(String)}`])
      })
      await page.goto(urls.get(member) ?? '')
    }
    await page.getByLabel('Name').fill(name)
    await page.getByLabel('Password').fill(PASSWORD)
    await press(page, 'Log in')
    return page
  }

  beforeAll(async () => {
    await createAlliance()
    await Promise.all(Object.entries(MEMBERS).map(startConsole))
    browser = await openBrowser()
  })

  afterAll(async () => {
    await browser?.close()
    const running = commands.filter(({ exitCode }) => exitCode === null)
    await Promise.all(running.map((command) => (command.kill('SIGTERM'), once(command, 'exit'))))
    await alliance.dispose()
  })

  async function setUpTreasury(): Promise<void> {
    const page = await logIn('bank', 'admin')
    await follow(page, 'Treasury')
    await panel(page, 'Create an asset').getByLabel('Name').fill('CNY')
    await press(panel(page, 'Create an asset'), 'Continue')
    await confirm(page)
    await chooseCny(panel(page, 'Issue money'))
    await panel(page, 'Issue money').getByLabel('Amount').fill('90,000,000')
    await press(panel(page, 'Issue money'), 'Continue')
    await confirm(page)
    const rule = panel(page, 'Approval rule')
    for (const name of ['chen', 'wu']) await rule.getByLabel(name, { exact: true }).check()
    await rule.getByLabel('Limit per payment in cny').fill('1 000 000')
    await rule.getByLabel('Limit per day in cny').fill('5,000,000')
    await press(rule, 'Continue')
    await confirm(page)
    await sees(rule, /two of chen, wu; .* 1,000,000.00\scny \(5,000,000.00\scny a day\)/)
    await check(page, 'web-rule')
    await page.close()
  }

  describe('the financing of an invoice', { tags: 'essential' }, () => {
    it('lets an administrator issue an asset, and require a second person', () =>
      (treasury = setUpTreasury()))

    it('pays once after a double click, a lost answer and a reload', async () => {
      const page = (clerk = await logIn('bank', 'chen'))
      await sees(panel(page, 'Balances'), '90,000,000.00 cny')
      await sees(panel(page, 'Balances'), 'issued by Harbour Bank')
      expect(await menuOf(page)).toEqual([
        'Desk',
        'Overview',
        'Documents',
        'Assets',
        'Transactions',
      ])
      await enterPayment(page, '1.250,50')
      await sees(dialog(page), '"1.250,50" is ambiguous')
      await check(page, 'web-pay')
      await dialog(page).getByLabel('Amount').fill('１２５，０００．５')
      await press(dialog(page), 'Continue')
      await sees(dialog(page), /Pay 125,000.50\scny to River Motors \(buyer\)/)
      await dialog(page).getByRole('button', { name: 'Confirm' }).dblclick()
      await sees(dialog(page), /^Done/)
      await press(dialog(page), 'Close')

      await page.route(/\/payments\?wait/, async (route) => {
        await route.fetch()
        await route.abort()
      })
      for (const isEnteredAgain of [true, false]) {
        await enterPayment(page, '8000')
        if (isEnteredAgain) await press(dialog(page), 'Confirm')
        await sees(dialog(page), 'The outcome is not known yet.')
        await press(dialog(page), 'Close')
      }
      await sees(page, /The outcome of this is not known yet: Pay 8,000.00/)
      await page.unrouteAll({ behavior: 'wait' })
      await page.reload()
      await sees(dialog(page), /^Done/)
      await press(dialog(page), 'Close')
      await sees(panel(page, 'Balances'), '89,866,999.50 cny')
    })

    it('says plainly that a payment has had no effect', async () => {
      const page = (supplier = await logIn('supplier', 'li'))
      await enterPayment(page, '5')
      await press(dialog(page), 'Confirm')
      await sees(dialog(page), 'Not done.')
      await sees(dialog(page), 'The account has only 0.00 cny.')
      await check(page, 'web-not-done')
      await press(dialog(page), 'Close')
    })

    it('sends an invoice, whose debtor reads and confirms it', async () => {
      await press(supplier, 'Send an invoice')
      const name = 'invoice-2026-0417.txt'
      const file = join(alliance.folder, name)
      writeFileSync(file, INVOICE)
      await dialog(supplier).getByLabel('File of the invoice').setInputFiles(file)
      await dialog(supplier).getByLabel('Debtor').selectOption({ label: 'River Motors (buyer)' })
      await dialog(supplier).getByRole('checkbox', { name: 'Harbour Bank' }).check()
      await dialog(supplier).getByLabel('Invoice number').fill('2026-0417')
      await chooseCny(dialog(supplier))
      await dialog(supplier).getByLabel('Amount').fill('48,300,000')
      await dialog(supplier).getByLabel('Due date').fill('2026-07-16')
      await check(supplier, 'web-invoice')
      await press(dialog(supplier), 'Continue')
      await confirm(supplier)

      const buyer = await logIn('buyer', 'zhao')
      await press(panel(buyer, 'Invoices'), name)
      await sees(dialog(buyer), '1,200 battery packs')
      const saving = buyer.waitForEvent('download')
      await dialog(buyer).getByRole('link', { name: 'Save the file' }).click()
      expect((await saving).suggestedFilename()).toBe(name)
      expect(readFileSync(await (await saving).path(), 'utf8')).toBe(INVOICE)
      await press(dialog(buyer), 'Close')
      await panel(buyer, 'Invoices').getByLabel('Show').selectOption('Awaiting our confirmation')
      await press(buyer, 'Confirm the debt')
      await sees(dialog(buyer), /48,300,000.00\scny.*2026-07-16/)
      await check(buyer, 'web-debt')
      await confirm(buyer)
      await buyer.close()
    })

    it('buys the receivable with the approval of a second person', async () => {
      await showAllInvoices(clerk)
      await press(clerk, 'Buy')
      await chooseCny(dialog(clerk))
      await dialog(clerk).getByLabel('Price').fill('47,318,642.57')
      await press(dialog(clerk), 'Continue')
      await sees(
        dialog(clerk),
        /You pay47,318,642.57\scnyYou receiveinvoice 2026-0417, which River Motors/,
      )
      await check(clerk, 'web-buy')
      await confirm(clerk, 'It waits for a second person.')
      await sees(clerk, 'Waits for a colleague')
      expect(await clerk.getByRole('button', { name: 'Approve' }).count()).toBe(0)

      const second = await logIn('bank', 'wu')
      await sees(panel(second, 'Waiting for a second person'), /Offer 47,318,642.57\scny to Delta/)
      await sees(panel(second, 'Recent payments'), '125,000.50')
      await check(second, 'web-approval')
      await press(second, 'Approve')
      await confirm(second, 'Done.', 'Approve')
      await second.close()

      await follow(supplier, 'Overview')
      await sees(supplier, 'Open offers to you: 1')
      await check(supplier, 'web-overview-offer')
      await supplier.getByRole('link', { name: 'Decide' }).click()
      await sees(supplier, /Harbour Bank offers 47,318,642.57\scny for invoice 2026-0417/)
      await check(supplier, 'web-offer')
      await press(supplier, 'Sell')
      await sees(dialog(supplier), /You giveinvoice 2026-0417.*You receive47,318,642.57\scny/)
      await confirm(supplier)
      await sees(panel(supplier, 'Balances'), '47,318,642.57 cny')
      await sees(clerk.getByRole('table', { name: 'Invoices to collect' }), 'River Motors')
      await Promise.all([clerk.close(), supplier.close()])
    })

    it('shows an auditor price and invoice on all pages after one click, until the logout', async () => {
      const page = await logIn('authority', 'wang')
      const sale = /Delta Batteries.* sold receivable 1.* to Harbour Bank.* for 47,318,642.57 cny/
      await sees(page, /sold receivable 1.* for a hidden amount of cny/)
      await press(page, 'Unlock')
      await sees(page, sale)
      await sees(panel(page, 'Invoices'), 'invoice-2026-0417.txt')
      await check(page, 'web-auditor')
      await page.getByRole('row', { name: sale }).getByRole('link').first().click()
      await sees(page.locator('.headline'), sale)
      await page.getByRole('cell', { name: '47,318,642.57' }).waitFor()
      await press(page, 'invoice-2026-0417.txt')
      await sees(dialog(page), '48,300,000.00 cny')
      await check(page, 'web-document')
      await press(dialog(page), 'Close')
      await check(page, 'web-sale')

      await page.reload()
      await follow(page, 'Documents')
      await sees(page.getByRole('table', { name: 'Documents' }), 'invoice-2026-0417.txt')
      await check(page, 'web-documents')
      await follow(page, 'Assets')
      for (const name of ['90,000,000.00', '47,318,642.57'])
        await page.getByRole('cell', { name }).first().waitFor()
      await follow(page, 'Audit')
      await page.getByLabel('Amount at least').fill('125,000.50')
      await page.getByLabel('Amount at most').fill('50,000,000')
      await press(page, 'Find')
      await expect
        .poll(() => page.locator('.index-list .amount').allTextContents())
        .toEqual(['47,318,642.57', '125,000.50'])
      await check(page, 'web-audit-unlocked')
      const saving = page.waitForEvent('download')
      await press(page, 'Export as CSV')
      expect(readFileSync(await (await saving).path(), 'utf8')).toMatch(
        /,47318642.57,cny,.*,4731864257,/,
      )

      await page.locator('header .menu summary').click()
      await press(page, 'Log out')
      await logIn('authority', 'wang', page)
      await page.getByRole('button', { name: 'Unlock' }).waitFor()
      await page.close()
    })

    it('shows an operator the backups and the inbox', async () => {
      await machines
        .get('supplier')
        ?.do(
          'console',
          'alliance',
          '-g',
          'business',
          '-c',
          'setSystemConfigByKey tx_count_limit 2000',
        )
      const page = await logIn('bank', 'ops')
      await sees(panel(page, 'State of the backups'), backups)
      await sees(
        panel(page, 'Needs a decision'),
        'the most transactions in a block ("tx_count_limit")',
      )
      renameSync(backups, `${backups}-away`)
      writeFileSync(backups, '')
      await press(page, 'Back up now')
      await sees(page, 'The backup has failed:')
      rmSync(backups)
      renameSync(`${backups}-away`, backups)
      await press(page, 'Back up now')
      await sees(page, 'The last backup is complete and was read back.')
      await check(page, 'web-operator')

      await follow(page, 'Overview')
      await sees(page, /sold receivable 1.* for a hidden amount of cny/)
      expect(await page.getByRole('button', { name: 'Unlock' }).count()).toBe(0)
      await page.getByRole('link', { name: 'Decide' }).click()
      await press(page, 'Decline')
      await sees(page, 'Nothing waits for a decision')
    })

    it('lets the debtor repay the bank', async () => {
      await machines.get('supplier')?.do('pay', 'buyer', '47,318,642.57', 'cny')
      await machines.get('bank')?.do('pay', 'buyer', '900000', 'cny')
      const page = await logIn('buyer', 'zhao')
      await sees(panel(page, 'Balances'), '48,351,643.07 cny')
      await sees(page.getByRole('table', { name: 'Invoices to pay' }), 'Harbour Bank')
      await check(page, 'web-owed')
      await press(page, 'Repay')
      await press(dialog(page), 'Continue')
      await sees(dialog(page), /You pay48,300,000.00\scnyReceiverHarbour Bank/)
      await check(page, 'web-repay')
      await confirm(page)
      await showAllInvoices(page)
      await sees(panel(page, 'Invoices'), 'Repaid')
      await follow(page, 'Overview')
      await sees(page, /repaid receivable 1.* to Harbour Bank/)
      await page.close()
    })

    it('says in words that a command has paid', async () => {
      const page = await logIn('supplier', 'li')
      await sees(panel(page, 'Recent operations'), 'by the login link or a command')
      await press(page, '中文')
      await sees(panel(page, '最近的操作'), '经办：登录链接或命令行')
      await page.close()
    })
  })

  function testMonth(language: 'en' | 'zh'): void {
    let month: Month

    beforeAll(async () => {
      await (treasury ??= setUpTreasury())
      const [own, approver, creditor, financier] = await Promise.all([
        logIn('bank', 'chen'),
        logIn('bank', 'wu'),
        logIn('supplier', 'li'),
        logIn('buyer', 'zhao'),
      ])
      month = await Month.begin(language, { clerk: own, approver, creditor, financier })
    })

    afterAll(() => month.end())

    it('begins with the own open invoices', () => confirmInvoices(month))
    it('ends an invoice with an instalment and a smaller last amount', () => payInParts(month))
    it('warns clerk and approver of a payment above the balance', () => payTooMuch(month))
    it('shows a prepayment at its invoice', () => prepay(month))
    it('pays a corrected list after one approval', () => payList(month))
    it('takes the columns of a file from menus', () => chooseColumns(month))
    it('reads a list in the chosen encoding, and remembers it', () => chooseEncoding(month))
    it('pays no row of that list again', () => repeatList(month))
    it('cancels the rows of a workbook', () => cancelWorkbook(month))
    it('has a statement that names the invoices', () => readStatement(month))
    it('pays the buyer of a sold invoice', () => paySoldInvoice(month))
    it('clears a prepayment that no invoice has claimed', () => clearPrepayment(month))

    it('has shown no error in any browser', () => {
      // The test has caused these refusals and losses itself.
      expect(errors.flat().filter((one) => !/\b(?:401|422)\b|ERR_FAILED/.test(one))).toEqual([])
    })
  }

  describe('a month without a terminal, in English', { tags: 'long' }, () => {
    testMonth('en')
  })
  describe('a month without a terminal, in Chinese', { tags: 'long' }, () => {
    testMonth('zh')
  })
})
