// @module-tag long
/** The guide on payments between groups, after that on alliances. */
import { HANG_MS, until } from '@bcos-ts/common/internal/testing'
import { errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { check, dialog, panel, press, sees, WIDE } from '../web-console/business-pages/pages.ts'
import { guideOf, NAMES } from './alliance-guide.ts'
import { type Block, blocksOf, commandsOf } from './blocks.ts'
import { GuideMembers, typistOf } from './guide-members.ts'
import { ALLIANCE, BETWEEN_GROUPS } from './pages.ts'
import { Reader } from './reader.ts'

const LONG_MS = 900_000

let members: GuideMembers

/** The second machine is this one, with reserved ports that this page does not name. */
const localised = (command: string): string =>
  command
    .replace('--host 10.0.0.7', '--host 127.0.0.1 --ports 20300,4433,8645,9500')
    .replace('10.0.0.7', '127.0.0.1:20300')

async function type(block: Block): Promise<string> {
  let output = ''
  for (const command of commandsOf(block)) {
    await members.agree()
    output += await members.type(typistOf(command), localised(command))
  }
  return output
}

beforeAll(async () => {
  members = new GuideMembers(await Reader.open(), NAMES)
  await members.reader.follow(blocksOf(ALLIANCE), guideOf(members, ''))
}, LONG_MS)

afterAll(() => members.reader.shell.close(), LONG_MS)

it(
  'pays a name in a second group, which runs on another node of the issuer',
  { timeout: LONG_MS },
  async () => {
    await members.reader.follow(blocksOf(BETWEEN_GROUPS), type)
    expect(await members.type('bank-c', 'bcos-ts statement cny -g trade')).toMatch(
      /│ bank-b +│ order 7731 +│ \+20\.00/,
    )
  },
)

it(
  'waits while that node is down, and lets the regulator verify the end',
  { timeout: LONG_MS },
  async () => {
    const pay = 'bcos-ts pay bank-c 3 cny -g business --to-group trade'
    await members.type('bank-a', 'sh alliance-2/stop_all.sh')
    await until('the issuer has the money', async () =>
      (await members.type('bank-b', `${pay} --wait 2`, { exitCode: 3 })).includes(
        'bank-a has 3.00 cny',
      ),
    )
    await members.type('bank-a', 'sh alliance-2/start_all.sh')
    const { transfer } = JSON.parse(
      /^\{.*/m.exec(await members.type('bank-b', `${pay} --json`))?.[0] ?? '',
    )
    expect(
      await members.type(
        'authority',
        `bcos-ts transfers show ${transfer.id} -g business --wait 60`,
      ),
    ).toContain('This member has read the payment')
    expect(await members.type('bank-c', 'bcos-ts balance -g trade')).toContain('23.00 cny')
  },
)

const reason = whyNoBrowser()

it.skipIf(reason !== undefined)(
  `takes one form in the web console${reason === undefined ? '' : ` (skipped: ${reason})`}`,
  { timeout: LONG_MS },
  async () => {
    const [link = ''] = await members
      .start('bank-b', 'bcos-ts web alliance')
      .printed(/http\S+#login=\S+/)
    const browser = await openBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage({ viewport: WIDE, locale: 'en-GB' })
    page.setDefaultTimeout(HANG_MS)
    const errors = errorsOf(page)
    await page.goto(link)
    await page.getByRole('navigation').first().waitFor()
    await page.goto(`${link.split('#')[0]}#/2/desk`)
    await press(page, 'Pay to another group')
    await dialog(page)
      .getByLabel(/^Receiver/)
      .selectOption('bank-c')
    await dialog(page).getByLabel('Asset').selectOption('cny')
    await dialog(page).getByLabel('Amount').fill('1.50')
    await check(page, 'transfer-form')
    await press(dialog(page), 'Continue')
    await press(dialog(page), 'Confirm')
    await sees(dialog(page).getByRole('status'), /^Under way/)
    await check(page, 'transfer-ordered')
    await press(dialog(page), 'Close')
    await sees(panel(page, 'Transfers between groups'), /^Delivered: 1\.50/)
    await check(page, 'transfer-desk')
    expect(errors).toEqual([])
  },
)
