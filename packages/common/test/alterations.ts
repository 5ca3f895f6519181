/**
 * Checks that a receiver uses only what a signature or a proof covers: alters each part of an honest message in turn, and
 * reports the alterations that the receiver accepts with another result. `BCOS_TS_SEED` selects other bits and items.
 * @module
 */
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { isBcosError } from '../src/index.ts'

/** Decoders that cut or round a number lose one of these. */
const STEPS = [1n, 2n ** 32n, 2n ** 53n, 2n ** 64n]
const HEX = /^(0x)?([\da-f]+)$/

/** The place and the kind of a change, and the changed copy. */
type Alteration = readonly [name: string, value: unknown]
/** Chooses a number below `count`. */
type Pick = (count: number) => number

const NUMBERS = await fc.sample(fc.noBias(fc.nat()), { numRuns: 1009 })

function seededPick(): Pick {
  let at = 0
  return (count) => (NUMBERS[at++ % NUMBERS.length] ?? 0) % count
}

function* ofBytes(bytes: Uint8Array, pick: Pick): Generator<Alteration> {
  yield ['with a further byte', Uint8Array.from([...bytes, 0])]
  if (bytes.length === 0) return
  yield ['without its last byte', bytes.slice(0, -1)]
  for (const at of new Set([0, pick(bytes.length), bytes.length - 1]))
    yield [`with a flipped bit in byte ${at}`, bytes.with(at, bytes[at]! ^ (1 << pick(8)))]
}

function* ofText(text: string, pick: Pick): Generator<Alteration> {
  yield ['with further digits', `${text}00`]
  yield ['in capitals', text.toUpperCase().replace(/^0X/, '0x')]
  yield ['with another prefix', text.startsWith('0x') ? text.slice(2) : `0x${text}`]
  if (text === '') return
  const at = pick(text.length)
  yield [
    `with another character ${at}`,
    text.slice(0, at) + (text[at] === '1' ? '2' : '1') + text.slice(at + 1),
  ]
  const [, prefix = '', digits] = HEX.exec(text) ?? []
  if (digits === undefined) return
  const isDecimal = /^\d{1,20}$/.test(text)
  for (const step of STEPS) {
    const sum = BigInt(isDecimal ? text : `0x${digits}`) + step
    yield [`plus ${step}`, prefix + sum.toString(isDecimal ? 10 : 16).padStart(digits.length, '0')]
  }
}

function* ofList(list: readonly unknown[], pick: Pick): Generator<Alteration> {
  if (list.length === 0) return
  const at = pick(list.length)
  yield ['empty', []]
  yield [`without item ${at}`, list.toSpliced(at, 1)]
  yield [`with item ${at} appended`, [...list, list[at]]]
  yield [`with item ${at} in all places`, list.map(() => list[at])]
  yield ['with its first item last', [...list.slice(1), list[0]]]
  yield ['reversed', list.toReversed()]
  for (const [index, item] of list.entries())
    for (const [name, value] of alterationsOf(item, pick))
      yield [`${index} ${name}`, list.with(index, value)]
}

function* ofObject(object: object, pick: Pick): Generator<Alteration> {
  const entries = Object.entries(object)
  yield ['with a further field', { ...object, amount: 1 }]
  for (const [key, item] of entries) {
    const [otherKey = key, other] = entries[pick(entries.length)] ?? []
    yield [`without ${key}`, Object.fromEntries(entries.filter(([name]) => name !== key))]
    if (typeof item === 'string' && typeof other === 'string')
      yield [`${key} swapped with ${otherKey}`, { ...object, [key]: other, [otherKey]: item }]
    for (const [name, value] of alterationsOf(item, pick))
      yield [`${key} ${name}`, { ...object, [key]: value }]
  }
}

function* alterationsOf(value: unknown, pick: Pick): Generator<Alteration> {
  if (typeof value === 'string') yield* ofText(value, pick)
  else if (typeof value === 'boolean') yield ['negated', !value]
  else if (typeof value === 'bigint') for (const step of STEPS) yield [`plus ${step}`, value + step]
  else if (typeof value === 'number')
    for (const step of [...STEPS, -1, 0.5]) yield [`plus ${step}`, value + Number(step)]
  else if (value instanceof Uint8Array) yield* ofBytes(value, pick)
  else if (Array.isArray(value)) yield* ofList(value, pick)
  else if (typeof value === 'object' && value !== null) yield* ofObject(value, pick)
}

export interface SignedFormat<T> {
  /** An honest message. It can consist of objects, lists, texts, numbers and bytes. */
  readonly message: T
  /** Returns all that the receiver uses. It refuses a message with `undefined`, or with a typed error. */
  readonly receive: (message: T) => unknown
  /** Whether an alteration is tried. A receiver that takes typed values gets none that lack a field. */
  readonly isTried?: (name: string) => boolean
}

/** Leaves out the alterations that no decoder returns, because a field is missing. */
export const keepsFields = (name: string): boolean => !/without \w+$/.test(name)

/** Names each alteration that the receiver accepts with another result, or refuses with an untyped error. */
export async function uncoveredAlterations<T>(format: SignedFormat<T>): Promise<readonly string[]> {
  const { message, receive, isTried = () => true } = format
  const honest = await receive(message)
  if (honest === undefined) throw new Error('the receiver refuses the honest message')
  const found: string[] = []
  for (const [name, altered] of alterationsOf(message, seededPick())) {
    if (!isTried(name) || isDeepStrictEqual(altered, message)) continue
    try {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a dishonest sender keeps to no type
      const used = await receive(altered as T)
      if (used !== undefined && !isDeepStrictEqual(used, honest)) found.push(name)
    } catch (error) {
      if (!isBcosError(error)) found.push(`${name}: ${String(error)}`)
    }
  }
  return found
}
