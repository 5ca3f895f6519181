// @module-tag system
/** The company login, against a real provider. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { barriersOf, openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { CLIENT, startProvider, type TestProvider } from '@bcos-ts/fixtures/web/provider'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import { type MemberConsole, startMemberConsole } from './member-console.ts'

const noBrowser = whyNoBrowser()
let aheadMs = 0
let port = 0
let test: MemberConsole
let provider: TestProvider

function settingsFile(changes: object = {}): string {
  const file = join(test.dataFolder, 'oidc.json')
  writeFileSync(join(test.dataFolder, 'secret'), `${CLIENT.secret}\n`)
  const settings = {
    issuer: provider.issuer,
    clientId: CLIENT.id,
    clientSecretFile: 'secret',
    publicUrl: `http://127.0.0.1:${port}`,
    rolesClaim: 'realm_access.roles',
  }
  writeFileSync(file, JSON.stringify({ ...settings, ...changes }))
  return file
}

const restart = (changes?: object) =>
  test.restart({
    port,
    oidcFile: settingsFile(changes),
    clock: { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs },
  })
const hire = (sub: string, name: string, roles: unknown) =>
  provider.people.set(sub, { preferred_username: name, realm_access: { roles } })

/** Follows the redirects as a new browser does. `onReturn` can change the address of the callback. */
async function enter(
  login: string,
  onReturn = (url: URL): unknown => url,
  jar = new Map<string, string>(),
) {
  const headers = () => ({ cookie: [...jar.values()].join('; '), connection: 'close' })
  let url = new URL('api/oidc/start', test.web.url)
  while (url.pathname !== '/') {
    if (url.pathname.endsWith('/callback')) onReturn(url)
    const form = url.pathname.startsWith('/interaction/') && {
      method: 'POST',
      body: new URLSearchParams({ login }),
    }
    const answer = await fetch(url, { redirect: 'manual', headers: headers(), ...form })
    for (const [pair = ''] of answer.headers.getSetCookie().map((one) => one.split(';')))
      jar.set(pair.split('=')[0] ?? '', pair)
    expect(answer.status, await answer.text()).toBe(303)
    url = new URL(answer.headers.get('location') ?? '', url)
  }
  const { user, role } = (await test.ask(headers(), '/api/session')).body
  return { headers: headers(), user, role, failure: url.hash.replace('#loginFailed=', '') }
}

beforeAll(async () => {
  test = await startMemberConsole()
  port = await reservePorts(1)
  provider = await startProvider(`http://127.0.0.1:${port}/api/oidc/callback`)
  hire('1', 'ann', ['administrator', 'bcos:clerk'])
})
afterAll(async () => {
  await test.stop()
  await provider.stop()
})

it('starts while the provider is down, and logs in once it is back', async () => {
  provider.isDown = true
  await restart()
  expect(await enter('1')).toMatchObject({ user: null, failure: 'provider' })
  expect((await test.ask(test.link, 'balances')).status).toBe(200)
  provider.isDown = false
  expect(await enter('1')).toMatchObject({ user: 'oidc:ann', role: 'clerk', failure: '' })
  const metrics = await fetch(new URL('metrics', test.web.url), {
    headers: { connection: 'close' },
  })
  expect(await metrics.text()).toContain('\nbcos_oidc_failures_total 1\n')
})

it.each([
  ['bcos:administrator bcos:auditor', { role: 'auditor' }],
  [['administrator', 'bcos:boss'], { user: null, failure: 'noRole' }],
  [undefined, { user: null, failure: 'noRole' }],
])('gives the roles %j at most the weakest of them', async (roles, expected) => {
  hire('2', 'bob', roles)
  expect(await enter('2')).toMatchObject(expected)
})

it('refuses an answer for another browser, a wrong code, a late return and an unknown person', async () => {
  let query = ''
  await enter('1', (url) => ((query = url.search), (url.search = '')))
  const code = new URLSearchParams(query).get('code') ?? ''
  for (const [failure, change] of [
    ['expired', (url: URL) => (url.search = query)],
    ['provider', (url: URL) => url.searchParams.set('code', code)],
    ['expired', () => (aheadMs += 601_000)],
  ] as const)
    expect(await enter('1', change)).toMatchObject({ user: null, failure })
  expect(await enter('nobody')).toMatchObject({ user: null, failure: 'refused' })
  const log = readFileSync(join(test.dataFolder, 'actions.log'), 'utf8')
  expect(log).toContain('invalid_grant')
  expect(log).not.toMatch(new RegExp(`hush|${code}`))
})

it('lets the provider ask again in the browser of the previous person', async () => {
  const jar = new Map<string, string>()
  expect((await enter('1', undefined, jar)).user).toBe('oidc:ann')
  await test.ask({ cookie: [...jar.values()].join('; ') }, '/api/logout', {})
  expect(await enter('nobody', undefined, jar)).toMatchObject({ user: null, failure: 'refused' })
})

it('ends a session after an hour, also while it is used', async () => {
  const { headers } = await enter('1')
  aheadMs += 50 * 60_000
  expect((await test.ask(headers, 'balances')).status).toBe(200)
  aheadMs += 10 * 60_000
  expect((await test.ask(headers, 'balances')).status).toBe(401)
})

it('counts each person once in an approval rule, whatever name the provider reports later', async () => {
  hire('2', 'bob', ['bcos:clerk'])
  await enter('2')
  const rule = { people: ['oidc:ann', 'oidc:bob'], limits: [] }
  expect((await test.ask(test.link, 'approval-rule', rule)).status).toBe(200)
  await restart()
  const payment = { to: 'bank-b', asset: 'usd', amount: '5' }
  const { id } = (await test.ask((await enter('1')).headers, 'payments', payment)).body
  hire('1', 'bob', ['bcos:clerk'])
  hire('3', 'Bob', ['bcos:administrator'])
  for (const [sub, user, status] of [
    ['1', 'oidc:ann', 403],
    ['3', 'oidc:Bob#2', 403],
    ['2', 'oidc:bob', 200],
  ] as const) {
    const person = await enter(sub)
    expect(person.user).toBe(user)
    expect((await test.ask(person.headers, `operations/${id}/approval`, {})).status).toBe(status)
  }
})

it.each([
  [{ issuer: 'http://login.example' }, '"issuer" needs an address with https://'],
  [{ rolesClaim: undefined }, '"rolesClaim" needs a text'],
  [{ rolePrefix: 'bcos:' }, '"rolePrefix" is none of the keys'],
  [{ sessionMinutes: 'long' }, '"sessionMinutes" needs a number'],
])('refuses the settings %j', async (changes, message) => {
  const init = { nodeUrl: '', dataFolder: test.dataFolder, oidcFile: settingsFile(changes) }
  await expect(startWebConsole(init)).rejects.toThrow(message)
})

it.skipIf(noBrowser !== undefined)(
  `logs a browser in, which then adds a token and a webhook${noBrowser === undefined ? '' : ` (skipped: ${noBrowser})`}`,
  async () => {
    const browser = await openBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage({ locale: 'en-GB' })
    page.setDefaultTimeout(100_000)
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
    hire('4', 'dora', [])
    await page.goto(test.web.url)
    await click('Use the company login')
    await page.getByLabel('Login', { exact: true }).fill('4')
    await click('Continue')
    await page.getByText('Your company account has no role').waitFor()
    hire('4', 'dora', ['bcos:administrator'])
    await click('Use the company login')
    await page.getByLabel('Login', { exact: true }).fill('4')
    await click('Continue')
    await page.getByRole('navigation').first().waitFor()
    await page.goto(`${test.web.url}#/1/settings`)
    await page.getByRole('cell', { name: 'oidc:dora' }).first().waitFor()
    await click('Add an API token')
    await page.getByLabel('Name of the back end').fill('erp')
    await click('Save')
    const token = await page.getByLabel('API token of erp').inputValue()
    expect((await test.ask({ authorization: `Bearer ${token}` }, 'balances')).status).toBe(200)
    await click('Add an alert')
    await page.getByLabel('Name of the alert').fill('chat')
    await page.getByLabel('Address of the webhook').fill(`${provider.issuer}/robot`)
    await page.getByLabel('Format').selectOption('wecom')
    await page.getByLabel('Money has arrived').check()
    await page.getByLabel('Also send hidden amounts').check()
    expect(await barriersOf(page)).toEqual([])
    await click('Save')
    await expect
      .poll(async () => (await test.ask(test.link, '/api/alerts')).body.alerts)
      .toMatchObject([{ business: { group: 1, kinds: ['payment'], showsAmounts: true } }])
  },
)
