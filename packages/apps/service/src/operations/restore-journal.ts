/**
 * Builds a new journal from the backup of a lost one. It copies only what a scan of the chain would find too. Requests
 * that awaited approval, and approvals of votes, are not restored, because they may have been declined or used since
 * the backup.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { fail } from '../errors.ts'
import { below, type Journal } from '../store/journal.ts'
import { openMigratedJournal } from './migrate-journal.ts'
import { OperationStore } from './operation-store.ts'

const WRITTEN_AT_ONCE = 500

/** What to restore. `from` and `to` are the folders of two journals that no service has open. */
export interface JournalRestore {
  readonly from: string
  readonly to: string
  /**
   * The groups to restore, each with the last block that the node has of the chain that the lost journal followed. A
   * group is skipped if its journal has seen a later block.
   */
  readonly heights: ReadonlyMap<number, number>
  readonly onCount: (operations: number) => void
}

/**
 * The journal's key prefixes that are copied unchanged, because their values are derived only from the chain. The index
 * of payment lists and the daily totals are not copied, because saving the operations rebuilds them.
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
    (await openMigratedJournal(path, () => {})) ??
    fail('SERVICE_UNAVAILABLE', `another process uses ${path}`)
  try {
    await work(journal)
    await journal.write([])
  } finally {
    await journal.close()
  }
}

/**
 * Restores the journal, and resolves with the number of operations. Throws if a journal has a newer format
 * (`PROTOCOL_NEWER_DATA`), is damaged (`SERVICE_DAMAGED`), or is in use (`SERVICE_UNAVAILABLE`).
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
    // This transaction is not its operation's final result, but a failed earlier attempt or a cancellation. Have the next
    // scan read it from the chain again, so that the restored operation knows that this nonce is used.
    if (record?.block === undefined) store.setUnread(position, true)
    else {
      // Drop a failed operation's link to the daily limit, because a later retry counts towards the limit of the day on
      // which it is made.
      const counted = record.state === 'succeeded' ? record.counted : undefined
      // Store the outcome as if it were only read from the chain (`journal: ''`). After its backup, the lost journal may
      // have retried a failed operation, and this makes the service check for that before reporting the failure.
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
