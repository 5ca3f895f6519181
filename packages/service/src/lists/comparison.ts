/**
 * Compares a file with one earlier list: which rows are paid, which payments the file lacks, and which waiting rows it would
 * replace.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { ListDoubt } from '../api/list-types.ts'
import { type BatchRecord, isUnfinished, outcomeOf } from './batch-store.ts'
import type { Entry } from './entries.ts'
import type { EarlierList } from './history.ts'
import type { ListedFile, Row } from './listed-file.ts'
import { type Pairing, pairingOf } from './pairs.ts'

/** One reason to reject a file: an earlier payment or waiting row (`entry`), and the row of the file that may repeat it. */
export interface Conflict {
  readonly kind: ListDoubt['kind']
  readonly entry: Entry
  readonly row?: Row
}

/** One request to pay a version of a file. It comes from a stored batch, or from a payment whose batch the journal does not have. */
interface Order {
  readonly file: string
  /** The digest of all rows of the file. */
  readonly edition: string
  readonly rows: number
  readonly timeMs: number
  readonly isOfBatch: boolean
}

/** A file compared with one earlier list. `pairs` and `rewritten` match the rows of the file with the payments of that list. */
export interface Comparison extends EarlierList, Pairing {
  /** The rows of the file that the list has not paid. */
  readonly open: readonly Row[]
  /** Matches the unpaid rows with the rows that wait in an unfinished batch of the list. */
  readonly kept: Pairing
  /** How many rows of the file the list has paid or has waiting. */
  readonly sharedCount: number
  /** The unmatched rows that have the receiver of an unmatched payment or waiting row, and also its amount or its reference. */
  readonly similar: readonly Conflict[]
  /** The payments from earlier versions of this file that match none of its present rows. */
  readonly missing: readonly Entry[]
  /** The unfinished batches of earlier versions of this file. */
  readonly earlierBatches: readonly BatchRecord[]
  /**
   * The latest order for a file of this name, if it had exactly these rows. The user has then already answered every question about
   * them.
   */
  readonly accepted: Order | undefined
  readonly last: Order | undefined
  /** When the latest row of the list was ordered. */
  readonly lastMs: number
  /** Whether the list is unfinished, or has ended with unpaid rows. */
  readonly isIncomplete: boolean
  /** Whether the requester has not been told how the list's last batch ended, and so may believe that it stopped early. */
  readonly isUnreported: boolean
}

export async function compare(file: ListedFile, list: EarlierList): Promise<Comparison> {
  const { batch, payments, waiting, batches } = list
  const { pairs, rewritten } = await pairingOf(batch, payments, file.rows)
  const open = file.rows.filter((row) => !pairs.has(row))
  const kept = await pairingOf(batch, waiting, file.rows, open)
  const shared = new Set([...pairs.values(), ...kept.pairs.values()])
  const unpaired = [...payments, ...waiting].filter((entry) => !shared.has(entry))
  const similar = similarOf(
    open.filter((row) => !kept.pairs.has(row)),
    unpaired,
  )
  const orders = ordersOf(list)
  // A named list can hold several unrelated files. Only those with this file's name, or with an equal or similar row, are versions
  // of it.
  const related = [...shared, ...similar.map(({ entry }) => entry)]
  const versions = new Set([file.name, ...related.map(({ terms }) => terms.list?.file)])
  const isAlone = related.length === 0 && !orders.some((one) => one.file === file.name)
  const isVersion = (name: string | undefined): boolean =>
    versions.has(name) || (isAlone && file.continued !== undefined)
  const latest = orders.findLast((one) => one.file === file.name)
  return {
    ...list,
    pairs,
    rewritten,
    open,
    kept,
    sharedCount: shared.size,
    similar,
    missing: unpaired.filter(({ operation, terms }) => operation && isVersion(terms.list?.file)),
    earlierBatches: batches.filter((one) => isUnfinished(one) && isVersion(one.file)),
    accepted: latest?.edition === file.contentDigest ? latest : undefined,
    last: orders.at(-1),
    lastMs: Math.max(...[payments, waiting].map((entries) => entries.at(-1)?.timeMs ?? 0)),
    isIncomplete: isIncomplete(list),
    isUnreported: batches.at(-1)?.isReported === false,
  }
}

function similarOf(rows: readonly Row[], entries: readonly Entry[]): readonly Conflict[] {
  const byMoney = groupBy(entries, ({ money }) => money)
  const bySubject = groupBy(entries, ({ subject }) => subject)
  bySubject.delete('')
  return rows.flatMap((row) => {
    const [entry] = bySubject.get(row.subject) ?? byMoney.get(row.money) ?? []
    return entry === undefined ? [] : { kind: 'similar', row, entry }
  })
}

/** Returns all orders of a list, the oldest first. */
function ordersOf({ id, payments, batches }: EarlierList): readonly Order[] {
  const stored = new Set<unknown>(batches.map((batch) => batch.id))
  const unstored = payments.flatMap(({ terms: { list }, timeMs }) =>
    list?.id !== id || stored.has(list.batchId)
      ? []
      : { ...list, timeMs, isOfBatch: list.batchId !== undefined },
  )
  return [...unstored, ...batches.map((one) => ({ ...one, isOfBatch: true }))].toSorted(
    (a, b) => a.timeMs - b.timeMs,
  )
}

function isIncomplete({ payments, batches }: EarlierList): boolean {
  const last = batches.at(-1)
  if (last !== undefined) return batches.some(isUnfinished) || outcomeOf(last) !== 'paid'
  return (
    payments.length < (payments.at(-1)?.terms.list?.rows ?? 0) ||
    payments.some(({ operation }) => operation?.state !== 'succeeded')
  )
}

/** Picks the list that a file most likely belongs to: the one with most rows in common, and among those the latest. */
export const likeliest = (lists: readonly Comparison[]): Comparison | undefined =>
  lists.toSorted((a, b) => b.sharedCount - a.sharedCount || b.lastMs - a.lastMs)[0]
