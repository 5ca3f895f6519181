/**
 * The batches of one group in the journal (protocol/service §3). Changes within one turn of the event loop become durable together.
 * @module
 */
import type { ListBatch, ListPlace, ListRow } from '../api/list-types.ts'
import type { Requests } from '../api/types.ts'
import type { OperationRecord } from '../operations/record.ts'
import { below, type Change, type Journal, type KeyRange, padded } from '../store/journal.ts'

/** The operation that a row becomes when it begins. */
export interface RowOrder extends Pick<OperationRecord, 'counted'> {
  readonly kind: 'pay' | 'repayReceivable'
  readonly request: Requests['pay' | 'repayReceivable']
  readonly auditor: string | undefined
  readonly list: ListPlace
}

/** Only a row that has not begun has its `order`. */
export interface StoredRow extends ListRow {
  readonly order?: RowOrder | undefined
}

export interface BatchRecord extends Omit<ListBatch, 'time' | 'outcome' | 'approvalId'> {
  /** The name of the list in the form that its keys have, or an empty text. */
  readonly listName: string
  readonly edition: string
  readonly rows: number
  readonly timeMs: number
  /** The journal that has stored it. A copy of that journal does not know what the original has done since. */
  readonly journal: string
  /** The requester has been told how it has ended. */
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

  /** `renumbered` are the paid rows whose payments have other serial numbers. */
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

  /** Takes the rows that have changed, each with its index. */
  save(record: BatchRecord, rows: Iterable<readonly [number, StoredRow]> = []): void {
    const { id } = record
    void this.#journal.write([
      [this.#key('batch', id), JSON.stringify(record)],
      // The service opens a group at its start if it has a key with this prefix.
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

  /** The oldest first. */
  ofList(list: string): Promise<readonly BatchRecord[]> {
    return this.#list(below(this.#key('batchOfList', `${list}/`)))
  }

  since(timeMs: number): Promise<readonly BatchRecord[]> {
    const { gt, lt } = below(this.#key('batchTime', ''))
    return this.#list({ gt: gt + padded(timeMs), lt })
  }

  /** The newest first. `cursor` comes from {@link cursorOf}. */
  page(cursor: string | undefined, limit: number): Promise<readonly BatchRecord[]> {
    const { gt, lt } = below(this.#key('batchTime', ''))
    return this.#list({ gt, lt: cursor === undefined ? lt : gt + cursor, reverse: true, limit })
  }

  /** The key of the payment for which a continued list has accepted another serial number. */
  renumbered(account: string, serial: string): string | undefined {
    return this.#journal.get(this.#key('batchSerial', `${account}/${serial}`))
  }

  /** The batch that has answered a request, and the digest of that request. `keyId` stands for its idempotency key. */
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
