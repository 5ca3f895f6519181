/**
 * One comparison of a file with the earlier payments, and what the user has already decided about that file.
 * @module
 */
import type { ListPlace } from '../../api/list-place.ts'
import type { Operation, Terms } from '../../api/types.ts'
import { comparable } from '../../operations/list-index.ts'
import { type Desk, signerOf } from '../desk.ts'
import { digestOf } from '../pending-key.ts'
import type { Comparison, ListDesk, ListHistory, ListName } from './history.ts'
import type { ListedPayment, ListOptions } from './payments.ts'

export interface Run extends Pick<ListPlace, 'file' | 'edition'> {
  readonly desk: ListDesk
  readonly options: ListOptions
  readonly rows: readonly ListedPayment[]
  readonly history: ListHistory
  /** The list of `--batch`, or the one that this file would begin. */
  readonly own: ListName
}

export const ID_LENGTH = 12
export const shortDigest = (value: unknown): string => digestOf(value).slice(0, ID_LENGTH)
export const idOf = (desk: Desk, name: unknown): string =>
  shortDigest([name, signerOf(desk).account])

/** The latest payment of the list from exactly this file. Before it, the user has answered all questions about the file. */
export const lastAccepted = (
  { file, edition }: Run,
  { operations, id }: Comparison,
): Operation | undefined =>
  operations.findLast(
    ({ terms: { list } }) => list?.id === id && list.file === file && list.edition === edition,
  )

/** A filter for the payments that the answers of the user do not cover. */
export function unseenBy(run: Run, list: Comparison): (one: Operation) => boolean {
  const acceptedTime = lastAccepted(run, list)?.time ?? ''
  return ({ time }) => time >= acceptedTime
}

/** The user has taken the name that {@link freeBatch} has offered for these rows. */
export const isDeclaredNew = ({ own, edition }: Run): boolean =>
  new RegExp(String.raw`^\d{4}-\d\d-\d\d-${edition.slice(0, 4)}-\d+$`).test(own.batch)

export const rowIn = ({ to, amount, reference }: Terms): string =>
  [to, amount, comparable(reference)].join()

export async function freeBatch({ desk, edition }: Run): Promise<string> {
  const day = new Date(desk.clock.nowMs()).toISOString().slice(0, 10)
  for (let count = 1; ; count++) {
    const name = `${day}-${edition.slice(0, 4)}-${count}`
    const { items } = await desk.client.findListed(desk.group, { list: idOf(desk, name) })
    if (items.length === 0) return name
  }
}
