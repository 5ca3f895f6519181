/** The fixtures are recovery files and backups of format 1, written by `planBackups` and `startBackups`. Every release must open them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, systemClock, textOfFile, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { signerOfText } from '@bcos-ts/protocol/internal/groups'
import { expect, it } from 'vitest'
import { openBackup, textIn } from '../src/index.ts'
import { recoveryKeyOf, signConsent } from '../src/internal.ts'
import { normalPassphrase } from '../src/passphrase.ts'
import { parseRecoveryFile } from '../src/recovery-file.ts'

const FIXTURES = join(import.meta.dirname, 'fixtures')
const WORDS = 'correct horse battery staple'

const utf16 = (ascii: string): Uint8Array =>
  Uint8Array.from([0xff, 0xfe, ...[...utf8(ascii)].flatMap((byte) => [byte, 0])])

const open = (suite: string, words: string) =>
  openBackup(
    {
      file: join(FIXTURES, `${suite}.recovery`),
      backups: FIXTURES,
      askPassphrase: () => Promise.resolve(words),
    },
    systemClock,
  )

it.each(['standard', 'guomi'])('opens a backup of the %s suite', async (suite) => {
  expect(await textIn(await open(suite, WORDS), 'keys/viewing.pem')).toBe('a secret\n')
})

it.each([standardSuite, guomiSuite])('consents with the key of a $name file', async (suite) => {
  const { keys } = await open(suite.name, WORDS)
  const signature = fromHex(signConsent(keys, 'a mandate'))
  expect(signerOfText('a mandate', signature, suite)).toBe(recoveryKeyOf(keys.file))
})

it('refuses a wrong passphrase', async () => {
  await expect(open('standard', 'correct horse staple battery')).rejects.toMatchObject({
    code: 'RECOVERY_PASSPHRASE',
  })
})

it.each([
  utf8('\uFEFFCorrect  Horse battery STAPLE \r\n'),
  utf8('correct\nhorse\nbattery\nstaple\n'),
  utf8('Passphrase: correct-horse, battery\tstaple'),
  utf8('ｃｏｒｒｅｃｔ\u3000ｈｏｒｓｅ，ｂａｔｔｅｒｙ、staple'),
  utf16(`${WORDS}\r\n`),
])('takes the passphrase as people save it (%#)', (bytes) => {
  expect(normalPassphrase(textOfFile(bytes))).toBe(normalPassphrase(WORDS))
})

it('reads a recovery file that Windows has saved, and tells a damaged one from a wrong passphrase', () => {
  const text = readFileSync(join(FIXTURES, 'standard.recovery'), 'utf8')
  const saved = utf16(text.replaceAll('\n', '\r\n'))
  expect(parseRecoveryFile(saved, 'file')).toEqual(parseRecoveryFile(utf8(text), 'file'))
  expect(() => parseRecoveryFile(utf8(text.replace('"salt": "', '$&00')), 'file')).toThrow(
    'damaged',
  )
  expect(() => parseRecoveryFile(utf8(text.slice(0, 200)), 'file')).toThrow('damaged')
  expect(() => parseRecoveryFile(utf8(text.replace('recovery 1', 'recovery 2')), 'file')).toThrow(
    'newer release',
  )
})
