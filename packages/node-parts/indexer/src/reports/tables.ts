/**
 * The tables for reporting tools, and the row of each item of the index.
 * @module
 */
import { type AbiItem, argumentsOf } from '@bcos-ts/protocol/internal/abi'
import type {
  ChainPosition,
  ContractRegistration,
  IndexedEvent,
  IndexedRowChange,
  IndexedTransaction,
  IndexedTransfer,
  IndexGap,
  ReportTable,
  ReportValue,
} from '@bcos-ts/protocol/internal/ports'

/** A longer text is NULL. */
const TEXT_MAX = 131_072

export interface Table<T> extends ReportTable {
  /** `place` counts the items of one event or, for rows, of one block. */
  readonly rowOf: (item: T, place: number) => readonly ReportValue[]
  /** Whether an item has a row. @default all have */
  readonly has?: (item: T) => boolean
}

const POSITION = { block_number: 'integer', transaction_index: 'integer' } as const
const SIGNED = { time: 'time', transaction_hash: 'word', sender: 'word' } as const
const signed = (one: ChainPosition) => [one.time, one.transactionHash, one.sender]
const amountsOf = (amount: string | null) => [amount, amount]
const limited = (text: string | null): string | null =>
  text !== null && text.length > TEXT_MAX ? null : text
/** PostgreSQL refuses JSON with this character. */
const withoutNul = (escape: string): string => (escape.endsWith('0') ? '\uFFFD' : escape)
const json = (value: unknown): string | null =>
  value === null ? null : limited(JSON.stringify(value).replaceAll(/\\(?:\\|u0000)/g, withoutNul))

/** The report table with the transactions. */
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
    ...amountsOf(one.isAmountHidden === true ? null : one.amount),
  ],
}

// A node may create tables, but need not have the right to alter them. So later columns are in tables of their own.

export const VALUES: Table<IndexedTransaction> = {
  name: 'index_values',
  columns: { ...POSITION, amount: 'amount', amount_text: 'word' },
  keyLength: 2,
  indexed: [],
  has: ({ value = '0' }) => value !== '0',
  rowOf: (one) => [one.blockNumber, one.transactionIndex, ...amountsOf(one.value ?? null)],
}

export const HIDDEN_PAYMENTS: Table<IndexedTransfer> = {
  name: 'index_hidden_payments',
  columns: { ...POSITION, log_index: 'integer', item: 'integer', asset: 'text' },
  keyLength: 4,
  indexed: [],
  has: ({ standard }) => standard === 'hidden',
  rowOf: (one, item) => [
    one.blockNumber,
    one.transactionIndex,
    one.logIndex,
    item,
    one.asset ?? null,
  ],
}

/** `transaction_hash` is empty for a range of blocks. */
export const GAPS: Table<IndexGap> = {
  name: 'index_gaps',
  columns: {
    from_block: 'integer',
    kind: 'word',
    transaction_hash: 'word',
    to_block: 'integer',
    reason: 'text',
  },
  keyLength: 3,
  indexed: [],
  rowOf: (one) => [one.fromBlock, one.kind, one.transactionHash ?? '', one.toBlock, one.reason],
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

/** The report table with the changes of rows. */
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

/** One row with the block up to which all tables are complete, apart from {@link GAPS}. */
export const STATE: ReportTable = {
  name: 'index_state',
  columns: { id: 'integer', block_number: 'integer' },
  keyLength: 1,
  indexed: [],
}

/** One row with the format of the tables, and the first and the last block of their ranges of gaps; 0 without any. */
export const COVERAGE: ReportTable = {
  name: 'index_coverage',
  columns: { id: 'integer', format: 'integer', first_gap: 'integer', last_gap: 'integer' },
  keyLength: 1,
  indexed: [],
}
