import { InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'
import { resultCodeMessage } from '@bcos-ts/protocol'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { codeOf } from '../client/failure.ts'
import { TableError } from '../errors.ts'
import { readJson } from '../json/read.ts'
import { NativeAddress, NativeContract, type NativeResult } from './native-contract.ts'

/** One row. Every value is text. */
export type TableRow = Readonly<Record<string, string>>

/** Comparison of a value. Numbers are written as text. */
export type TableOperation = 'eq' | 'ne' | 'gt' | 'ge' | 'lt' | 'le'

/** Conditions for rows, such as `{ price: { gt: '5' } }`. */
export type TableCondition = Readonly<
  Record<string, Readonly<Partial<Record<TableOperation | 'limit', string>>>>
>

/** Selects a part of the matching rows. */
export interface RowRange {
  /**
   * @default 0
   */
  readonly offset?: number
  readonly count: number
}

/** The names of a table's columns. Several rows can have the same key. */
export interface TableDescription {
  readonly keyField: string
  readonly valueFields: readonly string[]
}

const WORD = 32

/** CRUD tables of a chain: `TableFactory` and `CRUD` (protocol/system-contracts §2, §3). */
export class Tables {
  readonly #factory: NativeContract
  readonly #crud: NativeContract

  constructor(client: Client, account: SigningAccount) {
    this.#factory = new NativeContract({ client, account }, NativeAddress.tableFactory)
    this.#crud = new NativeContract({ client, account }, NativeAddress.crud)
  }

  /** Codes: -50000, -50001 the table exists. An invalid name throws `SDK_TRANSACTION_FAILED`. */
  create(name: string, keyField: string, valueFields: readonly string[]): Promise<NativeResult> {
    const values = [name, keyField, valueFields.join(',')]
    return this.#factory.write({ signature: 'createTable(string,string,string)', values })
  }

  /** Codes: -50000, -50100 unknown table; otherwise the number of rows. */
  async insert(name: string, key: string, row: TableRow): Promise<NativeResult> {
    const values = [name, key, jsonOf(row), '']
    return this.#crud.write({ signature: 'insert(string,string,string,string)', values })
  }

  /** Codes: those of {@link insert}, -51502, -51503 the new values contain the key. */
  async update(
    name: string,
    key: string,
    row: TableRow,
    where: TableCondition = {},
  ): Promise<NativeResult> {
    const values = [name, key, jsonOf(row), conditionOfWrite(where), '']
    return this.#crud.write({ signature: 'update(string,string,string,string,string)', values })
  }

  async remove(name: string, key: string, where: TableCondition = {}): Promise<NativeResult> {
    const values = [name, key, conditionOfWrite(where), '']
    return this.#crud.write({ signature: 'remove(string,string,string,string)', values })
  }

  /** Matching rows of a key. Throws `SDK_TABLE_ERROR` with the code of the contract. */
  async select(
    name: string,
    key: string,
    where: TableCondition = {},
    range?: RowRange,
  ): Promise<readonly TableRow[]> {
    const limit = range && { limit: { limit: `${range.offset ?? 0},${range.count}` } }
    const values = [name, key, jsonOf({ ...where, ...limit }), '']
    const signature = 'select(string,string,string,string)'
    const output = await this.#crud.readOutput({ signature, values })
    if (output.length === WORD) {
      const code = codeOf(output) ?? 0
      throw new TableError(name, code, resultCodeMessage(code))
    }
    const [text] = decodeAbi(['string'], output)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the contract answers with a list of rows
    return readJson('select', String(text)) as readonly TableRow[]
  }

  /** `undefined` for an unknown table. */
  async desc(name: string): Promise<TableDescription | undefined> {
    const [keyField, valueFields] = await this.#crud.read({
      signature: 'desc(string)',
      values: [name],
      outputs: ['string', 'string'],
    })
    if (keyField === '' || keyField === undefined) return undefined
    return { keyField: String(keyField), valueFields: String(valueFields).split(',') }
  }
}

/** JSON would write a Map as an empty object, and NaN as null. */
function jsonOf(record: object): string {
  return JSON.stringify(record, (name, value: unknown) => {
    if (typeof value === 'bigint') return String(value)
    if (
      /^(?:Map|Set|Promise|function)$/.test(typeNameOf(value)) ||
      (typeof value === 'number' && !Number.isFinite(value))
    )
      throw new InvalidArgumentError(
        name || 'a row or condition',
        'must consist of plain objects and text',
      )
    return value
  })
}

/** JSON leaves out `undefined`, so that such a condition would change rows that it was meant to spare. */
function conditionOfWrite(where: TableCondition): string {
  for (const [field, comparisons] of Object.entries({ ...where })) {
    if (Object.values({ ...comparisons }).every((value) => value === undefined))
      throw new InvalidArgumentError(
        `the condition for ${field}`,
        "must have a comparison, such as { eq: '5' }",
      )
  }
  return jsonOf(where)
}
