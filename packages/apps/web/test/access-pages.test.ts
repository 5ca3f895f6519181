// @module-tag long
/** Rows, keys, users, evidence and hidden payments in a real browser. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { generateAccountKey, openKeyFile, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { barriersOf, errorsOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import {
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
} from '@bcos-ts/privacy'
import { accountOf, NativeContract, Tables, verifyEvidence } from '@bcos-ts/sdk'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { setWebPassword } from '../src/server/password-file.ts'
import { tradeInBrowser } from './hidden-trade.ts'

const PATIENCE_MS = 120_000
const reason = whyNoBrowser()
const PASSWORD = 'correct horse 马'

describe.skipIf(reason !== undefined)(
  `a browser${reason === undefined ? '' : ` (skipped: ${reason})`}`,
  { tags: 'long' },
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-access-'))
    const auditor = generateAccountKey('secp256k1')
    let test: TestConsole
    let browser: Browser
    let page: Page
    /** The private key of the browser's account. */
    let owner: Uint8Array
    let errors: readonly string[]

    const button = (name: string, within: Page | Locator = page) =>
      within.getByRole('button', { name, exact: true })
    const saved = async (by: Locator): Promise<string> => {
      const [download] = await Promise.all([page.waitForEvent('download'), by.click()])
      return download.path()
    }
    const check = async (name: string): Promise<void> => {
      expect(await barriersOf(page), name).toEqual([])
      await page.setViewportSize({ width: 390, height: 844 })
      expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), name).toBe(0)
      await page.setViewportSize({ width: 1440, height: 900 })
    }

    beforeAll(async () => {
      const passwordFile = join(folder, 'users')
      await setWebPassword(passwordFile, { name: 'ann', password: PASSWORD })
      test = await startTestConsole(
        { passwordFile, dataFolder: folder },
        { hasHiddenSettlement: true },
      )
      browser = await openBrowser()
      page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-GB' })
      page.setDefaultTimeout(PATIENCE_MS)
      errors = errorsOf(page)
      await page.goto(test.web.loginUrl)
      await page.getByRole('heading', { level: 1 }).waitFor()
    })
    afterAll(async () => {
      await browser?.close()
      await test?.stop()
      rmSync(folder, { recursive: true })
    })

    it('exports a key that other programs read, and imports it again', async () => {
      const create = async (name: string, file?: string): Promise<void> => {
        await page.getByText('New key', { exact: true }).click()
        await page.getByLabel('Name of the key').fill(name)
        await page.getByLabel('New passphrase').fill(PASSWORD)
        await page.getByLabel('Repeat the passphrase').fill('another one')
        expect(await page.locator('input[type=password]:invalid').count()).toBe(1)
        await page.getByLabel('Repeat the passphrase').fill(PASSWORD)
        if (file !== undefined) {
          await page.getByText('Use an existing key').click()
          await page.getByLabel('Or a key file').setInputFiles(file)
          await page.getByLabel('Password of the file').fill(PASSWORD)
        }
        await button('Create').click()
        await button(`Export the key ${name}`).waitFor()
      }
      await page.goto(`${test.web.url}#/1/accounts`)
      await create('first')
      await button('Export the key first').click()
      const dialog = page.getByRole('dialog')
      await dialog.getByLabel('Passphrase').fill(PASSWORD)
      const pem = await saved(button('Export', dialog))
      await dialog.getByLabel('Format').selectOption('p12')
      const p12 = await saved(button('Export', dialog))
      await check('export')
      await button('Close', dialog).click()
      const openssl = (command: string, file: string, ...more: string[]) =>
        execFileSync('openssl', [command, '-in', file, '-passin', `pass:${PASSWORD}`, ...more])
      const files = [
        readFileSync(pem),
        readFileSync(p12),
        openssl('pkey', pem),
        openssl('pkcs12', p12, '-nodes'),
      ]
      expect(
        new Set(files.map((bytes) => toHex(openKeyFile(bytes).open(PASSWORD).secretKey))).size,
      ).toBe(1)
      owner = openKeyFile(files[2]!).open('').secretKey
      await button('Lock key').click()
      page.once('dialog', (question) => void question.accept())
      await create('again', pem)
      // It has the same address, and so replaces the first after a question.
      expect(await button('Export the key first').count()).toBe(0)
      await check('keys')
    })

    it('deposits, trades and recovers hidden money, and shows it to the auditor', async () => {
      await tradeInBrowser({ test, page, folder, owner, auditor, saved, check })
    })

    it('changes one field of one row, and asks before it removes one', async () => {
      const tables = new Tables(test.client, accountOf(owner, test.account.suite))
      await tables.create('t', 'id', ['text', 'day'])
      const row = { text: 'a\r\nb\nc', day: '2027-12-15' }
      for (let count = 0; count < 3; count++) await tables.insert('t', 'k', row)
      await page.goto(`${test.web.url}#/1/table/t`)
      await button('Change k').first().click()
      const dialog = page.getByRole('dialog')
      await dialog.getByText('3 rows have these values').waitFor()
      await dialog.getByLabel('day').fill('2026-01-01')
      await check('row')
      await button('Sign and send').click()
      await dialog.getByText('Changed rows: 1').waitFor()
      await button('Close').click()
      await page.getByRole('cell', { name: '2026-01-01' }).waitFor()
      await button('Change k').last().click()
      await button('Remove').click()
      await button('Sign and remove').click()
      await dialog.getByText('Removed rows: 1').waitFor()
      await button('Close').click()
      expect(await tables.select('t', 'k')).toMatchObject([{ ...row, day: '2026-01-01' }, row])
      await check('table')
    })

    it('sends a transaction with an unknown outcome again, and it is executed once', async () => {
      const tables = new Tables(test.client, test.account)
      await page.route('**/api/rpc', async (route) => {
        if (!route.request().postData()?.includes('sendRawTransaction')) return route.continue()
        // The node takes the transaction, and says that it has not.
        const answers: { id: number }[] = await (await route.fetch()).json()
        const requests: { method: string }[] = route.request().postDataJSON()
        const error = { code: -32_603, message: 'TransactionPoolIsFull' }
        const json = answers.map((one) =>
          requests[one.id]?.method === 'sendRawTransaction' ? { id: one.id, error } : one,
        )
        return route.fulfill({ json })
      })
      const { txSum } = await test.client.getTotalTransactionCount()
      await button('Change k').last().click()
      const dialog = page.getByRole('dialog')
      await dialog.getByLabel('day').fill('2026-02-02')
      await button('Sign and send').click()
      await dialog.getByText('Only this node says so').waitFor()
      await page.unrouteAll()
      await button('Send again, at most one is executed').click()
      await dialog.locator('.notice.good').waitFor()
      await page.keyboard.press('Escape')
      expect(await tables.select('t', 'k')).toMatchObject([{}, { day: '2026-02-02' }])
      expect(await test.client.getTotalTransactionCount()).toMatchObject({ txSum: txSum + 1 })
    })

    it('lets an administrator add a viewer and an alert, and export the log', async () => {
      await page.goto(`${test.web.url}#/1/settings`)
      await button('Add a user').click()
      await page.getByLabel('Name', { exact: true }).fill('regulator')
      await page.getByLabel(/^Password/).fill(PASSWORD)
      await page.getByLabel('Once more').fill(PASSWORD)
      await button('Save').click()
      await button('Remove regulator').waitFor()
      await button('Add an alert').click()
      await page.getByLabel('Name of the alert').fill('operations')
      await page.getByLabel('Address of the webhook').fill(`${test.web.url}no-webhook`)
      await page.getByLabel('An event of a contract').check()
      await page.getByLabel('Name of the event').fill('Transfer')
      await check('alert')
      await button('Save').click()
      await button('Send a test operations').click()
      await page.getByText('Not delivered: HTTP 404').waitFor()
      await check('settings')
      expect(readFileSync(await saved(button('Export as CSV')), 'utf8')).toMatch(
        /,transaction,[^]*,addUser,.*regulator/,
      )
    })

    it('lets the viewer decrypt payments and export evidence, and change nothing', async () => {
      const { client, account, chain } = test
      const other = accountOf(chain.accounts[1]?.secretKey ?? new Uint8Array(), account.suite)
      const contract = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
      await createHiddenAsset(contract, 'euro', publicViewingKey(auditor.secretKey))
      const payer = new HiddenWallet({ contract, asset: 'euro', viewingKey: createViewingKey() })
      await payer.open()
      await new HiddenWallet({
        contract: new NativeContract({ client, account: other }, HIDDEN_ASSET_ADDRESS),
        asset: 'euro',
        viewingKey: createViewingKey(),
      }).open()
      const issued = await issueHiddenAsset(contract, 'euro', {
        to: account.address,
        amount: 9000n,
      })
      await payer.collect()
      const { receipt } = await payer.pay(other.address, 2517n)
      const [key, wrong] = [join(folder, 'auditor.pem'), join(folder, 'wrong.pem')]
      writeFileSync(key, privateKeyToPem(auditor))
      writeFileSync(wrong, privateKeyToPem(generateAccountKey('secp256k1')))

      await page.locator('header .menu summary').click()
      await button('Log out').click()
      await button('Log in').waitFor()
      await page.getByLabel('Name').fill('regulator')
      await page.getByLabel('Password').fill(PASSWORD)
      await button('Log in').click()
      await page.getByText('There is no such page.').waitFor()
      await page.goto(`${test.web.url}#/1/table/t`)
      await page.getByRole('cell', { name: '2026-01-01' }).waitFor()
      expect(await page.getByRole('button', { name: /^(?:Add|Change)/ }).count()).toBe(0)

      const sent: string[] = []
      page.on('request', (request) => void sent.push(request.postData() ?? ''))
      const decrypt = async (file: string): Promise<void> => {
        await page.getByLabel('Viewing key of the auditor').setInputFiles(file)
        await button('Decrypt').click()
      }
      await page.goto(`${test.web.url}#/1/transaction/${issued.receipt.transactionHash}`)
      await decrypt(key)
      const decrypted = page.getByRole('table', { name: 'Hidden payments' })
      await decrypted.getByRole('cell', { name: '9,000', exact: true }).waitFor()
      await page.goto(`${test.web.url}#/1/transaction/${receipt.transactionHash}`)
      await page.getByText(receipt.transactionHash).waitFor()
      // The key holds for the next page.
      await decrypted.getByRole('cell', { name: '2,517' }).waitFor()
      await page.getByText(/paid .* 2,517 euro/).waitFor()
      const evidence = readFileSync(await saved(button('Export evidence')), 'utf8')
      expect(
        verifyEvidence(evidence, { blockHash: await client.getBlockHashByNumber(0) }).summary
          .transactionHash,
      ).toBe(receipt.transactionHash)
      await page.getByText('HiddenTransfer', { exact: true }).first().waitFor()
      await check('transaction')
      await page.getByRole('link', { name: 'All payments of an asset' }).click()
      await page.getByLabel('Asset', { exact: true }).fill('gold')
      await decrypt(wrong)
      await page.getByText('This group has no such hidden asset.').waitFor()
      await page.getByLabel('Asset', { exact: true }).fill('euro')
      await decrypt(wrong)
      await page.getByText('This is not the key of the auditor').waitFor()
      await decrypt(key)
      await page.getByRole('cell', { name: '2,517' }).waitFor()
      expect(readFileSync(await saved(button('Export as CSV')), 'utf8')).toMatch(
        /,issue,euro,.*,9000,[^]*,payment,euro,.*,2517,/,
      )
      expect(await page.getByLabel('Action').locator('option').allTextContents()).toEqual([
        'As the auditor, answer a recovery',
        'Show the public key',
        'As the auditor, agree to a new key',
      ])
      await check('hidden')
      await page.goto(`${test.web.url}#/1/address/0x${HIDDEN_ASSET_ADDRESS}`)
      for (const name of ['openAccount', 'HiddenTransfer'])
        await page.getByRole('cell', { name, exact: true }).first().waitFor()

      await page.goto(`${test.web.url}#/1/audit/min=2000`)
      await page.getByRole('cell', { name: '2,517' }).waitFor()
      await button('Forget the key').click()
      await page.getByRole('cell', { name: '(hidden)' }).first().waitFor()
      expect(readFileSync(await saved(button('Export as CSV')), 'utf8')).toMatch(
        /,hidden,euro,[^]*INCOMPLETE/,
      )
      await check('audit-hidden')
      await page.getByLabel('Viewing key of the auditor').setInputFiles(key)
      await button('Show the amounts').click()
      await page.getByRole('cell', { name: '2,517' }).waitFor()
      expect(await page.getByText('This list may be incomplete.').count()).toBe(0)
      expect(readFileSync(await saved(button('Export as CSV')), 'utf8')).toContain(',2517,euro,')
      expect(
        sent.join() + String(await page.evaluate('JSON.stringify([localStorage, sessionStorage])')),
      ).not.toMatch(new RegExp(`${toHex(auditor.secretKey)}|PRIVATE`))
      // Requests of the page that was open at the logout.
      expect(errors.filter((one) => !one.includes('401'))).toEqual([])
    })
  },
)
