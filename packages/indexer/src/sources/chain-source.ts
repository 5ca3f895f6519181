import { performance } from 'node:perf_hooks'
import { setTimeout } from 'node:timers/promises'
import { toHex, whenLoaded } from '@bcos-ts/common'
import {
  type CryptoSuite,
  hashHeader,
  recoverSenders,
  type SignatureBatches,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol'
import type { BlockCommitted, BlockStore, ChangedRow } from '@bcos-ts/protocol/ports'
import type { BlockSource } from '../block-source.ts'
import { IndexUnavailableError } from '../errors.ts'

/** Committed blocks that wait for the index. Their senders are known, which saves most of the work. */
const WAITING_MAX = 16
/** Signatures of old blocks are checked in small batches, so that those of new transactions do not wait. */
const RECOVERY_BATCH = 128
/** After a commit with transactions, the chain counts as busy for this time. */
const BUSY_MS = 1000

/** A chain in this process. */
export interface ChainSourceInit {
  readonly chain: Pick<BlockStore, 'height' | 'block' | 'onCommit' | 'numberOf'>
  readonly suite: CryptoSuite
  /** Recovers the senders of old blocks on other cores. */
  readonly signatures?: SignatureBatches | undefined
  /** What a block did to the tables of applications; `undefined` when that is not known. */
  readonly rowChanges?: ((block: number) => readonly ChangedRow[] | undefined) | undefined
}

/** The blocks of a group's own store. */
export function chainSource(init: ChainSourceInit): BlockSource {
  const { chain, suite, signatures, rowChanges } = init
  const waiting = new Map<number, BlockCommitted>()
  let busyUntilMs = 0
  const recover = async (transactions: readonly Transaction[]): Promise<void> => {
    for (let at = 0; at < transactions.length; at += RECOVERY_BATCH) {
      const startMs = performance.now()
      const batch = transactions.slice(at, at + RECOVERY_BATCH)
      if (signatures !== undefined) await recoverSenders(batch, signatures)
      else for (const transaction of batch) transaction.sender(suite)
      // A busy chain keeps half of the time.
      if (startMs < busyUntilMs) await setTimeout(performance.now() - startMs)
    }
  }
  return {
    height: () => chain.height(),
    has: (number, hash) => whenLoaded(() => chain.numberOf(hash) === number),
    onBlock: (listener) =>
      chain.onCommit((committed) => {
        const { header, transactions } = committed.block
        waiting.set(header.number, committed)
        waiting.delete(header.number - WAITING_MAX)
        if (transactions.length > 0) busyUntilMs = performance.now() + BUSY_MS
        listener()
      }),
    block: async (number) => {
      const { block, hash } = waiting.get(number) ?? {}
      waiting.delete(number)
      const { header, transactions, receipts } =
        block ?? present(await whenLoaded(() => chain.block(number)), number)
      await recover(transactions.filter(({ isSenderKnown }) => !isSenderKnown))
      return {
        number,
        hash: toHex(hash ?? hashHeader(header, suite)),
        time: Number(header.timestamp),
        transactions,
        senders: transactions.map((transaction) => transaction.sender(suite) ?? ZERO_ADDRESS),
        receipts,
        rows: rowChanges && (transactions.length === 0 ? [] : rowChanges(number)),
      }
    },
  }
}

function present<T>(value: T | undefined, block: number): T {
  if (value === undefined) throw new IndexUnavailableError(`the node lacks block ${block}`)
  return value
}
