// @module-tag long
/**
 * The seven commands of the guide on alliances, and then the loss of whole machines. The longest pause of the payments
 * depends on the load of the machine, so it is reported. `BCOS_TS_DRILL_PAUSE=15` makes it a limit in seconds.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '@bcos-ts/common/internal/testing'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { guideOf, NAMES } from './alliance-guide.ts'
import { blocksOf, commandsOf } from './blocks.ts'
import { GuideMembers } from './guide-members.ts'
import { ALLIANCE } from './pages.ts'
import { Reader } from './reader.ts'
import type { Job } from './shell.ts'

const KEY = 'alliance/keys/viewing.pem'
const LONG_MS = 900_000
// oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
const nowMs = (): number => performance.now()

/** bank-a pays bank-b 1, 2, 3 and so on, until it is stopped. */
function steadyPayments(members: GuideMembers) {
  const ends = [nowMs()]
  const state = { isOn: true, sum: 0 }
  const running = (async () => {
    while (state.isOn) {
      await members.console('bank-a', `payHidden cny bank-b ${ends.length} ${KEY}`)
      state.sum += ends.length
      ends.push(nowMs())
      await sleep(1000)
    }
  })()
  running.catch(() => {})
  return {
    /** Resolves when two more payments have their receipts. */
    goOn: async (): Promise<void> => {
      const count = ends.length + 2
      await Promise.race([running, until('the payments go on', () => ends.length >= count)])
    },
    stop: async () => {
      state.isOn = false
      await running
      return {
        sum: state.sum,
        pauseMs: Math.max(...ends.slice(1).map((end, at) => end - ends[at]!)),
      }
    },
  }
}

/** Resolves with the key manager, which runs on the machine of the bank. */
async function encryptBank(members: GuideMembers): Promise<Job> {
  const keyManager = members.start(
    'bank-b',
    'bcos-ts key-manager --super-key super.key --new --guomi --port 20000',
  )
  await keyManager.printed(/127\.0\.0\.1:\d+/)
  const encrypt = 'bcos-ts encrypt alliance --key-manager 127.0.0.1:20000'
  expect(
    await members.type(
      'bank-b',
      `sh alliance/stop_all.sh && ${encrypt} 2>&1 && sh alliance/start_all.sh`,
    ),
  ).toContain('the private keys and the journal')
  await members.agree()
  expect(await members.type('bank-b', 'bcos-ts alliance backup')).toContain(
    'is written and read back',
  )
  return keyManager
}

function testMembers(flags: string): void {
  let members: GuideMembers
  let paid = 2500

  const recover = (name: string, words = `../${name}.words`, exitCode = 0): Promise<string> =>
    members.type(name, `bcos-ts recover ../${name}.recovery --passphrase-file ${words}`, {
      exitCode,
    })

  beforeAll(async () => {
    members = new GuideMembers(await Reader.open(), NAMES)
  })

  afterAll(() => members.reader.shell.close(), LONG_MS)

  it('run a business group after the commands of the guide', async () => {
    const blocks = blocksOf(ALLIANCE)
    expect(blocks.slice(0, 3).flatMap(commandsOf)).toHaveLength(7)
    await members.reader.follow(blocks, guideOf(members, flags))
  })

  it('have its rules', async () => {
    await members.console(
      'bank-b',
      'create table t_loans(id varchar, amount varchar, primary key(id))',
    )
    writeFileSync(members.path('bank-b', 'invoice.txt'), 'Invoice 7731')
    await members.console('bank-b', 'sendDocument invoice.txt bank-a')
    await members.agree()
    expect(
      await members.console('bank-a', 'insert into t_loans (id, amount) values (a, 1)', 1),
    ).toContain('t_loans belongs to')
    expect(await members.console('bank-b', 'eraseDocument 0', 1)).toMatch(
      /still keep this document/,
    )
    expect(await members.console('authority', 'createHiddenAsset own', 1)).toMatch(
      /closed|only read|not registered/i,
    )
    const doctor = await members.type('bank-c', 'bcos-ts doctor alliance')
    expect(doctor).toContain('OK sealers')
    expect(doctor).toContain('OK ports')
    expect(doctor).toContain('only the recovery file or the trustee authority gives it')
  })

  it('go on paying while a bank loses its machine, and comes back', async ({ annotate }) => {
    const keyManager = flags === '' ? undefined : await encryptBank(members)
    const payments = steadyPayments(members)
    await payments.goOn()
    await keyManager?.stop()
    members.destroy('bank-b')
    await payments.goOn()
    expect(await recover('bank-b', '../bank-c.words', 1)).toContain('RECOVERY_PASSPHRASE')
    const folder =
      readdirSync(members.path('backups')).find((one) => one.startsWith('bank-b')) ?? ''
    const keys = readdirSync(members.path('backups', folder, 'keys')).map((one) =>
      members.path('backups', folder, 'keys', one),
    )
    const intact = keys.map((file) => readFileSync(file))
    for (const file of keys) writeFileSync(file, 'damaged')
    expect(await recover('bank-b', undefined, 1)).toContain('RECOVERY_DAMAGED')
    expect(readdirSync(members.path('bank-b'))).toEqual([])
    for (const [at, file] of keys.entries()) writeFileSync(file, intact[at]!)
    const manager = keyManager === undefined ? '' : ' --key-manager same-disk'
    expect(await recover('bank-b', `../bank-b.words${manager}`)).toMatch(
      /Lost: the whole machine[^]*The node has a new key and its roles/,
    )
    const { sum, pauseMs } = await payments.stop()
    paid += sum
    await annotate(`longest time between two payments: ${Math.round(pauseMs)} ms`)
    expect(pauseMs).toBeLessThan(1000 * Number(process.env['BCOS_TS_DRILL_PAUSE'] ?? Infinity))
  })

  it('give that bank its money, its documents and its proofs', async () => {
    await members.agree()
    await members.untilDocumentsAreAt('bank-b')
    const balance = await members.console(
      'bank-b',
      `collectHidden cny ${KEY}; getHiddenBalance cny ${KEY}`,
    )
    expect(balance).toContain(`available: ${paid}\n`)
    await members.console(
      'bank-b',
      `saveDocument 0 again.txt; discloseHiddenPayment cny 0 ${KEY} proof.json`,
    )
    expect(readFileSync(members.path('bank-b', 'again.txt'), 'utf8')).toBe('Invoice 7731')
    const [genesis] =
      /0x[0-9a-f]{64}/.exec(await members.console('bank-c', 'getBlockHashByNumber 0')) ?? []
    expect(
      await members.console('bank-c', `verifyHiddenPayment ../bank-b/proof.json ${genesis}`),
    ).toContain('2500')
    const config = readFileSync(members.path('bank-b', 'alliance/node0/config.ini'), 'utf8')
    expect(
      /^\s*enable=true/m.test(config.split('[storage_security]')[1]?.split('[')[0] ?? ''),
    ).toBe(flags !== '')
  })

  it('need its seat while the regulator is lost too, and the regulator then audits everything', async () => {
    members.destroy('authority')
    await members.console('bank-b', `payHidden cny bank-a 77 ${KEY}`)
    await recover('authority')
    await members.agree()
    await members.untilDocumentsAreAt('authority')
    const audit = await members.console(
      'authority',
      `auditHidden cny ${KEY}; saveDocument 0 invoice.txt`,
    )
    expect(audit).toMatch(/ 2500 [^]* 77 /)
    expect(readFileSync(members.path('authority', 'invoice.txt'), 'utf8')).toBe('Invoice 7731')
  })
}

describe('three banks and their regulator', { timeout: LONG_MS }, () => {
  describe('standard', { tags: 'essential' }, () => {
    testMembers('')
  })
  describe('national and encrypted', () => {
    testMembers('--guomi')
  })
})
