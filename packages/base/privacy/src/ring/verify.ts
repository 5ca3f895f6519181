import type { ByteText } from '@bcos-ts/common'
import { absolute, bitLength } from '../arithmetic/integer.ts'
import { readBase64, readTexts, type Texts } from '../texts.ts'
import { readCount, readNumber } from './numbers.ts'
import { Ring, type RingNumbers } from './scheme.ts'

export interface RingSignature {
  readonly start: bigint
  readonly tag: bigint
  readonly keys: readonly bigint[]
  readonly responses: readonly bigint[]
}

/** Limits the time of a power. Clients use 1024 bits. */
const BITS_MAX = 8192
/** Challenges are hashes. */
const CHALLENGE_MAX = 2n ** 256n - 1n

/** Parameters as Base64 of JSON; `undefined` for other text. The signs of `p` and `q` do not count. */
export function readRingNumbers(text: ByteText): RingNumbers | undefined {
  const json = readBase64(text)
  const texts = json === undefined ? undefined : readTexts(json)
  const [p, q, g] = ['p', 'q', 'g'].map((name) => numberOf(texts, name))
  if (p === undefined || q === undefined || g === undefined) return undefined
  return isTooLong(p) || isTooLong(q) ? undefined : { p: absolute(p), q: absolute(q), g }
}

/** A signature as Base64 of JSON; `undefined` for other text. */
export function readRingSignature(text: ByteText): RingSignature | undefined {
  const json = readBase64(text)
  const texts = json === undefined ? undefined : readTexts(json)
  const [start, tag] = ['C', 'Y'].map((name) => numberOf(texts, name))
  const count = texts?.get('num')
  if (start === undefined || tag === undefined || count === undefined) return undefined
  const size = readCount(count)
  if (size < 0) return undefined
  const keys: bigint[] = []
  const responses: bigint[] = []
  for (let i = 0; i < size; i++) {
    const key = numberOf(texts, `pk${i}`)
    const response = numberOf(texts, `s${i}`)
    if (key === undefined || response === undefined || isTooLong(response)) return undefined
    keys.push(key)
    responses.push(response)
  }
  return { start, tag, keys, responses }
}

/**
 * What `ringSigVerify` of the native contract returns. `undefined` is its error code, and `'failed'` a call that fails,
 * which happens for parameters of 0.
 */
export function checkRingSignature(
  signature: ByteText,
  message: ByteText,
  parameters: ByteText,
  mayWork: (ms: number) => boolean = () => true,
): boolean | 'failed' | undefined {
  const numbers = readRingNumbers(parameters)
  const signed = readRingSignature(signature)
  if (numbers === undefined || signed === undefined) return undefined
  if (numbers.p === 0n || numbers.q === 0n) return 'failed'
  const { start, tag, keys, responses } = signed
  // The original has no members to check either, and accepts every message.
  if (keys.length === 0) return true
  if (start < 0n || start > CHALLENGE_MAX || responses.some((one) => one < 0n)) return false
  if (!mayWork(workOf(numbers, responses))) return 'failed'
  const next = new Ring(numbers, keys).steps(tag, message)
  let challenge = start
  for (const [i, key] of keys.entries()) challenge = next(challenge, responses[i] ?? 0n, key)
  return challenge === start
}

/** One member with 8192 bits, ms. */
const LONGEST_MS = 1200
const CHALLENGE_BITS = 256

/** The time grows with the square of the modulus and with the exponents. */
function workOf({ p }: RingNumbers, responses: readonly bigint[]): number {
  const exponents = responses.reduce((sum, one) => sum + bitLength(one) + CHALLENGE_BITS, 0)
  return Math.ceil((LONGEST_MS * exponents * bitLength(p) ** 2) / BITS_MAX ** 3)
}

function numberOf(texts: Texts | undefined, name: string): bigint | undefined {
  const text = texts?.get(name)
  return text === undefined ? undefined : readNumber(text)
}

function isTooLong(value: bigint): boolean {
  return bitLength(absolute(value)) > BITS_MAX
}
