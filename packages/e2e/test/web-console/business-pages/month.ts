/**
 * The month of a bank's clerk and approver in one language. The bank's rule needs two people above 1,000,000 cny.
 * @module
 */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { check, dialog, follow, panel, press, sees } from './pages.ts'

type Language = 'en' | 'zh'
/** A text of the pages in English and in Chinese. */
type Text = readonly [en: string, zh: string]

interface People {
  readonly clerk: Page
  readonly approver: Page
  /** The clerk of the supplier. */
  readonly creditor: Page
  /** The clerk of the member that buys an invoice. */
  readonly financier: Page
}

/** It has the sheets "Bonus" and "奖金", each with a title, three rows without an asset, and a total. */
const WORKBOOK = join(import.meta.dirname, 'bonus.xlsx')
const INVOICES: Text = ['Invoices', '发票']
export const CONTINUE: Text = ['Continue', '下一步']
export const CONFIRM: Text = ['Confirm', '确认']
const CLOSE: Text = ['Close', '关闭']
export const WAITS: Text = ['It waits for a second person.', '等待复核。']
export const DONE: Text = ['Done.', '已完成。']
export const APPROVE: Text = ['Approve', '批准']
const ASK: Text = ['Ask for approval', '提交复核']
export const AMOUNT: Text = ['Amount', '金额']
export const ASSET: Text = ['Asset', '资产']
const PROGRESS: Text = ['Progress', '进度']
const TO_PAY: Text = ['To pay', '本次应付']

/** The people of a month, whose steps name each text in both languages. */
export class Month {
  readonly #language: Language
  readonly people: People
  /** The numbers of the invoice that a list repays, and of the one that is paid in parts. */
  readonly listed: string
  readonly split: string
  readonly fileName: string

  private constructor(language: Language, people: People) {
    this.#language = language
    this.people = people
    this.listed = this.say(['DB-7101', 'DB-7201'])
    this.split = this.say(['DB-7102', 'DB-7202'])
    this.fileName = this.say(['suppliers.csv', '供应商.csv'])
  }

  static async begin(language: Language, people: People): Promise<Month> {
    if (language === 'zh') for (const page of Object.values(people)) await press(page, '中文')
    return new Month(language, people)
  }

  async end(): Promise<void> {
    for (const page of Object.values(this.people)) await page.close()
  }

  /** Both months have the same total and no equal row, because an equal row would stop the second list. */
  csv(buyer: string): string {
    return this.say([
      `receiver,amount,asset,reference,invoice\nsupplier,64000,cny,,${this.listed}\n${buyer},1200000,cny,Fleet,\nsupplier,1250.50,cny,=Chargers,\n`,
      `收款方,金额,资产,备注,发票\nsupplier,46000,cny,,${this.listed}\n${buyer},1218000,cny,车队,\nsupplier,1250.50,cny,=充电器,\n`,
    ])
  }

  async sendInvoice(number: string, amount: string, reader?: string): Promise<void> {
    const { creditor } = this.people
    await this.press(creditor, ['Send an invoice', '发送发票'])
    await dialog(creditor)
      .locator('[type=file]')
      .setInputFiles(fileOf(`${number}.txt`, `Invoice ${number}`))
    await this.field(creditor, ['Debtor', '债务人']).selectOption('bank')
    await this.field(creditor, ['Invoice number', '发票号码']).fill(number)
    await this.field(creditor, ASSET).selectOption('cny')
    await this.field(creditor, AMOUNT).fill(amount)
    await this.field(creditor, ['Due date', '到期日']).fill('2027-02-15')
    if (reader !== undefined) await dialog(creditor).getByRole('checkbox', { name: reader }).check()
    await this.press(dialog(creditor), CONTINUE)
    await this.confirm(creditor)
  }

  async openLists(): Promise<void> {
    const { clerk } = this.people
    await follow(clerk, this.say(['Desk', '工作台']))
    await clerk.getByRole('link', { name: this.say(['Pay a list', '按清单付款']) }).click()
    await this.sees(clerk, ['Choose a file', '选择文件'])
  }

  choose(name: string, text: string | Buffer): Promise<void> {
    return this.people.clerk.locator('input[type=file]').setInputFiles(fileOf(name, text))
  }

  async confirm(page: Page, outcome = DONE, button = CONFIRM): Promise<void> {
    await this.press(dialog(page), button)
    await this.sees(dialog(page).getByRole('status'), outcome)
    await this.press(dialog(page), CLOSE)
  }

  /** The checks of the layout cover both languages, so one month does them. */
  async check(page: Page, name: string): Promise<void> {
    await assertPlain(page, this.#language)
    if (this.#language === 'en') await check(page, name)
  }

  invoice(page: Page, number: string): Locator {
    return this.panel(page, INVOICES).getByRole('row').filter({ hasText: number })
  }

  field(page: Page, label: Text): Locator {
    return dialog(page).getByLabel(new RegExp(`^${this.say(label)}`))
  }

  panel(page: Page, name: Text): Locator {
    return panel(page, this.say(name))
  }

  press(place: Page | Locator, name: Text): Promise<void> {
    return press(place, this.say(name))
  }

  sees(place: Page | Locator, text: Text): Promise<void> {
    return sees(place, this.say(text))
  }

  say([en, zh]: Text): string {
    return this.#language === 'en' ? en : zh
  }
}

export async function payList(month: Month): Promise<void> {
  const { clerk, approver } = month.people
  await month.openLists()
  await month.choose('large.csv', 'x'.repeat(4 * 2 ** 20 + 1))
  await sees(clerk, /(?:more than|超过) 4 MiB/)
  const longName = 'RiverMotorsInternationalTradingAndLogisticsCompany'
  await month.choose('long.csv', month.csv(longName))
  await sees(month.panel(clerk, ['Refused rows', '被拒绝的行']), longName)
  await month.check(clerk, 'web-list-long-reason')
  await month.choose(month.fileName, month.csv('River Motors'))
  await month.sees(month.panel(clerk, ['Refused rows', '被拒绝的行']), [
    'Write “buyer” if you mean',
    '请填写“buyer”',
  ])
  await month.sees(month.panel(clerk, ['The rows as they were read', '读取到的各行']), [
    'Refused',
    '被拒绝',
  ])
  await month.check(clerk, 'web-list-refused')
  await month.choose(month.fileName, month.csv('buyer'))
  await sees(month.panel(clerk, TO_PAY), /1,265,250.50\scny/)
  await month.sees(clerk, [`Repays invoice ${month.listed}`, `偿还发票 ${month.listed}`])
  await month.check(clerk, 'web-list')

  // The first answer is lost.
  await clerk.route(/\/list-batches\?/, (route) => route.fetch().then(() => route.abort()), {
    times: 1,
  })
  await month.press(clerk, ASK)
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(dialog(clerk), ['The outcome is not known yet.', '结果尚不确定。'])
  await month.press(dialog(clerk), ['Try again', '重试'])
  await month.sees(month.panel(clerk, PROGRESS), ['Waits for approval', '等待复核'])

  const waiting = month.panel(approver, ['Waiting for a second person', '等待复核'])
  await sees(waiting, /1,265,250.50\scny/)
  expect(await waiting.getByRole('listitem').count()).toBe(1)
  await sees(waiting, /River Motors.* 1,2\d\d,000.00\scny.*Delta Batteries/)
  await waiting.getByRole('link', { name: month.say(['Read the rows', '查看各行']) }).click()
  await approver.getByRole('cell', { name: month.say(['1,200,000.00', '1,218,000.00']) }).waitFor()
  expect(approver.url()).toBe(clerk.url())
  await month.check(approver, 'web-batch-waiting')
  await month.press(approver, APPROVE)
  await month.sees(dialog(approver).getByRole('row', { name: 'Delta' }), ['65,250.50', '47,250.50'])
  await month.check(approver, 'web-batch-approval')
  await month.confirm(approver, ['The list is approved', '清单已批准'], APPROVE)
  await month.sees(month.panel(clerk, PROGRESS), ['All paid', '全部已付'])
  const paid = clerk.getByRole('table').getByText(month.say(['Paid', '已支付']), { exact: true })
  await expect.poll(() => paid.count()).toBe(3)
  await sees(month.panel(clerk, PROGRESS), /1,265,250.50\scny/)
  await month.check(clerk, 'web-batch')

  await clerk.getByRole('main').getByRole('searchbox').fill('1,250.5')
  const saving = clerk.waitForEvent('download')
  await month.press(clerk, ['Save as CSV (1)', '保存为 CSV（1 行）'])
  expect(readFileSync(await (await saving).path(), 'utf8')).toContain(
    `supplier,1250.50,cny,${month.say(["'=Chargers,,Paid", "'=充电器,,已支付"])},`,
  )
}

export async function chooseColumns(month: Month): Promise<void> {
  const { clerk } = month.people
  await month.openLists()
  await month.choose('export.csv', `P,Q,R,S\nsupplier,cny,12.5,${month.listed}\n`)
  await month.sees(clerk, ['No header with a receiver', '找不到包含收款方'])
  const menus = clerk.locator('[name=columns]')
  for (const [at, role] of ['receiver', 'asset', 'amount', 'invoice'].entries())
    await menus.nth(at).selectOption(`${role}=${at + 1}`)
  await month.press(clerk, ['Check again', '重新检查'])
  await month.sees(clerk.getByRole('row', { name: '12.50' }), ['has ended', '已经终止'])
  await month.check(clerk, 'web-list-columns')
}

export async function chooseEncoding(month: Month): Promise<void> {
  const { clerk } = month.people
  const inGbk = Buffer.from('supplier,12.5,cny,\u00B7\u00BF\u00D7\u00E2\n', 'latin1')
  // The folded menus for columns show the first row too.
  const rows = month.panel(clerk, ['The rows as they were read', '读取到的各行'])
  await month.openLists()
  await month.choose('rent.csv', inGbk)
  await month.sees(clerk, ['This file is not UTF-8 text', '此文件不是 UTF-8 编码的文本'])
  await clerk.locator('[name=encoding]').selectOption('gbk')
  await month.press(clerk, ['Check again', '重新检查'])
  await sees(rows, '房租')

  await clerk.reload()
  await month.choose('next rent.csv', inGbk)
  await sees(rows, '房租')
  await month.choose('other.csv', 'supplier,12.5,cny,房租\n')
  await month.sees(clerk, ['does not fit this file', '所选的字符编码与此文件不符'])
  await clerk.locator('[name=encoding]').selectOption('utf-8')
}

export async function repeatList(month: Month): Promise<void> {
  const { clerk } = month.people
  await month.openLists()
  await month.choose(month.fileName, month.csv('buyer'))
  await month.sees(clerk, ['Every row of this file is paid', '每一行都已支付'])
  expect(await month.panel(clerk, TO_PAY).getByRole('button').count()).toBe(0)

  await month.choose(
    'later.csv',
    `${month.csv('buyer')}buyer,70,cny,${month.say(['Postage', '邮费'])},\n`,
  )
  await month.sees(clerk, ['The same list, or a new one?', '同一份清单，还是新清单？'])
  await month.check(clerk, 'web-list-stop')
  await month.press(clerk, ['It is the same list', '这是同一份清单'])
  await sees(month.panel(clerk, TO_PAY), /^70.00\scny/)
}

export async function cancelWorkbook(month: Month): Promise<void> {
  const { clerk } = month.people
  await clerk.locator('input[type=file]').setInputFiles(WORKBOOK)
  await sees(clerk, '"Bonus", "奖金"')
  await clerk.locator('[name=sheet]').selectOption(month.say(['Bonus', '奖金']))
  await clerk.locator('[name=asset]').selectOption('cny')
  await clerk.locator('[name=batch]').fill(month.say(['<b>bonus</b>', '年终奖']))
  await month.press(clerk, ['Check again', '重新检查'])
  await month.sees(clerk, ['The rows agree with the total in line 6.', '各行与第 6 行的合计一致。'])
  await month.check(clerk, 'web-list-workbook')
  await month.press(clerk, ASK)
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(clerk.locator('h1'), ['List “<b>bonus</b>”', '清单“年终奖”'])
  await month.press(clerk, ['Cancel the remaining rows', '取消剩余各行'])
  await month.press(dialog(clerk), CONFIRM)
  await month.sees(month.panel(clerk, PROGRESS), ['Cancelled: 3', '已取消：3'])
}

export async function readStatement(month: Month): Promise<void> {
  const { clerk } = month.people
  await follow(clerk, month.say(['Desk', '工作台']))
  await month.sees(month.panel(clerk, INVOICES), ['You owe no invoice', '没有未结清的'])
  await month.sees(month.panel(clerk, ['Recent lists', '最近的付款清单']), [
    '3 of 3 paid',
    '已付 3 行，共 3 行',
  ])
  const operations = month.panel(clerk, ['Recent operations', '最近的操作'])
  await month.sees(operations, ['Payments of the list', '”中的付款'])
  expect(await operations.textContent()).not.toMatch(/1,2\d\d,000|\(commands\)/)
  await month.check(clerk, 'web-desk')
  await clerk.getByRole('link', { name: month.say(['Statement', '对账单']) }).click()
  await clerk.locator('[name=account]').selectOption('bank')
  await clerk.locator('[name=asset]').selectOption('cny')
  await month.press(clerk, ['Show', '查询'])
  await month.sees(clerk, ['Account number for your accounting program', '供财务软件使用的账号'])
  const lines = (hasText: string | RegExp) => clerk.getByRole('row').filter({ hasText })
  for (const [number, amount] of [
    [month.listed, month.say(['−64,000.00', '−46,000.00'])],
    [month.split, '−3,000.00'],
  ] as const)
    expect(
      await lines(month.say([`Invoice ${number} of`, `的发票 ${number}`]))
        .filter({ hasText: amount })
        .count(),
    ).toBe(1)
  expect(await lines(month.say(['Fleet', '车队'])).count()).toBe(1)
  expect(
    await lines(month.say(['Locked for an offer', '要约锁定']))
      .filter({ hasText: month.say(['64,000', '46,000']) })
      .count(),
  ).toBe(0)
  await month.sees(clerk, ['Money out', '支出合计'])
  await month.check(clerk, 'web-statement')
  const [file] = await Promise.all([
    clerk.waitForEvent('download'),
    month.press(clerk, ['Save as CSV', '保存为 CSV']),
  ])
  const text = readFileSync(await file.path(), 'utf8')
  for (const part of [
    ['time,kind', '时间,类型'],
    ['closing balance', '期末余额'],
    [',-64000.00,', ',-46000.00,'],
  ] as const)
    expect(text).toContain(month.say(part))
}

/** The page names no command, and has no English sentence in Chinese. */
async function assertPlain(page: Page, language: Language): Promise<void> {
  const text = await page.locator('body').innerText()
  expect(text).not.toMatch(/bcos-ts [a-z]|--[a-z]|\u202E/)
  if (language === 'zh') expect(text).not.toMatch(/[a-z]+ [a-z]+ [a-z]+/)
}

const fileOf = (name: string, text: string | Buffer) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
})
