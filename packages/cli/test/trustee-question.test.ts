import { PassThrough } from 'node:stream'
import type { TrusteeOffer } from '@bcos-ts/alliance/internal'
import { Terminal } from '@bcos-ts/shell/internal'
import { expect, it } from 'vitest'
import {
  assertSameTrustee,
  candidateTrustee,
  founderTrustee,
  type TrusteeFlags,
} from '../src/commands/alliance/trustee-question.ts'

const audit = { name: 'audit', key: 'ab'.repeat(20) }
const invited = { name: 'notary', invitation: 'cd'.repeat(20) }
const OFFER: TrusteeOffer = { parties: [audit, invited], proposed: audit, hasStandIn: true }
const FILE = { backupTo: 'backups' }

/** A person types one of the lines at each question. Without lines, only the input is a terminal, as in a script. */
function screen(...lines: string[]) {
  const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => {} })
  const output = Object.assign(new PassThrough(), { isTTY: lines.length > 0, columns: 400 })
  const seen = {
    text: '',
    terminal: new Terminal({ input, output, errors: output, hasColors: false }),
  }
  output.setEncoding('utf8').on('data', (piece: string) => {
    seen.text += piece
    if (piece.includes('Type yes or no')) setImmediate(() => input.write(lines.shift() ?? ''))
  })
  return seen
}

const join = (flags: TrusteeFlags, offer = OFFER, ...lines: string[]) =>
  candidateTrustee(offer, flags, screen(...lines).terminal)

it('shows the proposed key and its power, and takes only yes for yes', async () => {
  const seen = screen('perhaps\r', 'yes\r')
  expect(await candidateTrustee(OFFER, FILE, seen.terminal)).toEqual(audit)
  expect(seen.text).toMatch(/audit, with the root key 0x(?:ab){20}[^]*money and documents/)
  for (const line of ['no\r', '\r']) expect(await join(FILE, OFFER, line)).toBeUndefined()
  await expect(join(FILE, OFFER, '\u0003')).rejects.toThrow('nothing was created')
})

it('asks no script, and says what holds then', async () => {
  const [withFile, without] = [screen(), screen()]
  expect(await candidateTrustee(OFFER, FILE, withFile.terminal)).toBeUndefined()
  expect(await candidateTrustee(OFFER, {}, without.terminal)).toBeUndefined()
  await expect.poll(() => withFile.text).toContain('only a recovery file can consent')
  await expect.poll(() => without.text).toContain('the regulator stands in')
})

it('leaves no member with neither', async () => {
  await expect(join({ trustee: false })).rejects.toThrow('--backup-to')
  await expect(join({}, OFFER, 'no\r')).rejects.toThrow('--backup-to')
})

it('binds the option to one key or invitation', async () => {
  for (const trustee of ['AUDIT', `0x${audit.key}`]) expect(await join({ trustee })).toEqual(audit)
  expect(await join({ trustee: 'notary' })).toEqual(invited)
  await expect(join({ trustee: 'nobody' })).rejects.toThrow('is not invited')
  const parties = [audit, { ...invited, name: 'audit' }]
  await expect(join({ trustee: 'audit' }, { ...OFFER, parties })).rejects.toThrow('not unique')
})

it('changes no trustee with a new root key or a repeated command', async () => {
  const offer = { ...OFFER, kept: [audit] }
  expect(await join(FILE, offer)).toBeUndefined()
  expect(await join({ trustee: 'audit' }, offer)).toEqual(audit)
  for (const trustee of ['notary', false] as const) {
    await expect(join({ ...FILE, trustee }, offer)).rejects.toThrow('keeps its trustee audit')
    expect(() => assertSameTrustee(audit, { trustee })).toThrow('another answer')
  }
  assertSameTrustee(audit, { trustee: 'audit' })
})

it('asks the founder too', async () => {
  const lists = { banks: [], regulators: ['audit'], participants: [], witnesses: [] }
  const founding = { founder: 'bank', group: 'business', ...lists }
  const create = (flags: TrusteeFlags, ...lines: string[]) =>
    founderTrustee(
      { name: 'bank', founding, approvals: 'majority' },
      flags,
      screen(...lines).terminal,
    )
  expect(await create(FILE)).toBeUndefined()
  expect(await create(FILE, 'yes\r')).toEqual({ name: 'audit' })
  await expect(create({ trustee: 'bank' })).rejects.toThrow('no other member')
})
