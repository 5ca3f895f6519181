/**
 * Validates display names of organisations and labels of accounts. All members must reach the same result, so the rules
 * use fixed character ranges and must never change.
 * @module
 */
import { RefusedError } from './errors.ts'

const LETTER = 'A-Za-z0-9À-ÏÑ-ÖØ-Ýß-ïñ-öø-ýÿ\\u4e00-\\u9fff'
const DISPLAY_NAME = new RegExp(`^[${LETTER}](?:[${LETTER}.,&'()（）·_-]| (?! |$)){0,63}$`)

/** The rule for display names and labels, in words for error messages. */
export const DISPLAY_NAME_RULE =
  "it has up to 64 Latin letters, digits, Chinese characters, single spaces and . , & ' ( ) - _ ·, and starts with a letter or digit"

/** Whether a text follows {@link DISPLAY_NAME_RULE}, which excludes control characters and bidirectional overrides. */
export function isDisplayName(text: string): boolean {
  return DISPLAY_NAME.test(text)
}

/** Normalises a typed display name or label: Unicode NFC, single plain spaces, and straight apostrophes. */
export function typedName(text: string): string {
  return text
    .normalize('NFC')
    .replaceAll(/[ \u00a0\u3000]+/g, ' ')
    .replaceAll('’', "'")
    .trim()
}

/** Pairs of characters: each is followed by the one for which a reader could mistake it. */
const PAIRS =
  'il1l丨l0oøo5s' +
  '國国銀银華华業业農农設设發发興兴東东廣广門门證证險险際际產产資资貿贸責责團团會会監监總总匯汇滙汇豐丰郵邮儲储' +
  '財财務务權权灣湾臺台龍龙寧宁蘇苏滬沪陽阳電电網网聯联亞亚長长萬万眾众衆众開开進进託托貸贷幣币處处廳厅' +
  '囗口曰日入人士土末未己已巳已千干'
const LOOKS_LIKE = new Map(Array.from(PAIRS.matchAll(/(.)(.)/g), ([, a = '', b = '']) => [a, b]))

/** Whether a reader can take one name for the other: they differ only by case, accents, punctuation or similar characters. */
export function isConfusable(a: string, b: string): boolean {
  return outlineOf(a) === outlineOf(b)
}

function outlineOf(text: string): string {
  return text
    .normalize('NFD')
    .toLowerCase()
    .replaceAll('&', 'and')
    .replaceAll('ß', 'ss')
    .replaceAll('æ', 'ae')
    .replaceAll(/[^a-z0-9ø\u4e01-\u9fff]/g, '')
    .replaceAll(/./g, (one) => LOOKS_LIKE.get(one) ?? one)
    .replaceAll('m', 'rn')
    .replaceAll('w', 'vv')
}

/**
 * Normalises and validates a display name or label. The error does not quote the text, which may contain control
 * characters.
 */
export function shownText(given: string, what: string): string {
  const text = typedName(given)
  if (text === '' || isDisplayName(text)) return text
  throw new RefusedError(`this is not a ${what}: ${DISPLAY_NAME_RULE}`)
}
