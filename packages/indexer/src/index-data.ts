/**
 * The content of an index: what a block adds to it, and where each query looks.
 * @module
 */
import type { CryptoSuite, HashText } from '@bcos-ts/protocol'
import type { ByteStore, IndexedAddress } from '@bcos-ts/protocol/ports'
import type { SourceBlock } from './block-source.ts'
import { addressOf, Filter } from './filter.ts'
import { Balances } from './lists/balances.ts'
import { Contracts } from './lists/contracts.ts'
import { eventKeys, eventRecord } from './lists/event-record.ts'
import { Registrations } from './lists/registrations.ts'
import { Rows } from './lists/rows.ts'
import { Transactions } from './lists/transactions.ts'
import { Transfers } from './lists/transfers.ts'
import { Entries } from './store/entries.ts'
import { RecordList } from './store/record-list.ts'

/** An index of another format is built again. */
export const FORMAT = 1

export interface Head {
  readonly format: number
  readonly block: number
  /** `undefined` before the first block. */
  readonly hash: HashText | undefined
  readonly transfers: number
  readonly rowsFrom: number
}

export function readHead(store: ByteStore): Head {
  const empty = { format: FORMAT, block: 0, hash: undefined, transfers: 0, rowsFrom: 1 }
  return new Entries(store).getJson<Head>('head') ?? empty
}

export class IndexData {
  readonly suite: CryptoSuite
  readonly transactions: Transactions
  readonly events: RecordList
  readonly transfers: Transfers
  readonly balances: Balances
  readonly registrations: Registrations
  readonly contracts: Contracts
  readonly rows: Rows
  head: Head
  readonly #entries: Entries

  constructor(store: ByteStore, suite: CryptoSuite) {
    const entries = new Entries(store)
    this.#entries = entries
    this.suite = suite
    this.head = readHead(store)
    this.transactions = new Transactions(entries)
    this.events = new RecordList(entries, 'events', eventKeys)
    this.transfers = new Transfers(suite)
    this.balances = new Balances(entries)
    this.registrations = new Registrations(entries, suite)
    this.contracts = new Contracts(entries, suite, this.registrations)
    this.rows = new Rows(entries)
  }

  get pendingBytes(): number {
    return this.#entries.pendingBytes
  }

  /** Adds the next block in memory. After an error, the object must be dropped. */
  add(block: SourceBlock): void {
    let { transfers } = this.head
    for (const [index, { logs }] of block.receipts.entries()) {
      const body = this.transactions.add(block, index)
      const published = this.registrations.add(block, index, body)
      if (published !== undefined) this.contracts.learn(published.address, published.abi)
      for (const [logIndex, log] of logs.entries()) {
        this.events.append(block, eventRecord(body, logIndex, log))
        for (const transfer of this.transfers.of(log)) {
          this.balances.add(block, log.address, transfer)
          transfers += 1
        }
      }
    }
    for (const change of block.rows ?? []) this.rows.add(block, change)
    const rowsFrom = block.rows === undefined ? block.number + 1 : this.head.rowsFrom
    this.head = { format: FORMAT, block: block.number, hash: block.hash, transfers, rowsFrom }
  }

  /** Writes all added blocks in one atomic batch. */
  flush(): Promise<void> {
    const { transactions, events, balances, registrations, rows } = this
    for (const part of [transactions.list, events, balances, registrations.list, rows.list])
      part.save()
    this.#entries.setJson('head', this.head)
    return this.#entries.flush()
  }

  address(input: unknown): IndexedAddress {
    const address = addressOf('address', new Filter(input, ['address']).text('address') ?? '')
    return {
      address: `0x${address}`,
      creation: this.registrations.creation(address) ?? null,
      registration: this.registrations.valid(address) ?? null,
      abi: this.contracts.abi(address) ?? null,
      token: this.balances.totals(address) ?? null,
    }
  }
}
