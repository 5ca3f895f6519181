import { bytesToBigInt, fromHex, toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { wordlist } from '@scure/bip39/wordlists/english.js'

const WORDS = 4
const DIGITS = 16
const BITS_OF_WORD = 11n
const DIGEST_BYTES = 8

/**
 * The verification phrase of a request to join: four words derived from its id. The candidate and the members get the
 * same words only for the same request. A man in the middle would need 2^43 attempts on average to match them while the
 * candidate waits.
 */
export function phraseOf(request: string): string {
  let number = bytesToBigInt(fromHex(request).subarray(0, DIGEST_BYTES))
  const words: string[] = []
  while (words.length < WORDS) {
    words.push(wordlist[Number(BigInt.asUintN(Number(BITS_OF_WORD), number))] ?? '')
    number >>= BITS_OF_WORD
  }
  return words.join(' ')
}

/** The verification phrase as sixteen digits, an alternative to {@link phraseOf} for people who do not speak English. */
export function digitsOf(request: string): string {
  const number = bytesToBigInt(fromHex(request).subarray(0, DIGEST_BYTES)) % 10n ** BigInt(DIGITS)
  return String(number)
    .padStart(DIGITS, '0')
    .replaceAll(/\d{4}(?!$)/g, '$& ')
}

/** Whether `heard` is the verification phrase of a request, as words or as digits. */
export function isPhraseOf(request: string, heard: string): boolean {
  return isSamePhrase(heard, phraseOf(request)) || isSamePhrase(heard, digitsOf(request))
}

/**
 * The id under which members see a request. It is a hash, so that a user cannot derive the verification phrase from it
 * and skip asking the candidate.
 */
export function publicIdOf(request: string): string {
  return toHex(sha256(utf8(`request ${request}`)))
}

/** Compares phrases as people type them: case, width, spaces and punctuation do not matter. */
export function isSamePhrase(a: string, b: string): boolean {
  return plain(a) === plain(b)
}

function plain(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{P}]/gu, '')
}
