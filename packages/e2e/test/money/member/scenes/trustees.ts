/**
 * A supplier chooses its trustee, keeps that choice through its emergencies, and gets rid of the trustee.
 * @module
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import { expect } from 'vitest'
import { admit, clearSite, invitationsIn } from '../alliances.ts'
import { Machine, PASSPHRASE, SITE } from '../machine.ts'
import { Program } from '../programs.ts'
import { errorOf, eventually, outputOf, trace } from './support.ts'

const bank = new Machine('rival', trace)
const regulator = new Machine('authority', trace)
const first = new Machine('supplier', trace)
const second = new Machine('spare', trace)
const third = new Machine('newcomer', trace)
const CHOSEN = /trustee audit\.\naudit has the root key 0x\w{40}\.\n/

const invite = async (what: string): Promise<string> =>
  invitationsIn(await bank.must(`alliance invite ${what}`))[0] ?? ''
const shows = (machine: Machine, text: RegExp): Promise<void> =>
  eventually(async () => expect(await outputOf(machine, 'alliance trustee')).toMatch(text))

async function questionsOf(machine: Machine): Promise<readonly string[]> {
  const { items } = await machine.json<Inbox>('approve')
  return items.flatMap(({ id, kind }) => (kind === 'trustee' ? id : []))
}

export const TRUSTEES = {
  async chooseTrustee(): Promise<void> {
    await clearSite()
    mkdirSync(SITE)
    writeFileSync(join(SITE, 'passphrase'), 'a long passphrase\n')
    const partners = '--regulator audit --participants supplier --trustee audit'
    const said = await bank.must(`alliance create bank ${partners} ${bank.place} ${bank.backups}`)
    const [ofRegulator = '', ofSupplier = ''] = invitationsIn(said)
    expect(
      await errorOf(
        first,
        `alliance join ${ofSupplier} ${first.place} --without-backups --trustee adit`,
      ),
    ).toContain('audit, which has not joined yet')
    await admit(first, { name: 'supplier', invitation: `${ofSupplier} --trustee audit` }, [bank])
    await admit(regulator, { name: 'audit', invitation: ofRegulator }, [bank])
    for (const one of [bank, first]) await shows(one, CHOSEN)
    await first.must('asset list', 60)
  },

  async keepTrustee(): Promise<void> {
    await first.must('alliance backup')
    await first.stop()
    const former = `--former-recovery-file ${first.recoveryFile}`
    const invitation = `${await invite('supplier --new-key')} ${former}`
    await admit(second, { name: 'supplier', invitation }, [bank])
    await shows(second, CHOSEN)
    expect(await questionsOf(second)).toEqual([])
  },

  async declineTrustee(): Promise<void> {
    await second.stop()
    // With another passphrase, the command cannot open the former file.
    writeFileSync(join(SITE, 'passphrase'), 'another long passphrase\n')
    const invitation = await invite('supplier --new-key')
    await admit(third, { name: 'supplier', invitation }, [bank, regulator])
    await shows(third, /You have not confirmed it/)
    const [id] = await questionsOf(third)
    const unsigned = await third.run(`approve ${id} --decline`)
    expect([unsigned.code, unsigned.text]).toEqual([1, expect.stringContaining('trustee audit.')])
    expect(await outputOf(third, `approve ${id} --decline ${PASSPHRASE}`)).toContain(
      'trustee none.',
    )
    // The doctor also compares the chain of each group.
    await eventually(async () =>
      expect((await third.finish(new Program(`doctor ${third.folder}`))).text).toContain(
        'only the recovery file gives it',
      ),
    )
  },
}
