/**
 * Gives the rows of a file their idempotency keys, and pairs them with the earlier payments of one list.
 *
 * A key comes only from the batch, from what a row means, and from its serial number or the count of equal rows. So two runs
 * exclude each other even if neither knows of the other. Any change to `contentOf` or `comparable` would pay existing lists twice.
 * @module
 */
import type { Operation, Terms } from '../../api/types.ts'
import { shortNameIn } from '../../business/names.ts'
import { comparable, formOf, isLasting } from '../../operations/list-index.ts'
import { bareAsset } from '../../operations/request-identity.ts'
import { partyName } from '../desk.ts'
import { digestOf } from '../pending-key.ts'
import type { ListedPayment } from './payments.ts'

/**
 * How a row relates to its earlier payment. A `moved` row has another number, date or title. A `rewritten` row has the same
 * lasting serial number, or its reference in another form. A `similar` row has another reference, serial number or amount.
 * A `renumbered` row has another lasting serial number, in a file that has none of the paid ones.
 */
type Likeness = 'equal' | 'moved' | 'rewritten' | 'similar' | 'renumbered'

export interface Pair {
  readonly operation: Operation
  readonly likeness: Likeness
}

export type Pairs = ReadonlyMap<ListedPayment, Pair>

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

/** Another debt with the same amount can pair with the payment of another file, or of a row that the user has deleted. */
export function mayBeAnotherDebt(
  row: ListedPayment,
  pair: Pair,
  { file, ...counts }: { readonly file: string; readonly rows: number; readonly payments: number },
): boolean {
  const { list } = pair.operation.terms
  if (isSure(pair) || list === undefined) return false
  const isShorter = counts.rows < list.rows
  if (pair.likeness === 'renumbered') return isShorter && counts.payments < list.rows
  return isShorter || list.file !== file || (isLasting(row.serial) && isLasting(list.serial))
}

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
  /** The file has kept serial numbers of the file that made this payment. */
  readonly keepsSerial?: boolean
}

interface Pass {
  readonly likeness: Likeness
  /** What both sides must have in common. Without a text, a side takes no part. */
  readonly by: (facts: Facts) => string | false | undefined
  /** It says too little unless other rows have paired. */
  readonly isWeak?: true
  readonly fits?: (row: Facts, paid: Facts) => boolean
}

const maySwap = (row: Facts, paid: Facts): boolean =>
  !isLasting(row.serial) || !isLasting(paid.serial)
const mayBeRenumbered = (row: Facts, paid: Facts): boolean =>
  maySwap(row, paid) || !paid.keepsSerial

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
    by: ({ form, money }) => form && money,
    fits: (row, paid) => row.form !== paid.form && maySwap(row, paid),
  },
  {
    likeness: 'similar',
    by: ({ content, to, reference }) => content && reference && `${to} ${reference}`,
    fits: mayBeRenumbered,
  },
  { likeness: 'similar', by: ({ content, money }) => content && money, fits: mayBeRenumbered },
  { likeness: 'similar', by: ({ to, serial }) => serial && `${to} ${serial}` },
  {
    likeness: 'similar',
    by: ({ content, to, reference }) => content && !reference && to,
    fits: mayBeRenumbered,
    isWeak: true,
  },
]

const sharedFacts = (terms: Terms): Pick<Facts, 'to' | 'money' | 'reference' | 'form'> => ({
  to: partyName(terms.to ?? ''),
  money: moneyIn(terms),
  reference: comparable(terms.reference),
  form: formOf(terms.reference),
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

/** Payments of one kind fit the same rows, so a row is compared with only one of each kind. */
function shelvesOf(paid: ReadonlyMap<Operation, Facts>, { by }: Pass) {
  const shelves = new Map<unknown, Map<string, { facts: Facts; operations: Operation[] }>>()
  for (const [operation, facts] of paid) {
    const [name, kind] = [
      by(facts),
      `${isLasting(facts.serial)} ${facts.form} ${facts.keepsSerial}`,
    ]
    if (!name) continue
    const kinds = shelves.get(name) ?? new Map<string, { facts: Facts; operations: Operation[] }>()
    const same = kinds.get(kind) ?? { facts, operations: [] }
    same.operations.push(operation)
    shelves.set(name, kinds.set(kind, same))
  }
  return shelves
}

/** Each payment belongs to at most one row. */
export function pairsOf(
  batch: string,
  rows: readonly ListedPayment[],
  operations: readonly Operation[],
): Pairs {
  const pairs = new Map<ListedPayment, Pair>()
  if (operations.length === 0) return pairs
  const kept = keptEditions(rows, operations)
  const paid = new Map(operations.map((one) => [one, factsOf(one, kept)]))
  const open = new Map<ListedPayment, Facts>()
  for (const row of rows)
    open.set(row, {
      ...sharedFacts({ ...row.request, asset: row.asset.name }),
      content: contentOf(batch, row),
      formerContent: contentOf(batch, row, row.formerReference),
      serial: row.serial,
      period: row.period,
    })
  for (const pass of passesOf(rows.every(({ serial }, at) => serial === String(at + 1)))) {
    if (pass.isWeak && pairs.size === 0) continue
    const shelves = shelvesOf(paid, pass)
    for (const [row, facts] of open) {
      const operation = [...(shelves.get(pass.by(facts))?.values() ?? [])]
        .find((kind) => kind.operations.length > 0 && pass.fits?.(facts, kind.facts) !== false)
        ?.operations.shift()
      if (operation === undefined) continue
      pairs.set(row, { operation, likeness: pass.likeness })
      open.delete(row)
      paid.delete(operation)
    }
  }
  return pairs
}
