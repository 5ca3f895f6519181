import { systemRandom } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import {
  decodeInvitation,
  encodeInvitation,
  fingerprintOf,
  newSecret,
  qrCodeOf,
} from '../src/invitation.ts'
import { isSamePhrase, phraseOf } from '../src/phrase.ts'

const invitation = {
  suite: standardSuite,
  alliance: '0123456789abcdef',
  name: 'bank-b',
  host: '192.168.100.200',
  port: 30_400,
  fingerprint: fingerprintOf('ab'.repeat(64)),
  untilMs: 1_800_000_000_000,
  secret: newSecret(systemRandom),
}

it('is a short text and a QR code that fits in a terminal', () => {
  const text = encodeInvitation(invitation)
  expect(text).toMatch(/^[\w-]{80,110}$/)
  expect(decodeInvitation(text)).toEqual(invitation)
  expect(decodeInvitation(` ${text.slice(0, 40)}\n ${text.slice(40)} `)).toEqual(invitation)
  expect(decodeInvitation(`“${text.slice(0, 70)}\r\n> ${text.slice(70)}”。`)).toEqual(invitation)
  const qr = qrCodeOf(text).split('\n')
  expect(qr.length).toBeLessThanOrEqual(24)
  expect(decodeInvitation(encodeInvitation({ ...invitation, suite: guomiSuite })).suite).toBe(
    guomiSuite,
  )
})

it('is refused with one sentence when a character is missing or altered', () => {
  const text = encodeInvitation(invitation)
  const altered = `${text.slice(0, 30)}${text[30] === 'A' ? 'B' : 'A'}${text.slice(31)}`
  for (const wrong of [altered, text.slice(0, -1), text.slice(1), 'hello', '']) {
    expect(() => decodeInvitation(wrong), wrong).toThrow(
      expect.objectContaining({ code: 'ALLIANCE_INVITATION' }),
    )
  }
})

it('turns a request into four words', () => {
  const phrase = phraseOf('0123456789abcdef'.repeat(4))
  expect(phrase).toMatch(/^[a-z]+ [a-z]+ [a-z]+ [a-z]+$/)
  expect(phraseOf('0123456789abcdee'.repeat(4))).not.toBe(phrase)
  expect(isSamePhrase(phrase, `  ${phrase.toUpperCase().replaceAll(' ', '   ')}`)).toBe(true)
})
