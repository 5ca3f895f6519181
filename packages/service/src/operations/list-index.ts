/**
 * Finds the payments of `pay --list` in the journal. The index comes only from the operations, so a scan of the chain restores it.
 *
 * A *hint* is a digest of something that two files can have in common. It leads to the latest payment that has it.
 * If that one has had no effect, it also leads to the latest paid one and to an unfinished one.
 * @module
 */
import { hash } from 'node:crypto'
import type { Clock } from '@bcos-ts/common'
import { KeyedQueue } from '@bcos-ts/common/internal'
import type { Operation, Page, Terms } from '../api/types.ts'
import type { ListQuery } from '../call.ts'
import { fail } from '../errors.ts'
import { below, type Change, type Journal, padded } from '../store/journal.ts'
import { MAIN } from '../store/keys.ts'
import { ListRuns } from './list-runs.ts'
import { mayTakeEffect, type OperationRecord, shownOperation } from './record.ts'

/** Stands for the list of all rows that 0.2.0 has paid, which name none. */
export const FORMER_LIST = 'former'
export const LISTED_AT_ONCE = 500

/** A spreadsheet drops the zeros before a number, an encoding drops accents, and people change the case and the width of letters. */
export const comparable = (reference = ''): string =>
  reference
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/ |[\u0300-\u036F]/g, '')
    .replace(/^0+(?=\d+$)/, '')

/** A short number may only count the rows of its file, and change when they are sorted. */
export const isLasting = (serial: string): boolean => !/^\d{0,5}$/.test(serial)

export const isListRow = ({ kind, key }: Pick<OperationRecord, 'kind' | 'key'>): boolean =>
  kind === 'pay' && /^list-[\da-f]{40}-/.test(key)

const digestsOf = (account: string, facts: readonly unknown[]): readonly string[] =>
  facts.map((one) => hash('sha256', JSON.stringify([account, one])).slice(0, 24))

/** What a row keeps when its amount is corrected. These hints count only within one list, and are not stored. */
export const weakHintsOf = ({ account = MAIN, to, reference, list }: Terms): readonly string[] =>
  digestsOf(account, [
    ['reference', to, comparable(reference)],
    ...(list?.serial && !isLasting(list.serial) ? [['number', to, list.serial]] : []),
  ])

export function hintsOf({ account = MAIN, to, amount, reference, list }: Terms): readonly string[] {
  const facts = [['row', to, amount, comparable(reference)]]
  // This hint finds a row whose reference has changed, as a date does in a spreadsheet.
  facts.push(['date', to, amount])
  if (list !== undefined) facts.push(['file', list.file], ['edition', list.edition])
  if (isLasting(list?.serial ?? '')) facts.push(['serial', list?.serial])
  return digestsOf(account, facts)
}

interface Records {
  get(id: string): OperationRecord | undefined
  unfinished(): readonly OperationRecord[]
}

interface OrderedRow extends Pick<OperationRecord, 'id' | 'key'> {
  readonly list: Terms['list']
  readonly run: string | undefined
}

const sourceOf = (list: Terms['list']): string => `${list?.id} ${list?.edition} ${list?.file}`

export class ListIndex {
  readonly runs: ListRuns
  readonly #admissions = new KeyedQueue()
  readonly #journal: Journal
  readonly #group: number
  readonly #prefix: string
  readonly #records: Records
  #isComplete = false

  constructor(journal: Journal, group: number, clock: Clock, records: Records) {
    this.runs = new ListRuns(clock)
    this.#journal = journal
    this.#group = group
    this.#prefix = `listed/${group}/`
    this.#records = records
  }

  /** They must be written together with the operation. */
  changesOf({ id, kind, key, terms, timeMs, state }: OperationRecord): readonly Change[] {
    if (!isListRow({ kind, key })) return []
    const latest = `${padded(timeMs)} ${id}`
    const indexes = state === 'succeeded' ? ['hint', 'paid'] : ['hint']
    const cursor: Change = [`${this.#prefix}cursor`, `list/${this.#group}/${padded(timeMs)}`]
    return [
      ...(this.#isComplete ? [cursor] : []),
      [`${this.#prefix}row/${terms.list?.id ?? FORMER_LIST}/${id}`, id],
      ...(terms.list?.formerContents ?? []).map((content): Change => [
        `${this.#prefix}former/${content}/${id}`,
        id,
      ]),
      ...hintsOf(terms)
        .flatMap((hint) =>
          indexes.map((name): Change => [`${this.#prefix}${name}/${hint}`, latest]),
        )
        .filter(([place]) => (this.#journal.get(place) ?? '') < latest),
    ]
  }

  /** Throws `SERVICE_REFUSED` for an outdated run, unless the row is already ordered from the same file. */
  assertCurrent({ id, list, run }: OrderedRow): void {
    if (run === undefined) return
    const known = this.#records.get(id)
    if (!mayTakeEffect(known) || sourceOf(known?.terms.list) !== sourceOf(list))
      this.runs.assertCurrent(run)
  }

  /**
   * Checks a row against those of other commands, and calls `accept` before any other row is checked. `accept` must make the
   * operation visible before it returns. `newTerms` gives `undefined` if `accept` would start nothing. Throws `SERVICE_REFUSED`.
   */
  async admit(
    row: OrderedRow,
    newTerms: () => Terms | undefined,
    accept: () => Promise<void>,
  ): Promise<void> {
    const { key, run } = row
    const { durable } = await this.#admissions.run('', 1, async () => {
      this.assertCurrent(row)
      const terms = newTerms()
      if (terms !== undefined) {
        // `pay --list` of 0.2.0 names no list.
        if (terms.list === undefined) await this.#assertNotRepeated(key)
        const [hints, weakHints] = [[key, ...hintsOf(terms)], weakHintsOf(terms)]
        this.runs.noteWrite(
          run,
          (reads) =>
            hints.some((one) => reads.has(one)) ||
            (reads.has(terms.list?.id ?? FORMER_LIST) && weakHints.some((one) => reads.has(one))),
        )
      }
      return { durable: accept() }
    })
    await durable
  }

  /** Takes a new key of `pay --list` of 0.2.0. Throws `SERVICE_REFUSED` if its row may be paid under another key. */
  async #assertNotRepeated(key: string): Promise<void> {
    const range = below(`${this.#prefix}former/${key.split('-')[1]}/`)
    for await (const [, id] of this.#journal.entries(range)) {
      if (mayTakeEffect(this.#records.get(id)))
        fail(
          'SERVICE_REFUSED',
          'a newer release has already ordered an equal row, which this command of 0.2.0 cannot find; run the list with bcos-ts 0.3.0 or newer',
        )
    }
  }

  async find(query: ListQuery, idOf: (key: string) => string): Promise<Page<Operation>> {
    if (!this.#isComplete) await this.#addFormerRows()
    const { keys = [], hints = [], list, cursor = '', run = '' } = query
    this.runs.noteReads(run, keys.concat(hints, list ?? []))
    const ids: string[] = []
    const { gt, lt } = below(`${this.#prefix}row/${list}/`)
    if (list !== undefined)
      for await (const [, id] of this.#journal.entries({
        gt: gt + cursor,
        lt,
        limit: LISTED_AT_ONCE,
      }))
        ids.push(id)
    const records = [...this.#hinted(hints), ...ids.flatMap((id) => this.#records.get(id) ?? [])]
    for (const key of keys) {
      const record = this.#records.get(idOf(key))
      // An operation whose viewing key is missing does not know its own key.
      if (record !== undefined) records.push({ ...record, key })
    }
    await this.#journal.write([])
    const hasMore = list !== undefined && ids.length === LISTED_AT_ONCE
    return { items: records.map(shownOperation), next: hasMore ? ids.at(-1) : undefined }
  }

  #hinted(hints: readonly string[]): readonly OperationRecord[] {
    const latestIn = (name: string, hint: string): OperationRecord | undefined => {
      const id = this.#journal.get(`${this.#prefix}${name}/${hint}`)?.split(' ')[1]
      return id === undefined ? undefined : this.#records.get(id)
    }
    let unfinished: ReadonlyMap<string, OperationRecord> | undefined
    return hints.flatMap((hint) => {
      const latest = latestIn('hint', hint)
      if (latest === undefined || mayTakeEffect(latest)) return latest ?? []
      unfinished ??= new Map(
        this.#records
          .unfinished()
          .filter(isListRow)
          .flatMap((one) => hintsOf(one.terms).map((its) => [its, one])),
      )
      return [unfinished.get(hint), latestIn('paid', hint), latest].filter(
        (one) => one !== undefined,
      )
    })
  }

  /** 0.2.0 keeps no index, and can have used the journal before any start. So this reads the operations since the last indexed one. */
  async #addFormerRows(): Promise<void> {
    const [cursor, { gt, lt }] = [`${this.#prefix}cursor`, below(`list/${this.#group}/`)]
    let last = this.#journal.get(cursor) ?? gt
    for await (const [place, text] of this.#journal.entries({ gt: last, lt })) {
      last = place
      if (text.includes('"list-')) void this.#journal.write(this.changesOf(JSON.parse(text)))
    }
    await this.#journal.write([[cursor, last]])
    this.#isComplete = true
  }
}
