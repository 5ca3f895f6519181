import { type RandomSource, systemRandom, utf8ToText } from '@bcos-ts/common'
import { randomInteger } from '../arithmetic/integer.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { readBase64, readTexts, writeBase64, writeTexts } from '../texts.ts'
import { readNumber, writeNumber } from './numbers.ts'
import { RING_PARAMETERS } from './parameters.ts'
import { Ring, type RingNumbers } from './scheme.ts'
import { checkRingSignature, readRingNumbers, readRingSignature } from './verify.ts'

/** Texts in the formats of the client library of 2.x. */
export interface RingKey {
  readonly publicKey: string
  readonly privateKey: string
}

/** The keys that a ring consists of, in order, and its parameters. @default parameters RING_PARAMETERS */
export interface RingMembers {
  readonly publicKeys: readonly string[]
  readonly parameters?: string
}

/** Creates the key of one member. All members of a ring need the same parameters. */
export function createRingKey(
  parameters: string = RING_PARAMETERS,
  random: RandomSource = systemRandom,
): RingKey {
  const numbers = usableNumbers(parameters)
  const secret = randomInteger(random, numbers.q - 1n) + 1n
  const publicKey = new Ring(numbers, []).power(numbers.g, secret)
  return {
    publicKey: writeBase64(writeNumber(publicKey)),
    privateKey: writeTexts({ pos: '0', prk_x: writeNumber(secret) }),
  }
}

/**
 * Signs as the member of a ring to whom the private key belongs. Anyone can compute the signer with
 * {@link findRingSigner}, so this throws `PRIVACY_INVALID_INPUT` without `revealsSigner: true`.
 */
export function signInRing(
  message: string,
  privateKey: string,
  options: RingMembers & { readonly revealsSigner: true },
  random: RandomSource = systemRandom,
): string {
  const { publicKeys, parameters = RING_PARAMETERS } = options
  const revealsSigner: unknown = options.revealsSigner
  if (revealsSigner !== true) {
    throw new InvalidPrivacyInputError(
      'ring for a hidden signer',
      'anyone can compute who has made a ring signature of 2.x; use signLinkable, or accept that with revealsSigner: true',
    )
  }
  const numbers = usableNumbers(parameters)
  const secret = readSecret(privateKey)
  const keys = publicKeys.map(readPublicKey)
  const ring = new Ring(numbers, keys)
  const own = ring.power(numbers.g, secret)
  const position = keys.findIndex((key) => ring.numbers.isZero(key - own))
  if (position < 0)
    throw new InvalidPrivacyInputError('private key', 'its member is not in the ring')
  const base = ring.power(numbers.g, ring.tagPower)
  const tag = ring.power(base, secret)
  const next = ring.steps(tag, utf8ToText(message))
  const u = randomInteger(random, numbers.q)
  const responses: bigint[] = []
  let start = 0n
  // The first step uses the random number in place of a response, and the member's response closes the ring.
  let challenge = next(0n, u, 0n)
  for (let i = 1; i <= keys.length; i++) {
    const at = (position + i) % keys.length
    if (at === 0) start = challenge
    const isLast = i === keys.length
    const response = isLast
      ? (((u - secret * challenge) % numbers.q) + numbers.q) % numbers.q
      : randomInteger(random, numbers.q)
    responses[at] = response
    if (!isLast) challenge = next(challenge, response, keys[at] ?? 0n)
  }
  return writeTexts({
    C: writeNumber(start),
    Y: writeNumber(tag),
    num: String(keys.length),
    ...Object.fromEntries(keys.map((key, i) => [`pk${i}`, writeNumber(key)])),
    ...Object.fromEntries(responses.map((one, i) => [`s${i}`, writeNumber(one)])),
  })
}

/**
 * Whether a member of this ring signed the message. The contract does not compare the ring: it accepts a signature for
 * any ring that the signer chose.
 */
export function verifyInRing(
  signature: string,
  message: string,
  { publicKeys, parameters = RING_PARAMETERS }: RingMembers,
): boolean {
  const keys = readRingSignature(signature)?.keys
  const isRing =
    publicKeys.length > 0 &&
    keys?.length === publicKeys.length &&
    publicKeys.every((key, i) => readPublicKey(key) === keys[i])
  return isRing && checkRingSignature(signature, utf8ToText(message), parameters) === true
}

/**
 * The position of the signer in the ring. Anyone can compute it from a valid signature, because the library of 2.x
 * derives the base of the tag from the generator.
 */
export function findRingSigner(
  signature: string,
  parameters: string = RING_PARAMETERS,
): number | undefined {
  const signed = readRingSignature(signature)
  if (signed === undefined) return undefined
  const ring = new Ring(usableNumbers(parameters), signed.keys)
  const tag = ring.numbers.normal(signed.tag)
  const position = signed.keys.findIndex((key) => ring.power(key, ring.tagPower) === tag)
  return position < 0 ? undefined : position
}

function usableNumbers(parameters: string): RingNumbers {
  const numbers = readRingNumbers(parameters)
  if (numbers === undefined || numbers.p < 2n || numbers.q < 2n) {
    throw new InvalidPrivacyInputError('parameter text of a ring', 'p, q or g is missing')
  }
  return numbers
}

function readPublicKey(text: string): bigint {
  const number = readBase64(text)
  if (number !== undefined) return readNumber(number)
  throw new InvalidPrivacyInputError('public key of a ring', 'it is not Base64')
}

function readSecret(text: string): bigint {
  const json = readBase64(text)
  const secret = json === undefined ? undefined : readTexts(json)?.get('prk_x')
  if (secret !== undefined) return readNumber(secret)
  throw new InvalidPrivacyInputError('private key', 'prk_x is missing')
}
