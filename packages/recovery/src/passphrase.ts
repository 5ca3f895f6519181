import { randomBelow, systemRandom } from '@bcos-ts/common'
import { wordlist } from '@scure/bip39/wordlists/english.js'
import { PassphraseError } from './errors.ts'

/** Eight words have 88 bits, so a recovery file with such a passphrase can lie beside the backups. */
const WORDS = 8
const CHARACTERS_MIN = 8

export function generatePassphrase(): string {
  return Array.from(
    { length: WORDS },
    () => wordlist[randomBelow(systemRandom, wordlist.length)],
  ).join(' ')
}

/** Removes all that differs between two people who type or save the same passphrase, also the label with which it was printed. */
export function normalPassphrase(typed: string): string {
  return typed
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{Cc}\p{Cf}\p{Pd},、"“”]/gu, '')
    .replace(/^passphrase:/, '')
}

/** Throws `RECOVERY_PASSPHRASE` for a passphrase that is too short for a new file. */
export function assertLongEnough(typed: string): void {
  if (Array.from(normalPassphrase(typed)).length >= CHARACTERS_MIN) return
  throw new PassphraseError(
    `it needs at least ${CHARACTERS_MIN} characters; without --passphrase-file, strong words are generated`,
  )
}

/** The words without label, numbers and punctuation. Numbers give the order, because paper may have two columns. */
function wordsIn(typed: string): readonly string[] {
  const text = typed
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\p{Cf}/gu, '')
    .replace(/^[^\d:]*:/, '')
  const found = Array.from(
    text.matchAll(/(?:(\d+)[^\p{L}\d]*)?(\p{L}(?:[\p{L}\d]*\p{L})?)/gu),
    ([, number, word = '']) => ({ number: Number(number), word }),
  )
  const isNumbered = found.every(({ number }) => number >= 0)
  return (isNumbered ? found.toSorted((a, b) => a.number - b.number) : found).map(
    ({ word }) => word,
  )
}

/** What a person may have meant. The passphrase as typed comes first, because one's own can contain digits and full stops. */
export function spellingsOf(typed: string): readonly string[] {
  const bare = normalPassphrase(typed).replaceAll(/^['‘`「«]|['’`」»]?[.。;]?$/g, '')
  const forms = [typed, bare, wordsIn(typed).join('')]
  const normal = forms.map(normalPassphrase)
  return forms.filter((form, at) => normal.indexOf(normalPassphrase(form)) === at)
}

/** What to check in a wrong passphrase. It names only positions, because errors reach logs. */
export function adviceFor(typed: string): string {
  const words = wordsIn(typed)
  const wrong = words.flatMap((word, at) => (wordlist.includes(word) ? [] : `word ${at + 1}`))
  const isGenerated = words.length - wrong.length > WORDS / 2
  if (isGenerated && wrong.length > 0)
    return `check the spelling of ${wrong.join(' and ')}, which no generated passphrase contains`
  return isGenerated && words.length !== WORDS
    ? `a generated passphrase has ${WORDS} words, and this one has ${words.length}`
    : 'check the words and their order'
}
