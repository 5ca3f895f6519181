// @module-tag long
/**
 * A regulator audits an alliance in a real browser. `BCOS_TS_SCREENSHOTS=FOLDER` also writes the pictures of the guide,
 * and of every page at both sizes.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { systemClock, to0x, toHex, utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import {
  barriersOf,
  cutTablesOf,
  errorsOf,
  openBrowser,
  whyNoBrowser,
} from '@bcos-ts/fixtures/web/browser'
import { addressOf } from '@bcos-ts/sdk'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type Banks, GROUP, startBanks } from '../members/banks.ts'
import { TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { COMMAND } from '../support/chain-kit.ts'

const DEADLINE_MS = 300_000
const MARKUP = '<img src=x onerror=alert(1)>'
const FORMULA = '=HYPERLINK("http://a.example")'
const [DESKTOP, PHONE] = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]
const ZONE = { name: 'Asia/Shanghai', ms: 8 * 3_600_000 }

const reason = whyNoBrowser()
const pictures = process.env['BCOS_TS_SCREENSHOTS']

/** The day and the time in the zone of the browser. */
const localOf = (ms: number): readonly string[] =>
  new Date(ms + ZONE.ms).toISOString().slice(0, 19).split('T')
const nextSecond = (ms: number) => until('a second passes', () => systemClock.nowMs() > ms + 1100)

describe.skipIf(reason !== undefined)(
  `a regulator's viewer${reason ? ` (skipped: ${reason})` : ''}`,
  () => {
    let alliance: TestAlliance
    let banks: Banks
    let web: ChildProcess | undefined
    let browser: Browser
    let page: Page
    let errors: readonly string[]
    let url = ''
    let loginUrl = ''
    let wanted: readonly { hash: string; timeMs: number }[]

    const panel = (name: string): Locator => page.getByRole('region', { name, exact: true })
    const saved = async (button: string, name: string): Promise<string> => {
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: button }).click(),
      ])
      await download.saveAs(join(banks.regulator.folder, name))
      return readFileSync(join(banks.regulator.folder, name), 'utf8')
    }
    const picture = async (name: string): Promise<void> => {
      if (pictures === undefined) return
      await page.screenshot({ path: join(pictures, `${name}.png`) })
      await page.getByRole('button', { name: '中文' }).click()
      await page.screenshot({ path: join(pictures, `${name}-zh.png`) })
      await page.getByRole('button', { name: 'English' }).click()
    }

    beforeAll(async () => {
      alliance = await TestAlliance.open()
      banks = await startBanks(alliance)
      const { china, treasury, trade, regulator } = banks
      await banks.pay(treasury, trade, 9_000_000, 'before the period')
      await nextSecond((await banks.pay(treasury, china, 3_000_000, 'before the period')).timeMs)
      const first = await banks.pay(treasury, china, 2_500_000, 'cargo 7731')
      await banks.pay(treasury, china, 999_999.99, 'just below')
      await banks.pay(china, treasury, 4_000_000, 'of another bank')
      wanted = [
        first,
        await banks.pay(trade, china, 1_000_000, MARKUP),
        await banks.pay(trade, china, 1_750_000.5, FORMULA),
      ]
      await nextSecond(wanted[2]!.timeMs)
      await banks.pay(treasury, china, 6_000_000, 'after the period')
      const height = await banks.client.request('getBlockNumber')
      await until(
        'the regulator has all blocks',
        async () => (await regulator.ask('getBlockNumber', GROUP)) === height,
      )

      writeFileSync(join(regulator.folder, 'password'), 'a long password\n')
      await regulator.do(
        'web',
        '--users',
        'users',
        '--add-user',
        'li.wei',
        '--role',
        'viewer',
        '--password-file',
        'password',
      )
      const child = spawn(
        process.execPath,
        [COMMAND, 'web', 'alliance', '--users', 'users', '--open-node', '-p', '0'],
        { cwd: regulator.folder, stdio: ['ignore', 'pipe', 'inherit'] },
      )
      web = child
      await new Promise<void>((resolve) => {
        createInterface(child.stdout).on('line', (line) => {
          if (line.includes('#login=')) resolve(void (loginUrl = line))
        })
      })
      url = loginUrl.split('#')[0]!
      browser = await openBrowser()
      page = await browser.newPage({ viewport: DESKTOP, locale: 'en-GB', timezoneId: ZONE.name })
      page.setDefaultTimeout(DEADLINE_MS)
      errors = errorsOf(page)
      await page.goto(url)
      await page.getByLabel('Name').fill('li.wei')
      await page.getByLabel('Password').fill('a long password')
      await page.getByRole('button', { name: 'Log in' }).click()
    })

    afterAll(async () => {
      await browser?.close()
      await banks?.client.close()
      if (web?.kill('SIGTERM') === true) await once(web, 'exit')
      await alliance.dispose()
    })

    it('sees members, assets and recent payments first', async () => {
      await panel('Members')
        .getByRole('listitem')
        .filter({ hasText: /Central Bank.*observer/ })
        .waitFor()
      await panel('Assets')
        .getByRole('row', { name: /CNYS.*100,000,000/ })
        .waitFor()
      await panel('Recent payments')
        .getByRole('row', { name: /Harbour Bank · treasury.*Bank of China.*6,000,000/ })
        .waitFor()
      await picture('web-overview')
    })

    it('finds the payments of one bank above an amount in a period, and exports them', async () => {
      await page.getByRole('link', { name: 'Audit', exact: true }).click()
      expect(
        await page
          .getByRole('banner')
          .getByRole('combobox')
          .locator('option:checked')
          .textContent(),
      ).toBe('payments')
      const form = page.getByRole('form', { name: 'Conditions of the audit' })
      await form.getByLabel('Organisation').selectOption({ label: 'Harbour Bank' })
      await form.getByLabel('Involved as').selectOption({ label: 'Payer' })
      await form.getByLabel('Amount at least').fill('1,000,000')
      const typed = [...localOf(wanted[0]!.timeMs), ...localOf(wanted[2]!.timeMs)]
      for (const [at, label] of ['First day', 'From time', 'Last day', 'To time'].entries()) {
        // The field takes no seconds that are 0.
        await form.getByLabel(label).fill(typed[at]!.replace(/(?<=:\d\d):00$/, ''))
      }
      await form.getByRole('button', { name: 'Find' }).click()
      const rows = panel('Payments').locator('tbody tr')
      await expect
        .poll(() => rows.locator('.amount').allTextContents())
        .toEqual(['1,750,000.5', '1,000,000', '2,500,000'])
      await panel('Totals')
        .getByRole('row', { name: /CNYS.* 3 5,250,000\.5/ })
        .waitFor()
      expect(await rows.first().textContent()).toMatch(
        /Harbour Bank · trade finance.*Bank of China.*CNYS/,
      )

      const [head = '', ...lines] = (await saved('Export as CSV', 'payments.csv'))
        .trimEnd()
        .split('\r\n')
      const column = (name: string) =>
        lines.map((line) => line.split(',')[head.split(',').indexOf(name)])
      expect(column('transaction')).toEqual(wanted.map(({ hash }) => hash))
      expect(column('amount')).toEqual(['2500000', '1000000', '1750000.5'])
      expect(new Set(column('from_organisation'))).toEqual(new Set(['Harbour Bank']))
      await picture('audit-payments')

      const [since, end] = [wanted[0]!, wanted[2]!].map(
        ({ timeMs }) => `${localOf(timeMs).join(' ')}+08:00`,
      )
      const question = [
        '--organisation',
        'harbour bank',
        '--part',
        'paid',
        '--min',
        '1000000',
        '--since',
        since!,
        '--until',
        end!,
      ]
      await banks.regulator.do('index', 'payments', 'alliance', ...question, '--csv', 'same.csv')
      expect(readFileSync(join(banks.regulator.folder, 'same.csv'), 'utf8')).toBe(
        readFileSync(join(banks.regulator.folder, 'payments.csv'), 'utf8'),
      )
    })

    it('opens one of them, and exports its evidence', async () => {
      await panel('Payments').getByTitle(wanted[0]!.hash).click()
      await page.getByText('cargo 7731').first().waitFor()
      expect(await page.getByRole('main').textContent()).toMatch(
        /Harbour Bank · treasury.*Settlement.*pay/s,
      )
      await picture('audit-transaction')
      await saved('Export evidence', 'evidence.json')
    })

    it('finds events by an argument, and their text stays text', async () => {
      await page.getByRole('searchbox').fill('settle')
      await page.getByRole('searchbox').press('Enter')
      await page.getByRole('link', { name: /^Settlement Contract/ }).click()
      await page.getByRole('link', { name: 'Filter in the audit' }).click()
      await page.getByRole('combobox', { name: 'Event' }).selectOption('Invoice')
      await page.getByRole('combobox', { name: 'Argument' }).selectOption('number')
      await page.getByLabel('Value at least').fill('6')
      await page.getByLabel('Value at most').fill('7')
      await page.getByRole('button', { name: 'Find' }).click()
      await expect.poll(() => panel('Events').locator('tbody tr').count()).toBe(2)
      await page.getByText(MARKUP).waitFor()
      expect(await saved('Export as CSV', 'events.csv')).toContain(
        `,"'${FORMULA.replaceAll('"', '""')}",7\r\n`,
      )
    })

    it('searches all groups, and is told of a group that the node lacks', async () => {
      await page.goto(`${url}#/1/`)
      await page.getByText('contains the log of the alliance').waitFor()
      await page.getByRole('searchbox').fill(wanted[1]!.hash)
      await page.getByRole('searchbox').press('Enter')
      await page.waitForURL(`**/#/${GROUP}/transaction/*`)
      await page.goto(`${url}#/9/`)
      await page.getByRole('heading', { name: 'This node has no group 9.' }).waitFor()
    })

    it('reads every page at both sizes and in both languages, and none has a control that changes anything', async () => {
      const { token, trade } = banks
      const places = [
        '',
        'audit',
        'audit/kind%3Devents',
        'transactions',
        'tokens',
        `token/${token}`,
        `address/${addressOf(trade)}`,
        `address/${token}`,
        `contract/${token}`,
        `transaction/${wanted[1]!.hash}`,
        'blocks',
        'block/7',
        'nodes',
        'alliance',
        'contracts',
        'tables',
        'table/t_limits',
        'rows/t_limits',
        'accounts',
        'performance',
        'problems',
      ]
      for (const isPhone of [false, true]) {
        await page.setViewportSize(isPhone ? PHONE : DESKTOP)
        await page.emulateMedia({ colorScheme: isPhone ? 'dark' : 'light' })
        if (isPhone) await page.getByRole('button', { name: '中文' }).click()
        for (const [at, place] of places.entries()) {
          await page.goto(`${url}#/${GROUP}/${place}`)
          await page.locator('main .panel').first().waitFor()
          await page
            .getByText(/^(?:Loading|Searching|正在加载|正在查找)/)
            .first()
            .waitFor({ state: 'hidden' })
          expect(await barriersOf(page), place).toEqual([])
          if (isPhone) expect(await cutTablesOf(page), place).toEqual([])
          expect(
            await page.evaluate('document.documentElement.scrollWidth - innerWidth'),
            place,
          ).toBeLessThanOrEqual(0)
          expect(
            await page
              .getByRole('button', { name: /sign|approve|propose|invit|revoke|save/i })
              .count(),
            place,
          ).toBe(0)
          if (pictures !== undefined)
            await page.screenshot({
              path: join(pictures, `page-${at}${isPhone ? '-phone' : ''}.png`),
              fullPage: true,
            })
        }
      }
      await page.goto(`${url}#/${GROUP}/rows/t_limits/bank-b`)
      await expect
        .poll(() => page.locator('ins').allTextContents())
        .toEqual(['8000000', 'bank-b', '5000000', '<b>new</b>'])
      expect(errors).toEqual([])
    })

    it('has an administrator who is offered nothing that the group refuses an observer', async () => {
      const own = await browser.newPage({ viewport: DESKTOP, locale: 'en-GB' })
      own.setDefaultTimeout(DEADLINE_MS)
      await own.goto(loginUrl)
      await own.getByRole('link', { name: 'Settings' }).waitFor()
      const main = own.getByRole('main')
      const offers = main.getByText(
        /^(?:Create a table|Change|Add a row|Sign and|Committee|New key)/,
      )
      for (const [place, content] of [
        ['tables', 't_limits'],
        ['table/t_limits', '8000000'],
      ] as const) {
        await own.goto(`${url}#/${GROUP}/${place}`)
        await main.getByText(content).waitFor()
        await main.getByText('only reads in this group').waitFor()
        expect(await offers.allTextContents(), place).toEqual([])
      }
      await own.goto(`${url}#/${GROUP}/accounts`)
      await main.getByRole('row', { name: /^Harbour Bank · treasury.*writes$/ }).waitFor()
      await main
        .getByRole('row', { name: /^Central Bank.*cannot write$/ })
        .first()
        .waitFor()
      expect(await offers.allTextContents()).toEqual([])
      await own.close()
    })

    it('is refused every change by the server', async () => {
      const { raw } = await banks.client.sign(banks.china, {
        to: banks.token.slice(2),
        data: new Uint8Array(),
      })
      const requests = {
        rpc: { id: 1, method: 'sendRawTransaction', params: [GROUP, to0x(raw)] },
        alliance: { method: 'answer', input: { groups: ['payments'], isYes: false } },
        names: { subject: addressOf(banks.china), label: 'mine', organisation: '' },
        users: { change: 'role', name: 'li.wei', role: 'administrator' },
        alerts: {},
      }
      for (const [path, data] of Object.entries(requests)) {
        expect((await page.request.post(`${url}api/${path}`, { data })).status(), path).toBe(403)
      }
    })

    it('cannot read an invoice, which its administrator reads also after the sender has erased it', async () => {
      const [china, harbour, regulator] = [
        alliance.machines[0]!,
        alliance.machines[1]!,
        banks.regulator,
      ]
      const invoice = `发票 7731\r\n${MARKUP}`
      const type = (machine: Machine, line: string) =>
        machine.do('console', 'alliance', '-g', String(GROUP), '-c', line)
      const open = async (link: string): Promise<Page> => {
        const opened = await browser.newPage({ viewport: DESKTOP, locale: 'en-GB' })
        opened.setDefaultTimeout(DEADLINE_MS)
        await opened.goto(link)
        await opened.getByRole('link', { name: 'Documents', exact: true }).click()
        return opened
      }
      const shot = async (of: Page, name: string): Promise<void> => {
        expect(await barriersOf(of)).toEqual([])
        if (pictures !== undefined) await of.screenshot({ path: join(pictures, `${name}.png`) })
      }
      writeFileSync(join(china.folder, 'invoice.txt'), invoice)
      expect(await type(china, 'sendDocument invoice.txt bank-b 30')).toMatch(
        /bank-b: \w+, regulator: /,
      )
      await page.goto(`${url}#/${GROUP}/documents/0`)
      await page.getByText('阅读内容需要开发者、业务员或审计员角色').waitFor()
      await page.getByText('已接收').nth(1).waitFor()
      await type(harbour, 'saveDocument 0 copy.txt')
      expect(readFileSync(join(harbour.folder, 'copy.txt'), 'utf8')).toBe(invoice)
      await page.goto(`${url}#/${GROUP}/documents`)
      expect(await saved('导出 CSV', 'documents.csv')).toMatch(
        /Bank of China.*Central Bank.*true.*received/,
      )
      expect(
        await regulator.do('index', 'documents', 'alliance', '--organisation', 'bank-b'),
      ).toMatch(/Bank of China\W+Harbour Bank\W+received/)
      await shot(page, 'documents-zh')

      const reader = await open(loginUrl)
      await reader.getByRole('link', { name: 'Document 0' }).click()
      await reader.getByRole('button', { name: 'Read', exact: true }).click()
      await reader.getByText(MARKUP).waitFor()
      const [file] = await Promise.all([
        reader.waitForEvent('download'),
        reader.getByRole('button', { name: 'Save the file' }).click(),
      ])
      expect(readFileSync(await file.path(), 'utf8')).toBe(invoice)
      await shot(reader, 'document')

      const command = spawn(process.execPath, [COMMAND, 'web', 'alliance', '-p', '0'], {
        cwd: china.folder,
      })
      onTestFinished(() => void command.kill())
      const sender = await open(
        await new Promise((resolve) => {
          createInterface(command.stdout).on(
            'line',
            (line) => line.includes('#login=') && resolve(line),
          )
        }),
      )
      await sender.getByLabel('File, up to').setInputFiles(join(china.folder, 'invoice.txt'))
      await sender.getByRole('checkbox', { name: 'Harbour Bank' }).check()
      await sender.getByRole('button', { name: 'Sign and send' }).click()
      await sender.getByLabel('Name of the key').fill('ann')
      for (const label of ['New passphrase', 'Repeat the passphrase'])
        await sender.getByLabel(label).fill('correct horse')
      await sender.getByRole('button', { name: 'Create' }).click()
      await sender
        .getByRole('row', { name: /Document 1.*Harbour Bank.*Received.*Central Bank.*Received/ })
        .waitFor()
      await shot(sender, 'documents')
      await sender.getByRole('link', { name: 'Document 0' }).click()
      sender.once('dialog', (dialog) => void dialog.accept())
      await sender.getByRole('button', { name: 'Erase', exact: true }).click()
      await sender.getByText('Erased', { exact: true }).waitFor()
      await reader.getByText('Only at the regulators').waitFor()
      await type(regulator, 'saveDocument 0 kept.txt')
      await Promise.all([reader.close(), sender.close()])

      expect(
        await regulator.do('backup', 'alliance', '-g', String(GROUP), '--to', 'backups'),
      ).toContain('group2-documents: 2,')
      for (const { folder } of alliance.machines)
        rmSync(join(folder, 'alliance/node0/data/group2/documents'), { recursive: true })
      expect(JSON.stringify(await regulator.run('doctor', 'alliance'))).toContain(
        'damaged on this node: 2',
      )
    })

    it('sees when the group stops, and verifies the evidence when no node runs', async () => {
      const { regulator } = banks
      const genesis = await banks.client.getBlockHashByNumber(0)
      await alliance.machines[1]!.stop()
      await page.getByRole('link', { name: '群组已停止出块' }).waitFor()
      await Promise.all(alliance.machines.map((machine) => machine.stop()))
      await page.getByRole('link', { name: '节点离线' }).waitFor()
      const output = await regulator.do('evidence', 'verify', 'evidence.json', '--genesis', genesis)
      expect(output).toMatch(/^PROVEN\n.*cargo 7731/s)
      const file = join(regulator.folder, 'evidence.json')
      const note = toHex(utf8('cargo 7731'))
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll(note, note.replace(/1$/, '2')))
      expect(
        (await regulator.run('evidence', 'verify', 'evidence.json', '--genesis', genesis)).exitCode,
      ).not.toBe(0)
    })
  },
)
