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
