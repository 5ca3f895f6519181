// @module-tag long
/** A member of 0.3.0 is encrypted, does business, and loses its key manager and its machine. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import {
  type KeyManager,
  startKeyManager,
  SuperKeys,
} from '@bcos-ts/chain-data/internal/key-manager'
import { messageOf, recordOf, systemClock } from '@bcos-ts/common/internal'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import type { SuiteName } from '@bcos-ts/crypto'
import { buildEarlierRelease, hasEarlierRelease } from '@bcos-ts/fixtures/releases/earlier-release'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { invitationsIn, TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { COMMAND } from '../support/chain-kit.ts'
import { findSecrets, keysIn } from '../support/secrets-in-files.ts'

const RELEASE = '74a6cb36'
const note = hasEarlierRelease ? '' : ' (skipped: run git fetch --unshallow)'
/** The amounts, references and numbers of the business below. */
const PRIVATE = [
  /\b(?:731[,.]?911|640[,.]?219|552[,.]?873|418[,.]?337|377[,.]?129|295[,.]?443)(?:00)?\b/,
  /early-rent|early-wage|late-rent|late-wage|api-order|INV-?90817|ninety tons|hook-secret/i,
]

let releases: string
let earlier: string

beforeAll(() => {
  releases = mkdtempSync(join(tmpdir(), 'bcos-ts-release-'))
  if (hasEarlierRelease) earlier = buildEarlierRelease(releases, RELEASE)
})
afterAll(() => rmSync(releases, { recursive: true }))

class Site {
  readonly alliance: TestAlliance
  readonly bank: Machine
  readonly shop: Machine
  readonly folder: string
  readonly #suite: SuiteName
  #manager: KeyManager | undefined

  constructor(alliance: TestAlliance, suite: SuiteName) {
    this.alliance = alliance
    this.#suite = suite
    this.bank = Object.assign(alliance.addMachine('bank'), { program: earlier })
    this.shop = alliance.addMachine('shop')
    this.folder = join(this.bank.folder, 'alliance')
    alliance.beforeDisposal(() => this.stopManager())
  }

  get encrypt(): string {
    return `encrypt alliance --key-manager 127.0.0.1:${this.alliance.sparePortOf(1)}`
  }

  type(line: string): Promise<string> {
    return this.bank.do(...line.split(' '))
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8')
  }

  async startManager(superKey: string, ...former: readonly string[]): Promise<void> {
    await this.stopManager()
    const keys = new SuperKeys(this.#suite, superKey, former)
    const place = { host: '127.0.0.1', port: this.alliance.sparePortOf(1) }
    this.#manager = await startKeyManager({ ...place, keys, clock: systemClock, audit: () => {} })
  }

  async stopManager(): Promise<void> {
    await this.#manager?.stop()
    this.#manager = undefined
  }

  /** Resolves with the warnings of the script. */
  async start(): Promise<string> {
    const env = { ...process.env, BCOS_TS: this.bank.program }
    return (await promisify(execFile)('sh', [join(this.folder, 'start_all.sh')], { env })).stderr
  }

  /** Kills the command before one of its renames, a later one each time, until it finishes. */
  async interruptEncrypt(): Promise<void> {
    const words = [COMMAND, ...this.encrypt.split(' ')]
    for (let renames = 2; ; renames += 2) {
      const killer = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module'
        let left = ${renames}; const { renameSync } = fs
        fs.renameSync = (from, to) => left-- > 0 ? renameSync(from, to) : process.kill(process.pid, 9)
        syncBuiltinESMExports()`
      const preload = ['--import', `data:text/javascript,${encodeURIComponent(killer)}`]
      const run = promisify(execFile)(process.execPath, [...preload, ...words], {
        cwd: this.bank.folder,
      })
      const failure: unknown = await run.then(
        () => undefined,
        (error: unknown) => error,
      )
      if (failure === undefined) return
      if (recordOf(failure)['signal'] !== 'SIGKILL') throw new Error(messageOf(failure))
    }
  }

  async payList(row: string): Promise<void> {
    writeFileSync(join(this.bank.folder, 'list.csv'), `to,amount,asset,reference\n${row}\n`)
    await this.type('pay --list list.csv --yes')
  }

  async ask(path: string, body?: object, key = 'key'): Promise<string> {
    const url = `http://127.0.0.1:${this.alliance.sparePortOf(0)}/api/`
    const post = (place: string, headers: object, content?: object): Promise<Response> =>
      fetch(url + place, {
        headers: { 'content-type': 'application/json', connection: 'close', ...headers },
        ...(content && { method: 'POST', body: JSON.stringify(content) }),
      })
    const token = /#login=(\S+)/.exec(this.read('web/link'))?.[1]
    const cookie = (await post('login', {}, { token })).headers.get('set-cookie')?.split(';')[0]
    const answer = await post(path, { cookie, 'idempotency-key': key }, body)
    const text = await answer.text()
    if (!answer.ok) throw new Error(text)
    return text
  }

  async search(): Promise<readonly string[]> {
    const copy = mkdtempSync(join(this.alliance.folder, 'copy-'))
    // A damaged key that a repair has set aside must not stop the copy.
    writeFileSync(join(this.folder, 'keys/old.pem.former'), 'bcos-ts-encrypted-1:cut')
    for (const part of ['keys', 'accounts', 'cert', 'gmcert', 'sdk', 'node0/conf'])
      if (statSync(join(this.folder, part), { throwIfNoEntry: false }) !== undefined)
        await this.type(`encrypt alliance/${part} --plain-copy ${copy}/${part}`)
    if (keysIn(copy).length <= 16) throw new Error('the plain copy lacks keys')
    return findSecrets(this.folder, [...keysIn(copy), ...PRIVATE])
  }
}

describe.skipIf(!hasEarlierRelease).each(['standard', 'guomi'] as const)(
  `a member of 0.3.0 with the %s suite${note}`,
  (suite) => {
    let site: Site
    const order = { asset: 'cny', to: 'shop', amount: '295443', reference: 'api-order' }
    const secrets = '--recovery-file ../bank.recovery --passphrase-file ../words'

    beforeAll(async () => {
      site = new Site(await TestAlliance.open(), suite)
      const { alliance, bank, shop } = site
      writeFileSync(join(alliance.folder, 'words'), 'a long passphrase\n')
      const flags = `--participants shop --backup-to ${alliance.folder}/backups ${secrets}`
      const said = await bank.create(
        'bank',
        ...flags.split(' '),
        ...(suite === 'guomi' ? ['--guomi'] : []),
      )
      await alliance.admitInvited(shop, 'shop', invitationsIn(said)[0] ?? '')
      await eventually(() => site.type('asset create cny --decimals 2 --issue 90000000'))
      await eventually(() => site.type('pay shop 731911 cny --reference early-rent'))
      await site.payList('shop,640219,cny,early-wage')
      await site.type(`web alliance --port ${alliance.sparePortOf(0)} --keep`)
      await site.ask('v1/groups/business/payments', order)
      await site.startManager('first')
    })
    afterAll(() => site.alliance.dispose())

    it('keeps running with a node that 0.3.0 has encrypted, and names its plain keys', async () => {
      await site.bank.script('stop_all.sh')
      const found = findSecrets(site.folder, PRIVATE).join('\n')
      for (const path of ['journal/CURRENT', 'actions.log', 'main.pem'])
        expect(found).toContain(path)
      if (suite === 'guomi') await site.type(site.encrypt)
      site.bank.program = COMMAND
      await site.start()
      expect(await site.type('payments')).toContain('early-rent')
      const { out } = await site.bank.run('doctor', 'alliance', '--production')
      expect(out).toMatch(/plain keys.*keys\/service\.secret/)
    })

    it('shows no key, amount or reference after encrypt and more business', async () => {
      // The command stops the agent and the console itself.
      await site.bank.script('node0/stop.sh')
      if (suite === 'standard') await site.interruptEncrypt()
      await site.type(site.encrypt)
      await site.start()
      const hook = { change: 'add', name: 'erp', format: 'json', language: 'en', group: 2 }
      const url = `http://127.0.0.1:${site.alliance.sparePortOf(2)}/`
      await site.ask('alerts', { ...hook, url, secret: 'hook-secret', kinds: ['receipt'] })
      await site.type('pay shop 552873 cny --reference late-rent')
      await site.payList('shop,640219,cny,early-wage')
      await site.payList('shop,418337,cny,late-wage')
      await site.type('account open payroll')
      writeFileSync(join(site.shop.folder, 'bill.txt'), 'ninety tons')
      const bill =
        'invoice send bill.txt bank --number INV-90817 --amount 377129 --asset cny --due 2099-01-01'
      await site.shop.do(...bill.split(' '))
      await eventually(() => site.type('invoice confirm 1 377129 cny'))
      await site.type('invoice repay 1')
      await site.ask('v1/groups/business/payments', order)
      await site.ask('v1/groups/business/documents?name=letter&to=shop', { of: 'ninety tons' }, 'd')
      const statement = await site.type('statement cny')
      for (const once of ['early-wage', 'api-order']) expect(statement.split(once)).toHaveLength(2)
      expect(await site.ask('actions')).toContain('api-order')
      const balance = 'getHiddenBalance cny alliance/keys/viewing.pem'
      expect(await site.bank.do('console', 'alliance', '-g', '2', '-c', balance)).toMatch(/\d{9}/)
      await site.type('account new')
      const { out } = await site.bank.run('doctor', 'alliance', '--production')
      expect(out).toMatch(/plain keys\W+none/)
      expect(out).not.toMatch(/WRONG/)
      await until('a message waits', () => site.read('web-console/alerts.json').length > 1000)
      await site.bank.script('stop_all.sh')
      expect(await site.search()).toEqual([])
    })

    it('waits for its key manager, says so, and makes no new key', async () => {
      await site.stopManager()
      const files = () => readdirSync(join(site.folder, 'keys'), { recursive: true })
      const before = files()
      for (const line of ['balance', 'account new', 'alliance backup']) {
        const { exitCode, err } = await site.bank.run(...line.split(' '))
        expect(err).toMatch(/key manager at 127/)
        expect(exitCode).toBe(1)
      }
      const started = site.start()
      for (const part of ['agent', 'web'])
        await until(`${part} waits`, () =>
          site.read(`${part}/nohup.out`).includes('Waiting for the key'),
        )
      expect((await site.bank.run('balance')).err).toContain('CLI_MEMBER_LOCKED')
      await site.startManager('second', 'first')
      expect(await started).toContain('the start waits')
      await site.type('encrypt alliance --renew')
      await site.startManager('second')
      await site.type('pay shop 1 cny')
      expect(files()).toEqual(before)
    })

    it('repairs one file, and gets a further node', async () => {
      await site.type('alliance backup')
      const recover = 'recover ../bank.recovery --passphrase-file ../words'
      expect(await site.type(recover)).toContain('Nothing is lost')
      const [file, text] = ['keys/service/main.pem', site.read('keys/service/main.pem')]
      writeFileSync(join(site.folder, file), text.slice(0, 200))
      expect(await site.type(recover)).toContain('main.pem')
      expect(site.read(file)).toBe(text)
      await site.type(
        `add-node alliance --standby --no-start --ports ${site.alliance.portsOf(2).join()}`,
      )
      expect(findSecrets(join(site.bank.folder, 'alliance-2'), [])).toEqual([])
    })

    it('comes back encrypted from its recovery file alone', async () => {
      await site.type('alliance backup')
      await site.bank.script('stop_all.sh')
      await site.stopManager()
      rmSync(site.folder, { recursive: true })
      const said = await site.type(
        'recover ../bank.recovery --passphrase-file ../words --key-manager same-disk',
      )
      expect(said).toMatch(/restored: \d+ finished operations/)
      await site.ask('v1/groups/business/payments', order)
      expect((await site.type('statement cny')).split('api-order')).toHaveLength(2)
      for (const part of ['web', 'agent', 'node0']) await site.bank.script(`${part}/stop.sh`)
      expect(await site.search()).toEqual([])
    })
  },
)
