/**
 * Gives the rows of a file their idempotency keys, and pairs them with the earlier payments of one list.
 *
 * A key comes only from the batch, from what a row means, and from its serial number or the count of equal rows. So two runs
 * exclude each other even if neither knows of the other. Any change to `contentOf` or `comparable` would pay existing lists twice.
 * @module
 */
import type { ListPlace } from '../../api/list-place.ts'
import type { Operation, Terms } from '../../api/types.ts'
import { shortNameIn } from '../../business/names.ts'
import { comparable, isLasting } from '../../operations/list-index.ts'
import { bareAsset } from '../../operations/request-identity.ts'
import { partyName } from '../desk.ts'
import { digestOf } from '../pending-key.ts'
import { groupsOf } from './groups.ts'
import {
  AMBIGUOUS_PASSES,
  type Facts,
  kindOf,
  type Likeness,
  type Pass,
  passesOf,
} from './passes.ts'
import type { ListedPayment } from './payments.ts'
import { formOf, meaningOf, monthOf } from './references.ts'

interface Pair {
  readonly operation: Operation
  readonly likeness: Likeness
}

type Pairs = ReadonlyMap<ListedPayment, Pair>

export interface ComparedFile {
  readonly name: string
  readonly rows: readonly ListedPayment[]
  /** From {@link copiesOf}. */
  readonly copies: ReadonlyMap<ListedPayment, number>
}

export interface Pairing {
  /** Each payment belongs to at most one row. */
  readonly pairs: Pairs
  /** The rows that may be a changed form of a payment, or another debt. One payment can make several rows ambiguous. */
  readonly ambiguous: ReadonlyMap<ListedPayment, Operation>
}

export function contentOf(
  batch: string,
  { request, units }: Pick<ListedPayment, 'request' | 'units'>,
  reference: string | undefined = request.reference,
): string {
  const { to, asset, account } = request
  return digestOf([batch, to, String(units), bareAsset(asset), comparable(reference), account])
}

export const contentIn = ({ key }: Operation): string => key?.split('-')[1] ?? ''

/** Gives out the keys of each content in their order, except for those that are taken. */
function keyMaker(taken?: ReadonlySet<unknown>): (content: string, serial?: string) => string {
  const counts = new Map<string, number>()
  return (content, serial = '') => {
    if (isLasting(serial)) return `list-${content}-s${digestOf(serial).slice(0, 20)}`
    for (let count = (counts.get(content) ?? 0) + 1; ; count++) {
      const key = `list-${content}-${count}`
      counts.set(content, count)
      if (taken?.has(key) !== true) return key
    }
  }
}

/** All keys under which this version or 0.2.0 would have paid these rows. */
export function possibleKeys(batch: string, rows: readonly ListedPayment[]): readonly string[] {
  const [present, former] = [keyMaker(), keyMaker()]
  return rows.flatMap((row) => [
    present(contentOf(batch, row), row.serial),
    former(contentOf(batch, row, row.formerReference)),
  ])
}

/** The contents that 0.2.0 would give a row in these batches; `undefined` if it would find the row under this key. */
export function formerContentsOf(
  batches: readonly string[],
  row: ListedPayment,
  key: string,
): readonly string[] | undefined {
  const readings = row.formerPayments.map(({ request, units }) => ({
    request: { ...row.request, ...request },
    units,
  }))
  const contents = [...new Set(batches)].flatMap((batch) =>
    [row, ...readings].map((one) => contentOf(batch, one, row.formerReference)),
  )
  const isFound = contents.every((content) => key.replace(/\d+$/, '') === `list-${content}-`)
  return isFound ? undefined : [...new Set(contents)]
}

export function keysOf(batch: string, rows: readonly ListedPayment[], pairs: Pairs): string[] {
  const next = keyMaker(new Set(Array.from(pairs.values(), ({ operation }) => operation.key)))
  return rows.map((row) => pairs.get(row)?.operation.key ?? next(contentOf(batch, row), row.serial))
}

const moneyIn = ({ to = '', amount, asset = '' }: Terms): string =>
  `${partyName(to)} ${amount} ${shortNameIn(bareAsset(asset))}`

/** Whether an operation pays another receiver, amount or asset than its row. An equal key settles the asset, whose name can change. */
export function isDifferent(row: ListedPayment, { operation, likeness }: Pair): boolean {
  const { terms, kind } = operation
  const asset = ['equal', 'moved', 'renumbered'].includes(likeness) ? terms.asset : row.asset.name
  return kind !== 'unreadable' && moneyIn({ ...row.request, asset }) !== moneyIn(terms)
}

export const isSure = ({ likeness }: Pair): boolean =>
  likeness !== 'similar' && likeness !== 'renumbered'

const sharedFacts = (terms: Terms) => ({
  to: partyName(terms.to ?? ''),
  money: moneyIn(terms),
  reference: meaningOf(terms.reference),
  form: formOf(terms.reference),
  month: monthOf(terms.reference),
})

/** An accounting program can give all rows new serial numbers in each export. These editions have not been numbered again. */
function keptEditions(rows: readonly ListedPayment[], paid: readonly Operation[]): Set<unknown> {
  const serials = new Set(rows.map(({ serial }) => serial).filter(isLasting))
  return new Set(
    paid.flatMap(({ terms: { list } }) => (list && serials.has(list.serial) ? list.edition : [])),
  )
}

function factsOf(operation: Operation, kept: ReadonlySet<unknown>): Facts {
  const [{ list }, content] = [operation.terms, contentIn(operation)]
  const own =
    list === undefined
      ? { content: '', formerContent: content, serial: '', period: '' }
      : { content, formerContent: '', serial: list.serial, period: list.period }
  return {
    ...sharedFacts(operation.terms),
    ...own,
    details: list?.details,
    keepsSerial: kept.has(list?.edition),
  }
}

/** The result gives payments that fit a row. Payments of one kind fit the same rows, so it tries only one of each kind. */
function indexOf(paid: Iterable<[Operation, Facts]>, { by, fits }: Pass) {
  const index = new Map<unknown, Map<string, { facts: Facts; operations: Operation[] }>>()
  for (const [operation, facts] of paid) {
    const name = by(facts)
    if (!name) continue
    const kind = kindOf(facts)
    const kinds = index.get(name) ?? new Map<string, { facts: Facts; operations: Operation[] }>()
    const same = kinds.get(kind) ?? { facts, operations: [] }
    same.operations.push(operation)
    index.set(name, kinds.set(kind, same))
  }
  return (row: Facts): Operation[] =>
    [...(index.get(by(row))?.values() ?? [])].find(
      ({ facts, operations }) => operations.length > 0 && fits?.(row, facts) !== false,
    )?.operations ?? []
}

/** A filter for the payments from earlier editions of the file. */
function fromEditionsOf({ name }: ComparedFile, pairs: Pairs, all: readonly Operation[]) {
  const paired = Array.from(pairs.values(), ({ operation }) => operation)
  const chosen = all.filter(({ terms }) => terms.list?.isChosen)
  const files = new Set([...paired, ...chosen].map(({ terms }) => terms.list?.file))
  return ({ terms: { list } }: Operation): boolean =>
    list?.file === name || (pairs.size > 0 && files.has(list?.file))
}

/** How many rows equal each row. */
export function copiesOf(rows: readonly ListedPayment[]): ReadonlyMap<ListedPayment, number> {
  const groups = groupsOf(rows, (row) =>
    isLasting(row.serial) ? row.serial : `${contentOf('', row)} ${row.period}`,
  )
  return new Map(groups.flatMap((same) => same.map((row) => [row, same.length])))
}

const countsBy = (all: readonly Operation[], nameOf: (one: Operation) => string) =>
  new Map(groupsOf(all, nameOf).map((same) => [nameOf(same[0]), same.length]))
const fileOf = ({ terms }: Operation): string => terms.list?.file ?? ''

/** Whether a row and its payment differ in cells that could tell two such rows apart. */
function mayBeAnotherRow(row: ListedPayment, likeness: Likeness, paid: ListPlace): boolean {
  if (likeness === 'renumbered') return true
  return row.period !== paid.period && !(isLasting(row.serial) && row.serial === paid.serial)
}

/** A user who removes or replaces rows of an unfinished list may keep only the unpaid ones among its equal rows. */
function possiblyUnpaid({ rows, copies }: ComparedFile, pairs: Pairs, all: readonly Operation[]) {
  const [ofContent, ofFile] = [countsBy(all, contentIn), countsBy(all, fileOf)]
  const ofEdition = countsBy(all, ({ terms }) => terms.list?.edition ?? '')
  const pairedOfFile = countsBy(
    Array.from(pairs.values(), ({ operation }) => operation),
    fileOf,
  )
  return [...pairs].filter(([row, { likeness, operation }]) => {
    const { list } = operation.terms
    if (list === undefined) return false
    const count = Math.max(copies.get(row) ?? 1, ofContent.get(contentIn(operation)) ?? 1)
    if (count < (list.copies ?? 1)) return true
    const lacksRows =
      rows.length < list.rows || pairedOfFile.get(list.file) !== ofFile.get(list.file)
    const isUnfinished = (ofEdition.get(list.edition) ?? 0) < list.rows
    return lacksRows && isUnfinished && mayBeAnotherRow(row, likeness, list)
  })
}

const factsOfRow = (batch: string, row: ListedPayment): Facts => ({
  ...sharedFacts({ ...row.request, asset: row.asset.name }),
  content: contentOf(batch, row),
  formerContent: contentOf(batch, row, row.formerReference),
  serial: row.serial,
  period: row.period,
  details: row.details,
})

export function pairingOf(
  batch: string,
  file: ComparedFile,
  operations: readonly Operation[],
): Pairing {
  const { rows } = file
  const pairs = new Map<ListedPayment, Pair>()
  const ambiguous = new Map<ListedPayment, Operation>()
  if (operations.length === 0) return { pairs, ambiguous }
  const kept = keptEditions(rows, operations)
  const paid = new Map(operations.map((one) => [one, factsOf(one, kept)]))
  const open = new Map(rows.map((row) => [row, factsOfRow(batch, row)]))
  const pairBy = (pass: Pass, payments: Iterable<[Operation, Facts]>): void => {
    const fitting = indexOf(payments, pass)
    for (const [row, facts] of open) {
      const operation = fitting(facts).shift()
      if (operation === undefined) continue
      pairs.set(row, { operation, likeness: pass.likeness })
      open.delete(row)
      paid.delete(operation)
    }
  }
  for (const pass of passesOf(rows.every(({ serial }, at) => serial === String(at + 1))))
    if (paid.size > 0) pairBy(pass, paid)
  const withoutRow = new Map(paid)
  for (const pass of paid.size === 0 ? [] : AMBIGUOUS_PASSES) {
    const counts = pass.isWeak ? fromEditionsOf(file, pairs, operations) : () => true
    const payments = [...withoutRow].filter(([one]) => counts(one))
    const unpaired = payments.filter(([one]) => paid.has(one))
    // A pair makes the file resemble the list, and a weak pass alone must not.
    if (!pass.isWeak || pairs.size > 0) pairBy(pass, unpaired)
    const fitting = indexOf(payments, pass)
    for (const [row, facts] of open) {
      const [operation] = fitting(facts)
      if (operation !== undefined) ambiguous.set(row, operation)
    }
  }
  const guessed = [...pairs].filter(([, { operation }]) => withoutRow.has(operation))
  for (const [row, { operation }] of [...guessed, ...possiblyUnpaid(file, pairs, operations)])
    ambiguous.set(row, operation)
  return { pairs, ambiguous }
}
