/**
 * Group signatures of Boneh, Boyen and Shacham (CRYPTO 2004) as 2.x computes them (protocol/privacy §3).
 * @module
 */
import type { ByteText, RandomSource } from '@bcos-ts/common'
import { invertBlinded } from '../arithmetic/blinding.ts'
import { bitLength, randomInteger } from '../arithmetic/integer.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { Residues } from '../arithmetic/residues.ts'
import type { CurvePoint } from '../pairing/curve.ts'
import type { Pairing } from '../pairing/pairing.ts'
import type { Texts } from '../texts.ts'
import { unlessFull, wasmField } from '../wasm/wasm-field.ts'
import { challengeOf, pointOf } from './challenge.ts'
import { readElement, readPoint, writePoint } from './elements.ts'
import { SignatureCheck } from './signature-check.ts'

type TextRecord = Readonly<Record<string, string>>

/** The scheme over one pairing. Keys and signatures are texts by name, as in their JSON. */
export interface GroupScheme {
  /** Bytes of a message that a signature covers without exception. */
  readonly messageBytes: number
  verify(signature: Texts, message: ByteText, groupKey: Texts): boolean
  sign(message: ByteText, keys: MemberKeys, random: RandomSource): TextRecord
  /** The certificate of the signer. */
  open(signature: Texts, openingKey: Texts): string
  createMember(groupKey: Texts, issuingKey: ByteText, random: RandomSource): TextRecord
  /** The key of the group without a member. */
  revoke(groupKey: Texts, issuingKey: ByteText, revoked: Texts): TextRecord
  /** The key of another member for the new key of the group. */
  update(member: Texts, revoked: Texts, groupKey: Texts): TextRecord
}

export interface MemberKeys {
  readonly groupKey: Texts
  readonly member: Texts
}

interface GroupPoints<TSecond> {
  readonly g1: CurvePoint<bigint>
  readonly h: CurvePoint<bigint>
  readonly u: CurvePoint<bigint>
  readonly v: CurvePoint<bigint>
  readonly g2: CurvePoint<TSecond>
}

type Check = Pick<GroupScheme, 'verify'>

/** Secrets are BigInt only. Verification has none, and runs in WebAssembly where it can. */
export class PairingScheme<TSecond, TTarget> implements GroupScheme {
  readonly messageBytes: number
  readonly #pairing: Pairing<bigint, TSecond, TTarget>
  /** Integers modulo the order of the groups. */
  readonly #scalars: Residues
  readonly #portableCheck: Check
  #fastCheck: Check | undefined

  constructor(pairing: Pairing<bigint, TSecond, TTarget>) {
    this.#pairing = pairing
    this.#portableCheck = new SignatureCheck(pairing)
    this.#scalars = new Residues(pairing.order)
    // A message as long as the field can lose its last bits.
    this.messageBytes = Math.ceil(bitLength(pairing.numbers.modulus) / 8) - 1
  }

  verify(signature: Texts, message: ByteText, groupKey: Texts): boolean {
    const fast = (this.#fastCheck ??= this.#createFastCheck())
    return unlessFull(
      () => fast.verify(signature, message, groupKey),
      () => this.#portableCheck.verify(signature, message, groupKey),
    )
  }

  sign(message: ByteText, { groupKey, member }: MemberKeys, random: RandomSource): TextRecord {
    const { first, order } = this.#pairing
    const { u, v, h } = this.#pointsOf(groupKey)
    const a = readPoint(first, member.get('A'))
    const x = this.#scalar(member.get('x'))
    const next = () => randomInteger(random, order)
    const [alpha, beta] = [next(), next()]
    const [kalpha, kbeta, kx, k1, k2] = [next(), next(), next(), next(), next()]
    const t1 = first.sum([u, alpha])
    const t2 = first.sum([v, beta])
    const t3 = first.sum([a, 1n], [h, alpha + beta])
    const r3 = this.#product(
      [this.#value(member, 'pr_A_g2'), kx],
      [this.#value(groupKey, 'pr_h_g2'), (alpha + beta) * kx - k1 - k2],
      [this.#value(groupKey, 'pr_h_w'), -kalpha - kbeta],
    )
    const points = [
      t1,
      t2,
      t3,
      first.sum([u, kalpha]),
      first.sum([v, kbeta]),
      first.sum([t1, kx], [u, -k1]),
      first.sum([t2, kx], [v, -k2]),
    ]
    const elements = points
      .map((point) => writePoint(first, point))
      .toSpliced(5, 0, this.#pairing.target.toHex(r3))
    const c = challengeOf(this.#pairing, elements, message) ?? 0n
    const scalar = (value: bigint) => this.#scalars.toHex(value)
    return {
      T1: writePoint(first, t1),
      T2: writePoint(first, t2),
      T3: writePoint(first, t3),
      c: scalar(c),
      ralpha: scalar(kalpha + c * alpha),
      rbeta: scalar(kbeta + c * beta),
      rx: scalar(kx + c * x),
      rdelta1: scalar(k1 + c * x * alpha),
      rdelta2: scalar(k2 + c * x * beta),
    }
  }

  open(signature: Texts, openingKey: Texts): string {
    const { first } = this.#pairing
    const [t1, t2, t3] = ['T1', 'T2', 'T3'].map((name) => readPoint(first, signature.get(name)))
    const [xi1, xi2] = [this.#scalar(openingKey.get('xi1')), this.#scalar(openingKey.get('xi2'))]
    return writePoint(first, first.sum([t3, 1n], [t1, -xi1], [t2, -xi2]))
  }

  /** Keys of a new group. `g2` generates the second group. */
  createGroup(
    g2: CurvePoint<TSecond>,
    random: RandomSource,
  ): Readonly<Record<GroupPart, TextRecord>> {
    const { first, order } = this.#pairing
    const [xi1, xi2, gamma] = [1, 2, 3].map(() => randomInteger(random, order - 1n) + 1n)
    const [g1, h] = [this.randomPoint(random), this.randomPoint(random)]
    const u = first.sum([h, invertBlinded(this.#scalars, xi1 ?? 0n)])
    const v = first.sum([h, invertBlinded(this.#scalars, xi2 ?? 0n)])
    const scalar = (value = 0n) => this.#scalars.toHex(value)
    return {
      groupKey: this.#groupKey({ g1, h, u, v, g2 }, gamma ?? 0n),
      openingKey: { xi1: scalar(xi1), xi2: scalar(xi2) },
      issuingKey: { gamma: scalar(gamma) },
    }
  }

  createMember(groupKey: Texts, issuingKey: ByteText, random: RandomSource): TextRecord {
    const { first, order } = this.#pairing
    const { g1, g2 } = this.#pointsOf(groupKey)
    const x = randomInteger(random, order)
    const a = first.sum([g1, invertBlinded(this.#scalars, this.#scalar(issuingKey) + x)])
    return this.#memberKey(a, x, g2)
  }

  revoke(groupKey: Texts, issuingKey: ByteText, revoked: Texts): TextRecord {
    const { first, second } = this.#pairing
    const gamma = this.#scalar(issuingKey)
    const factor = invertBlinded(this.#scalars, gamma + this.#scalar(revoked.get('x')))
    const { g1, g2, ...points } = this.#pointsOf(groupKey)
    const moved = { g1: first.sum([g1, factor]), g2: second.sum([g2, factor]) }
    return this.#groupKey({ ...points, ...moved }, gamma)
  }

  update(member: Texts, revoked: Texts, groupKey: Texts): TextRecord {
    const { first } = this.#pairing
    const x = this.#scalar(member.get('x'))
    const factor = invertBlinded(this.#scalars, x - this.#scalar(revoked.get('x')))
    const [a, other] = [member, revoked].map((key) => readPoint(first, key.get('A')))
    const moved = first.sum([other, factor], [a, -factor])
    return this.#memberKey(moved, x, this.#pointsOf(groupKey).g2)
  }

  randomPoint(random: RandomSource): CurvePoint<bigint> {
    return pointOf(this.#pairing, random.bytes(this.messageBytes + 1))
  }

  #createFastCheck(): Check {
    const numbers = wasmField(this.#pairing.numbers.modulus)
    if (numbers === undefined) return this.#portableCheck
    return unlessFull<Check>(
      () => new SignatureCheck(this.#pairing.over(numbers)),
      () => this.#portableCheck,
    )
  }

  #memberKey(a: CurvePoint<bigint>, x: bigint, g2: CurvePoint<TSecond>): TextRecord {
    const { first, target } = this.#pairing
    return {
      A: writePoint(first, a),
      pr_A_g2: target.toHex(this.#pairing.pair(a, g2)),
      x: this.#scalars.toHex(x),
    }
  }

  #groupKey({ g1, h, u, v, g2 }: GroupPoints<TSecond>, gamma: bigint): TextRecord {
    const { first, second, target } = this.#pairing
    const w = second.sum([g2, gamma])
    const g1g2 = this.#pairing.pair(g1, g2)
    return {
      g1: writePoint(first, g1),
      g2: writePoint(second, g2),
      h: writePoint(first, h),
      pr_g1_g2: target.toHex(g1g2),
      pr_g1_g2_inv: target.toHex(target.invert(g1g2)),
      pr_h_g2: target.toHex(this.#pairing.pair(h, g2)),
      pr_h_w: target.toHex(this.#pairing.pair(h, w)),
      u: writePoint(first, u),
      v: writePoint(first, v),
      w: writePoint(second, w),
    }
  }

  #pointsOf(groupKey: Texts): GroupPoints<TSecond> {
    const { first, second } = this.#pairing
    const point = (name: string) => readPoint(first, groupKey.get(name))
    const g2 = readPoint(second, groupKey.get('g2'))
    return { g1: point('g1'), h: point('h'), u: point('u'), v: point('v'), g2 }
  }

  #scalar(text: ByteText | undefined): bigint {
    return readElement(this.#scalars, text, 0n)
  }

  #value(key: Texts, name: string): TTarget {
    const { target } = this.#pairing
    return readElement(target, key.get(name), target.one)
  }

  /** A product of powers, with exponents modulo the order. */
  #product(...powers: readonly (readonly [TTarget, bigint])[]): TTarget {
    const reduced = powers.map(([base, power]) => [base, this.#scalars.normal(power)] as const)
    return powerProduct(this.#pairing.target, reduced)
  }
}

export type GroupPart = 'groupKey' | 'openingKey' | 'issuingKey'
