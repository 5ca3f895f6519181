/**
 * Stores the batches of one group in the journal (protocol/service §8). A *batch* is one stored order to pay the rows of a file.
 * All changes within one turn of the event loop become durable together.
 * @module
 */
import type { ListBatch, ListPlace, ListRow } from '../api/list-types.ts'
import type { Requests } from '../api/types.ts'
import type { OperationRecord } from '../operations/record.ts'
import { below, type Change, type Journal, type KeyRange, padded } from '../store/journal.ts'

/** The request from which the service creates the operation of a row, when the row begins. */
export interface RowOrder extends Pick<OperationRecord, 'counted'> {
  readonly kind: 'pay' | 'repayReceivable'
  readonly request: Requests['pay' | 'repayReceivable']
  readonly auditor: string | undefined
  readonly list: ListPlace
}

/** A row of a batch as the journal stores it. `order` is removed when the row begins or is cancelled. */
export interface StoredRow extends ListRow {
  readonly order?: RowOrder | undefined
}

export interface BatchRecord extends Omit<ListBatch, 'time' | 'outcome' | 'approvalId'> {
  /** The normalised list name (`--batch`) that is part of the rows' idempotency keys. Empty for a list without a name. */
  readonly listName: string
  /** The digest of all rows of the file. */
  readonly edition: string
  readonly rows: number
  readonly timeMs: number
  /**
   * The id of the journal that stored the batch. A copy of that journal stops the batch, because the original may have continued or
   * cancelled it.
   */
  readonly journal: string
  /** Whether the requester has been told how the batch ended. */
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

  /** Stores a new batch with its rows. `renumbered` are rows that were paid earlier under another serial number than they have now. */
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

  /** Saves a batch, and those of its rows that have changed, each with its index. */
  save(record: BatchRecord, rows: Iterable<readonly [number, StoredRow]> = []): void {
    const { id } = record
    void this.#journal.write([
      [this.#key('batch', id), JSON.stringify(record)],
      // At its start, the service looks for keys with this prefix to find the groups whose batches it must resume.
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
    const rows: StoredRow[] = []
    for await (const [, text] of this.#journal.entries(range)) rows.push(JSON.parse(text))
    return rows
  }

  unfinished(): Promise<readonly BatchRecord[]> {
    return this.#list(below(this.#key('unfinishedBatch', '')))
  }

  /** Returns the batches of a list, the oldest first. */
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
   * Returns the idempotency key of the payment whose row got this new serial number in a later export, which the user accepted with
   * `--continue`.
   */
  renumbered(account: string, serial: string): string | undefined {
    return this.#journal.get(this.#key('batchSerial', `${account}/${serial}`))
  }

  /**
   * Returns the batch that answered an earlier request with the same idempotency key, and the digest of that request. `keyId` is
   * the operation id derived from the key.
   */
  answerTo(keyId: string): readonly [id: string, digest: string] | undefined {
    return JSON.parse(this.#journal.get(this.#key('batchKey', keyId)) ?? 'null') ?? undefined
  }

  noteAnswer(keyId: string, id: string, digest: string): void {
    void this.#journal.write([[this.#key('batchKey', keyId), JSON.stringify([id, digest])]])
  }

  async #list(range: KeyRange): Promise<readonly BatchRecord[]> {
    const ids: string[] = []
    for await (const [, id] of this.#journal.entries(range)) ids.push(id)
    return ids.flatMap((id) => this.get(id) ?? [])
  }

  #key(name: string, rest: string): string {
    return `${name}/${this.#group}/${rest}`
  }
}

export const cursorOf = ({ timeMs, id }: BatchRecord): string => padded(timeMs) + id
