/**
 * An index in the journal that finds the payments made for rows of payment lists. It is derived only from the
 * operations, so a scan of the chain restores it. Its lookup keys are *hints*: digests of something that two files can
 * have in common, such as a receiver with an amount. A hint leads to the latest payment that has it. If that payment
 * had no effect, the hint also leads to the latest successful one and to an unfinished one.
 * @module
 */
import { hash } from 'node:crypto'
import type { Terms } from '../api/types.ts'
import { MAIN } from '../host.ts'
import { below, type Change, type Journal, padded } from '../store/journal.ts'
import { comparable, isStableSerial, isListRow, listedTerms } from '../store/list-rows.ts'
import { mayTakeEffect, type OperationRecord } from './record.ts'

/**
 * The list id under which the journal indexes all legacy payments, because those name no payment list.
 * It is part of stored keys, so it must not change.
 */
export const LEGACY_LIST = 'former'

const digestsOf = (account: string, facts: readonly unknown[]): readonly string[] =>
  facts.map((one) => hash('sha256', JSON.stringify([account, one])).slice(0, 24))

export function hintsOf(terms: Terms): readonly string[] {
  const { account = MAIN, to, amount, reference, list } = listedTerms(terms)
  const facts = [['row', to, amount, comparable(reference)]]
  // Also index the payment by receiver and amount alone. That finds it even if a spreadsheet has since reformatted the row's
  // reference, as it does with dates.
  facts.push(['date', to, amount])
  if (list !== undefined) facts.push(['file', list.file], ['edition', list.edition])
  if (isStableSerial(list?.serial ?? '')) facts.push(['serial', list?.serial])
  if (list?.invoice) facts.push(['invoice', to, amount, comparable(list.invoice)])
  return digestsOf(account, facts)
}

interface Records {
  get(id: string): OperationRecord | undefined
  unfinished(): readonly OperationRecord[]
}

export class ListIndex {
  readonly #journal: Journal
  readonly #group: number
  readonly #prefix: string
  readonly #records: Records

  constructor(journal: Journal, group: number, records: Records) {
    this.#journal = journal
    this.#group = group
    this.#prefix = `listed/${group}/`
    this.#records = records
  }

  /**
   * Returns the index entries for an operation that pays a row of a payment list. The caller must store them in the
   * same write as the operation.
   */
  changesOf({ id, kind, key, terms, timeMs, state }: OperationRecord): readonly Change[] {
    if (!isListRow({ kind, key })) return []
    const latest = `${padded(timeMs)} ${id}`
    const indexes = state === 'succeeded' ? ['hint', 'paid'] : ['hint']
    return [
      [`${this.#prefix}row/${terms.list?.id ?? LEGACY_LIST}/${id}`, id],
      ...hintsOf(terms)
        .flatMap((hint) =>
          indexes.map((name): Change => [`${this.#prefix}${name}/${hint}`, latest]),
        )
        .filter(([place]) => (this.#journal.get(place) ?? '') < latest),
    ]
  }

  /** Returns the operations of a payment list's rows in the order of their ids, including those that had no effect. */
  async ofList(
    list: string,
    after = '',
    limit: number = Infinity,
  ): Promise<readonly OperationRecord[]> {
    const { gt, lt } = below(`${this.#prefix}row/${list}/`)
    const records: OperationRecord[] = []
    for await (const [, id] of this.#journal.entries({ gt: gt + after, lt })) {
      const record = this.#records.get(id)
      // Skip a stale index entry: the operation had no effect in this payment list, and another list has since retried it
      // under the same key.
      if (record === undefined || (record.terms.list?.id ?? LEGACY_LIST) !== list) continue
      if (records.push(record) === limit) break
    }
    return records
  }

  /**
   * Yields the payments since `timeMs` that no stored batch has ordered: single payments, transfers to other
   * groups, and rows of payment lists that were stored without a batch. A single payment or a transfer must have one of the `amounts`.
   */
  async *unbatchedSince(
    timeMs: number,
    amounts: ReadonlySet<string>,
  ): AsyncGenerator<OperationRecord> {
    const { gt, lt } = below(`list/${this.#group}/`)
    for await (const [, text] of this.#journal.entries({ gt: gt + padded(timeMs), lt })) {
      // Filter on the raw JSON text before parsing it, because a member can have millions of payments and only a few can
      // match.
      const mayMatter = text.includes('"key":"list-')
        ? !text.includes('"batchId":')
        : amounts.has(/"amount":"([\d.]+)"/.exec(text)?.[1] ?? '')
      const record: OperationRecord | undefined = mayMatter ? JSON.parse(text) : undefined
      const isPayment = record?.kind === 'pay' || record?.kind === 'transfer'
      if (isPayment && mayTakeEffect(record)) yield record
    }
  }

  /**
   * Returns a function that finds the operations for a lookup digest from {@link hintsOf}. The function caches the
   * unfinished operations, so use it for only one search.
   */
  finder(): (hint: string) => readonly OperationRecord[] {
    const latestIn = (name: string, hint: string): OperationRecord | undefined => {
      const id = this.#journal.get(`${this.#prefix}${name}/${hint}`)?.split(' ')[1]
      return id === undefined ? undefined : this.#records.get(id)
    }
    let unfinished: ReadonlyMap<string, OperationRecord> | undefined
    return (hint) => {
      const latest = latestIn('hint', hint)
      if (latest === undefined || mayTakeEffect(latest)) return latest ? [latest] : []
      unfinished ??= new Map(
        this.#records
          .unfinished()
          .filter(isListRow)
          .flatMap((one) => hintsOf(one.terms).map((its) => [its, one])),
      )
      return [unfinished.get(hint), latestIn('paid', hint), latest].filter(
        (one) => one !== undefined,
      )
    }
  }
}
