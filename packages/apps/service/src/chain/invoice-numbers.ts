/**
 * Decides when two invoice numbers are the same, and finds the invoice numbers that a payment's reference text
 * contains.
 * @module
 */
import type { Terms } from '../api/types.ts'

/** Pairs of characters: a Cyrillic, Greek or other one, followed by the Latin letter or digit that it looks like. */
const PAIRS = 'АAВBЕEЗ3КKМMНHОOРPСCТTУYХXЅSІIЈJԚQԜWҺHҮYӀIԀDѴVΑAΒBΕEΖZΗHΙIΚKΜMΝNΟOΡPΤTΥYΧXͿJϜFØO〇0'
const LOOKS_LIKE = new Map(Array.from(PAIRS.matchAll(/(.)(.)/g), ([, a = '', b = '']) => [a, b]))

/**
 * Normalises an invoice number, so that different spellings compare equal. It ignores case, width, accents, lookalike
 * letters, leading zeros and punctuation. A separator is kept only between two digits, so that 1-11 differs from 11-1.
 * The normalisation of members' names is not reused, because it drops Cyrillic letters and treats S1 as 51.
 */
export const foldedNumber = (text: string): string =>
  text
    .normalize('NFKD')
    .toUpperCase()
    .replaceAll(/[\p{Default_Ignorable_Code_Point}\p{M}]/gu, '')
    .replaceAll(/./gu, (one) => LOOKS_LIKE.get(one) ?? one)
    .replaceAll(/(?<!\p{Lu})O+(?=\d)|(?<=\d)O+(?!\p{Lu})/gu, (letters) =>
      '0'.repeat(letters.length),
    )
    .replaceAll(/(?<!\d)0+(?=\d)/g, '')
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/(?<!\d)-|-(?!\d)/g, '')

/**
 * Splits a payment's reference text into words. A date is one word, and so is each Chinese character. Any other word is
 * a run of letters and digits, except that a prefix such as "INV" in "INV7731" is a word of its own.
 */
const WORD =
  /(?:(?:19|20)\d\d([./-])[01]?\d\1[0-3]?\d|[0-3]?\d([./-])[0-3]?\d\2(?:19|20)\d\d)(?!\d)|(?:[Ii][Nn][Vv](?:oice|OICE)?|N[or]|NR)(?=\d)|[#\p{sc=Han}]|(?:(?!\p{sc=Han})[\p{L}\p{N}\p{M}\p{Default_Ignorable_Code_Point}])+/gu
/** Words after which even a short number counts as an invoice number. */
const INTRODUCTION = /^(?:#|inv|invoices?|bills?|no|nos|nr|number|ref|[票单單号號])$/i
const CONJUNCTION = /^(?:and|[和及与與码碼])$/i
/** Words that also occur in ordinary text: those without a digit, numbers of up to three digits, and years. */
const ORDINARY = /^(?:\D*|\d{1,3}|(?:19|20)\d\d)$/

/** Digits that can be a day, a month or a year, and so say little about an invoice. */
export const USUAL_DIGITS: RegExp = /^(?:\d\d?|20\d\d)$/

export const digitsIn = (folded: string): readonly string[] => folded.match(/\d+/g) ?? []

/** Returns the digits of a text, without separators and leading zeros. */
export const joinedDigits = (text: string): string =>
  text.normalize('NFKC').replaceAll(/\D/g, '').replace(/^0+/, '')

const DATE =
  /^(?:19|20)\d\d[./-][01]?\d(?:[./-][0-3]?\d)?$|^[0-3]?\d[./-][0-3]?\d[./-](?:19|20)\d\d$/

/**
 * Returns the numbers of six or more digits in a text, without separators, unless they are dates. So many digits are
 * enough to identify an invoice, even if people leave out the separators or letters of its number.
 */
export const longDigitsIn = (text: string): readonly string[] =>
  (text.normalize('NFKC').match(/\d+(?:[-/._]\d+)*/g) ?? [])
    .filter((run) => !DATE.test(run))
    .map(joinedDigits)
    .filter(({ length }) => length >= 6)

/**
 * Whether a spreadsheet has rounded a long number. It keeps 15 digits, and shows a longer number with an exponent, or with zeros
 * for the lost digits.
 */
export const hasLostDigits = (text: string): boolean =>
  /^(?:\d(?:[.,]\d+)?E\+\d+|\d[.,]\d+E\d\d|[1-9]\d{14}0{4,}(?:[.,]0+)?)$/i.test(text)

/**
 * Whether a normalised invoice number is unlikely to be confused with other numbers in a spreadsheet, such as a
 * quantity or a year.
 */
export const isDistinctive = (folded: string): boolean =>
  folded.length >= 4 && !ORDINARY.test(folded)

/**
 * Returns the invoice number that a payment names explicitly. A stored row of a payment list can have it
 * only in `list.invoice`.
 */
export const namedNumberOf = ({ invoiceNumber, list }: Terms): string | undefined =>
  invoiceNumber ?? list?.invoice

/**
 * Returns the texts of a payment that can mention invoices: its reference, and its invoice field. The field is searched
 * like free text too, because a spreadsheet cell can list several invoice numbers.
 */
export const namingTextsOf = (terms: Terms): readonly string[] =>
  [terms.reference ?? '', namedNumberOf(terms) ?? ''].filter(Boolean)

/**
 * Returns the search terms under which a payment's reference text is indexed. If the text mentions an invoice, they
 * include the {@link searchTermOf} of that invoice's number.
 */
export function searchTermsIn(reference: string): readonly string[] {
  const folded = [foldedNumber(reference), ...wordsOf(reference).map((word) => word.folded)]
  return ['', ...folded.flatMap(digitsIn), ...longDigitsIn(reference)]
}

/**
 * Returns the search term for finding the payments whose reference text mentions an invoice: the run of digits in its
 * number that is least likely to occur in unrelated texts. Empty for a number without digits.
 */
export function searchTermOf(invoiceNumber: string): string {
  const digits = digitsIn(foldedNumber(invoiceNumber))
  const rare = digits.findLast((one) => !USUAL_DIGITS.test(one))
  return rare ?? digits.findLast((one) => one.length <= 2) ?? digits.at(-1) ?? ''
}

interface Word {
  readonly text: string
  readonly folded: string
  /**
   * Whether the context marks this word as an invoice number: it follows a word such as "invoice" with only numbers in
   * between, or the whole text consists of numbers.
   */
  readonly isIntroduced: boolean
}

function wordsOf(reference: string): readonly Word[] {
  const texts = reference.normalize('NFKC').match(WORD) ?? []
  const words: Word[] = []
  let isIntroduced = texts.every((text) => /\d/.test(text) || CONJUNCTION.test(text))
  for (const text of texts) {
    const folded = foldedNumber(text)
    if (folded !== '') words.push({ text, folded, isIntroduced })
    if (INTRODUCTION.test(text)) isIntroduced = true
    else if (!/\d/.test(text) && !CONJUNCTION.test(text)) isIntroduced = false
  }
  return words
}

/**
 * Yields each run of consecutive words in a payment's reference text as a candidate invoice number, normalised and at
 * most `lengthMax` characters long. `isClear` is false if the run can also be ordinary text, such as the year in "rent
 * for 2027".
 */
export function* numbersIn(
  reference: string,
  lengthMax: number,
): Generator<{ readonly folded: string; readonly isClear: boolean }> {
  const words = wordsOf(reference)
  for (const [first, { isIntroduced }] of words.entries()) {
    let folded = ''
    let text = ''
    for (const [count, word] of words.slice(first, first + lengthMax).entries()) {
      folded += /\d$/.test(folded) && /^\d/.test(word.folded) ? `-${word.folded}` : word.folded
      text += word.text
      if (folded.length > lengthMax) break
      yield { folded, isClear: isIntroduced || count + 1 === words.length || !ORDINARY.test(text) }
    }
  }
}
