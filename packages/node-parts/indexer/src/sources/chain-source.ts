import { setTimeout } from 'node:timers/promises'
import { type Clock, monotonicClock, toHex, whenLoaded } from '@bcos-ts/common/internal'
import {
  accountTable,
  type Block,
  type CryptoSuite,
  DEFAULT_RULES,
  hashHeader,
  recoverSenders,
  type SignatureBatches,
  SystemTableName,
  type Transaction,
  type VersionRules,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { ETHEREUM_CHAIN_ID_KEY, type EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import type { BlockCommitted, BlockStore, ChangedRow } from '@bcos-ts/protocol/internal/ports'
import type { StorageWithHistory } from '@bcos-ts/storage-crud/history'
import type { BlockSource, SourceBlock } from '../block-source.ts'
import { IndexUnavailableError } from '../errors.ts'
import { withPackedRows } from '../prepared-block.ts'
import { type BlockEffects, Replay, type ReplayInit } from './replay.ts'
import { type GroupTraits, findGaps, visibleNotes } from './without-notes.ts'

/** Committed blocks that wait for the index. Their senders are known, which saves most of the work. */
const WAITING_MAX = 16
/** Signatures of old blocks are checked in small batches, so that those of new transactions do not wait. */
const RECOVERY_BATCH = 128
/** After a commit with transactions, the chain counts as busy for this time. */
const BUSY_MS = 1000

/** A chain in this process. */
export interface ChainSourceInit {
  readonly chain: Pick<BlockStore, 'height' | 'block' | 'onCommit' | 'numberOf'>
  /** The same chain. Without it, clones and wrapped coins are not recognised, and nothing is executed again. */
  readonly store?: Pick<BlockStore, 'codeOf' | 'transactionCount'> | undefined
  readonly suite: CryptoSuite
  /** Recovers the senders of old blocks on other cores. */
  readonly signatures?: SignatureBatches | undefined
  /** What a block did to the tables of applications; `undefined` when that is not known. @default that of `rows` */
  readonly rowChanges?: ((block: number) => readonly ChangedRow[] | undefined) | undefined
  /** The state, and the notes of execution. Without it, lists lack the coin and hidden payments, and say so. */
  readonly rows?:
    | Pick<StorageWithHistory, 'select' | 'notes' | 'rowChanges' | 'packedChanges'>
    | undefined
  readonly genesis?:
    | { readonly rules?: VersionRules | undefined; readonly ethereum?: EthereumGenesis | undefined }
    | undefined
  /** With it, blocks outside the history of state are executed again. */
  readonly replay?: ReplayInit | undefined
}

/** The blocks of a group's own store. */
export function chainSource(init: ChainSourceInit): BlockSource {
  const { chain, rows: state, genesis } = init
  const { rowChanges = state?.rowChanges } = init
  const reader = new BlockReader(init)
  const replay = init.replay && new Replay(init.replay, reader)
  const effectsOf = async ({ header, transactions }: Block): Promise<BlockEffects> => {
    if (transactions.length === 0) return { rows: rowChanges && [], notes: '[]' }
    const own = { rows: rowChanges?.(header.number), notes: state?.notes?.(header.number) }
    if (own.rows === undefined || own.notes === undefined)
      return (await replay?.effectsOf(header.number)) ?? own
    await replay?.close()
    return own
  }
  return {
    height: () => chain.height(),
    has: (number, hash) => whenLoaded(() => chain.numberOf(hash) === number),
    onBlock: (listener) => {
      if (replay !== undefined) replay.isStopped = false
      return chain.onCommit((committed) => {
        reader.note(committed)
        listener()
      })
    },
    block: async (number) => {
      const committed = await reader.read(number)
      const packed = init.rowChanges === undefined ? state?.packedChanges?.(number) : undefined
      const notes = packed && state?.notes?.(number)
      if (packed === undefined || notes === undefined)
        return sourceBlockOf(committed, await effectsOf(committed.block), init)
      await replay?.close()
      const block = sourceBlockOf(committed, { rows: undefined, notes }, init)
      return withPackedRows(block, packed, () => rowChanges?.(number))
    },
    genesis: async () => {
      const { balances = [] } = genesis?.ethereum ?? {}
      if (balances.length === 0) return undefined
      const { header } = present(await whenLoaded(() => chain.block(0)), 0)
      return { time: Number(header.timestamp), balances }
    },
    codeOf: (address) => init.store?.codeOf(address) ?? new Uint8Array(),
    storageOf: (address, slot) => {
      const table = accountTable(address, genesis?.rules ?? DEFAULT_RULES)
      return BigInt(state?.select(table, String(slot))[0]?.fields.get('value') ?? 0)
    },
    close: async () => {
      if (replay !== undefined) replay.isStopped = true
      await replay?.close()
    },
  }
}

function sourceBlockOf(
  { block, hash }: BlockCommitted,
  { rows, notes }: BlockEffects,
  { suite, rows: state }: ChainSourceInit,
): SourceBlock {
  const { header, transactions, receipts } = block
  const { number } = header
  const senders = transactions.map((transaction) => transaction.sender(suite) ?? ZERO_ADDRESS)
  const values = transactions.map(({ value }) => value)
  const time = Number(header.timestamp)
  const found = {
    number,
    hash: toHex(hash),
    time,
    transactions,
    values,
    senders,
    receipts,
    rows,
  }
  if (state === undefined) return { ...found, lacks: UNKNOWN }
  const hasCoin = firstBlockOf(state, SystemTableName.config, ETHEREUM_CHAIN_ID_KEY) < number
  if (notes !== undefined) return { ...found, hasCoin, notes: JSON.parse(notes) }
  const traits = { hasCoin, ...traitsOf(state, number, suite) }
  return {
    ...found,
    hasCoin,
    notes: visibleNotes(found, traits),
    lacks: findGaps(found, traits),
  }
}

const UNKNOWN = ['calls', 'undone'] as const

type State = Pick<StorageWithHistory, 'select'>

/** The earliest block from which a row of this key applies, or applied before its removal. */
function firstBlockOf(state: State, table: string, key: string): number {
  return state
    .select(table, key)
    .map(({ fields, blockNumber }) => Number(fields.get('enable_num') ?? blockNumber) || 0)
    .reduce((first, block) => Math.min(first, block), Infinity)
}

function traitsOf(state: State, block: number, suite: CryptoSuite): Omit<GroupTraits, 'hasCoin'> {
  const { tables, tableAccess } = SystemTableName
  return {
    isDeploymentRestricted: firstBlockOf(state, tableAccess, tables) <= block,
    hiddenAssets: firstBlockOf(state, tables, 'h_assets') <= block ? { suite } : undefined,
  }
}

/** Reads blocks with their senders. A busy chain keeps half of the time. */
class BlockReader {
  readonly #init: ChainSourceInit
  readonly #clock: Clock
  readonly #waiting = new Map<number, BlockCommitted>()
  #busyUntilMs = 0

  constructor(init: ChainSourceInit, clock: Clock = monotonicClock) {
    this.#clock = clock
    this.#init = init
  }

  note(committed: BlockCommitted): void {
    const { header, transactions } = committed.block
    this.#waiting.set(header.number, committed)
    this.#waiting.delete(header.number - WAITING_MAX)
    if (transactions.length > 0) this.#busyUntilMs = this.#clock.nowMs() + BUSY_MS
  }

  size(): number {
    const { chain, store } = this.#init
    return chain.height() + (store?.transactionCount().total ?? Infinity)
  }

  async read(number: number): Promise<BlockCommitted> {
    const { chain, suite } = this.#init
    let committed = this.#waiting.get(number)
    this.#waiting.delete(number)
    if (committed === undefined) {
      const block = present(await whenLoaded(() => chain.block(number)), number)
      committed = { block, hash: hashHeader(block.header, suite) }
    }
    await this.#recover(committed.block.transactions.filter(({ isSenderKnown }) => !isSenderKnown))
    return committed
  }

  async paced<T>(work: () => T): Promise<Awaited<T>> {
    const startMs = this.#clock.nowMs()
    const result = await work()
    if (startMs < this.#busyUntilMs) await setTimeout(this.#clock.nowMs() - startMs)
    return result
  }

  async #recover(transactions: readonly Transaction[]): Promise<void> {
    const { suite, signatures } = this.#init
    for (let at = 0; at < transactions.length; at += RECOVERY_BATCH) {
      const batch = transactions.slice(at, at + RECOVERY_BATCH)
      await this.paced(async () => {
        if (signatures !== undefined) await recoverSenders(batch, signatures)
        else for (const transaction of batch) transaction.sender(suite)
      })
    }
  }
}

function present<T>(value: T | undefined, block: number): T {
  if (value === undefined) throw new IndexUnavailableError(`the node lacks block ${block}`)
  return value
}
