/**
 * Asks the service which earlier lists have something in common with a file.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk'
import type { ListPlace } from '../../api/list-place.ts'
import type { Operation } from '../../api/types.ts'
import { FORMER_LIST, hintsOf, LISTED_AT_ONCE, weakHintsOf } from '../../operations/list-index.ts'
import { type Desk, partyName, readPages } from '../desk.ts'
import {
  type ComparedFile,
  contentIn,
  contentOf,
  type Pairing,
  pairingOf,
  possibleKeys,
} from './pairs.ts'
import type { ListedPayment } from './payments.ts'

/** Runs within this time belong to one working day. It is shorter than the time between two daily lists. */
export const SAME_DAY_MS: number = 12 * 3_600_000

export interface ListDesk extends Desk {
  /** The service notes what this run reads. */
  readonly run: string
  /** The ids of the hinted payments that were paid or unfinished in the first run of the command. That run fills them in. */
  readonly firstRun: { ids?: ReadonlySet<string> }
}

export type ListName = Pick<ListPlace, 'id' | 'batch'>

/** A list, compared with the file. */
export interface Comparison extends ListName, Pairing {
  /** What is paid or may still be paid, the oldest first. It includes the payments of other lists that have the key of a row. */
  readonly operations: readonly Operation[]
  /** Also those without effect. */
  readonly byKey: ReadonlyMap<string | undefined, Operation>
}

export const mayPay = ({ state, outcome }: Operation): boolean =>
  state === 'succeeded' || outcome === 'unknown'
export const isFormer = ({ terms }: Operation): boolean => terms.list === undefined
const timeOf = ({ time }: Operation): number => Date.parse(time)

async function findAll(desk: ListDesk, by: 'keys' | 'hints', texts: readonly string[]) {
  const found: Operation[] = []
  for (const left = [...new Set(texts)]; left.length > 0;) {
    const query = { [by]: left.splice(0, LISTED_AT_ONCE), run: desk.run }
    found.push(...(await desk.client.findListed(desk.group, query)).items)
  }
  return found
}

export async function paymentsOfList(desk: ListDesk, list: string): Promise<readonly Operation[]> {
  const { items } = await readPages(Infinity, ({ cursor }) =>
    desk.client.findListed(desk.group, { list, cursor, run: desk.run }),
  )
  // Another list can have repeated a payment that was without effect.
  return items.filter(({ terms }) => (terms.list?.id ?? FORMER_LIST) === list)
}

export class ListHistory {
  /** The latest payments that share a receiver with its amount, a serial number or the name with the file. */
  readonly hinted: readonly Operation[]
  /** Those of them that were ordered, or retried, while the command was running or waiting for its user. */
  readonly concurrent: readonly Operation[]
  readonly #desk: ListDesk
  readonly #file: ComparedFile
  readonly #rowOfEachAsset: readonly ListedPayment[]
  readonly #byBatch = new Map<string, readonly Operation[]>()

  private constructor(desk: ListDesk, file: ComparedFile, hinted: readonly Operation[]) {
    this.#desk = desk
    this.#file = file
    this.#rowOfEachAsset = [...new Map(file.rows.map((row) => [row.request.asset, row])).values()]
    this.hinted = hinted
    const paying = hinted.filter(mayPay)
    const known = (desk.firstRun.ids ??= new Set(paying.map(({ id }) => id)))
    this.concurrent = paying.filter(({ id }) => !known.has(id))
  }

  static async open(
    desk: ListDesk,
    file: ComparedFile,
    placeOf: (row: ListedPayment) => ListPlace,
  ): Promise<ListHistory> {
    const hints = file.rows.flatMap((row) =>
      hintsOf({ ...row.request, list: placeOf(row) }).concat(
        hintsOf({ ...row.request, reference: row.formerReference }),
        weakHintsOf({ ...row.request, list: placeOf(row) }),
        ...row.formerReadings.map((one) => hintsOf({ ...row.request, ...one })),
      ),
    )
    return new ListHistory(desk, file, await findAll(desk, 'hints', hints))
  }

  /** The lists that the file may continue, the likeliest first. */
  async candidates(): Promise<readonly ListName[]> {
    const { name, rows } = this.#file
    const found = new Map<string, ListName & { readonly weight: number }>()
    for (const { terms } of [...this.hinted, ...(await this.#inBatch(''))]) {
      if (terms.list === undefined) continue
      const { id, batch } = terms.list
      const before = found.get(id)?.weight ?? (terms.list.file === name ? 4 * rows.length : 0)
      found.set(id, { id, batch, weight: before + 1 })
    }
    return [...found.values()].toSorted((a, b) => b.weight - a.weight)
  }

  async compare({ id, batch }: ListName): Promise<Comparison> {
    const all = [...(await this.#inBatch(batch)), ...(await paymentsOfList(this.#desk, id))]
    const byKey = new Map(all.map((one) => [one.key, one]))
    const operations = [...byKey.values()].filter(mayPay).toSorted((a, b) => timeOf(a) - timeOf(b))
    return { id, batch, byKey, operations, ...pairingOf(batch, this.#file, operations) }
  }

  /** A payment of 0.2.0 shows its batch only through its key. */
  isInBatch(batch: string, operation: Operation): boolean {
    const { to = '', amount = '0', reference } = operation.terms
    return this.#rowOfEachAsset.some((row) => {
      const request = { ...row.request, to: partyName(to), reference }
      const units = parseAmount(amount, row.asset.decimals) ?? 0n
      return contentOf(batch, { request, units }) === contentIn(operation)
    })
  }

  /** The payments that have the key of a row, and those that 0.2.0 has made on the same day as the latest of them. */
  async #inBatch(batch: string): Promise<readonly Operation[]> {
    const known = this.#byBatch.get(batch)
    if (known !== undefined) return known
    const found = await findAll(this.#desk, 'keys', possibleKeys(batch, this.#file.rows))
    const lastMs = [...found, ...this.hinted]
      .filter((one) => isFormer(one) && this.isInBatch(batch, one))
      .reduce((last, one) => Math.max(last, timeOf(one)), 0)
    for (const one of lastMs === 0 ? [] : await paymentsOfList(this.#desk, FORMER_LIST))
      if (Math.abs(timeOf(one) - lastMs) < SAME_DAY_MS && this.isInBatch(batch, one))
        found.push(one)
    this.#byBatch.set(batch, found)
    return found
  }
}
