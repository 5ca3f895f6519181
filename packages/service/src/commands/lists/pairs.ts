/**
 * Gives the rows of a file their idempotency keys, and pairs them with the earlier payments of one list.
 *
 * A key comes only from the batch, from what a row means, and from its serial number or the count of equal rows. So two runs
 * exclude each other even if neither knows of the other. Any change to `contentOf` or `comparable` would pay existing lists twice.
 * @module
 */
import type { Operation, Terms } from '../../api/types.ts'
import { shortNameIn } from '../../business/names.ts'
import { comparable, isLasting } from '../../operations/list-index.ts'
import { bareAsset } from '../../operations/request-identity.ts'
import { partyName } from '../desk.ts'
import { digestOf } from '../pending-key.ts'
import type { ListedPayment } from './payments.ts'
import { formOf, numbersIn } from './references.ts'

/**
 * How a row relates to its earlier payment. A `moved` row has another number, date or title. A `rewritten` row has the same
 * lasting serial number, or its reference in another form. A `similar` row has another reference, serial number or amount.
 * A `renumbered` row has another lasting serial number, in a file that has none of the paid ones.
 */
type Likeness = 'equal' | 'moved' | 'rewritten' | 'similar' | 'renumbered'

interface Pair {
  readonly operation: Operation
  readonly likeness: Likeness
}

type Pairs = ReadonlyMap<ListedPayment, Pair>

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

/** What is compared of a row or a payment. A payment of 0.2.0 has only `formerContent`, and no `content`. */
interface Facts {
  readonly content: string
  readonly formerContent: string
  readonly serial: string
  readonly period: string
  readonly to: string
  readonly money: string
  readonly reference: string
  readonly form: string | undefined
  readonly numbers: string
  /** The file has kept serial numbers of the file that made this payment. */
  readonly keepsSerial?: boolean
}

interface Pass {
  readonly likeness: Likeness
  /** What both sides must have in common. Without a text, a side takes no part. */
  readonly by: (facts: Facts) => string | false | undefined
  /** It says too little unless other rows have paired with payments of the same file. */
  readonly isWeak?: true
  readonly fits?: (row: Facts, paid: Facts) => boolean
}

const maySwap = (row: Facts, paid: Facts): boolean =>
  !isLasting(row.serial) || !isLasting(paid.serial)
const mayBeRenumbered = (row: Facts, paid: Facts): boolean =>
  maySwap(row, paid) || !paid.keepsSerial
const mayBeReformatted = (row: Facts, paid: Facts): boolean =>
  row.form !== paid.form && maySwap(row, paid)

/** The surest pairs come first. */
const passesOf = (isCounted: boolean): readonly Pass[] => [
  { likeness: 'equal', by: ({ content, serial, period }) => `${content} ${serial} ${period}` },
  { likeness: 'moved', by: ({ content, serial }) => isLasting(serial) && `${content} ${serial}` },
  { likeness: 'rewritten', by: ({ serial }) => isLasting(serial) && serial },
  { likeness: 'equal', by: ({ content, period }) => isCounted && `${content} ${period}` },
  { likeness: 'equal', by: ({ formerContent }) => formerContent },
  { likeness: 'moved', by: (one) => one.content || one.formerContent, fits: maySwap },
  { likeness: 'renumbered', by: ({ content }) => content, fits: mayBeRenumbered },
  {
    likeness: 'rewritten',
    by: ({ form, money, numbers }) => form && `${money} ${numbers}`,
    fits: mayBeReformatted,
  },
]

/** These come last. Another debt can fit them as well as the changed row of a payment. */
const AMBIGUOUS_PASSES: readonly Pass[] = [
  { likeness: 'rewritten', by: ({ form, money }) => form && money, fits: mayBeReformatted },
  {
    likeness: 'similar',
    by: ({ content, to, reference }) => content && reference && `${to} ${reference}`,
  },
  { likeness: 'similar', by: ({ content, money }) => content && money },
  { likeness: 'similar', by: ({ to, serial }) => serial && `${to} ${serial}` },
  {
    likeness: 'similar',
    by: ({ content, to, reference }) => content && !reference && to,
    isWeak: true,
  },
]

const sharedFacts = (terms: Terms) => ({
  to: partyName(terms.to ?? ''),
  money: moneyIn(terms),
  reference: comparable(terms.reference),
  form: formOf(terms.reference),
  numbers: numbersIn(terms.reference),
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
  return { ...sharedFacts(operation.terms), ...own, keepsSerial: kept.has(list?.edition) }
}

/** The result gives payments that fit a row. Payments of one kind fit the same rows, so it tries only one of each kind. */
function indexOf(paid: Iterable<[Operation, Facts]>, { by, fits }: Pass) {
  const index = new Map<unknown, Map<string, { facts: Facts; operations: Operation[] }>>()
  for (const [operation, facts] of paid) {
    const [name, kind] = [
      by(facts),
      `${isLasting(facts.serial)} ${facts.form} ${facts.keepsSerial}`,
    ]
    if (!name) continue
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

/** The files of the paired payments, and those that the user has called the same list. */
function relatedFiles(pairs: Pairs, operations: readonly Operation[]): ReadonlySet<unknown> {
  const paired = Array.from(pairs.values(), ({ operation }) => operation)
  const chosen = pairs.size === 0 ? [] : operations.filter(({ terms }) => terms.list?.isChosen)
  return new Set([...paired, ...chosen].map(({ terms }) => terms.list?.file))
}

const factsOfRow = (batch: string, row: ListedPayment): Facts => ({
  ...sharedFacts({ ...row.request, asset: row.asset.name }),
  content: contentOf(batch, row),
  formerContent: contentOf(batch, row, row.formerReference),
  serial: row.serial,
  period: row.period,
})

export function pairingOf(
  batch: string,
  rows: readonly ListedPayment[],
  operations: readonly Operation[],
): Pairing {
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
    pairBy(pass, paid)
  const withoutRow = new Map(paid)
  for (const pass of AMBIGUOUS_PASSES) {
    const files = pass.isWeak && relatedFiles(pairs, operations)
    const payments = [...withoutRow].filter(([{ terms }]) => files?.has(terms.list?.file) !== false)
    pairBy(
      pass,
      payments.filter(([one]) => paid.has(one)),
    )
    const fitting = indexOf(payments, pass)
    for (const [row, facts] of open) {
      const [operation] = fitting(facts)
      if (operation !== undefined) ambiguous.set(row, operation)
    }
  }
  for (const [row, { operation, likeness }] of pairs) {
    // A shorter export of an unfinished list may have only the unpaid ones among its equal rows.
    const isRest = Math.max(rows.length, operations.length) < (operation.terms.list?.rows ?? 0)
    if (withoutRow.has(operation) || (likeness === 'renumbered' && isRest))
      ambiguous.set(row, operation)
  }
  return { pairs, ambiguous }
}
