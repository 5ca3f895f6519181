/**
 * When two invoice numbers are the same, and which numbers a reference contains.
 * @module
 */
import type { Terms } from '../api/types.ts'

/** Pairs: a Cyrillic, Greek or other character, and the one for which a reader can take it. */
const PAIRS = 'АAВBЕEЗ3КKМMНHОOРPСCТTУYХXЅSІIЈJԚQԜWҺHҮYӀIԀDѴVΑAΒBΕEΖZΗHΙIΚKΜMΝNΟOΡPΤTΥYΧXͿJϜFØO〇0'
const LOOKS_LIKE = new Map(Array.from(PAIRS.matchAll(/(.)(.)/g), ([, a = '', b = '']) => [a, b]))

/**
 * Case, width, accents, lookalikes, leading zeros and punctuation make no other number. Only between two digits does a separator
 * count, as in 1-11 and 11-1. The rule for the names of members does not fit: it drops Cyrillic letters, and takes S1 for 51.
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

/** A date is one word, and so is each Chinese character. Any other word is a run of letters and digits, but "INV7731" is two. */
const WORD =
  /(?:(?:19|20)\d\d([./-])[01]?\d\1[0-3]?\d|[0-3]?\d([./-])[0-3]?\d\2(?:19|20)\d\d)(?!\d)|(?:[Ii][Nn][Vv](?:oice|OICE)?|N[or]|NR)(?=\d)|[#\p{sc=Han}]|(?:(?!\p{sc=Han})[\p{L}\p{N}\p{M}\p{Default_Ignorable_Code_Point}])+/gu
/** After one of these words, a short number is that of an invoice. */
const INTRODUCTION = /^(?:#|inv|invoices?|bills?|no|nos|nr|number|ref|[票单單号號])$/i
const CONJUNCTION = /^(?:and|[和及与與码碼])$/i
/** Ordinary texts have such words: no digit, up to three digits, or a year. */
const ORDINARY = /^(?:\D*|\d{1,3}|(?:19|20)\d\d)$/

/** A day, a month or a year. */
export const USUAL_DIGITS: RegExp = /^(?:\d\d?|20\d\d)$/

export const digitsIn = (folded: string): readonly string[] => folded.match(/\d+/g) ?? []

/** The digits of a text, without separators and leading zeros. */
export const joinedDigits = (text: string): string =>
  text.normalize('NFKC').replaceAll(/\D/g, '').replace(/^0+/, '')

const DATE =
  /^(?:19|20)\d\d[./-][01]?\d(?:[./-][0-3]?\d)?$|^[0-3]?\d[./-][0-3]?\d[./-](?:19|20)\d\d$/

/** People leave the separators of a long number out, or its letters. So its digits alone name it, unless they are a date. */
export const longDigitsIn = (text: string): readonly string[] =>
  (text.normalize('NFKC').match(/\d+(?:[-/._]\d+)*/g) ?? [])
    .filter((run) => !DATE.test(run))
    .map(joinedDigits)
    .filter(({ length }) => length >= 6)

/** A spreadsheet keeps 15 digits of a number. It shows a longer one with an exponent, or with zeros for the lost digits. */
export const hasLostDigits = (text: string): boolean =>
  /^(?:\d(?:[.,]\d+)?E\+\d+|\d[.,]\d+E\d\d|[1-9]\d{14}0{4,}(?:[.,]0+)?)$/i.test(text)

/** Whether a folded number is unlikely to be another number of a list, such as a quantity or a year. */
export const isDistinctive = (folded: string): boolean =>
  folded.length >= 4 && !ORDINARY.test(folded)

/** The field in which a payment names its invoice. A row of release 0.4.0 has only the cell of its column. */
export const namedNumberOf = ({ invoiceNumber, list }: Terms): string | undefined =>
  invoiceNumber ?? list?.invoice

/** The texts of a payment that can name an invoice. Its field is among them, because a cell can have several numbers. */
export const namingTextsOf = (terms: Terms): readonly string[] =>
  [terms.reference ?? '', namedNumberOf(terms) ?? ''].filter(Boolean)

/** A reference that names an invoice has the {@link searchTermOf} its number among these. */
export function searchTermsIn(reference: string): readonly string[] {
  const folded = [foldedNumber(reference), ...wordsOf(reference).map((word) => word.folded)]
  return ['', ...folded.flatMap(digitsIn), ...longDigitsIn(reference)]
}

/** The digits of an invoice number that the fewest other references are likely to have. Empty for a number without digits. */
export function searchTermOf(invoiceNumber: string): string {
  const digits = digitsIn(foldedNumber(invoiceNumber))
  const rare = digits.findLast((one) => !USUAL_DIGITS.test(one))
  return rare ?? digits.findLast((one) => one.length <= 2) ?? digits.at(-1) ?? ''
}

interface Word {
  readonly text: string
  readonly folded: string
  /** Only numbers are between it and a word such as "invoice", or the whole reference has only numbers. */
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
 * Each run of words in a reference, as a folded number of at most `lengthMax` characters. `isClear` is false where the run can as
 * well be ordinary text, such as the year in "rent for 2027".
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
