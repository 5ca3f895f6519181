/**
 * The reference of a payment, encrypted for its readers (protocol/service §5).
 *
 * Invariant: all readers find the same text, or all find none. Every byte follows from the text and one random seed. A reader
 * learns both, encrypts them again for all readers, and accepts only the same bytes.
 * @module
 */
import {
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromHex,
  fromUtf8,
  systemRandom,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { Sm2Point } from '@bcos-ts/crypto/internal/sm2'
import { AT, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { fastKeccak256, ownPointSums } from '../curve/engine.ts'
import { BASE, POINT_BYTES, pointBytes, readPoint, times } from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { SLOT, sumOf } from '../hidden/generators.ts'
import { masked } from './key-ring.ts'
import type { LoggedPayment } from './logged-payments.ts'

const SEED_BYTES = 32
/** The number of its curve, and a compressed point. */
const KEY_BYTES = 1 + POINT_BYTES
const SLOT_BYTES = KEY_BYTES + POINT_BYTES + SEED_BYTES
const READERS_MAX = 3
const TEXT_LENGTH_MAX = 200
/** Other members learn the length of a text only in these steps. */
const PADDING_BYTES = 64
/** UTF-8 never has this byte. */
const FILLER = 0xff
const HEAD_BYTES_MAX = 2048
const MEMBER = /^\{"reference":"((?:[\da-f]{2})+)"[,}]/

/** The addresses to which a reference is bound, so that it cannot be copied to a payment between others. */
export interface ReferenceParties {
  readonly from: string
  readonly to: string
}

/** A text, and the seed that proves it to a third party. */
export interface OpenedReference {
  readonly text: string
  readonly seed: Uint8Array
}

const curveOf = (key: Uint8Array) => (key[0] === 1 ? Sm2Point : secp256k1.Point)
const hashOf = (purpose: string, ...parts: readonly Uint8Array[]): Uint8Array =>
  fastKeccak256(concatBytes(utf8(`bcos-ts reference ${purpose} v1`), ...parts))

/** How a reference names a reader, in hexadecimal digits. It takes a public viewing key, or the 64 bytes of a signing key. */
export function referenceKeyOf(publicKey: Uint8Array, isSm2 = false): string {
  if (publicKey.length === POINT_BYTES) return `00${toHex(publicKey)}`
  const head = Uint8Array.of(Number(isSm2), 2 + ((publicKey.at(-1) ?? 0) % 2))
  return toHex(concatBytes(head, publicKey.subarray(0, 32)))
}

/** The `extraData` of a transaction with this reference. `readers` are results of {@link referenceKeyOf}. */
export function sealReference(
  text: string,
  parties: ReferenceParties,
  readers: readonly string[],
): Uint8Array {
  if (text.length > TEXT_LENGTH_MAX)
    throw new InvalidPrivacyInputError(
      'reference',
      `it has more than ${TEXT_LENGTH_MAX} characters`,
    )
  const sealed = encrypt({ text, seed: systemRandom.bytes(SEED_BYTES) }, parties, readers)
  return utf8(`{"reference":"${toHex(sealed)}"}`)
}

/** The encrypted reference of a transaction. A payer can have written any bytes, so no method throws because of them. */
export class SealedReference {
  /** The keys of payer, receiver and auditor, as the payer names them. The caller checks that they are the right ones. */
  readonly readers: readonly string[]
  readonly #bytes: Uint8Array

  private constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.readers = Array.from({ length: Math.min(bytes[0] ?? 0, READERS_MAX) }, (_, at) =>
      toHex(this.#from(at).subarray(0, KEY_BYTES)),
    )
  }

  /** `undefined` for a transaction without a reference. */
  static of(extraData: Uint8Array): SealedReference | undefined {
    const [, digits] = MEMBER.exec(fromUtf8(extraData.subarray(0, HEAD_BYTES_MAX))) ?? []
    return digits === undefined ? undefined : new SealedReference(fromHex(digits))
  }

  /** The same for the digits of another member of the `extraData`. `undefined` for other text. */
  static ofDigits(digits: string): SealedReference | undefined {
    const isValid = digits.length < HEAD_BYTES_MAX && /^(?:[\da-f]{2})+$/.test(digits)
    return isValid ? new SealedReference(fromHex(digits)) : undefined
  }

  /** Opens it with the secret key of the reader at this position. */
  open(at: number, secretKey: Uint8Array, parties: ReferenceParties): OpenedReference | undefined {
    const slot = this.#from(at).subarray(0, SLOT_BYTES)
    try {
      const shared = sharedPointOf(slot, bytesToBigInt(secretKey))
      return this.openWithSeed(masked(slot.subarray(-SEED_BYTES), hashOf('mask', shared)), parties)
    } catch {
      // The bytes are no point.
      return undefined
    }
  }

  openWithSeed(seed: Uint8Array, parties: ReferenceParties): OpenedReference | undefined {
    const padded = withKeyStream(this.#from(this.readers.length), seed)
    const opened = { text: fromUtf8(padded.filter((byte) => byte !== FILLER)), seed }
    if (this.readers.length === 0 || opened.text.length > TEXT_LENGTH_MAX) return undefined
    try {
      return equalBytes(encrypt(opened, parties, this.readers), this.#bytes) ? opened : undefined
    } catch {
      // The key of a reader is no point.
      return undefined
    }
  }

  #from(slot: number): Uint8Array {
    return this.#bytes.subarray(1 + SLOT_BYTES * slot)
  }
}

/** The reference of a hidden payment, if its payer has signed it and has named the keys that also read the amount. */
export function referenceOfLogged(
  { payment, keys }: LoggedPayment,
  signer: string,
  extraData: Uint8Array | undefined,
): SealedReference | undefined {
  if (keys === undefined || extraData === undefined || signer !== payment.from) return undefined
  const sealed = SealedReference.of(extraData)
  const isNamed = (at: number): boolean =>
    sealed?.readers[at] === referenceKeyOf(pointsOf(keys, at))
  return isNamed(AT.receiver) && isNamed(AT.auditor) ? sealed : undefined
}

/** Multiplies a slot's point by the reader's static key, in constant time. Throws for a slot without a point. */
function sharedPointOf(slot: Uint8Array, secret: bigint): Uint8Array {
  const bytes = slot.subarray(KEY_BYTES, -SEED_BYTES)
  if (curveOf(slot) === Sm2Point) return Sm2Point.fromBytes(bytes).multiply(secret).toBytes()
  const point = readPoint(bytes)
  if (point === undefined) throw new InvalidPrivacyInputError('reference', 'it has no point')
  return pointBytes(times(point, secret))
}

function encrypt(
  { text, seed }: OpenedReference,
  { from, to }: ReferenceParties,
  readers: readonly string[],
): Uint8Array {
  const bytes = utf8(text)
  const padded = new Uint8Array(PADDING_BYTES * Math.ceil(bytes.length / PADDING_BYTES))
  padded.fill(FILLER).set(bytes)
  const slots = readers.map((reader) => {
    const key = fromHex(reader)
    const { Fn } = curveOf(key)
    const hash = hashOf('scalar', seed, fromHex(from), fromHex(to), key, padded)
    const scalar = 1n + (bytesToBigInt(hash) % (Fn.ORDER - 1n))
    const [ephemeral, shared] = multiplesOf(key, scalar)
    return concatBytes(key, ephemeral, masked(seed, hashOf('mask', shared)))
  })
  return concatBytes(Uint8Array.of(slots.length), ...slots, withKeyStream(padded, seed))
}

/** The scalar times the base point, and times the key. It belongs to one reference, so it may use the quick engine. */
function multiplesOf(key: Uint8Array, scalar: bigint): readonly [Uint8Array, Uint8Array] {
  const point = key.subarray(1)
  if (curveOf(key) === Sm2Point)
    return [
      Sm2Point.BASE.multiply(scalar).toBytes(),
      Sm2Point.fromBytes(point).multiply(scalar).toBytes(),
    ]
  const sums = ownPointSums()
  if (key.length !== KEY_BYTES || !sums.read(SLOT.free, concatBytes(pointBytes(BASE), point)))
    throw new InvalidPrivacyInputError('key of a reader', 'it is no point')
  return [sumOf(sums, SLOT.free, [scalar]), sumOf(sums, SLOT.free + 1, [scalar])]
}

function withKeyStream(bytes: Uint8Array, seed: Uint8Array): Uint8Array {
  const blocks = Array.from({ length: Math.ceil(bytes.length / 32) }, (_, at) =>
    hashOf('stream', seed, Uint8Array.of(at)),
  )
  return masked(bytes, concatBytes(...blocks))
}
