/**
 * What holds for every public function that takes bytes.
 * @module
 */
import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { isDeepStrictEqual, types } from 'node:util'
import { runInNewContext } from 'node:vm'
import { isBcosError } from '@bcos-ts/common'
import type { RandomBytes, Row } from './table.ts'

/** An argument, and all the memory that can be reached through it. */
interface Argument {
  readonly value: unknown
  readonly memory: Uint8Array | number[]
}
type Form = (bytes: Uint8Array) => Argument

const ForeignBytes: Uint8ArrayConstructor = runInNewContext('Uint8Array')
/** It is odd, so that a view is not aligned to words. */
const MARGIN = 67

const whole = (memory: Argument['memory']): Argument => ({ value: memory, memory })
const plain: Form = (bytes) => whole(new Uint8Array(bytes))

function inside(memory: Uint8Array, bytes: Uint8Array): Argument {
  memory.fill(0xa5).set(bytes, MARGIN)
  return { value: memory.subarray(MARGIN, -MARGIN), memory }
}

const FORMS: Readonly<Record<string, Form>> = {
  'a Uint8Array': plain,
  'a Buffer': (bytes) => inside(Buffer.alloc(bytes.length + 2 * MARGIN), bytes),
  'a view': (bytes) => inside(new Uint8Array(bytes.length + 2 * MARGIN), bytes),
  'bytes of another realm': (bytes) => inside(new ForeignBytes(bytes.length + 2 * MARGIN), bytes),
  'an array of numbers': (bytes) => whole(Array.from(bytes)),
}

/** Values of other types, each with the bytes that it may be read as. A value without such bytes must be refused. */
function otherTypes(bytes: Uint8Array, row: Row): [string, unknown, Uint8Array?][] {
  const letters = 'z'.repeat(Math.max(1, bytes.length))
  const digits = `0x${Buffer.from(bytes).toString('hex')}`
  const wide = [256, ...bytes.subarray(1)]
  const { buffer } = new Uint8Array(bytes)
  return [
    row.text === 'utf8' ? ['text', letters, Buffer.from(letters)] : ['text', letters],
    ['hexadecimal text', digits, row.text === 'utf8' ? Buffer.from(digits) : bytes],
    ['a number', bytes.length],
    ['true', true],
    ['null', null],
    ['undefined', undefined],
    ['an object', {}],
    ['an object with a length', { length: bytes.length }],
    ['an array with 256', wide],
    ['an array of letters', letters.split('')],
    ['a Uint16Array', Uint16Array.from(wide)],
    ['an ArrayBuffer', buffer, bytes],
    ['a DataView', new DataView(buffer), bytes],
  ]
}

function seededBytes(seed: string): RandomBytes {
  let count = 0
  const next = (outputLength: number): Buffer =>
    createHash('shake128', { outputLength }).update(`${seed} ${count++}`).digest()
  return (length, lengthMax = length) =>
    new Uint8Array(next(length + (next(4).readUInt32BE() % (lengthMax - length + 1))))
}

/** A deep copy for comparisons, in which all classes of bytes look alike. */
function snapshot(value: unknown): unknown {
  if (types.isUint8Array(value)) return { bytes: Buffer.from(value).toString('hex') }
  if (typeof value === 'function') return 'function'
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Map || value instanceof Set) return [...value].map(snapshot)
  return Object.entries(value).map(([key, member]) => [key, snapshot(member)])
}

const start = (row: Row, values: readonly unknown[]): unknown =>
  Reflect.apply(row.call, undefined, values)
const finish = async (result: unknown): Promise<unknown> =>
  snapshot(typeof result === 'function' ? await result() : result)
const resultOf = async (row: Row, values: readonly unknown[]): Promise<unknown> =>
  finish(await start(row, values))
const copiesOf = (inputs: readonly Uint8Array[]): unknown[] => inputs.map((one) => plain(one).value)

async function faultOfForm(
  row: Row,
  given: readonly Argument[],
  expected: unknown,
): Promise<string | undefined> {
  const memoryNow = (): string => given.map(({ memory }) => memory.join(',')).join(' ')
  const values = given.map(({ value }) => value)
  const before = memoryNow()
  const result = await start(row, values)
  if (memoryNow() !== before) return 'is changed'
  if (typeof result !== 'function' && !isDeepStrictEqual(snapshot(result), expected))
    return 'gives another result'
  if (row.view === undefined) for (const { memory } of given) memory.fill(0x5a)
  const overwritten = memoryNow()
  if (!isDeepStrictEqual(await finish(result), expected)) return 'is kept, or read wrongly'
  return memoryNow() === overwritten ? undefined : 'is changed later'
}

async function* faultsOfTypes(row: Row, inputs: readonly Uint8Array[]): AsyncGenerator<string> {
  for (const [index, bytes] of inputs.entries()) {
    const resultWith = (value: unknown): Promise<unknown> =>
      resultOf(row, copiesOf(inputs).with(index, value))
    for (const [type, value, meaning] of otherTypes(bytes, row)) {
      if ((value ?? null) === null && row.optional?.includes(index) === true) continue
      const fault = await resultWith(value).then(
        async (result) => {
          const right = meaning && (await resultWith(plain(meaning).value).catch(String))
          return meaning && isDeepStrictEqual(result, right) ? undefined : 'is not refused'
        },
        (error: unknown) => (isBcosError(error) ? undefined : `has no code: ${String(error)}`),
      )
      if (fault !== undefined) yield `${type} as argument ${index} ${fault}`
    }
  }
}

/** Describes each property that a row breaks. `BCOS_TS_SEED` selects other inputs. */
export async function faultsOf(row: Row): Promise<string[]> {
  const random = seededBytes(`${process.env['BCOS_TS_SEED'] ?? 30} ${row.name}`)
  const faults = new Set<string>()
  for (let run = 0; run < (row.runs ?? 4); run++) {
    const inputs = await row.bytes(random)
    const expected = await resultOf(row, copiesOf(inputs))
    for (const [name, form] of Object.entries(FORMS)) {
      const fault = await faultOfForm(row, inputs.map(form), expected).catch(
        (error: unknown) => `is refused: ${String(error)}`,
      )
      if (fault !== undefined) faults.add(`${name} ${fault}`)
    }
    if (run === 0) for await (const fault of faultsOfTypes(row, inputs)) faults.add(fault)
  }
  return [...faults]
}
