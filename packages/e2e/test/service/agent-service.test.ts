// @module-tag long
/** The agent runs the service of its member, in real processes. */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TestAlliance } from '../members/fixture.ts'
import { type Member, startMembers } from './members.ts'

const alliance = await TestAlliance.open()
let bank: Member

const logOf = (): string => readFileSync(bank.pathOf('agent/nohup.out'), 'utf8')
const addressOf = (): string => {
  const file = bank.pathOf('service/local/address.json')
  return existsSync(file) ? readFileSync(file, 'utf8') : ''
}
const pay = (key: string) => bank.machine.run('pay', 'bank/shop', '1', 'cny', '--key', key)
const doctor = async () => (await bank.machine.run('doctor', 'alliance')).out

function isAlive(pid: number): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')
  } catch {
    return false
  }
}

async function expectShop(amount: string): Promise<void> {
  const printed = await bank.machine.do('balance', '--account', 'shop', '--json')
  expect(JSON.parse(printed).items).toMatchObject([{ amount }])
}

beforeAll(async () => {
  bank = (await startMembers(alliance, ['bank']))[0]!
  await bank.killConsole()
  await bank.machine.do('asset', 'create', 'cny', '--decimals', '2', '--issue', '100')
  await bank.machine.do('account', 'open', 'shop', 'cny')
})

afterAll(() => alliance.dispose())

describe('the service of an agent', () => {
  it('starts again after a kill, and a command waits for it', async () => {
    await bank.killService()
    expect(await pay('one')).toMatchObject({ exitCode: 0 })
    // A command that takes the service over removes this file at its end.
    expect(addressOf()).not.toBe('')
    expect(logOf()).toContain('The service has ended by SIGKILL')
  })

  it('delays no signature and no backup of the agent while it hangs', async () => {
    const pid = await bank.servicePid()
    process.kill(pid, 'SIGSTOP')
    try {
      await bank.machine.do('account', 'register', `0x${'12'.repeat(20)}`)
      const status = () => readFileSync(bank.pathOf('agent/backup.status'), 'utf8')
      const before = status()
      writeFileSync(bank.pathOf('keys/note.txt'), 'new')
      await until('the agent has made a backup', () => status() !== before)
    } finally {
      process.kill(pid, 'SIGCONT')
    }
  })

  it('says why a damaged journal does not open, and runs when that is moved away', async () => {
    const journal = bank.pathOf('service/local/journal')
    writeFileSync(join(journal, 'CURRENT'), 'damaged')
    await bank.killService()
    expect((await pay('one')).err).toContain('is damaged: the file CURRENT')
    expect(await doctor()).toMatch(/the agent cannot run it: the journal .* is damaged/)
    renameSync(journal, `${journal}.damaged`)
    expect(await pay('one')).toMatchObject({ exitCode: 0 })
    await expectShop('1.00')
    await until('the agent runs the service', () => addressOf() !== '')
  })

  it('pays nothing again after its open journal is removed', async () => {
    rmSync(bank.pathOf('service/local/journal'), { recursive: true })
    expect(await pay('one')).toMatchObject({ exitCode: 0 })
    await expectShop('1.00')
  })

  it('leaves the service to commands while it cannot reach the HSM of an account', async () => {
    const file = bank.pathOf('keys/service/vault.pem')
    writeFileSync(file, 'pkcs11:token=bank;object=vault?module-path=/missing/module.so')
    await until('the agent says why', () => logOf().includes('vault.pem does not open'))
    rmSync(file)
    await expectShop('1.00')
    await until('the agent runs the service', () => addressOf() !== '')
  })

  it('ends with a killed agent, and returns from the web console to the next agent', async () => {
    await bank.startConsole()
    const former = await bank.servicePid()
    const ofAgent = addressOf()
    process.kill(bank.agentPid(), 'SIGKILL')
    await until('the service has ended', () => !isAlive(former))
    await until('the console runs the service', () => !['', ofAgent].includes(addressOf()))
    const ofConsole = addressOf()
    await bank.machine.script('agent/start.sh')
    await until('the agent runs the service', () => !['', ofConsole].includes(addressOf()))
    await bank.write('payments', { to: 'bank/shop', amount: '1', asset: 'cny' }, 'two')
    await expectShop('2.00')
  })
})
