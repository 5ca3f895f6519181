import { fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  type Block,
  decodeBlock,
  type DecodedBlock,
  DEFAULT_RULES,
  encodeBlock,
  genesisHash,
  transactionsRoot,
  type VersionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import type { BlockExecutor, BlockStore, TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { compareRows, type RowComparison } from './compare-rows.ts'
import {
  compareReceipts,
  compareTables,
  type Difference,
  type DifferenceKind,
  differenceOf,
  type FieldDifference,
} from './compare.ts'
import type { RecordedBlock, RecordedStateDiff, Recording } from './recording.ts'

/** Executes the blocks of a recording. */
export interface ReplayChain {
  readonly suite: CryptoSuite
  readonly store: BlockStore
  readonly executor: BlockExecutor
}

/** How many items equal their recording. */
export interface ReplayCount {
  readonly equal: number
  readonly different: number
}

/** The result of a replay. */
export interface ReplayReport {
  readonly folder: string
  readonly blocks: ReplayCount
  readonly receipts: ReplayCount
  /** Final rows of the database with their ids. */
  readonly rows: ReplayCount
  /** The first difference of each kind. */
  readonly differences: readonly Difference[]
  /** Labels of all transactions with different receipts, in order. */
  readonly differentReceipts: readonly string[]
}

/** Called after every block. */
export type ReplayProgress = (progress: {
  readonly block: number
  readonly transactions: number
}) => void

/** Executes a recording block by block from its genesis and compares every part of the blocks. */
export async function replayRecording(
  recording: Recording,
  openChain: (storage: TableStorage) => Promise<ReplayChain>,
  onProgress: ReplayProgress = () => {},
): Promise<ReplayReport> {
  const storage = createMemoryStorage()
  await storage.start()
  const chain = await openChain(storage)
  const run = new ReplayRun({ recording, chain, stateDiffs: await recording.stateDiffs() })
  let transactions = 0
  for await (const recorded of recording.blocks()) {
    await run.block(recorded)
    transactions += recorded.transactions.length
    onProgress({ block: recorded.number, transactions })
  }
  const rows = await compareRows(recording.rows(), storage)
  await storage.stop()
  return run.report(rows)
}

class ReplayRun {
  readonly #recording: Recording
  readonly #suite: CryptoSuite
  readonly #rules: VersionRules
  readonly #chain: ReplayChain
  readonly #stateDiffs: ReadonlyMap<number, RecordedStateDiff>
  readonly #first = new Map<DifferenceKind, Difference>()
  readonly #differentReceipts: string[] = []
  #blocks = { equal: 0, different: 0 }
  #receipts = { equal: 0, different: 0 }

  constructor(init: {
    readonly recording: Recording
    readonly chain: ReplayChain
    readonly stateDiffs: ReadonlyMap<number, RecordedStateDiff>
  }) {
    this.#recording = init.recording
    this.#suite = init.chain.suite
    this.#rules = init.recording.genesis.rules ?? DEFAULT_RULES
    this.#chain = init.chain
    this.#stateDiffs = init.stateDiffs
  }

  report(rows: RowComparison): ReplayReport {
    const block = this.#chain.store.height()
    if (rows.first !== undefined) this.#note({ kind: 'row', block, fields: [rows.first] })
    return {
      folder: this.#recording.folder,
      blocks: this.#blocks,
      receipts: this.#receipts,
      rows: { equal: rows.equal, different: rows.different },
      differences: [...this.#first.values()],
      differentReceipts: this.#differentReceipts,
    }
  }

  async block(recorded: RecordedBlock): Promise<void> {
    const isEqual = recorded.number === 0 ? this.#genesis(recorded) : await this.#execute(recorded)
    if (isEqual) this.#blocks.equal += 1
    else this.#blocks.different += 1
  }

  #genesis(recorded: RecordedBlock): boolean {
    const ours = genesisHash(this.#recording.genesis, this.#suite)
    const fields = differenceOf('hash', fromHex(recorded.hash), ours)
    return this.#note({ kind: 'genesis hash', block: 0, fields })
  }

  async #execute(recorded: RecordedBlock): Promise<boolean> {
    const rlp = fromHex(recorded.blockRlp)
    const theirs = decodeBlock(rlp, this.#suite)
    const proposal: Block = {
      ...theirs.block,
      header: {
        ...theirs.block.header,
        stateRoot: ZERO_HASH,
        dbHash: ZERO_HASH,
        receiptsRoot: ZERO_HASH,
      },
      receipts: [],
    }
    const executed = this.#chain.executor.execute(proposal)
    const ours: DecodedBlock = {
      block: { ...executed.block, signatures: theirs.block.signatures },
      hash: executed.hash,
    }
    const isStateEqual = this.#stateRoot({ theirs, ours }, executed.tables.hashedTables())
    const isEqual = [
      isStateEqual,
      this.#transactions(recorded, theirs),
      this.#compareReceipts(recorded, theirs, ours),
      this.#headers(recorded, theirs, ours),
      this.#note({
        kind: 'block encoding',
        block: recorded.number,
        fields: differenceOf('blockRlp', rlp, encodeBlock(ours.block, this.#suite, this.#rules)),
      }),
    ].every(Boolean)
    // Uses the recorded hashes, so that a difference does not affect later blocks.
    await this.#chain.store.commit(
      { block: theirs.block, hash: theirs.hash, tables: executed.tables },
      theirs.block.signatures,
    )
    return isEqual
  }

  #transactions(recorded: RecordedBlock, { block }: DecodedBlock): boolean {
    const results = block.transactions.map((transaction, index) => {
      const hash = fromHex(recorded.transactions[index]?.hash ?? '')
      return this.#note({
        kind: 'transaction hash',
        block: recorded.number,
        transaction: index,
        fields: differenceOf('hash', hash, transaction.hash),
      })
    })
    const root = transactionsRoot(block.transactions, this.#suite, this.#rules)
    const fields = differenceOf('transactionsRoot', block.header.transactionsRoot, root)
    results.push(this.#note({ kind: 'transactions root', block: recorded.number, fields }))
    return results.every(Boolean)
  }

  #compareReceipts(recorded: RecordedBlock, theirs: DecodedBlock, ours: DecodedBlock): boolean {
    const before = this.#receipts.different
    for (const [index, receipt] of theirs.block.receipts.entries()) {
      const mine = ours.block.receipts[index]
      const all = mine === undefined ? [MISSING] : compareReceipts(receipt, mine)
      // The root belongs to the block and is compared there.
      const fields = all.filter(({ field }) => field !== 'stateRoot')
      const label = recorded.transactions[index]?.label
      const place = {
        block: recorded.number,
        transaction: index,
        ...(label !== undefined && { label }),
      }
      if (this.#note({ kind: 'receipt', ...place, fields })) {
        this.#receipts.equal += 1
        continue
      }
      this.#receipts.different += 1
      this.#differentReceipts.push(`block ${recorded.number}, transaction ${index}: ${label ?? ''}`)
    }
    return this.#receipts.different === before
  }

  #stateRoot(
    { theirs, ours }: { readonly theirs: DecodedBlock; readonly ours: DecodedBlock },
    tables: Parameters<typeof compareTables>[1],
  ): boolean {
    const { header } = theirs.block
    const roots = differenceOf('stateRoot', header.stateRoot, ours.block.header.stateRoot)
    const diff = this.#stateDiffs.get(header.number)
    const rows = roots.length === 0 || diff === undefined ? [] : compareTables(diff, tables)
    return this.#note({ kind: 'state root', block: header.number, fields: [...roots, ...rows] })
  }

  #headers(recorded: RecordedBlock, theirs: DecodedBlock, ours: DecodedBlock): boolean {
    const { header } = theirs.block
    const block = header.number
    const receipts = differenceOf(
      'receiptsRoot',
      header.receiptsRoot,
      ours.block.header.receiptsRoot,
    )
    // The recorded hash instead of a computed one, to test the hash function too.
    const hashes = differenceOf('hash', fromHex(recorded.hash), ours.hash)
    const isRootEqual = this.#note({ kind: 'receipts root', block, fields: receipts })
    return this.#note({ kind: 'block hash', block, fields: hashes }) && isRootEqual
  }

  /** Returns `true` without a difference. Keeps the first difference of each kind. */
  #note(difference: Difference): boolean {
    if (difference.fields.length === 0) return true
    if (!this.#first.has(difference.kind)) this.#first.set(difference.kind, difference)
    return false
  }
}

const MISSING: FieldDifference = { field: 'receipt', recorded: 'present', ours: 'missing' }
