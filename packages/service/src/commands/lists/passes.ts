/**
 * The rules by which a row is recognised as an earlier payment. Each *pass* pairs rows and payments that earlier passes have left.
 * @module
 */
import { isLasting } from '../../operations/list-index.ts'

/**
 * How a row relates to its earlier payment. A `moved` row has another number, date or title. A `rewritten` row has the same
 * lasting serial number, or its reference in another form. A `similar` row has another reference, serial number or amount.
 * A `renumbered` row has another lasting serial number, in a file that has none of the paid ones.
 */
export type Likeness = 'equal' | 'moved' | 'rewritten' | 'similar' | 'renumbered'

/** What is compared of a row or a payment. A payment of 0.2.0 has only `formerContent`, and no `content`. */
export interface Facts {
  readonly content: string
  readonly formerContent: string
  readonly serial: string
  readonly period: string
  readonly details: string | undefined
  readonly to: string
  readonly money: string
  /** It is equal for the usual forms of one date or number. */
  readonly reference: string
  readonly form: string | undefined
  readonly month: string | undefined
  /** The file has kept serial numbers of the file that made this payment. */
  readonly keepsSerial?: boolean
}

export interface Pass {
  readonly likeness: Likeness
  /** What both sides must have in common. Without a text, a side takes no part. */
  readonly by: (facts: Facts) => string | false | undefined
  /** It says too little, unless the payment comes from an earlier edition of the file. */
  readonly isWeak?: true
  /** Of a payment, it may read only what {@link kindOf} reads. */
  readonly fits?: (row: Facts, paid: Facts) => boolean
}

export const kindOf = ({ serial, form, month, keepsSerial, details }: Facts): string =>
  `${isLasting(serial)} ${form} ${month} ${keepsSerial} ${details === undefined}`

const maySwap = (row: Facts, paid: Facts): boolean =>
  !isLasting(row.serial) || !isLasting(paid.serial)
const mayBeRenumbered = (row: Facts, paid: Facts): boolean =>
  maySwap(row, paid) || !paid.keepsSerial
const mayBeReformatted = (row: Facts, paid: Facts): boolean =>
  row.form !== paid.form && maySwap(row, paid)
const mayBeSameValue = (row: Facts, paid: Facts): boolean =>
  row.form !== paid.form && (!row.month || !paid.month || row.month === paid.month)
const bySameValue: Pass['by'] = ({ form, money, reference }) => form && `${money} ${reference}`

const BY_SERIAL: readonly Pass[] = [
  { likeness: 'moved', by: ({ content, serial }) => isLasting(serial) && `${content} ${serial}` },
  {
    likeness: 'rewritten',
    by: ({ serial, to, reference }) => isLasting(serial) && `${serial} ${to} ${reference}`,
  },
]

const BY_CONTENT: readonly Pass[] = [
  { likeness: 'moved', by: (one) => one.content || one.formerContent, fits: maySwap },
  { likeness: 'renumbered', by: ({ content }) => content, fits: mayBeRenumbered },
  {
    likeness: 'rewritten',
    by: bySameValue,
    fits: (row, paid) => mayBeSameValue(row, paid) && maySwap(row, paid),
  },
  {
    likeness: 'renumbered',
    by: bySameValue,
    fits: (row, paid) => mayBeSameValue(row, paid) && mayBeRenumbered(row, paid),
  },
]

/** A further column can hold the number of an invoice. So the details must be equal, if both sides have some. */
const withEqualDetails = ({ likeness, by, fits = () => true }: Pass): readonly Pass[] => [
  { likeness, fits, by: (one) => one.details && by(one) && `${one.details} ${by(one)}` },
  { likeness, by, fits: (row, paid) => !(row.details && paid.details) && fits(row, paid) },
]

/** The surest pairs come first. `isCounted` says that the serial numbers of the file are 1, 2, 3 and so on. */
export const passesOf = (isCounted: boolean): readonly Pass[] => [
  { likeness: 'equal', by: ({ content, serial, period }) => `${content} ${serial} ${period}` },
  ...BY_SERIAL.flatMap(withEqualDetails),
  { likeness: 'equal', by: ({ content, period }) => isCounted && `${content} ${period}` },
  { likeness: 'equal', by: ({ formerContent }) => formerContent },
  ...BY_CONTENT.flatMap(withEqualDetails),
]

/** These come last. Another debt can fit them as well as the changed row of a payment. */
export const AMBIGUOUS_PASSES: readonly Pass[] = [
  { likeness: 'rewritten', by: ({ serial }) => isLasting(serial) && serial },
  ...BY_CONTENT,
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
