/**
 * The state variables of a defined contract. They are rows of one table, whose name comes from the address of the
 * contract. Users reach only tables with the prefix `u_` or `_user_`, so they can neither create nor open it.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { AbiParameter } from '@bcos-ts/protocol/abi'
import { ResultCode } from '@bcos-ts/protocol/internal'
import type { TableDefinition } from '@bcos-ts/protocol/ports'
import { newRow, ownTable, putRow } from '../contracts/rows.ts'
import { Mistake } from '../custom/mistake.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { Codec } from './codec.ts'
import { countBytes, countStep, GAS } from './meter.ts'
import { assertName, parseVariable } from './parse.ts'
import type { Variable } from './types.ts'

/** Gives the frame of a running call, or fails the call if it may not do this. */
export interface Access {
  toRead(): NativeFrame
  toWrite(): NativeFrame
}

function typeText({ type, components }: AbiParameter): string {
  const fields = components?.map((one) => `${typeText(one)} ${one.name}`.trim())
  return fields === undefined ? type : type.replace('tuple', () => `(${fields.join(', ')})`)
}

/**
 * One state variable of a defined contract. Its keys and values are hexadecimal text and keys are short, so that they fit into the columns
 * of every SQL engine.
 */
export class StateVariable {
  readonly name: string
  /** The type in one spelling. The names of fields count, because two fields of one type could change places. */
  readonly type: string
  readonly #table: TableDefinition
  readonly #keys: Codec | undefined
  readonly #value: Codec

  constructor(address: number, name: string, text: string) {
    assertName(name, 'state')
    const { keys, value } = parseVariable(text)
    this.name = name
    this.type = keys.reduceRight(
      (inner, key) => `mapping(${typeText(key)} => ${inner})`,
      typeText(value),
    )
    this.#table = { name: `native_${address.toString(16)}`, keyField: 'key', valueFields: 'value' }
    this.#keys = keys.length === 0 ? undefined : new Codec(keys)
    this.#value = new Codec([value])
  }

  /** The variable as one call sees it. */
  open(access: Access): Variable<unknown[], unknown> {
    return {
      get: (...keys) => this.#decode(this.#read(access.toRead(), keys)),
      has: (...keys) => this.#read(access.toRead(), keys) !== '',
      set: (...all) => this.#write(access.toWrite(), all.slice(0, -1), this.#encode(all.at(-1))),
      // Deleting writes an empty value. A removed row would stay in the list of its key, which would grow with each new value.
      delete: (...keys) => this.#write(access.toWrite(), keys, ''),
    }
  }

  #encode(value: unknown): string {
    const data = this.#value.encode([value])
    if (data !== undefined) return toHex(data)
    throw new Mistake(`set ${this.name} to a value that does not fit ${this.#value.text}`)
  }

  #decode(stored: string): unknown {
    const values = stored === '' ? this.#value.zeros() : this.#value.decode(fromHex(stored))
    if (values !== undefined) return values[0]
    throw new Mistake(`found a value of another type in ${this.name}`)
  }

  #rowKey(frame: NativeFrame, keys: readonly unknown[]): string {
    if (this.#keys === undefined && keys.length === 0) return this.name
    const data = this.#keys?.encode(keys)
    if (data === undefined)
      throw new Mistake(`used keys of ${this.name} that do not fit ${this.#keys?.text ?? '()'}`)
    countBytes(frame, data.length)
    frame.gas.add(GAS.readByte * data.length)
    return `${this.name}:${toHex(frame.suite.hash(data))}`
  }

  #read(frame: NativeFrame, keys: readonly unknown[]): string {
    const key = this.#rowKey(frame, keys)
    const stored = frame.tables.open(this.#table.name)?.select(key)[0]?.get('value') ?? ''
    countStep(frame, stored.length / 2)
    frame.gas.charge('Select')
    frame.gas.add((GAS.readByte * stored.length) / 2)
    return stored
  }

  #write(frame: NativeFrame, keys: readonly unknown[], value: string): void {
    const { tables, gas } = frame
    const key = this.#rowKey(frame, keys)
    countStep(frame, value.length / 2)
    gas.charge('Update')
    gas.add((GAS.writtenByte * value.length) / 2)
    // A table stays open in its block after its creation was rolled back. Rows that are then written without a new
    // entry in the catalogue would be lost in the next block.
    if (tables.create(this.#table, undefined) === ResultCode.done) gas.charge('CreateTable')
    putRow(ownTable(tables, this.#table), key, newRow(tables, { value }), undefined)
  }
}
