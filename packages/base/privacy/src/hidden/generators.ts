import { concatBytes, textToBytes, utf8 } from '@bcos-ts/common'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { ownPointSums } from '../curve/engine.ts'
import { BASE, type CurvePoint, hashToPoint, pointBytes, SCALAR_BYTES } from '../curve/points.ts'
import { readBase64 } from '../texts.ts'
import { GENERATORS } from './generators-data.ts'

/** Bits of the four numbers whose range a proof shows. */
export const RANGE_BITS = 128

const DOMAIN = 'BCOSTS-CT-V01-CS01-with-secp256k1_XMD:SHA-256_SSWU_RO_'
const generator = (name: string): CurvePoint => hashToPoint(utf8(name), DOMAIN)

/** Amounts are multiples of this point. Its first multiplication makes a table for the others. */
export const VALUE: CurvePoint = generator('value').precompute()
/** Takes the place of an auditor's key. Its private key is unknown. */
export const NO_AUDITOR: Uint8Array = pointBytes(generator('no auditor'))

/** Slots of the fixed points. Those of a proof follow, from `free` on. */
export const SLOT: Readonly<
  Record<'left' | 'right' | 'value' | 'product' | 'base' | 'free', number>
> = { left: 0, right: 128, value: 256, product: 257, base: 258, free: 259 }

/** Reads the fixed points into their slots. */
export function readGenerators(sums: PointSums): void {
  sums.read(0, textToBytes(readBase64(GENERATORS) ?? ''))
}

let withGenerators: PointSums | undefined

/** The engine of this thread, with the fixed points. They are read once, so that the engine keeps their tables. */
export function ownGenerators(): PointSums {
  if (withGenerators === undefined) readGenerators((withGenerators = ownPointSums()))
  return withGenerators
}

/** The fixed points, from their names. Takes a second, so that {@link GENERATORS} contains the result. */
export function computeGenerators(): Uint8Array {
  const indexes = Array.from({ length: RANGE_BITS }, (_, i) => i)
  const left = indexes.map((i) => generator(`left ${i}`))
  const right = indexes.map((i) => generator(`right ${i}`))
  const all = [...left, ...right, VALUE, generator('inner product'), BASE]
  return concatBytes(...all.map(pointBytes))
}

/** The sum of the points from `slot` on, each times its factor. */
export function sumOf(sums: PointSums, slot: number, factors: readonly bigint[]): Uint8Array {
  const sum = sums.sum(slot, bytesOf(factors))
  if (sum === undefined) throw new RangeError('a factor is not below the order')
  return sum
}

/** The scalars, one after the other. */
function bytesOf(factors: readonly bigint[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(SCALAR_BYTES * factors.length))
  factors.forEach((factor, i) => {
    for (let word = 1, rest = factor; word <= SCALAR_BYTES / 8 && rest !== 0n; word++, rest >>= 64n)
      view.setBigUint64(SCALAR_BYTES * (i + 1) - 8 * word, rest)
  })
  return new Uint8Array(view.buffer)
}
