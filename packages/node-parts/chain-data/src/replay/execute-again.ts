/**
 * Executes a stored chain from its genesis, to show that its state follows from its blocks.
 * @module
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { compareText, equalBytes, startAll, stopAll } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { CorruptChainError, openBlockStore } from '@bcos-ts/ledger/internal'
import type { Block, VersionRules } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockStore,
  RowsOfKey,
  StoreCipher,
  StoredRow,
  TableStorage,
} from '@bcos-ts/protocol/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { type StorageWithHistory, withHistory } from '@bcos-ts/storage-crud/history'
import { BLOCK_TABLES, canonicalRows } from '@bcos-ts/storage-crud/internal/snapshot'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'

/** All rows of a group, and how its blocks are executed. */
export interface ExecuteAgainInit {
  readonly rows: AsyncIterable<RowsOfKey>
  readonly height: number
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  /** Encrypts the temporary databases. */
  readonly cipher?: StoreCipher | undefined
  /** Writes block 0 into an empty storage. */
  readonly openChain: (
    storage: TableStorage,
  ) => Promise<{ readonly store: BlockStore; readonly executor: BlockExecutor }>
  /** Receives each executed block with the state before it. */
  readonly beforeCommit?: (block: Block, storage: TableStorage) => Promise<void>
  /** Receives the new chain before its first block. The function that it returns is awaited after each commit. */
  readonly follow?: (
    chain: BlockStore,
    storage: StorageWithHistory,
  ) => Promise<(block: number) => Promise<void>>
  /** Called after each block. */
  readonly progress?: (block: number) => void
}

/**
 * Needs twice the space of the group in the system's temporary folder. Throws `LEDGER_CORRUPT` with the first block or key
 * that differs, and `LEDGER_BLOCK_PENDING` while older blocks are still downloaded.
 */
export async function executeAgain(init: ExecuteAgainInit): Promise<void> {
  const { rows, height, suite, rules, cipher } = init
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-verify-'))
  const stored = createLevelStorage({ path: join(folder, 'stored'), cipher })
  const own = withHistory(
    cachedStorage(createLevelStorage({ path: join(folder, 'executed'), cipher }), {
      sharesRows: true,
    }),
    {
      path: join(folder, 'history'),
      blocks: init.follow === undefined ? 0 : 1,
      cipher,
    },
  )
  try {
    await startAll([stored, own])
    await stored.load?.(rows, height)
    const chain = openBlockStore({ storage: stored, suite, rules })
    const { store, executor } = await init.openChain(own)
    const afterCommit = await init.follow?.(store, own)
    for (let number = 1; number <= height; number++) {
      const block = chain.block(number)
      if (block === undefined) throw new CorruptChainError(`block ${number} is missing`)
      const executed = executor.execute(block)
      if (!equalBytes(executed.hash, chain.hashOf(number)!)) {
        throw new CorruptChainError(`block ${number}: its execution has another result`)
      }
      await init.beforeCommit?.(executed.block, own)
      await store.commit(executed, block.signatures)
      await afterCommit?.(number)
      init.progress?.(number)
    }
    await assertContained(stored, own)
    await assertContained(own, stored)
  } finally {
    await stopAll([stored, own])
    rmSync(folder, { recursive: true, force: true })
  }
}

async function assertContained(some: TableStorage, others: TableStorage): Promise<void> {
  for await (const one of some.scan()) {
    const { table, key, rows } = one
    if (BLOCK_TABLES.includes(table) || canonicalRows(one) === undefined) continue
    if (visible(rows) === visible(others.select(table, key))) continue
    throw new CorruptChainError(
      `the rows of the key ${JSON.stringify(key)} in table ${table} are not those that the blocks write`,
    )
  }
}

/** What a contract can read. C++ nodes forget some removed rows, and store no values in the implicit columns. */
function visible(rows: readonly StoredRow[]): string {
  return JSON.stringify(rows.filter(({ isRemoved }) => !isRemoved).map(fieldsOf))
}

const fieldsOf = ({ fields }: StoredRow) =>
  [...fields]
    .filter(([name]) => !/^_(?:id|num|status)_$/.test(name))
    .toSorted(([a], [b]) => compareText(a, b))
