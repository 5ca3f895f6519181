/**
 * Compares an uploaded file with one earlier payment list: which of the file's rows that list has paid, which of its
 * payments the file lacks, and which of its waiting rows the file would replace.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { ListDoubt } from '../api/list-types.ts'
import { type BatchRecord, isUnfinished, outcomeOf } from './batch-store.ts'
import type { Entry } from './entries.ts'
import type { EarlierList } from './history.ts'
import type { ListedFile, Row } from './listed-file.ts'
import { type Pairing, pairingOf } from './pairs.ts'

/**
 * One reason to reject an uploaded payment list: an earlier payment or a row that waits to be paid (`entry`), and the
 * row of the new file that may repeat it.
 */
export interface Conflict {
  readonly kind: ListDoubt['kind']
  readonly entry: Entry
  readonly row?: Row
}

/**
 * One earlier request to pay a version of a payment list. It is read from a stored batch or, if the journal lacks the
 * batch, from one of its payments.
 */
interface Order {
  readonly file: string
  /** The digest of all rows of the file, which identifies that version of the payment list. */
  readonly edition: string
  readonly rows: number
  readonly timeMs: number
  readonly isOfBatch: boolean
}

/**
 * An uploaded file, compared with one earlier payment list. `pairs` and `rewritten` match the rows of the file with the
 * payments of that list.
 */
export interface Comparison extends EarlierList, Pairing {
  /** The rows of the uploaded file that the earlier payment list has not paid. */
  readonly open: readonly Row[]
  /** Matches the file's unpaid rows with the rows of the earlier payment list that still wait to be paid. */
  readonly kept: Pairing
  /** How many rows of the uploaded file the earlier payment list has paid, or is still going to pay. */
  readonly sharedCount: number
  /**
   * The rows of the file that match nothing in the earlier payment list, but resemble one of its unmatched payments or
   * waiting rows: they have the same receiver, and the same amount or reference.
   */
  readonly similar: readonly Conflict[]
  /** The payments that earlier versions of the uploaded file have made, and that match none of its present rows. */
  readonly missing: readonly Entry[]
  /** The unfinished batches (stored orders to pay) of earlier versions of this file. */
  readonly earlierBatches: readonly BatchRecord[]
  /**
   * The latest request to pay a file of this name, if that file had exactly the same rows. The user has then already
   * resolved every conflict about those rows, and is not asked again.
   */
  readonly accepted: Order | undefined
  readonly last: Order | undefined
  /** The time at which the latest payment of the earlier payment list was requested. */
  readonly lastMs: number
  /** Whether the earlier payment list is still being paid, or has ended with unpaid rows. */
  readonly isIncomplete: boolean
  /**
   * Whether the user has not been told how the last run of the earlier payment list ended. The user may then believe
   * that it stopped early, and upload it again.
   */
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
  // Several unrelated files can be paid under one `--batch` name. Only those with the uploaded file's name, or with an equal
  // or similar row, count as its earlier versions.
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

/** Returns all requests to pay a version of this payment list, the oldest first. */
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

/**
 * Picks the earlier payment list of which an uploaded file is most likely a version: the one with most rows in common,
 * and among those the latest.
 */
export const likeliest = (lists: readonly Comparison[]): Comparison | undefined =>
  lists.toSorted((a, b) => b.sharedCount - a.sharedCount || b.lastMs - a.lastMs)[0]
