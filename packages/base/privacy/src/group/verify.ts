import { type ByteText, LruMap } from '@bcos-ts/common/internal'
import { readJsonMembers } from '@bcos-ts/protocol/internal/json-reader'
import { type PairingParameters, readParameters } from '../pairing/parameters.ts'
import { pairingOfTypeA } from '../pairing/type-a.ts'
import { pairingOfTypeE } from '../pairing/type-e.ts'
import { pairingOfTypeF } from '../pairing/type-f.ts'
import { readBase64, readTexts, textsOf } from '../texts.ts'
import { type GroupScheme, PairingScheme } from './scheme.ts'

/** The arguments of `groupSigVerify`. */
export interface GroupClaim {
  readonly signature: ByteText
  readonly message: ByteText
  readonly groupKey: ByteText
  readonly parameters: ByteText
}

const KEY_MEMBERS = 'g1 g2 h u v w pr_g1_g2 pr_g1_g2_inv pr_h_g2 pr_h_w'.split(' ')

/** `undefined` for text that does not describe a pairing, and `'unsound'` for numbers that do not fit together. */
export type SchemeOrNone = GroupScheme | 'unsound' | undefined

/** The scheme over the pairing that a parameter text describes. */
export function schemeOf(text: ByteText): SchemeOrNone {
  const parameters = readParameters(text)
  return parameters === undefined ? undefined : (createScheme(parameters) ?? 'unsound')
}

function createScheme(parameters: PairingParameters): GroupScheme | undefined {
  if (parameters.type === 'f') {
    const pairing = pairingOfTypeF(parameters)
    return pairing && new PairingScheme(pairing)
  }
  if (parameters.type === 'e') {
    const pairing = pairingOfTypeE(parameters)
    return pairing && new PairingScheme(pairing)
  }
  const pairing = pairingOfTypeA(parameters)
  return pairing && new PairingScheme(pairing)
}

/** Total length of the parameter texts whose schemes are kept. The text of a group has about 700 characters. */
const KEPT_CHARACTERS = 200_000
/** Each scheme has some megabytes of memory. */
const KEPT_SCHEMES = 16

/** A signature and the check of its parameters with a field of 512 bits, ms. */
const SIGNATURE_MS = 130
const BITS_OF_DIGIT = Math.log2(10)

/** The time grows with the third power of the longest number. */
function workOf(parameters: ByteText): number {
  let digits = 0
  for (const [run] of parameters.matchAll(/\d+/g)) digits = Math.max(digits, run.length)
  return Math.ceil(SIGNATURE_MS * Math.max(1, (digits * BITS_OF_DIGIT) / 512) ** 3)
}

/** The original joins its arguments to one text and splits that again. */
function partsOf({
  signature,
  message,
  groupKey,
  parameters,
}: GroupClaim): readonly string[] | undefined {
  const [signed, key, pairing] = [signature, groupKey, parameters].map(readBase64)
  if (signed === undefined || key === undefined || pairing === undefined) return undefined
  const [joined = ''] = [signed, message, key, pairing].join('*').split('\0', 1)
  const parts = joined.split('*').filter((part) => part !== '')
  return parts.length < 4 || parts.length > 5 ? undefined : parts
}

/** Checks group signatures, and keeps the schemes of recent parameters. Their primes take longer than a signature. */
export class GroupVerifier {
  readonly #schemes = new LruMap<ByteText, { scheme: SchemeOrNone; length: number }>(
    KEPT_CHARACTERS,
    ({ length }) => Math.max(length, KEPT_CHARACTERS / KEPT_SCHEMES),
  )

  /** What `groupSigVerify` of the native contract returns; `undefined` is its error code. */
  check(
    claim: GroupClaim,
    mayWork: (ms: number) => boolean = () => true,
  ): boolean | 'failed' | undefined {
    const parts = partsOf(claim)
    if (parts === undefined) return undefined
    const [first = '', second = '', third = '', fourth = ''] = parts
    if (!mayWork(workOf(fourth))) return 'failed'
    const scheme = this.#schemeOf(fourth)
    const keyTexts = readTexts(third)
    if (scheme === undefined || keyTexts === undefined) return undefined
    if (!KEY_MEMBERS.every((name) => keyTexts.has(name))) return undefined
    if (scheme === 'unsound') return false
    // An invalid signature is no error, and its members before a syntax error count.
    return scheme.verify(textsOf(readJsonMembers(first)), second, keyTexts)
  }

  #schemeOf(text: ByteText): SchemeOrNone {
    const kept = this.#schemes.get(text)
    if (kept !== undefined) return kept.scheme
    const scheme = schemeOf(text)
    this.#schemes.set(text, { scheme, length: text.length })
    return scheme
  }
}
