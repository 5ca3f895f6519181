/** The fixtures are recovery files and backups of format 1, written by `planBackups` and `startBackups`. Every release must open them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, systemClock, textOfFile, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { signerOfText } from '@bcos-ts/protocol/internal/groups'
import { expect, it } from 'vitest'
import { filesOfCopy } from '../src/folder-copy.ts'
import { openBackup, textIn } from '../src/index.ts'
import { recoveryKeyOf, signConsent } from '../src/internal.ts'
import { adviceFor, normalPassphrase, spellingsOf } from '../src/passphrase.ts'
import { parseRecoveryFile, recoveryText } from '../src/recovery-file.ts'

const FIXTURES = join(import.meta.dirname, 'fixtures')
const WORDS = 'correct horse battery staple'

const utf16 = (ascii: string): Uint8Array =>
  Uint8Array.from([0xff, 0xfe, ...[...utf8(ascii)].flatMap((byte) => [byte, 0])])

const open = (suite: string, words: string, backups = FIXTURES) =>
  openBackup(
    {
      file: join(FIXTURES, `${suite}.recovery`),
      backups,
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

it('reads the copy of a file that has grown between two backups', async () => {
  const { repository, index } = await open('standard', WORDS, join(FIXTURES, 'with-copies'))
  const files = await filesOfCopy(repository, index.copies!['1/history']!.pages)
  expect(textOfFile(await repository.readParts(files.get('0.undo')!.parts))).toBe('first, second')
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

const GENERATED = 'river copper runway orbit pencil salad window marble'

it.each([
  `${GENERATED}。`,
  `'${GENERATED}'.`,
  `口令：${GENERATED.replaceAll(' ', '; ')}`,
  '1. river 5. pencil\n2. copper 6. salad\n3. runway 7. window\n4. orbit 8. marble',
  '①river ②copper (3) runway 4:orbit 5)pencil 6 salad 7、window 8marble',
])('takes the words from paper as %j', (typed) => {
  expect(spellingsOf(typed).map(normalPassphrase)).toContain(normalPassphrase(GENERATED))
})

it('opens a backup with numbered words, and tries a passphrase as it is typed first', async () => {
  expect((await open('standard', '1. correct 2. horse 3. battery 4. staple')).index.number).toBe(1)
  expect(spellingsOf('my 2nd secret.')[0]).toBe('my 2nd secret.')
})

it.each([
  [GENERATED.replace('runway', 'runaway').replace('window', 'wind0w'), 'of word 3 and word 7,'],
  [GENERATED.replace('orbit', ''), 'has 8 words, and this one has 7'],
  ['my own passphrase', 'check the words and their order'],
])('points to the mistake in %j, and shows no word', (typed, advice) => {
  expect(adviceFor(typed)).toContain(advice)
  expect(adviceFor(typed)).not.toMatch(/run|wind|river/)
})

it.each<(text: string) => string>([
  (text) => text.replaceAll(/(.{31})(?=.)/g, '$1\r\n'),
  (text) => text.replaceAll(' ', '\u00A0'),
  (text) => text.replaceAll(' ', '\n'),
  (text) =>
    `Ann "wrote:\n${text.replaceAll(/(.{72})/g, '$1\n').replaceAll(/^/gm, '> > ')}\nRegards`,
  (text) => text.replaceAll(/"(.*?)"/g, '“$1”'),
  (text) => text.replace('备', '=E5=A4=87').replaceAll(/(.{75})/g, '$1=\r\n'),
])('reads a recovery file from a mail (%#)', (mailed) => {
  const stored = parseRecoveryFile(readFileSync(join(FIXTURES, 'guomi.recovery')), 'file')
  const file = { ...stored, destination: '/mnt/backups of the bank/备' }
  expect(parseRecoveryFile(utf8(mailed(recoveryText(file))), 'file')).toEqual(file)
})
