/**
 * Reads from the journal the earlier payments and payment lists that have something in common with an uploaded file.
 * The caller must hold the paying account's lock, so that no row of another list begins to be paid meanwhile.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import { WAIT_SECONDS } from '../api/routes.ts'
import { MAIN } from '../host.ts'
import { hintsOf, LEGACY_LIST } from '../operations/list-index.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { Operations } from '../operations/operations.ts'
import { isFinished, mayTakeEffect, type OperationRecord } from '../operations/record.ts'
import { mapInSlices } from '../operations/slices.ts'
import { isStableSerial } from '../store/list-rows.ts'
import type { BatchRecord, BatchStore } from './batch-store.ts'
import { type Entry, entryOf, RECENT_MS } from './entries.ts'
import { contentOf, keyMaker } from './keys.ts'
import { isLegacyPayment, legacyContentOf } from './legacy/keys.ts'
import { legacyPaymentsOfList, legacyTermsOf } from './legacy/matching.ts'
import type { ListedFile, ListName } from './listed-file.ts'
import { paymentsSince, type RecentParts } from './recent-payments.ts'

/**
 * Of the finished payment lists that an uploaded file resembles, only this many are read in full. Of the others, only
 * those payments are compared that the journal's index finds for the file's rows.
 */
const LISTS_READ_MAX = 6

export interface EarlierList extends ListName {
  /** The payments of this payment list that have succeeded or may still succeed, the oldest first. */
  readonly payments: readonly Entry[]
  /** The rows of this payment list that are stored but still wait to be paid. */
  readonly waiting: readonly Entry[]
  /**
   * The stored requests to pay a version of this list, the oldest first. Empty if the journal was lost since, or
   * if the rows of the list were stored without a batch.
   */
  readonly batches: readonly BatchRecord[]
}

export interface HistoryParts extends RecentParts {
  readonly operations: Operations
  readonly batches: BatchStore
  readonly nowMs: number
  /** The rows of all payment lists of the paying account that still wait to be paid. */
  readonly waiting: readonly Entry[]
  readonly otherAccounts: readonly string[]
  /** The rows that wait to be paid from other accounts, and come from a file with the same name as the uploaded one. */
  readonly waitingElsewhere: readonly Entry[]
}

const byTime = (a: Entry, b: Entry): number => a.timeMs - b.timeMs

export class History {
  readonly file: ListedFile
  readonly nowMs: number
  /**
   * What the uploaded file is compared with: all rows that wait to be paid from its account, and the earlier payments
   * that share something with it (receiver and amount, a serial number, an idempotency key, or the file name).
   */
  readonly entries: Entry[] = []
  readonly #parts: HistoryParts
  readonly #waiting: ReadonlyMap<string, readonly Entry[]>
  readonly #bareKeysByName = new Map<string, Promise<readonly Entry[]>>()

  private constructor(parts: HistoryParts, file: ListedFile) {
    this.nowMs = parts.nowMs
    this.#parts = parts
    this.file = file
    this.#waiting = groupBy(parts.waiting, ({ terms }) => terms.list?.id ?? '')
  }

  static async open(parts: HistoryParts, file: ListedFile): Promise<History> {
    const { store, operations, nowMs } = parts
    const history = new History(parts, file)
    await operations.scanner.scan()
    await operations.scanner.seenBlocks.assertNoneLost()
    const hinted = await history.#settled(() => hintedBy(store, file))
    const named = file.rows.flatMap(({ request, invoice }) => [
      request,
      { ...request, reference: invoice },
    ])
    const { singles } = await paymentsSince(
      parts,
      { account: file.account, timeMs: nowMs - RECENT_MS },
      named,
    )
    for (const entry of [...hinted, ...singles, ...parts.waiting]) history.entries.push(entry)
    for (const entry of await history.#renumbered()) history.entries.push(entry)
    return history
  }

  /**
   * Looks for a file of the same name that was paid from another account of this member. Returns its latest recent
   * payment for each such account, and its rows that still wait to be paid.
   */
  ofOtherAccounts(): readonly Entry[] {
    const { store, otherAccounts, waitingElsewhere } = this.#parts
    const list = {
      ...this.file.own,
      file: this.file.name,
      edition: '',
      rows: 0,
      serial: '',
      period: '',
    }
    const paid = otherAccounts
      .flatMap((account) => hintsOf({ account, list }))
      .flatMap(store.lists.finder())
    const recent = paid.filter((one) => mayTakeEffect(one) && this.nowMs - one.timeMs < RECENT_MS)
    return [...recent.map((one) => entryOf(one)), ...waitingElsewhere]
  }

  /**
   * Finds earlier payments whose row got a new serial number in a later version of its payment list, where the uploaded
   * file has that new number too. Each result carries the new number.
   */
  async #renumbered(): Promise<readonly Entry[]> {
    const { store, operations, batches } = this.#parts
    const found = await mapInSlices(this.file.rows, ({ serial }): Entry[] => {
      const key = isStableSerial(serial)
        ? batches.renumbered(this.file.account ?? MAIN, serial)
        : undefined
      const record = key === undefined ? undefined : store.get(operations.idOf(key))
      const list = record?.terms.list
      if (record === undefined || list === undefined || !mayTakeEffect(record)) return []
      return [entryOf({ ...record, terms: { ...record.terms, list: { ...list, serial } } })]
    })
    return found.flat()
  }

  /**
   * Returns the payment lists of which the uploaded file may be a version: the account's unfinished lists, recent lists
   * with this file name whose result the user has not seen, and the lists with the most payments among {@link entries}.
   */
  async candidates(): Promise<readonly ListName[]> {
    const { name, account = MAIN } = this.file
    const places = this.entries.flatMap(({ terms, operation }) => (operation && terms.list) ?? [])
    const weightOf = (same: Readonly<typeof places>): number =>
      same.some(({ file }) => file === name) ? places.length + same.length : same.length
    const hinted = [...groupBy(places, ({ id }) => id).values()]
      .toSorted((a, b) => weightOf(b) - weightOf(a))
      .slice(0, LISTS_READ_MAX)
      .map(([place]) => place)
    const unreported = (await this.#parts.batches.since(this.nowMs - RECENT_MS))
      .filter((one) => one.account === account && one.file === name && !one.isReported)
      .slice(-LISTS_READ_MAX)
      .map(({ list, listName }) => ({ id: list, batch: listName }))
    const waiting = Array.from(this.#waiting.values()).flatMap(([first]) => first?.terms.list ?? [])
    const all = [...hinted, ...unreported, ...waiting]
    return [...new Map(all.map(({ id, batch }) => [id, { id, batch }])).values()]
  }

  /** Looks up the name and the paying account of a payment list by its id. `undefined` if the journal does not know the list. */
  async find(id: string): Promise<(ListName & { readonly account: string }) | undefined> {
    const [record] = await this.#parts.batches.ofList(id)
    if (record !== undefined) return { id, batch: record.listName, account: record.account }
    const [{ terms } = {}] = await this.#parts.store.lists.ofList(id, '', 1)
    return terms?.list && { id, batch: terms.list.batch, account: terms.account ?? MAIN }
  }

  async read({ id, batch }: ListName): Promise<EarlierList> {
    const { store, batches } = this.#parts
    return {
      id,
      batch,
      payments: (await this.#settled(() => store.lists.ofList(id))).toSorted(byTime),
      waiting: this.#waiting.get(id) ?? [],
      batches: await batches.ofList(id),
    }
  }

  /**
   * Adds to a payment list those payments that do not name it, but whose idempotency keys show that they belong to it,
   * such as legacy payments. Call this for the list that is about to be paid.
   */
  async withBareKeys(list: EarlierList): Promise<EarlierList> {
    const reading = this.#bareKeysByName.get(list.batch) ?? this.#readBareKeys(list.batch)
    this.#bareKeysByName.set(list.batch, reading)
    const found = (await reading).filter(({ terms }) => terms.list?.id !== list.id)
    return { ...list, payments: [...found, ...list.payments].toSorted(byTime) }
  }

  /** Returns the earlier payments and waiting rows ({@link entries}) that do not belong to this payment list. */
  outside({ payments, waiting }: EarlierList): readonly Entry[] {
    const own = new Set([...payments, ...waiting].map(({ key }) => key))
    return this.entries.filter(({ key }) => !own.has(key))
  }

  /** Whether an idempotency key belongs to a payment that has succeeded or may still succeed. */
  isUsed(key: string): boolean {
    const { store, operations } = this.#parts
    return mayTakeEffect(store.get(operations.idOf(key)))
  }

  /**
   * Looks up the idempotency keys that the file's rows would get in the payment list named `batch`. Returns the
   * payments that belong to that list by their key alone: legacy payments, those that cannot be decrypted, and
   * those with a row's unique serial number. Payments that name a list are also added to {@link entries}.
   */
  async #readBareKeys(batch: string): Promise<readonly Entry[]> {
    const { store, operations } = this.#parts
    const presentKey = keyMaker()
    const legacyKey = keyMaker()
    const keys = await mapInSlices(this.file.rows, (row) => [
      presentKey(contentOf(batch, row), row.serial),
      legacyKey(legacyContentOf(batch, row)),
    ])
    const found = await this.#settled(async () => {
      const records = await mapInSlices([...new Set(keys.flat())], (key) => {
        const record = store.get(operations.idOf(key))
        return record === undefined ? [] : [{ ...record, key }]
      })
      return records.flat()
    })
    for (const entry of found) if (!isLegacyPayment(entry)) this.entries.push(entry)
    const bare = found.filter(
      (entry) => isLegacyPayment(entry) || isStableSerial(entry.terms.list?.serial),
    )
    const ofThatDay = await legacyPaymentsOfList(this.file, batch, {
      byKey: found,
      related: this.entries,
      readAll: () => this.#settled(() => store.lists.ofList(LEGACY_LIST)),
    })
    return [...new Map([...bare, ...ofThatDay].map((one) => [one.key, one])).values()].toSorted(
      byTime,
    )
  }

  /**
   * Reads operations with `read`, and returns those that have succeeded or may still succeed. First it makes sure that
   * the failed ones cannot take effect any more. The user may have corrected a failed row, which gives it a new
   * idempotency key, and both forms could otherwise be paid.
   */
  async #settled(read: () => Promise<readonly OperationRecord[]>): Promise<readonly Entry[]> {
    const { operations } = this.#parts
    const records = await read()
    const failed = records.filter((one) => isFinished(one) && !mayTakeEffect(one))
    const reopened = await operations.checkEndings(
      failed.map(({ id }) => id),
      'all',
    )
    await Promise.all(Array.from(reopened, (id) => operations.outcome(id, WAIT_SECONDS)))
    const present = reopened.size === 0 ? records : await read()
    return mapInSlices(present.filter(mayTakeEffect), (one) => entryOf(one))
  }
}

async function hintedBy(
  store: OperationStore,
  file: ListedFile,
): Promise<readonly OperationRecord[]> {
  const place = { ...file.own, file: file.name, edition: file.contentDigest, rows: 0, period: '' }
  const rows = file.rows.flatMap((row) => (row.unformatted ? [row, row.unformatted] : row))
  const hints = await mapInSlices(rows, (row) => {
    const { request, serial, invoice } = row
    const terms = { ...request, list: { ...place, serial, invoice } }
    return [terms, ...legacyTermsOf(row)].flatMap(hintsOf)
  })
  const find = store.lists.finder()
  const records = await mapInSlices([...new Set(hints.flat())], find)
  return [...new Map(records.flat().map((one) => [one.id, one])).values()]
}
