/**
 * A clerk pays invoices before they arrive, in parts, and after their sale.
 * @module
 */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { AMOUNT, APPROVE, ASSET, CONFIRM, CONTINUE, DONE, type Month, WAITS } from './month.ts'
import { dialog, follow, sees } from './pages.ts'

const REPAY = ['Repay', '还款'] as const
const IN_PARTS = ['Pay in parts', '分期支付'] as const
const INVOICE_NUMBER = ['Invoice number', '发票号码'] as const

async function enterPayment(month: Month, amount: string, named: Record<string, string>) {
  const { clerk } = month.people
  await month.press(clerk, ['Pay', '付款'])
  await month.field(clerk, ['Receiver', '收款方']).selectOption('supplier')
  await month.field(clerk, ASSET).selectOption('cny')
  await month.field(clerk, AMOUNT).fill(amount)
  for (const [name, text] of Object.entries(named))
    await dialog(clerk).locator(`[name=${name}]`).fill(text)
  await month.press(dialog(clerk), CONTINUE)
}

/** Waits until the row of an invoice has these amounts in its columns "Paid" and "Open". */
async function seesSums(month: Month, invoice: Locator, paid: string, open: string) {
  await sees(invoice.locator(`[data-title=${month.say(['Paid', '已付'])}]`), new RegExp(`^${paid}`))
  await sees(invoice.locator(`[data-title=${month.say(['Open', '未付'])}]`), new RegExp(`^${open}`))
}

const mainButtons = (page: Page): Promise<string[]> =>
  dialog(page).locator('button.main').allTextContents()

async function confirmDebt(month: Month, number: string): Promise<void> {
  const { clerk, approver } = month.people
  const invoice = month.invoice(clerk, number)
  await month.press(invoice, ['Confirm the debt', '确认债务'])
  await month.confirm(clerk, WAITS)
  await month.press(approver, APPROVE)
  await month.confirm(approver, DONE, APPROVE)
  await invoice.getByRole('button', { name: month.say(REPAY) }).waitFor()
  expect(await invoice.getByRole('button', { name: month.say(['Buy', '购买']) }).count()).toBe(0)
}

/** The clerk offers the open amount, which the page has filled in, and the owner accepts it. */
async function payRest(month: Month, number: string, rest: string, owner: Page): Promise<void> {
  const { clerk } = month.people
  await month.press(month.invoice(clerk, number), IN_PARTS)
  expect(await dialog(clerk).locator('[name=amount]').inputValue()).toBe(rest)
  await month.check(clerk, 'web-rest')
  await month.press(dialog(clerk), CONTINUE)
  await month.confirm(clerk)
  await month.press(owner, ['Accept the repayment', '接受还款'])
  await sees(dialog(owner), new RegExp(`^${rest}\\scny`))
  await month.sees(dialog(owner), [
    'You have received for this invoice: 2,000.00',
    '这张发票已收到：2,000.00',
  ])
  await month.sees(dialog(owner), ['is paid in full', '即全额付清'])
  await month.check(owner, 'web-received-parts')
  await month.confirm(owner)
  await month.invoice(clerk, number).waitFor({ state: 'detached' })
}

export async function confirmInvoices(month: Month): Promise<void> {
  const { clerk } = month.people
  await month.sendInvoice(month.listed, month.say(['64,000', '46,000']))
  await month.sendInvoice(month.split, '5,000')
  await confirmDebt(month, month.listed)
  const owed = clerk.getByRole('listitem').filter({ hasText: month.say(['You owe', '应付合计']) })
  await month.sees(owed, ['64,000.00', '46,000.00'])
  expect(await clerk.getByRole('button', { name: `${month.split}.txt` }).count()).toBe(1)
  await month.check(clerk, 'web-invoices')
}

export async function payInParts(month: Month): Promise<void> {
  const { clerk, creditor } = month.people
  await enterPayment(month, '2,000', { reference: `${month.split} \u202E100` })
  await sees(dialog(clerk), `${month.split} \\u202e100`)
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(dialog(clerk), ['The text of this payment names invoice', '文字中提到了'])
  const forInvoice = ['Pay it for this invoice', '用于支付这张发票'] as const
  expect(await mainButtons(clerk)).toEqual([month.say(forInvoice)])
  await month.check(clerk, 'web-named-invoice')
  await month.press(dialog(clerk), forInvoice)
  await month.sees(dialog(clerk), [`as an instalment of invoice ${month.split}`, '的分期款'])
  await month.confirm(clerk)
  await seesSums(month, month.invoice(clerk, month.split), '2,000.00', '3,000.00')

  await enterPayment(month, '4,000', { invoiceNumber: month.split })
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(dialog(clerk), ['would overpay invoice', '被多付'])
  expect(await mainButtons(clerk)).toEqual([
    month.say(['Pay only the open amount', '只支付未付金额']),
  ])
  await month.press(dialog(clerk), ['Pay it all the same', '仍要支付'])
  await month.sees(dialog(clerk), ['even if it overpays', '即使会多付'])
  await month.press(dialog(clerk), ['Cancel', '取消'])
  await payRest(month, month.split, '3,000.00', creditor)
}

export async function prepay(month: Month): Promise<void> {
  const { clerk } = month.people
  const number = month.say(['DB-7103', 'DB-7203'])
  await enterPayment(month, '900', { invoiceNumber: number })
  await sees(dialog(clerk).locator('.facts'), month.say(INVOICE_NUMBER))
  await month.confirm(clerk)
  await month.sendInvoice(number, '900')
  const invoice = month.invoice(clerk, number)
  await seesSums(month, invoice, '900.00', '0.00')
  await month.press(invoice, ['Confirm the debt', '确认债务'])
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(dialog(clerk), ['may be paid already', '可能已经支付过'])
  expect(await mainButtons(clerk)).toEqual([month.say(['Reject', '拒绝'])])
  await month.sees(dialog(clerk), ['Confirm it all the same', '仍要确认'])
  await month.check(clerk, 'web-prepaid')
  await month.press(dialog(clerk), ['Reject', '拒绝'])
  await month.confirm(clerk)
  await invoice.waitFor({ state: 'detached' })
}

export async function paySoldInvoice(month: Month): Promise<void> {
  const { clerk, approver, creditor, financier } = month.people
  const number = month.say(['DB-7104', 'DB-7204'])
  for (const page of [clerk, approver]) await follow(page, month.say(['Desk', '工作台']))
  await month.sendInvoice(number, '1,600,000', 'River Motors')
  await confirmDebt(month, number)
  await financier.getByLabel(month.say(['Show', '显示'])).selectOption({ index: 3 })
  await month.press(month.invoice(financier, number), ['Buy', '购买'])
  await month.field(financier, ASSET).selectOption('cny')
  await month.field(financier, ['Price', '价格']).fill('1,000,000')
  await month.press(dialog(financier), CONTINUE)
  await month.confirm(financier)
  await month.press(creditor, ['Sell', '出售'])
  await month.confirm(creditor)
  const invoice = month.invoice(clerk, number)
  await sees(invoice, 'River Motors')

  await enterPayment(month, '1,100,000', { invoiceNumber: number })
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(dialog(clerk), ['so it takes no part', '不能分期支付'])
  await month.check(clerk, 'web-sold')
  await month.press(dialog(clerk), ['Close', '关闭'])
  await month.press(invoice, REPAY)
  await month.press(dialog(clerk), CONTINUE)
  await sees(dialog(clerk), 'River Motors')
  await month.confirm(clerk, WAITS)
  await sees(month.panel(approver, ['Waiting for a second person', '等待复核']), 'River Motors')
  await sees(approver.locator('nav.pages a .badge'), '1')
  expect(await approver.locator('main h2').first().textContent()).toBe(
    month.say(['Waiting for a second person', '等待复核']),
  )
  await sees(month.invoice(approver, number), /1,600,000.00/)
  await month.check(approver, 'web-clerk')
  await month.press(approver, APPROVE)
  await month.confirm(approver, DONE, APPROVE)
  await sees(month.panel(financier, ['Recent payments', '最近的转账']), /^1,600,000.00/)
  await invoice.waitFor({ state: 'detached' })
}

export async function clearPrepayment(month: Month): Promise<void> {
  const { clerk, approver } = month.people
  const number = month.say(['PO-9105', 'PO-9205'])
  await enterPayment(month, month.say(['77', '78']), { invoiceNumber: number })
  await month.confirm(clerk)
  const prepayment = month.invoice(clerk, number)
  await month.press(prepayment, ['Clear', '核销'])
  await month.press(dialog(clerk), CONFIRM)
  await sees(dialog(clerk), new RegExp(month.say(['Your clearance is noted', '已记录您的核销'])))
  await month.press(dialog(clerk), ['Cancel', '取消'])
  await month.press(month.invoice(approver, number), ['Clear', '核销'])
  await month.press(dialog(approver), CONFIRM)
  await prepayment.waitFor({ state: 'detached' })
}

export async function payTooMuch(month: Month): Promise<void> {
  const { clerk, approver } = month.people
  const warning = ['This is more than the balance of', '金额超过了账户余额'] as const
  const decline = ['Decline', '拒绝'] as const
  await enterPayment(month, '900,000,000', {})
  await month.sees(dialog(clerk), warning)
  await month.confirm(clerk, WAITS)
  const waiting = month.panel(approver, ['Waiting for a second person', '等待复核'])
  await month.sees(waiting, warning)
  await month.check(approver, 'web-above-balance')
  await month.press(waiting, decline)
  await month.sees(dialog(approver), warning)
  await month.press(dialog(approver), decline)
  await waiting.waitFor({ state: 'detached' })
  await month.press(dialog(approver), ['Close', '关闭'])
}
