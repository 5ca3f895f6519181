import { decodeAbi } from '@bcos-ts/protocol/abi'
import { resultCodeMessage, type VersionRules, versionRules } from '@bcos-ts/protocol/internal'
import {
  assertCondition,
  type Comparison,
  Doubts,
  isOrder,
  rowCheck,
} from '@bcos-ts/protocol/internal/conditions'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { codeOf } from '../client/failure.ts'
import { TableError } from '../errors.ts'
import { readJson } from '../json/read.ts'
import { NativeAddress, NativeContract, type NativeResult } from './native-contract.ts'
import { jsonOf, type ReadCondition, readCondition } from './table-conditions.ts'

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
/** Rows that one call reads for the check of a range. */
const PAGE = 2000

/**
 * CRUD tables of a chain: `TableFactory` and `CRUD` (protocol/system-contracts §2, §3). A condition that the contract
 * would drop or compare wrongly throws `PROTOCOL_INVALID_CONDITION`, and nothing is sent. Where a stored value is the
 * cause, `select` only warns.
 */
export class Tables {
  readonly #factory: NativeContract
  readonly #crud: NativeContract
  readonly #checksRows: boolean
  readonly #doubts = new Doubts()
  #version: string | undefined

  /** Before a range, the rows of the key are read, to find values that are no whole numbers. `checksRows: false` saves that. */
  constructor(
    client: Client,
    account: SigningAccount,
    options?: { readonly checksRows?: boolean },
  ) {
    this.#checksRows = options?.checksRows ?? true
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
    ...[where = {}, range]: [where?: TableCondition | undefined, range?: RowRange | undefined]
  ): Promise<NativeResult> {
    const values = [
      name,
      key,
      jsonOf(row),
      await this.#checked(name, key, readCondition(where, range, true)),
      '',
    ]
    return this.#crud.write({ signature: 'update(string,string,string,string,string)', values })
  }

  async remove(
    name: string,
    key: string,
    where: TableCondition = {},
    range?: RowRange,
  ): Promise<NativeResult> {
    const values = [
      name,
      key,
      await this.#checked(name, key, readCondition(where, range, true)),
      '',
    ]
    return this.#crud.write({ signature: 'remove(string,string,string,string)', values })
  }

  /** Matching rows of a key. Throws `SDK_TABLE_ERROR` with the code of the contract. */
  async select(
    name: string,
    key: string,
    where: TableCondition = {},
    range?: RowRange,
  ): Promise<readonly TableRow[]> {
    return this.#select(
      name,
      key,
      await this.#checked(name, key, readCondition(where, range, false), this.#doubts),
    )
  }

  /** The text to send. The contract itself reports an unknown table. With `doubts`, no stored value makes it throw. */
  async #checked(
    name: string,
    key: string,
    condition: ReadCondition,
    doubts?: Doubts,
  ): Promise<string> {
    const { json, comparisons, end } = condition
    const table = comparisons.length === 0 ? undefined : await this.desc(name)
    if (table === undefined) return json
    const hasNe = comparisons.some(({ operation }) => operation === 'ne')
    assertCondition(comparisons, { ...table, key }, hasNe ? await this.#rules() : undefined)
    const ofValues = comparisons.filter(({ field }) => field !== table.keyField)
    if (!this.#checksRows || !ofValues.some(isOrder)) return json
    try {
      await this.#checkRows(name, key, ofValues, end)
    } catch (error) {
      if (doubts === undefined) throw error
      doubts.warn(error)
    }
    return json
  }

  /** Throws `PROTOCOL_INVALID_CONDITION` if a range would misread a row before `end` rows have matched. */
  async #checkRows(
    name: string,
    key: string,
    ofValues: readonly Comparison[],
    end: number,
  ): Promise<void> {
    const matches = rowCheck(ofValues)
    const equal = ofValues.filter(({ field }) =>
      ofValues.every((one) => one.field !== field || one.operation === 'eq'),
    )
    const where = Object.fromEntries(equal.map(({ field, value }) => [field, { eq: value }]))
    for (let offset = 0, found = 0; found < end; offset += PAGE) {
      const rows = await this.#select(
        name,
        key,
        readCondition(where, { offset, count: PAGE }, false).json,
      )
      for (const row of rows)
        if (found < end && matches((field) => (Object.hasOwn(row, field) ? row[field] : undefined)))
          found++
      if (rows.length < PAGE) break
    }
  }

  /** `undefined` for a version that this release does not know. */
  async #rules(): Promise<VersionRules | undefined> {
    this.#version ??= (await this.#crud.client.node.getClientVersion()).supportedVersion
    try {
      return versionRules(this.#version)
    } catch {
      return undefined
    }
  }

  async #select(name: string, key: string, condition: string): Promise<readonly TableRow[]> {
    const values = [name, key, condition, '']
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
