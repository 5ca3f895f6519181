// @module-tag system
/** A clerk pays with two tabs, closes dialogs, and meets restarts of the console. The balance tells what was paid. */
import { Buffer } from 'node:buffer'
import { openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { button, check, dialog, hold, leftActions, openTab, sees } from './acting.ts'
import { type MemberConsole, startMemberConsole } from './member-console.ts'

const reason = whyNoBrowser()
const note = reason === undefined ? '' : ` (skipped: ${reason})`
const PAYMENT = /\/payments\?wait/
const LIST = /\/list-batches\?/

async function enterPayment(page: Page, amount: number): Promise<void> {
  await button(page, 'Pay').click()
  await dialog(page).getByLabel('Receiver').selectOption('bank-b')
  await dialog(page).getByLabel('Asset').selectOption('usd')
  await dialog(page).getByLabel('Amount').fill(String(amount))
  await button(page, 'Continue').click()
}

function chooseList(page: Page, name: string, amounts: readonly number[]): Promise<void> {
  const rows = amounts.map((amount) => `bank-b,${amount},usd,${name} ${amount}\n`).join('')
  const buffer = Buffer.from(`to,amount,asset,reference\n${rows}`)
  return page
    .locator('[type=file]')
    .setInputFiles({ name: `${name}.csv`, mimeType: 'text/csv', buffer })
}

async function closeAfter(page: Page, outcome: string | RegExp): Promise<void> {
  await sees(dialog(page), outcome)
  await button(dialog(page), 'Close').click()
}

describe.skipIf(reason !== undefined)(`payments in a browser${note}`, () => {
  let test: MemberConsole
  let browser: Browser
  let context: BrowserContext
  let page: Page
  let balance = 1_000_000

  const urlOf = (name: string): string => `${test.web.url}#/1/${name}`
  const paidSinceLast = async (): Promise<number> => {
    const before = balance
    balance = Number((await test.ask(test.link, 'balances?asset=usd')).body.items[0].amount)
    return before - balance
  }
  const logIn = async (name: string): Promise<void> => {
    await page.goto(test.web.loginUrl)
    await page.getByRole('navigation').first().waitFor()
    await page.goto(urlOf(name))
  }
  /** The console ends before its answer to the request that `act` causes, and starts again without its sessions. */
  const restartDuring = async (url: RegExp, hasArrived: boolean, act: () => Promise<void>) => {
    const restart = Promise.withResolvers<void>()
    await page.route(
      url,
      async (route) => {
        if (hasArrived)
          await route.fetch({
            url: route
              .request()
              .url()
              .replace(/wait=\d+/, 'wait=0'),
          })
        await test.restart({ port: test.web.port })
        await route.abort()
        restart.resolve()
      },
      { times: 1 },
    )
    await act()
    await restart.promise
    await sees(page, 'bcos-ts web')
  }

  beforeAll(async () => {
    ;[test, browser] = await Promise.all([startMemberConsole(), openBrowser()])
    context = await browser.newContext({ locale: 'en-GB' })
    page = await openTab(context, 'about:blank')
    await logIn('desk')
  })
  afterAll(async () => {
    await browser?.close()
    await test?.stop()
  })

  it('returns to the entries of a payment, before its confirmation and after a refusal', async () => {
    await enterPayment(page, 9_999_999)
    await button(page, 'Change the entries').click()
    await button(page, 'Continue').click()
    await button(page, 'Confirm').click()
    await sees(dialog(page), /^Not done/)
    await button(page, 'Change the entries').click()
    expect(await page.getByLabel('Amount').inputValue()).toBe('9999999')
    await page.getByLabel('Amount').fill('9')
    await button(page, 'Continue').click()
    await button(page, 'Confirm').click()
    await closeAfter(page, /^Done/)
    expect(await paidSinceLast()).toBe(9)
    await page.locator('dialog').waitFor({ state: 'detached' })
  })

  it('names the earlier payment in a second tab, and pays again only when told so', async () => {
    const other = await openTab(context, urlOf('desk'))
    await enterPayment(other, 10)
    await enterPayment(page, 10)
    await button(page, 'Confirm').click()
    await sees(dialog(page), /^Done/)
    await button(other, 'Confirm').click()
    await sees(dialog(other), 'The earlier request is done.')
    await sees(dialog(other), /This is the request that you confirmed on .*\d\d:\d\d/)
    expect(await dialog(other).getByText(/^Done/).count()).toBe(0)
    expect(await paidSinceLast()).toBe(10)
    await check(other, 'entered-again')
    await button(other, 'Do it a second time').click()
    await sees(dialog(other), 'This one takes effect in addition.')
    await button(other, 'Confirm').click()
    await sees(dialog(other), /^Done/)
    expect(await paidSinceLast()).toBe(10)

    await button(dialog(page), 'Close').click()
    await enterPayment(page, 10)
    await closeAfter(page, 'Your new entry adds no second payment')
    await other.close()
    expect(await paidSinceLast()).toBe(0)
  })

  it('shows the outcome of a payment whose dialog and page were left', async () => {
    const sending = await hold(page, PAYMENT)
    await enterPayment(page, 20)
    await button(page, 'Confirm').click()
    await sending.arrived
    await page.keyboard.press('Escape')
    await page.goto(urlOf('list'))
    await button(page, 'Choose a file').waitFor()
    sending.release()
    await sees(leftActions(page), /^Done/)
    await sees(leftActions(page), /^Pay 20.00\susd/)
    await page.goto(urlOf('desk'))
    await button(page, 'Pay').waitFor()
    await check(page, 'late-payment')
    await button(leftActions(page), 'Close').click()
    expect(await page.getByText('is not known yet').count()).toBe(0)
    expect(await paidSinceLast()).toBe(20)
    await page.unrouteAll()
  })

  it.each([true, false])('pays once across a restart (has arrived: %s)', async (hasArrived) => {
    await enterPayment(page, 30)
    await restartDuring(PAYMENT, hasArrived, () => button(page, 'Confirm').click())
    await logIn('desk')
    await sees(dialog(page), 'This is the request that you confirmed on')
    await closeAfter(page, /^Done/)
    expect(await paidSinceLast()).toBe(30)
  })

  it('pays a list once that two tabs have checked', { tags: 'long' }, async () => {
    const other = await openTab(context, urlOf('list'))
    await page.goto(urlOf('list'))
    for (const tab of [other, page]) {
      await chooseList(tab, 'bonus', [4, 5])
      await button(tab, 'Pay these rows').click()
    }
    await button(page, 'Confirm').click()
    await sees(page, '2 of 2 paid')
    await button(other, 'Confirm').click()
    await other.getByText('2 of 2 paid').or(dialog(other).getByText('Not done.')).waitFor()
    await other.close()
    expect(await paidSinceLast()).toBe(9)
  })

  it('pays each row of a list once across a restart', { tags: 'long' }, async () => {
    await page.goto(urlOf('list'))
    await chooseList(page, 'wages', [1, 2, 3])
    await button(page, 'Pay these rows').click()
    await restartDuring(LIST, true, () => button(page, 'Confirm').click())
    await logIn('desk')
    await sees(page, '3 of 3 paid')
    await page.goto(urlOf('list'))
    await chooseList(page, 'wages', [1, 2, 3])
    await sees(page, 'Paid before')
    expect(await paidSinceLast()).toBe(6)
  })
})
