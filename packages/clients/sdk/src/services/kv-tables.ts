import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { NativeAddress, NativeContract, type NativeResult } from './native-contract.ts'
import { accepted, type TableRow, Tables } from './tables.ts'

/**
 * Tables with one row per key: `KVTableFactory` (protocol/system-contracts §11). Rows are read and written like those of other tables.
 * Contracts use `KVTable` objects for the same rows.
 */
export class KvTables {
  readonly #factory: NativeContract
  readonly #tables: Tables

  constructor(client: Client, account: SigningAccount) {
    this.#factory = new NativeContract({ client, account }, NativeAddress.kvTableFactory)
    this.#tables = new Tables(client, account)
  }

  /** Creates a table. Throws `SDK_TABLE_ERROR` with -50001 if the table exists. Other errors throw `SDK_TRANSACTION_FAILED`. */
  async create(
    name: string,
    keyField: string,
    valueFields: readonly string[],
  ): Promise<NativeResult> {
    const values = [name, keyField, valueFields.join(',')]
    const signature = 'createTable(string,string,string)'
    return accepted(name, await this.#factory.write({ signature, values }))
  }

  /** Creates or replaces the row of a key. */
  async set(name: string, key: string, row: TableRow): Promise<NativeResult> {
    const isThere = (await this.get(name, key)) !== undefined
    return isThere ? this.#tables.update(name, key, row) : this.#tables.insert(name, key, row)
  }

  async get(name: string, key: string): Promise<TableRow | undefined> {
    const [row] = await this.#tables.select(name, key)
    return row
  }

  /** Whether the table exists. */
  async exists(name: string): Promise<boolean> {
    return (await this.#tables.desc(name)) !== undefined
  }
}
