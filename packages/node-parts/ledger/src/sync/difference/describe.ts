/**
 * Builds the report on a block whose execution result on this node differs from the group's, without asking any peer.
 * @module
 */
import { bytesToText, equalBytes, isBcosError, to0x, toHex } from '@bcos-ts/common'
import {
  type BlockHeader,
  type CryptoSuite,
  decodeList,
  decodeReceipt,
  type LogEntry,
  type Receipt,
  receiptsRoot,
  type VersionRules,
} from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockTrace,
  DifferingField,
  DifferingReceipt,
  ExecutionDifference,
  PlacedTransaction,
} from '@bcos-ts/protocol/internal/ports'
import type { DifferingBlock } from '../blocks/import-block.ts'
import { type Writers, writersOf, writtenRows } from './compare-rows.ts'
import { differingField } from './values.ts'

const BLOCK_ITEMS = 5
const RECEIPTS_ITEM = 4
const WRITTEN_MAX = 2000

/**
 * The report on a block whose execution result differs on this node, with the data that a later
 * comparison of rows needs.
 */
export interface Described {
  readonly difference: ExecutionDifference
  readonly writers: Writers
  readonly transactions: readonly PlacedTransaction[]
}

/**
 * Builds the report on a block whose result differs on this node. If the executor supports tracing,
 * executes the block again serially to record each transaction's writes.
 */
export function describeDifference(
  { bytes, block, hash, own }: DifferingBlock,
  components: {
    readonly suite: CryptoSuite
    readonly executor: Pick<BlockExecutor, 'trace'>
    readonly rules?: VersionRules | undefined
    readonly from: string
    readonly atMs: number
  },
): Described {
  const { suite, executor, rules, from, atMs } = components
  const trace = traced(executor, block)
  const writers = writersOf(trace?.written ?? [])
  const transactions = block.transactions.map(({ hashText }, index) => ({ index, hash: hashText }))
  const theirs = receiptsIn(bytes, { suite, rules, root: block.header.receiptsRoot })
  const receipts = compareReceipts(theirs ?? [], own.block.receipts, { transactions, suite })
  const rows = own.tables.hashedRows?.() ?? []
  const written = writtenRows(rows, { writers, suite, most: WRITTEN_MAX })
  const difference: ExecutionDifference = {
    code: 'SYNC_EXECUTION_DIFFERS',
    height: block.header.number,
    atMs,
    expectedHash: toHex(hash),
    ownHash: toHex(own.hash),
    from,
    header: headerFields(
      { header: block.header, receipts: theirs },
      { header: own.block.header, receipts: own.block.receipts },
    ),
    hasReceipts: theirs !== undefined,
    receipt: receipts[0] ?? null,
    differingReceipts: receipts.length,
    isCausedByLanes: trace !== undefined && equalBytes(trace.executed.hash, hash),
    row: null,
    differingRows: 0,
    rows: '',
    transactions: transactions.map((one) => one.hash),
    written: written.rows,
    writtenLeftOut: written.leftOut,
  }
  return { difference, writers, transactions }
}

function traced(
  executor: Pick<BlockExecutor, 'trace'>,
  block: DifferingBlock['block'],
): BlockTrace | undefined {
  try {
    return executor.trace(block)
  } catch (error) {
    // If the second execution fails, the report is created without a trace.
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/**
 * The receipts that a peer sent with the block. `undefined` if they cannot be decoded or do not
 * match the header's receipts root.
 */
function receiptsIn(
  bytes: Uint8Array,
  terms: {
    readonly suite: CryptoSuite
    readonly rules: VersionRules | undefined
    readonly root: Uint8Array
  },
): readonly Receipt[] | undefined {
  try {
    const list = decodeList(bytes, BLOCK_ITEMS).list(RECEIPTS_ITEM)
    const receipts = list.items.map((_, i) => decodeReceipt(list.list(i)))
    const root = receiptsRoot(receipts, terms.suite, terms.rules)
    return equalBytes(root, terms.root) ? receipts : undefined
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

interface Side {
  readonly header: BlockHeader
  readonly receipts: readonly Receipt[] | undefined
}

/**
 * Lists the header's roots and the total gas, as the group has them and as this node computed them.
 * Equal fields are included, because an equal transactions root is useful to know.
 */
function headerFields(expected: Side, own: Side): readonly DifferingField[] {
  const names = ['stateRoot', 'receiptsRoot', 'transactionsRoot', 'dbHash'] as const
  return [
    ...names.map((field) => ({
      field,
      expected: to0x(expected.header[field]),
      own: to0x(own.header[field]),
    })),
    {
      field: 'gas of all receipts',
      expected: gasOf(expected.receipts),
      own: gasOf(own.receipts),
    },
  ]
}

function gasOf(receipts: readonly Receipt[] | undefined): string | null {
  if (receipts === undefined) return null
  return String(receipts.reduce((sum, { gasUsed }) => sum + gasUsed, 0n))
}

/** Lists the receipts that differ, with their differing fields. Ignores the state root, which would differ in every receipt. */
function compareReceipts(
  expected: readonly Receipt[],
  own: readonly Receipt[],
  {
    transactions,
    suite,
  }: { readonly transactions: readonly PlacedTransaction[]; readonly suite: CryptoSuite },
): DifferingReceipt[] {
  return expected.flatMap((receipt, index) => {
    const transaction = transactions[index]
    const ours = own[index]
    if (transaction === undefined || ours === undefined) return []
    const a = receiptTexts(receipt)
    const b = receiptTexts(ours)
    const names = Object.keys(a).filter((name) => a[name] !== b[name])
    const fields = names.map((name) =>
      differingField(name, { expected: a[name], own: b[name] }, suite),
    )
    return fields.length === 0 ? [] : [{ transaction, fields }]
  })
}

function receiptTexts(receipt: Receipt): Readonly<Record<string, string>> {
  return {
    status: String(receipt.status),
    gasUsed: String(receipt.gasUsed),
    contractAddress: receipt.contractAddress,
    output: bytesToText(receipt.output),
    remainGas: String(receipt.remainGas),
    logs: receipt.logs.map(logText).join(' '),
  }
}

const logText = ({ address, topics, data }: LogEntry): string =>
  `${address}[${topics.map(to0x).join(',')}]${to0x(data)}`
