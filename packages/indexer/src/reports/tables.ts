/**
 * The tables for reporting tools, and the row of each item of the index.
 * @module
 */
import { type AbiItem, argumentsOf } from '@bcos-ts/protocol/abi'
import type {
  ChainPosition,
  ContractRegistration,
  IndexedEvent,
  IndexedRowChange,
  IndexedTransaction,
  IndexedTransfer,
  ReportTable,
  ReportValue,
} from '@bcos-ts/protocol/ports'

/** A longer text is NULL. */
const TEXT_MAX = 131_072

export interface Table<T> extends ReportTable {
  /** `place` counts the items of one event or, for rows, of one block. */
  readonly rowOf: (item: T, place: number) => readonly ReportValue[]
}

const POSITION = { block_number: 'integer', transaction_index: 'integer' } as const
const SIGNED = { time: 'time', transaction_hash: 'word', sender: 'word' } as const
const signed = (one: ChainPosition) => [one.time, one.transactionHash, one.sender]
const limited = (text: string | null): string | null =>
  text !== null && text.length > TEXT_MAX ? null : text
/** PostgreSQL refuses JSON with this character. */
const withoutNul = (escape: string): string => (escape.endsWith('0') ? '\uFFFD' : escape)
const json = (value: unknown): string | null =>
  value === null ? null : limited(JSON.stringify(value).replaceAll(/\\(?:\\|u0000)/g, withoutNul))

export const TRANSACTIONS: Table<IndexedTransaction> = {
  name: 'index_transactions',
  columns: {
    ...POSITION,
    ...SIGNED,
    contract: 'word',
    is_creation: 'boolean',
    selector: 'word',
    method: 'text',
    outcome: 'word',
    status: 'integer',
  },
  keyLength: 2,
  indexed: ['time', 'sender'],
  rowOf: (one) => [
    one.blockNumber,
    one.transactionIndex,
    ...signed(one),
    one.contract,
    one.isCreation,
    one.selector,
    limited(one.method),
    one.outcome,
    one.status,
  ],
}

export const EVENTS: Table<IndexedEvent> = {
  name: 'index_events',
  columns: {
    ...POSITION,
    log_index: 'integer',
    ...SIGNED,
    contract: 'word',
    event: 'text',
    arguments: 'text',
    topics: 'text',
    data: 'text',
  },
  keyLength: 3,
  indexed: ['time', 'contract'],
  rowOf: (one) => [
    one.blockNumber,
    one.transactionIndex,
    one.logIndex,
    ...signed(one),
    one.contract,
    limited(one.event),
    json(one.arguments && Object.fromEntries(argumentsOf(one))),
    one.topics.join(' '),
    limited(one.data),
  ],
}

export const TRANSFERS: Table<IndexedTransfer> = {
  name: 'index_transfers',
  columns: {
    ...POSITION,
    log_index: 'integer',
    item: 'integer',
    ...SIGNED,
    token: 'word',
    standard: 'word',
    token_id: 'word',
    payer: 'word',
    payee: 'word',
    amount: 'amount',
    amount_text: 'word',
  },
  keyLength: 4,
  indexed: ['time', 'payer', 'payee'],
  rowOf: (one, item) => [
    one.blockNumber,
    one.transactionIndex,
    one.logIndex,
    item,
    ...signed(one),
    one.token,
    one.standard,
    one.tokenId,
    one.from,
    one.to,
    one.amount,
    one.amount,
  ],
}

export const CONTRACTS: Table<ContractRegistration & { readonly abi: readonly AbiItem[] | null }> =
  {
    name: 'index_contracts',
    columns: {
      address: 'word',
      name: 'text',
      abi: 'text',
      is_by_deployer: 'boolean',
      block_number: 'integer',
      ...SIGNED,
    },
    keyLength: 1,
    indexed: [],
    rowOf: (one) => [
      one.address,
      one.name,
      json(one.abi),
      one.isByDeployer,
      one.blockNumber,
      ...signed(one),
    ],
  }

export const ROWS: Table<IndexedRowChange> = {
  name: 'index_rows',
  columns: {
    block_number: 'integer',
    item: 'integer',
    time: 'time',
    table_name: 'text',
    row_key: 'text',
    row_index: 'integer',
    old_fields: 'text',
    new_fields: 'text',
  },
  keyLength: 2,
  indexed: ['time'],
  rowOf: (one, item) => [
    one.blockNumber,
    item,
    one.time,
    one.table,
    limited(one.key),
    one.row,
    json(one.before),
    json(one.after),
  ],
}

/** One row with the block up to which all tables are complete. */
export const STATE: ReportTable = {
  name: 'index_state',
  columns: { id: 'integer', block_number: 'integer' },
  keyLength: 1,
  indexed: [],
}
