/**
 * Builds a new journal from the backup of a lost one. It copies only what a scan of the chain would find too. An open request or
 * the approval of a vote must not come back, because it may have been declined or used since.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { fail } from '../errors.ts'
import { below, Journal } from '../store/journal.ts'
import { OperationStore } from './operation-store.ts'

const WRITTEN_AT_ONCE = 500

/** What to restore. `from` and `to` are the folders of two journals that no service has open. */
export interface JournalRestore {
  readonly from: string
  readonly to: string
  /** The groups to restore, each with the block up to which the node has the chain of the lost journal. */
  readonly heights: ReadonlyMap<number, number>
  readonly onCount: (operations: number) => void
}

/**
 * The key prefixes that are copied as they are, because their values come only from the chain. The index of lists and the daily
 * totals are rebuilt by saving the operations.
 */
const keptPrefixes = (group: number): readonly string[] => [
  `counter/${group}/scanned`,
  `counter/${group}/confirmed/`,
  `openOrder/${group}/`,
  `counter/${group}/orders/`,
  `note/${group}/`,
  `sealedSums/${group}/`,
]

async function withJournal(path: string, work: (journal: Journal) => Promise<void>): Promise<void> {
  const journal =
    (await Journal.open(path, () => {})) ??
    fail('SERVICE_UNAVAILABLE', `another process uses ${path}`)
  try {
    await work(journal)
    await journal.write([])
  } finally {
    await journal.close()
  }
}

/**
 * Restores the journal, and resolves with the number of operations. Throws `PROTOCOL_NEWER_DATA`, `SERVICE_DAMAGED` and
 * `SERVICE_UNAVAILABLE`.
 */
export async function restoreJournal(request: JournalRestore): Promise<number> {
  let count = 0
  const onOperation = (): void => {
    if (++count % WRITTEN_AT_ONCE === 0) request.onCount(count)
  }
  await withJournal(request.from, (from) =>
    withJournal(request.to, async (to) => {
      for (const [group, height] of request.heights) {
        const lost = await OperationStore.open(from, group, systemClock)
        if ((await lost.lastSeenBlock()) > height) continue
        await copyOperations(lost, await OperationStore.open(to, group, systemClock), onOperation)
        for (const prefix of keptPrefixes(group)) await copyKeys(from, to, prefix)
      }
    }),
  )
  return count
}

async function copyOperations(
  lost: OperationStore,
  store: OperationStore,
  onOperation: () => void,
): Promise<void> {
  let count = 0
  for await (const position of lost.positions('transaction')) {
    const record = lost.committedAt(position)
    // This transaction is an earlier round or a cancellation. The next scan reads it again, because its operation must know that
    // its nonce is used.
    if (record?.block === undefined) store.setUnread(position, true)
    else {
      // A failed operation loses its daily counter, because a later retry counts towards the limit of its own day.
      const counted = record.state === 'succeeded' ? record.counted : undefined
      // The lost journal may have retried a failed operation, so its ending is marked as only read from the chain.
      void store.save({ ...record, counted, journal: '' }, position)
      if (record.transaction === position.hash) onOperation()
    }
    if (++count % WRITTEN_AT_ONCE === 0) await store.durable()
  }
  for await (const position of lost.positions('unread')) store.setUnread(position, true)
  store.setCounter('fingerprint', lost.counter('fingerprint'))
}

async function copyKeys(from: Journal, to: Journal, prefix: string): Promise<void> {
  for await (const keys of from.keys(below(prefix)))
    await to.write(keys.map((key) => [key, from.get(key)]))
}
