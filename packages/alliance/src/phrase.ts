import { bytesToBigInt, fromHex, toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { wordlist } from '@scure/bip39/wordlists/english.js'

const WORDS = 4
const DIGITS = 16
const BITS_OF_WORD = 11n
const DIGEST_BYTES = 8

/**
 * Four words computed from a request. The candidate and the members see the same words only when they see the same
 * request. An attacker between both would need 2^43 attempts on average while the candidate waits.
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

/** Sixteen digits that serve as well as the words of {@link phraseOf}, for people who do not speak English. */
export function digitsOf(request: string): string {
  const number = bytesToBigInt(fromHex(request).subarray(0, DIGEST_BYTES)) % 10n ** BigInt(DIGITS)
  return String(number)
    .padStart(DIGITS, '0')
    .replaceAll(/\d{4}(?!$)/g, '$& ')
}

/** Whether a text is the words or the digits of a request. */
export function isPhraseOf(request: string, heard: string): boolean {
  return isSamePhrase(heard, phraseOf(request)) || isSamePhrase(heard, digitsOf(request))
}

/** The id under which members see a request. Its words cannot be computed from it. */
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
