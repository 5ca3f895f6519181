// @module-tag long
/**
 * An alliance in a real browser. Two organisations run as processes on loopback addresses.
 * `BCOS_TS_SCREENSHOTS=FOLDER` also writes the pictures of the guide.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { until } from '@bcos-ts/common/internal/testing'
import { barriersOf, errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { deployCounter } from '@bcos-ts/fixtures/web/deploy-counter'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TestAlliance, untilNodeIsReplaced } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { COMMAND } from '../support/chain-kit.ts'

/** Machines of continuous integration can be slow. */
const PATIENCE_MS = 300_000

const reason = process.platform === 'linux' ? whyNoBrowser() : 'only Linux has addresses 127.0.1.x'
const note = reason === undefined ? '' : ` (skipped: ${reason})`
const pictures = process.env['BCOS_TS_SCREENSHOTS']

describe.skipIf(reason !== undefined)(`an alliance in a browser${note}`, () => {
  let alliance: TestAlliance
  const commands: ChildProcess[] = []
  let browser: Browser

  beforeAll(async () => {
    alliance = await TestAlliance.open()
    browser = await openBrowser()
  })

  afterAll(async () => {
    await browser?.close()
    for (const command of commands) {
      if (command.exitCode !== null) continue
      command.kill('SIGTERM')
      await once(command, 'exit')
    }
    await alliance.dispose()
  })

  /** Opens the console of an organisation that does not exist yet. */
  async function openConsole(name: string): Promise<{ machine: Machine; page: Page }> {
    const machine = alliance.addMachine(name)
    const command = spawn(process.execPath, [COMMAND, 'web', '--new', '-p', '0'], {
      cwd: machine.folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    commands.push(command)
    const page = await browser.newPage({ viewport: { width: 1200, height: 900 }, locale: 'en-GB' })
    page.setDefaultTimeout(PATIENCE_MS)
    for await (const line of createInterface(command.stdout)) {
      if (!line.includes('#login=')) continue
      await page.goto(line)
      return { machine, page }
    }
    throw new Error('the console has ended')
  }

  const picture = async (page: Page, name: string): Promise<void> => {
    if (pictures === undefined) return
    const clip = { x: 0, y: 0, width: 1200, height: 566 }
    await page.screenshot({ path: join(pictures, `${name}.png`), clip })
    await page.getByRole('button', { name: '中文' }).click()
    await page.screenshot({ path: join(pictures, `${name}-zh.png`), clip })
    await page.getByRole('button', { name: 'English' }).click()
  }

  it('is created, admits an organisation, and runs a contract in a group, by clicks', async () => {
    const { machine, page } = await openConsole('bank-a')
    const errors = errorsOf(page)
    const panel = (name: string): Locator => page.getByRole('region', { name, exact: true })
    const creation = panel('Create an alliance')
    await creation.getByLabel('Organisation').fill('bank-a')
    await creation.getByLabel('Display name').fill('Bank of China')
    await creation.getByLabel('Name of the alliance').fill('banks')
    await creation.getByLabel('Address of this machine').fill('127.0.1.1')
    expect(await creation.locator('input:invalid').getAttribute('name')).toBe('backupTo')
    await creation.getByRole('checkbox', { name: 'Without backups' }).check()
    expect(await barriersOf(page)).toEqual([])
    await creation.getByRole('button', { name: 'Create' }).click()
    await page.getByRole('link', { name: 'Alliance', exact: true }).click()
    await panel('Invitations').getByLabel('Organisation').fill('bank-x')
    await page.getByRole('button', { name: 'Create an invitation' }).click()
    await page.getByRole('button', { name: 'Withdraw the invitation of bank-x' }).click()
    await page.getByText('There is no open invitation.').waitFor()
    await panel('Invitations').getByLabel('Organisation').fill('bank-b')
    await page.getByRole('button', { name: 'Create an invitation' }).click()
    const line = panel('Invitation of bank-b').getByText('bcos-ts alliance join')
    const invitation = (await line.textContent()) ?? ''
    await panel('Invitation of bank-b').getByRole('img').waitFor()

    const other = await openConsole('bank-b')
    const joining = other.page.getByRole('region', { name: 'Join an alliance' })
    await joining.getByLabel('Address of this machine').fill('127.0.1.2')
    await joining.getByRole('checkbox', { name: 'Without backups' }).check()
    await joining.getByLabel('Invitation').fill('nonsense')
    await joining.getByRole('button', { name: 'Join' }).click()
    await other.page.getByText('this is not an invitation').waitFor()
    await joining.getByLabel('Address of this machine').fill('127.0.1.2')
    await joining.getByLabel('Invitation').fill(invitation)
    await joining.getByRole('button', { name: 'Join' }).click()
    const heard = other.page.getByRole('status').locator('strong')
    const words = (await heard.textContent()) ?? ''
    const [digits = ''] =
      /[\d ]{19}$/.exec((await other.page.getByText('Or: ').textContent()) ?? '') ?? []

    const request = panel('Requests to join').getByRole('region', { name: 'bank-b' })
    await request.waitFor()
    expect(await page.content()).not.toContain(words)
    expect(await barriersOf(page)).toEqual([])
    await picture(page, 'web-alliance')
    await request.getByLabel('Words or digits').fill(digits)
    await request.getByRole('button', { name: 'Approve' }).click()
    await panel('Members')
      .getByRole('row', { name: /^bank-b/ })
      .waitFor()
    await other.page.getByRole('heading', { name: 'Overview' }).waitFor()

    await page.getByText('Propose a group').click()
    await panel('Groups').getByLabel('Name of the group').fill('loans')
    await panel('Groups').getByLabel('bank-b').selectOption('sealer')
    await page.getByRole('button', { name: 'Propose', exact: true }).click()
    await panel('loans').getByText('Not answered yet').waitFor()
    await other.page
      .getByRole('listitem')
      .filter({ hasText: 'bank-a proposes the group loans' })
      .getByRole('link', { name: 'Decide' })
      .click()
    await other.page.getByRole('button', { name: 'Accept' }).click()
    await other.page.getByText('It is decided.').waitFor()
    await other.page.getByRole('link', { name: 'Alliance', exact: true }).click()
    await panel('loans').getByText('Group 2').waitFor()
    await panel('loans').getByText('cannot lose a sealer').waitFor()
    expect(await barriersOf(page)).toEqual([])

    await panel('loans').getByRole('link', { name: 'Group 2' }).click()
    await page.getByRole('link', { name: 'Contracts', exact: true }).click()
    await deployCounter(page, 'loans')
    expect(page.url()).toContain('#/2/contract/')
    await picture(page, 'web-alliance-contract')
    // The other organisation executes the same calls.
    await other.page.getByRole('link', { name: 'Group 2' }).click()
    await other.page.getByRole('link', { name: 'Blocks', exact: true }).click()
    await other.page
      .getByRole('table', { name: 'Blocks' })
      .getByRole('link', { name: '2', exact: true })
      .waitFor()

    await other.page.getByRole('link', { name: 'Alliance', exact: true }).click()
    const old = other.machine.nodeId()
    other.page.once('dialog', (dialog) => void dialog.accept())
    await other.page.getByRole('button', { name: 'Revoke the certificate of bank-b' }).click()
    await untilNodeIsReplaced(other.machine, old)
    await until('the next node of the organisation is a sealer', async () => {
      const sealers = await machine.ask('getSealerList', 2)
      const next = other.machine.nodeId()
      return next !== old && Array.isArray(sealers) && sealers.includes(next)
    })

    await page.getByRole('link', { name: 'Alliance', exact: true }).click()
    await page.getByRole('button', { name: '中文' }).click()
    await page.getByRole('heading', { name: '联盟', level: 1 }).waitFor()
    await page.getByText('bank-b 的证书被吊销').waitFor()
    await page.setViewportSize({ width: 375, height: 700 })
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0)
    expect(errors).toEqual([])
  })
})
