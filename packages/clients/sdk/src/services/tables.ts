import { isBcosError } from '@bcos-ts/common/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { resultCodeMessage, type VersionRules, versionRules } from '@bcos-ts/protocol/internal'
import {
  assertCondition,
  type Comparison,
  isOrder,
  rowTest,
} from '@bcos-ts/protocol/internal/conditions'
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { SigningAccount } from '../account.ts'
import { ask } from '../client/ask.ts'
import type { Client } from '../client/client.ts'
import { codeOf, reasonOf } from '../client/failure.ts'
import { type RpcError, TableError, TransactionFailedError } from '../errors.ts'
import { readJson } from '../json/read.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { NativeAddress, NativeContract, type NativeResult } from './native-contract.ts'
import { jsonOf, readCondition } from './table-conditions.ts'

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
/** Rows that one call reads for a range. */
const PAGE = 2000
/** The number of rows by which each page overlaps the previous one, to detect that a new block has moved the rows in between. */
const OVERLAP = 20

const METHOD_NOT_FOUND = -32_601

/** The comparisons of a table's value fields, of which at least one is a range, with the table's key field. */
interface RangeOfTable {
  readonly keyField: string
  readonly comparisons: readonly Comparison[]
}

interface Search extends RangeOfTable {
  readonly isWrite: boolean
  readonly end: number
}

const valueOf = (row: TableRow, field: string): string | undefined =>
  Object.hasOwn(row, field) ? row[field] : undefined

/** The result of a write to a table. Throws `SDK_TABLE_ERROR` if the contract has refused it. */
export function accepted(table: string, result: NativeResult): NativeResult {
  if (result.code >= 0) return result
  throw new TableError(table, result.code, result.receipt)
}

/**
 * CRUD tables of a chain: `TableFactory` and `CRUD` (protocol/system-contracts §2, §3). A condition that the contract
 * would drop or compare wrongly throws `PROTOCOL_INVALID_CONDITION`, and nothing is sent. A refusal of the contract
 * throws `SDK_TABLE_ERROR`, with its code in `details.nativeCode`.
 */
export class Tables {
  readonly #factory: NativeContract
  readonly #crud: NativeContract
  readonly #checksRows: boolean
  #version: string | undefined
  /** Whether the node may know `findTableRows`. C++ nodes do not. */
  #asksNode = true

  /**
   * By default, the node or this class checks a comparison such as `gt` on all rows of the key. With `checksRows: false` the contract does,
   * and finds only values that are whole numbers.
   */
  constructor(
    client: Client,
    account: SigningAccount,
    options?: { readonly checksRows?: boolean },
  ) {
    this.#checksRows = options?.checksRows ?? true
    this.#factory = new NativeContract({ client, account }, NativeAddress.tableFactory)
    this.#crud = new NativeContract({ client, account }, NativeAddress.crud)
  }

  /** Creates a table. Refusals: -50000 no permission, -50001 the table exists. An invalid name throws `SDK_TRANSACTION_FAILED`. */
  async create(
    name: string,
    keyField: string,
    valueFields: readonly string[],
  ): Promise<NativeResult> {
    const values = [name, keyField, valueFields.join(',')]
    const signature = 'createTable(string,string,string)'
    return accepted(name, await this.#factory.write({ signature, values }))
  }

  /** Adds a row under a key. The `code` of the result is the number of rows. Refusals: -50000 no permission, -50100 unknown table. */
  async insert(name: string, key: string, row: TableRow): Promise<NativeResult> {
    const values = [name, key, jsonOf(row), '']
    const signature = 'insert(string,string,string,string)'
    return accepted(name, await this.#crud.write({ signature, values }))
  }

  /**
   * Changes the matching rows of a key, with the result and refusals of {@link insert}. Further refusals: -51502, -51503 the new values
   * contain the key.
   */
  async update(
    name: string,
    key: string,
    row: TableRow,
    ...[where = {}, range]: [where?: TableCondition | undefined, range?: RowRange | undefined]
  ): Promise<NativeResult> {
    const values = [name, key, jsonOf(row), await this.#forWrite(name, key, where, range), '']
    const signature = 'update(string,string,string,string,string)'
    return accepted(name, await this.#crud.write({ signature, values }))
  }

  /** Removes the matching rows of a key, with the result and refusals of {@link insert}. */
  async remove(
    name: string,
    key: string,
    where: TableCondition = {},
    range?: RowRange,
  ): Promise<NativeResult> {
    const values = [name, key, await this.#forWrite(name, key, where, range), '']
    const signature = 'remove(string,string,string,string)'
    return accepted(name, await this.#crud.write({ signature, values }))
  }

  /** What a write to this table returns or throws, for a receipt of `Client.resend`, `replace` or `waitForReceipt`. */
  resultOf(name: string, receipt: TransactionReceipt): NativeResult {
    if (receipt.status !== 0)
      throw new TransactionFailedError(receipt, reasonOf(receipt, this.#crud.account.suite))
    const code = codeOf(receipt.output) ?? 0
    return accepted(name, { receipt, code, message: resultCodeMessage(code) })
  }

  /** Matching rows of a key. A range finds every stored number in it, also `9.50`. */
  async select(
    name: string,
    key: string,
    where: TableCondition = {},
    range?: RowRange,
  ): Promise<readonly TableRow[]> {
    const { json, comparisons, start, end } = readCondition(where, range, false)
    const own = await this.#comparedHere(name, key, comparisons)
    if (own === undefined) return this.#select(name, key, json)
    return (await this.#find(name, key, { ...own, isWrite: false, end })).slice(start)
  }

  /** The condition of a write as the text to send. Throws `PROTOCOL_INVALID_CONDITION` if the chain would misread a stored value. */
  async #forWrite(
    name: string,
    key: string,
    where: TableCondition,
    range?: RowRange,
  ): Promise<string> {
    const { json, comparisons, end } = readCondition(where, range, true)
    const own = await this.#comparedHere(name, key, comparisons)
    if (own !== undefined) await this.#find(name, key, { ...own, isWrite: true, end })
    return json
  }

  /**
   * Checks the comparisons, and returns those of value fields if they contain a range. `undefined` leaves them to the
   * contract, which also reports an unknown table.
   */
  async #comparedHere(
    name: string,
    key: string,
    comparisons: readonly Comparison[],
  ): Promise<RangeOfTable | undefined> {
    const table = comparisons.length === 0 ? undefined : await this.desc(name)
    if (table === undefined) return undefined
    const hasNe = comparisons.some(({ operation }) => operation === 'ne')
    assertCondition(comparisons, { ...table, key }, hasNe ? await this.#rules() : undefined)
    const ofValues = comparisons.filter(({ field }) => field !== table.keyField)
    if (!this.#checksRows || !ofValues.some(isOrder)) return undefined
    return { keyField: table.keyField, comparisons: ofValues }
  }

  /** Reads the rows of a key until `end` of them have matched. */
  async #find(name: string, key: string, search: Search): Promise<TableRow[]> {
    const { comparisons, isWrite, end } = search
    const test = rowTest(comparisons, isWrite)
    const found: TableRow[] = []
    const take = (rows: readonly TableRow[]): void => {
      for (const row of rows)
        if (found.length < end && test((field) => valueOf(row, field))) found.push(row)
    }
    const ofNode = await this.#foundByNode(name, key, search)
    if (ofNode !== null) {
      take(ofNode)
      return found
    }
    // Only the equalities are sent to the contract. This class checks the other comparisons.
    const equal = comparisons.filter(({ field }) =>
      comparisons.every((one) => one.field !== field || one.operation === 'eq'),
    )
    const where = Object.fromEntries(equal.map(({ field, value }) => [field, { eq: value }]))
    const read = (range?: RowRange) =>
      this.#select(name, key, readCondition(where, range, false).json)
    let page = await read({ count: PAGE })
    take(page)
    for (let offset = 0; page.length === PAGE && found.length < end;) {
      const seen = JSON.stringify(page.slice(-OVERLAP))
      offset += PAGE - OVERLAP
      page = await read({ offset, count: PAGE })
      if (JSON.stringify(page.slice(0, OVERLAP)) !== seen) {
        // A block has moved the rows between two pages, so all rows are read again in one call, which sees a single block.
        found.length = 0
        take(await read())
        break
      }
      take(page.slice(OVERLAP))
    }
    return found
  }

  /** The matching rows as the node finds them with `findTableRows`. `null` when the node does not compare them, for whatever reason it gives. */
  async #foundByNode(
    name: string,
    key: string,
    { end, ...search }: Search,
  ): Promise<readonly TableRow[] | null> {
    if (!this.#asksNode) return null
    const comparisons = search.comparisons.map((one) => ({ ...one }))
    const asked = { ...search, comparisons, count: Number.isSafeInteger(end) ? end : null }
    try {
      return await ask(this.#crud.client, declared.findTableRows, name, key, asked)
    } catch (error) {
      if (!isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) throw error
      if (error.details.rpcCode === METHOD_NOT_FOUND) this.#asksNode = false
      return null
    }
  }

  /** The rules of the chain's version; `undefined` for a version that this release does not know. */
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
    if (output.length === WORD) throw new TableError(name, codeOf(output) ?? 0)
    const [text] = decodeAbi(['string'], output)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the contract answers with a list of rows
    return readJson('select', String(text)) as readonly TableRow[]
  }

  /** The columns of a table; `undefined` for an unknown table. */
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
