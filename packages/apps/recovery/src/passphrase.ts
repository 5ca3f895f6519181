import { randomBelow, systemRandom } from '@bcos-ts/common/internal'
import { wordlist } from '@scure/bip39/wordlists/english.js'
import { PassphraseError } from './errors.ts'

/**
 * The number of words in a generated passphrase. Eight words have 88 bits of entropy, enough to store the recovery file
 * with the backups.
 */
const WORDS = 8
const CHARACTERS_MIN = 8

export function generatePassphrase(): string {
  return Array.from(
    { length: WORDS },
    () => wordlist[randomBelow(systemRandom, wordlist.length)],
  ).join(' ')
}

/**
 * Normalises a passphrase, so that case, spaces, dashes, commas, quotes and a copied `Passphrase:` label do not matter.
 */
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

/**
 * Extracts the words of a typed passphrase, without label, numbers and punctuation. If all words are numbered, they are
 * sorted by number, because a printout may have two columns.
 */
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

/**
 * Returns the spellings of a typed passphrase to try. The exact input comes first, because a passphrase that the user
 * chose may really contain digits and full stops.
 */
export function spellingsOf(typed: string): readonly string[] {
  const bare = normalPassphrase(typed).replaceAll(/^['‘`「«]|['’`」»]?[.。;]?$/g, '')
  const forms = [typed, bare, wordsIn(typed).join('')]
  const normal = forms.map(normalPassphrase)
  return forms.filter((form, at) => normal.indexOf(normalPassphrase(form)) === at)
}

/** Returns a hint for a wrong passphrase. The hint gives positions and never words, because errors end up in logs. */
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
