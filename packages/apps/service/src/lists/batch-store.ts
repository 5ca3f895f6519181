/**
 * Stores the batches of one group in the journal (protocol/service §8). A *batch* is a stored order to pay the rows of
 * a payment list. All changes within one turn of the event loop become durable together.
 * @module
 */
import type { ListBatch, ListPlace, ListRow } from '../api/list-types.ts'
import type { Requests } from '../api/types.ts'
import type { OperationRecord } from '../operations/record.ts'
import { below, type Change, type Journal, type KeyRange, padded } from '../store/journal.ts'

/** The payment request of one row of a payment list. The service turns it into an operation when the row's turn comes. */
export interface RowOrder extends Pick<OperationRecord, 'counted'> {
  readonly kind: 'pay' | 'repayReceivable'
  readonly request: Requests['pay' | 'repayReceivable']
  readonly auditor: string | undefined
  readonly list: ListPlace
}

/**
 * A row of a payment list as the journal stores it. Its payment request, `order`, is removed when the payment begins or
 * is cancelled.
 */
export interface StoredRow extends ListRow {
  readonly order?: RowOrder | undefined
}

export interface BatchRecord extends Omit<ListBatch, 'time' | 'outcome' | 'approvalId'> {
  /**
   * The normalised name of the payment list (`--batch`), which is part of its rows' idempotency keys. Empty for a list
   * without a name.
   */
  readonly listName: string
  /** The digest of all rows of the uploaded file. It identifies this version of the payment list. */
  readonly edition: string
  readonly rows: number
  readonly timeMs: number
  /**
   * The id of the journal that stored this batch of payments. A service that runs on a restored copy of the journal
   * stops the batch, because the original may have paid or cancelled more of its rows since the copy was made.
   */
  readonly journal: string
  /** Whether the user who uploaded the payment list has been told how paying it ended. */
  readonly isReported: boolean
}

export const isUnfinished = ({ state, counts }: BatchRecord): boolean =>
  state === 'awaitingApproval' || counts.notStarted + counts.unknown > 0

export function outcomeOf(record: BatchRecord): ListBatch['outcome'] {
  if (isUnfinished(record)) return 'unknown'
  return record.counts.noEffect + record.counts.cancelled === 0 ? 'paid' : 'incomplete'
}

export class BatchStore {
  readonly #journal: Journal
  readonly #group: number

  constructor(journal: Journal, group: number) {
    this.#journal = journal
    this.#group = group
  }

  get(id: string): BatchRecord | undefined {
    const text = this.#journal.get(this.#key('batch', id))
    return text === undefined ? undefined : JSON.parse(text)
  }

  /**
   * Stores a new batch with the rows of its payment list. `renumbered` are rows that were paid earlier, under another
   * serial number than they have in this file.
   */
  add(
    record: BatchRecord,
    rows: readonly StoredRow[],
    renumbered: readonly Pick<ListRow, 'serial' | 'key'>[],
  ): void {
    const { id, list, account, timeMs } = record
    void this.#journal.write([
      ...renumbered.map(({ serial, key }): Change => [
        this.#key('batchSerial', `${account}/${serial}`),
        key,
      ]),
      [this.#key('batchTime', padded(timeMs) + id), id],
      [this.#key('batchOfList', `${list}/${padded(timeMs)}${id}`), id],
    ])
    this.save(record, rows.entries())
  }

  /** Saves a batch, and those rows of its payment list that have changed. Each row is given with its position in the batch. */
  save(record: BatchRecord, rows: Iterable<readonly [number, StoredRow]> = []): void {
    const { id } = record
    void this.#journal.write([
      [this.#key('batch', id), JSON.stringify(record)],
      // At its start, the service looks for keys with this prefix to find the groups in which it must resume paying a
      // payment list.
      [this.#key('unfinishedBatch', id), isUnfinished(record) ? id : undefined],
      ...Array.from(rows, ([index, row]): Change => [
        this.#key('batchRow', `${id}/${padded(index)}`),
        JSON.stringify(row),
      ]),
    ])
  }

  async rows(id: string, first = 0, limit: number = Infinity): Promise<StoredRow[]> {
    const { gt, lt } = below(this.#key('batchRow', `${id}/`))
    const range = { gt: first === 0 ? gt : gt + padded(first - 1), lt, limit }
    return Array.fromAsync(this.#journal.entries(range), ([, text]): StoredRow => JSON.parse(text))
  }

  unfinished(): Promise<readonly BatchRecord[]> {
    return this.#list(below(this.#key('unfinishedBatch', '')))
  }

  /** Returns the batches of one payment list, the oldest first. Each upload of a version of the list is one batch. */
  ofList(list: string): Promise<readonly BatchRecord[]> {
    return this.#list(below(this.#key('batchOfList', `${list}/`)))
  }

  since(timeMs: number): Promise<readonly BatchRecord[]> {
    const { gt, lt } = below(this.#key('batchTime', ''))
    return this.#list({ gt: gt + padded(timeMs), lt })
  }

  /** Returns one page of all batches, the newest first. `cursor` comes from {@link cursorOf}. */
  page(cursor: string | undefined, limit: number): Promise<readonly BatchRecord[]> {
    const { gt, lt } = below(this.#key('batchTime', ''))
    return this.#list({ gt, lt: cursor === undefined ? lt : gt + cursor, reverse: true, limit })
  }

  /**
   * Returns the idempotency key of a paid row that has this new serial number in a later version of its payment list.
   * The user has confirmed with `--continue` that both are the same row.
   */
  renumbered(account: string, serial: string): string | undefined {
    return this.#journal.get(this.#key('batchSerial', `${account}/${serial}`))
  }

  /**
   * Returns the id of the batch that an earlier `payList` request with the same idempotency key resulted in, and the
   * digest of that request. `keyId` is the operation id derived from the key.
   */
  answerTo(keyId: string): readonly [id: string, digest: string] | undefined {
    return JSON.parse(this.#journal.get(this.#key('batchKey', keyId)) ?? 'null') ?? undefined
  }

  noteAnswer(keyId: string, id: string, digest: string): void {
    void this.#journal.write([[this.#key('batchKey', keyId), JSON.stringify([id, digest])]])
  }

  async #list(range: KeyRange): Promise<readonly BatchRecord[]> {
    const ids = await Array.fromAsync(this.#journal.entries(range), ([, id]) => id)
    return ids.flatMap((id) => this.get(id) ?? [])
  }

  #key(name: string, rest: string): string {
    return `${name}/${this.#group}/${rest}`
  }
}

export const cursorOf = ({ timeMs, id }: BatchRecord): string => padded(timeMs) + id
