/**
 * TableFactory, KVTableFactory, CRUD and the objects that they hand out, as their specification describes them: what a
 * call answers, and what it costs.
 * @module
 */
import {
  compareText,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import { type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { type Comparison, ModelCondition } from './condition.ts'
import {
  type Committed,
  fieldsOf,
  ModelBlock,
  type ModelRow,
  type ModelTable,
  newRow,
  sizeOf,
  UnknownFieldError,
} from './rows.ts'

export interface Call {
  /** 40 hexadecimal digits. */
  readonly to: string
  readonly signature: string
  readonly values: readonly AbiValue[]
}

export type Outcome =
  | { readonly type: 'done'; readonly output: string; readonly gas: number }
  | { readonly type: 'failed'; readonly text: string }

export const TABLE_FACTORY = '1001'.padStart(40, '0')
export const KV_TABLE_FACTORY = '1010'.padStart(40, '0')
export const CRUD = '1002'.padStart(40, '0')

export type ModelObject =
  | { readonly kind: 'Table' | 'KVTable'; readonly table: ModelTable }
  | { readonly kind: 'Entry'; readonly row: ModelRow }
  | { readonly kind: 'Entries'; readonly rows: readonly ModelRow[] }
  | { readonly kind: 'Condition'; readonly condition: ModelCondition }

/** A row of a KVTable is like any other to those who ask: only a database file knows the difference. */
class Failure extends Error {}

function fail(text = 'PrecompiledError'): never {
  throw new Failure(text)
}

const PRICE = {
  open: 200,
  create: 16_000,
  select: 200,
  insert: 10_000,
  update: 10_000,
  remove: 2500,
}
const COMPARISON_PRICE = 3

/** Adds up gas: operations, and the most bytes that were held. */
class Bill {
  operations = 0
  bytes: number

  constructor(bytes: number) {
    this.bytes = bytes
  }

  hold(bytes: number): void {
    this.bytes = Math.max(this.bytes, bytes)
  }

  total(): number {
    const words = Math.ceil(this.bytes / 32)
    return this.operations + 3 * words + Math.floor(words ** 2 / 512)
  }
}

const word = (value: bigint | number): Uint8Array => encodeAbi(['int256'], [BigInt(value)])

/** Signed numbers begin at 0x9000…, not at 0x8000…. */
function signed(value: AbiValue | undefined): bigint {
  const bits = BigInt.asUintN(256, BigInt(String(value)))
  return bits >> 252n < 9n ? bits : bits - 2n ** 256n
}

function addressIn(value: AbiValue | undefined): string {
  return String(value).replace(/^0x/, '')
}

/** Text as it was written, or the text of a number or an address. */
function stored(type: string, value: AbiValue | undefined): string {
  if (type === 'int256') return String(signed(value))
  return type === 'address' ? addressIn(value) : String(value)
}

const tableName = (name: AbiValue | undefined): string => `u_${String(name)}`

/** The native contracts of one block. */
export class ModelContracts {
  readonly block: ModelBlock
  readonly objects = new Map<string, ModelObject>()

  constructor(committed: Committed) {
    this.block = new ModelBlock(committed)
  }

  /** `gas` is what the caller lets it have. What a failed call wrote is undone. */
  call({ to, signature, values }: Call, gas = Number.POSITIVE_INFINITY): Outcome {
    const [, name = '', types = ''] = /^(\w*)\((.*)\)$/.exec(signature) ?? []
    const list = types === '' ? [] : types.split(',')
    const mark = this.block.changes.length
    const bill = new Bill(4 + encodeAbi(list, values).length)
    try {
      const output = this.#answer(to, name, { types: list, values, bill })
      bill.hold(output.length)
      const total = bill.total()
      if (total <= gas) return { type: 'done', output: toHex(output), gas: total }
      fail(`OutOfGas when executing precompiled Contract, gasUsed: ${total}, leftGas:${gas}`)
    } catch (error) {
      this.block.undoTo(mark)
      if (error instanceof Failure) return { type: 'failed', text: error.message }
      if (error instanceof UnknownFieldError) return { type: 'failed', text: 'PrecompiledError' }
      throw error
    }
  }

  #answer(to: string, name: string, call: Arguments): Uint8Array {
    if (to === TABLE_FACTORY || to === KV_TABLE_FACTORY) return this.#factory(to, name, call)
    if (to === CRUD) return this.#crud(name, call)
    const object = this.objects.get(to)
    switch (object?.kind) {
      case 'Table':
        return this.#table(object.table, name, call)
      case 'KVTable':
        return this.#kvTable(object.table, name, call)
      case 'Entry':
        return this.#entry(object.row, name, call)
      case 'Entries':
        return this.#entries(object.rows, name, call)
      case 'Condition':
        return this.#condition(object.condition, name, call)
      case undefined:
        throw new Error(`nothing is at ${to}`)
    }
  }

  #give(object: ModelObject): Uint8Array {
    const address = (0x10001 + this.objects.size).toString(16).padStart(40, '0')
    this.objects.set(address, object)
    return fromHex(address.padStart(64, '0'))
  }

  #rowAt(address: AbiValue | undefined): ModelRow {
    const object = this.objects.get(addressIn(address))
    return object?.kind === 'Entry' ? object.row : fail()
  }

  #conditionAt(address: AbiValue | undefined): ModelCondition {
    const object = this.objects.get(addressIn(address))
    return object?.kind === 'Condition' ? object.condition : fail()
  }

  #factory(to: string, name: string, { values, bill }: Arguments): Uint8Array {
    const isKv = to === KV_TABLE_FACTORY
    const [given, keyField, valueFields] = values
    if (name === 'createTable') {
      if (String(valueFields).split(',').includes(String(keyField))) {
        fail(`${isKv ? 'dumplicate' : 'duplicate'} field:${String(keyField)}`)
      }
      if (!this.block.create(tableName(given), String(keyField), String(valueFields))) {
        return word(-50_001)
      }
      bill.operations += PRICE.create
      return word(0)
    }
    if (name !== 'openTable') return EMPTY_BYTES
    const table = this.block.open(tableName(given))
    if (table === undefined && isKv) fail(`${tableName(given)} does not exist`)
    bill.operations += PRICE.open
    return table === undefined ? word(0) : this.#give({ kind: isKv ? 'KVTable' : 'Table', table })
  }

  #table(table: ModelTable, name: string, { values, bill }: Arguments): Uint8Array {
    const [key = '', first, second] = values
    switch (name) {
      case 'select': {
        const rows = table.select(String(key), this.#conditionAt(first))
        bill.hold(sizeOf(rows))
        bill.operations += PRICE.select * rows.length
        return this.#give({ kind: 'Entries', rows })
      }
      case 'insert': {
        const row = this.#rowAt(first)
        if (String(key).length > 255) fail('size of value/key greater than255')
        table.insert(String(key), row)
        bill.hold(sizeOf([row]))
        bill.operations += PRICE.insert
        return word(1)
      }
      case 'update': {
        const row = this.#rowAt(first)
        const count = table.update(String(key), row, this.#conditionAt(second))
        if (count > 0) bill.bytes = sizeOf([row]) * count
        bill.operations += PRICE.update * count
        return word(count)
      }
      case 'remove': {
        const count = table.remove(String(key), this.#conditionAt(first))
        bill.operations += PRICE.remove * count
        return word(count)
      }
      case 'newEntry':
        return this.#give({ kind: 'Entry', row: newRow() })
      case 'newCondition':
        return this.#give({ kind: 'Condition', condition: new ModelCondition() })
      default:
        return EMPTY_BYTES
    }
  }

  #kvTable(table: ModelTable, name: string, { values, bill }: Arguments): Uint8Array {
    const [key = '', entry] = values
    const find = (): readonly ModelRow[] => {
      const rows = table.select(String(key), new ModelCondition())
      bill.hold(sizeOf(rows))
      bill.operations += PRICE.select * rows.length
      return rows
    }
    switch (name) {
      case 'get': {
        const [row] = find()
        if (row === undefined) return concatBytes(word(0), word(0))
        return concatBytes(word(1), this.#give({ kind: 'Entry', row }))
      }
      case 'set': {
        const row = this.#rowAt(entry)
        if (String(key).length > 255) fail('size of value/key greater than255')
        const isNew = find().length === 0
        const count = isNew
          ? table.insert(String(key), row)
          : table.update(String(key), row, new ModelCondition())
        bill.bytes = sizeOf([row]) * count
        bill.operations += (isNew ? PRICE.insert : PRICE.update) * count
        return word(count)
      }
      case 'newEntry':
        return this.#give({ kind: 'Entry', row: newRow() })
      default:
        return EMPTY_BYTES
    }
  }

  #entry(row: ModelRow, name: string, { types, values, bill }: Arguments): Uint8Array {
    const [field, value] = values
    const text = row.fields.get(String(field)) ?? ''
    const padded = concatBytes(textToBytes(text.slice(0, 64)), new Uint8Array(64))
    bill.operations += { getBytes32: 96, getBytes64: 192 }[name] ?? 3
    switch (name) {
      case 'set':
        row.fields.set(String(field), stored(types[1] ?? '', value))
        return EMPTY_BYTES
      case 'getInt':
      case 'getUInt':
        return word(BigInt.asIntN(256, numberIn(text)))
      case 'getAddress': {
        if (!/^(?:0x)?[0-9a-fA-F]*$/.test(text)) fail()
        const digits = text.replace(/^0x/, '').toLowerCase()
        return fromHex((digits.length === 40 ? digits : '').padStart(64, '0'))
      }
      case 'getBytes32':
        return padded.slice(0, 32)
      case 'getBytes64':
        return padded.slice(0, 64)
      case 'getString':
        return encodeAbi(['string'], [textToBytes(text)])
      default:
        bill.operations = 0
        return EMPTY_BYTES
    }
  }

  #entries(rows: readonly ModelRow[], name: string, { values: [index] }: Arguments): Uint8Array {
    if (name === 'size') return word(rows.length)
    if (name !== 'get') return EMPTY_BYTES
    const place = BigInt.asUintN(64, signed(index))
    const row = place < rows.length ? rows[Number(place)] : undefined
    return this.#give({ kind: 'Entry', row: row ?? fail(`Entries no exists: ${place}`) })
  }

  #condition(condition: ModelCondition, name: string, call: Arguments): Uint8Array {
    const { types, values, bill } = call
    if (name === 'limit') {
      const numbers = values.map(signed)
      if (numbers.some((one) => one < 0n)) fail()
      const [offset = 0, count = 0] = [0n, ...numbers]
        .slice(-2)
        .map((one) => Number(BigInt.asIntN(32, one)))
      condition.limit(offset, count)
    } else if (isComparison(name)) {
      condition.bound(name, String(values[0]), stored(types[1] ?? '', values[1]))
    } else return EMPTY_BYTES
    bill.operations += COMPARISON_PRICE
    return EMPTY_BYTES
  }

  /** With JSON of nothing but objects and texts. */
  #crud(name: string, { values, bill }: Arguments): Uint8Array {
    const [given, key = '', ...texts] = values.map(String)
    if (name === 'insert' && key.length > 255) fail('size of value/key greater than255')
    const table = this.block.open(tableName(given))
    bill.operations += PRICE.open
    if (table === undefined) return word(-50_100)
    if (name === 'insert') {
      const row = rowOf(json(texts[0]))
      table.insert(key, row)
      bill.hold(sizeOf([row]))
      bill.operations += PRICE.insert
      return word(1)
    }
    if (name === 'update' && rowOf(json(texts[0])).fields.has(table.keyField)) return word(-51_503)
    const condition = conditionOf(json(texts[name === 'update' ? 1 : 0]), bill)
    if (name === 'update') {
      const row = rowOf(json(texts[0]))
      const count = table.update(key, row, condition)
      bill.hold(sizeOf([row]) * count)
      bill.operations += PRICE.update * count
      return word(count)
    }
    if (name === 'remove') {
      const count = table.remove(key, condition)
      bill.operations += PRICE.remove * count
      return word(count)
    }
    const rows = table.select(key, condition)
    bill.operations += PRICE.select * rows.length
    return encodeAbi(['string'], [textToBytes(listed(rows))])
  }
}

interface Arguments {
  readonly types: readonly string[]
  readonly values: readonly AbiValue[]
  readonly bill: Bill
}

function isComparison(name: string): name is Comparison {
  return /^(?:EQ|NE|[GL][TE])$/.test(name)
}

/** Octal behind a leading zero. */
function numberIn(text: string): bigint {
  const [, sign = '', digits] = /^(-?)(0[0-7]*|[1-9]\d*)$/.exec(text) ?? []
  if (digits === undefined) fail()
  const value = BigInt(digits.startsWith('0') ? `0o0${digits}` : digits)
  return sign === '' ? value : -value
}

function rowOf(values: object): ModelRow {
  const row = newRow()
  for (const [field, value] of Object.entries(values)) row.fields.set(field, String(value))
  return row
}

function conditionOf(conditions: object, bill: Bill): ModelCondition {
  const condition = new ModelCondition()
  for (const [field, bounds] of membersOf(conditions)) {
    if (/^_|_$|^$/.test(field)) continue
    for (const [name, value] of membersOf(bounds)) {
      bill.operations += COMPARISON_PRICE
      const comparison = name.toUpperCase()
      if (isComparison(comparison)) condition.bound(comparison, field, String(value))
      else condition.limit(...pairOf(String(value)))
    }
  }
  return condition
}

function json(text = '{}'): object {
  const value: object = JSON.parse(text)
  return value
}

function membersOf(value: unknown): [string, unknown][] {
  return Object.entries(Object(value)).toSorted(([a], [b]) => compareText(a, b))
}

function pairOf(text: string): [number, number] {
  const [offset = 0, count = 0] = text.split(',').map(Number)
  return [offset, count]
}

function listed(rows: readonly ModelRow[]): string {
  const objects = rows.map((row) => {
    const members = fieldsOf(row).map(([name, value]) => `      "${name}" : "${value}"`)
    return `   {\n${members.join(',\n')}\n   }`
  })
  return objects.length === 0 ? '[]\n' : `[\n${objects.join(',\n')}\n]\n`
}
