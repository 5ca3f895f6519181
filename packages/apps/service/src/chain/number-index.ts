/**
 * Finds invoices by their numbers. This is the only place that decides which invoices a free text names.
 * @module
 */
import {
  digitsIn,
  foldedNumber,
  isDistinctive,
  joinedDigits,
  longDigitsIn,
  numbersIn,
  USUAL_DIGITS,
} from './invoice-numbers.ts'

export type NumberEntry = readonly [receivable: number, amount: string]

/** Maps invoice numbers to receivables. One store in memory has the open invoices, and one in the journal also has the ended ones. */
export interface NumberStore {
  /** The length of the longest normalised invoice number in the store. */
  lengthMax: number
  entriesAt(key: string): readonly NumberEntry[]
  addEntry(key: string, entry: NumberEntry): void
}

/**
 * A free text that may mention an invoice number, such as a payment's reference. `isWeak` is set for text from the
 * extra columns of a payment list. Those hold all kinds of numbers, so a match there needs a distinctive invoice number
 * or the invoice's exact amount.
 */
export interface FreeText {
  readonly text: string
  readonly isWeak?: boolean
}

const digitsKey = (digits: string | undefined, amount: string): string => `${digits} ${amount}`

/** The forms of an invoice number under which it is indexed, so that a payment's free text can be matched with it. */
export interface NumberKeys {
  readonly folded: string
  /**
   * The last run of digits in the invoice number, such as 101 in INV-101. `undefined` if it could be a day, a month or
   * a year.
   */
  readonly lastDigits: string | undefined
  readonly allDigits: string
}

export function keysOf(invoiceNumber: string): NumberKeys {
  const folded = foldedNumber(invoiceNumber)
  const last = digitsIn(folded).at(-1)
  const lastDigits = USUAL_DIGITS.test(last ?? '') ? undefined : last
  return { folded, lastDigits, allDigits: joinedDigits(invoiceNumber) }
}

/** The digits by which a number resembles others: its last run of digits, and all of them. */
export const digitTraitsOf = ({ lastDigits, allDigits }: NumberKeys): string[] =>
  [...new Set([lastDigits, allDigits])].flatMap((digits) => (digits ? `#${digits}` : []))

export function haveSameDigits(one: string, other: string): boolean {
  const traits = digitTraitsOf(keysOf(one))
  return digitTraitsOf(keysOf(other)).some((trait) => traits.includes(trait))
}

export function addNumber(store: NumberStore, keys: NumberKeys, entry: NumberEntry): void {
  const { folded, lastDigits, allDigits } = keys
  if (folded.length > store.lengthMax) store.lengthMax = folded.length
  store.addEntry(folded, entry)
  if (lastDigits !== undefined) store.addEntry(digitsKey(lastDigits, entry[1]), entry)
  for (const digits of longDigitsIn(allDigits)) store.addEntry(`#${digits}`, entry)
}

export const receivablesWith = (store: NumberStore, invoiceNumber: string): number[] =>
  store.entriesAt(foldedNumber(invoiceNumber)).map(([receivable]) => receivable)

/**
 * Returns the receivables whose invoice numbers a payment's free text mentions, whatever their creditor. A number that
 * could be ordinary text, such as a year, counts only if the payment also has that invoice's amount. The same holds for
 * a match of only the last digits, as when people write "Invoice 101" for INV-101.
 */
export function receivablesNamedIn(
  store: NumberStore,
  { text, isWeak = false }: FreeText,
  amount = '',
): number[] {
  const named: number[] = []
  if (store.lengthMax === 0) return named
  for (const { folded, isClear } of numbersIn(text, store.lengthMax))
    for (const [receivable, owed] of store.entriesAt(folded))
      if (owed === amount || (isWeak ? isDistinctive(folded) : isClear)) named.push(receivable)
  for (const digits of digitsIn(foldedNumber(text)))
    for (const [receivable] of store.entriesAt(digitsKey(digits, amount))) named.push(receivable)
  for (const digits of longDigitsIn(text))
    for (const [receivable] of store.entriesAt(`#${digits}`)) named.push(receivable)
  return named
}

export class NumbersInMemory implements NumberStore {
  lengthMax = 0
  readonly #entries = new Map<string, NumberEntry[]>()

  entriesAt(key: string): readonly NumberEntry[] {
    return this.#entries.get(key) ?? []
  }

  addEntry(key: string, entry: NumberEntry): void {
    this.#entries.getOrInsert(key, []).push(entry)
  }
}

/** Returns a function that tests whether a payment's text names this one invoice. */
export function matcherOf(
  invoiceNumber: string,
  owedAmount: string,
): (text: FreeText, amount: string | undefined) => boolean {
  const store = new NumbersInMemory()
  addNumber(store, keysOf(invoiceNumber), [0, owedAmount])
  return (text, amount) => receivablesNamedIn(store, text, amount).length > 0
}
