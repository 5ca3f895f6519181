// @module-tag platform
/** A drill for releases: a member of each earlier release loses its machine, and this release restores it from the backups. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '@bcos-ts/common/internal/testing'
import {
  buildEarlierRelease,
  hasEarlierRelease,
  RELEASES,
} from '@bcos-ts/fixtures/releases/earlier-release'
import { expect, it, onTestFinished } from 'vitest'
import { invitationsIn, TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'

const note = hasEarlierRelease ? '' : ' (skipped: run git fetch --unshallow)'

const type = (machine: Machine, line: string): Promise<string> => machine.do(...line.split(' '))

async function payOnce(machine: Machine): Promise<void> {
  writeFileSync(join(machine.folder, 'list.csv'), 'Payment ID,to,amount,asset\nP1,shop,5,cny')
  await eventually(() => type(machine, 'pay shop 20 cny --key rent'))
  await type(machine, 'pay --list list.csv --yes --batch may')
}

it.skipIf(!hasEarlierRelease).for(RELEASES)(
  `a member that is restored from the backups of %s repeats no payment${note}`,
  { timeout: 900_000 },
  async ([, commit]) => {
    const alliance = await TestAlliance.open()
    onTestFinished(() => alliance.dispose())
    const program = buildEarlierRelease(alliance.folder, commit)
    const bank = Object.assign(alliance.addMachine('bank'), { program })
    const shop = Object.assign(alliance.addMachine('shop'), { program })
    writeFileSync(join(alliance.folder, 'words'), 'a long passphrase\n')
    const backups = join(alliance.folder, 'backups')
    const [file, words] = ['../bank.recovery', '--passphrase-file ../words']
    const flags = `--participants shop --backup-to ${backups} --recovery-file ${file} ${words}`
    const said = await bank.create('bank', ...flags.split(' '))
    await alliance.admitInvited(shop, 'shop', invitationsIn(said)[0] ?? '')
    await eventually(() => type(shop, 'balance'))
    await eventually(() => type(bank, 'asset create cny --decimals 2'))
    await eventually(() => type(bank, 'asset issue 900 cny'))
    await payOnce(bank)
    await type(bank, 'alliance backup')
    await Promise.all([bank.stop(), shop.stop()])

    const spare = alliance.addMachine('spare')
    await type(spare, `recover ${file} ${words} --all-lost`)
    await payOnce(spare)
    await type(spare, 'pay shop 100 cny')
    expect(await type(spare, 'balance')).toContain('775.00')
  },
)
