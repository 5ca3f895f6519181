/**
 * Brings a journal of format 1 or 2 to format 3 (protocol/service §3). Each step can be repeated, and the key
 * `migration` stays until the last write, so the next start continues a migration that was interrupted.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { below, type Change, Journal, MIGRATION } from '../store/journal.ts'
import { isUnbatchedRow } from '../store/list-rows.ts'
import { OperationStore } from './operation-store.ts'
import type { OperationRecord } from './record.ts'

const WRITTEN_AT_ONCE = 2000

const groupIn = (key: string): number => Number(key.split('/')[1])
/** The key with the time up to which rows without a batch were compared with the open invoices. */
const comparedUntilKey = (group: number): string => `formerPayment/${group}`

/** Like {@link Journal.open}, but the records of the journal then have the newest format. */
export async function openMigratedJournal(
  folder: string,
  onFailure: (error: Error) => void,
): Promise<Journal | undefined> {
  const journal = await Journal.open(folder, onFailure)
  if (journal?.get(MIGRATION) === undefined) return journal
  try {
    await migrate(journal)
    return journal
  } catch (error) {
    await journal.close()
    throw error
  }
}

async function migrate(journal: Journal): Promise<void> {
  const groups = new Set([...(await migrateCounters(journal)), ...(await migrateRecords(journal))])
  // These keys have sums of hidden amounts without encryption.
  await journal.erase(below('sums/'))
  for (const group of groups) await journal.erase(below(`listed/${group}/former/`))
  const cursors = [...groups].flatMap((group) => [
    `listed/${group}/cursor`,
    `invoice/${group}/cursor`,
    comparedUntilKey(group),
  ])
  await journal.write([...cursors, MIGRATION].map((key): Change => [key, undefined]))
}

/** Removes the sentence that can follow the number of a scanned height. Resolves with the groups that have counters. */
async function migrateCounters(journal: Journal): Promise<ReadonlySet<number>> {
  const groups = new Set<number>()
  for await (const [key, value] of journal.entries(below('counter/'))) {
    groups.add(groupIn(key))
    if (value.includes(' ')) void journal.write([[key, value.split(' ')[0]]])
  }
  return groups
}

/**
 * Indexes every operation, because the indexes of formats 1 and 2 can lack any of them. Gives the approval of a payment
 * list its own kind in place of `vote`. Resolves with the groups of these operations.
 */
async function migrateRecords(journal: Journal): Promise<Iterable<number>> {
  const stores = new Map<number, OperationStore>()
  const { gt, lt } = below('list/')
  let count = 0
  for await (const [key, text] of journal.entries({ gt: journal.get(MIGRATION) || gt, lt })) {
    const group = groupIn(key)
    const store = stores.get(group) ?? (await OperationStore.open(journal, group, systemClock))
    stores.set(group, store)
    const record: OperationRecord = JSON.parse(text)
    store.invoices.index(record)
    const isCompared = (): boolean =>
      record.timeMs < Number(journal.get(comparedUntilKey(group)) ?? 0)
    if (isUnbatchedRow(record) && !isCompared()) store.invoices.queueComparison(record)
    const changes: Change[] = [...store.lists.changesOf(record), [MIGRATION, key]]
    if (record.kind === 'vote' && record.terms.batch !== undefined)
      changes.push([key, JSON.stringify({ ...record, kind: 'payList' })])
    const written = journal.write(changes)
    if (++count % WRITTEN_AT_ONCE === 0) await written
  }
  return stores.keys()
}
