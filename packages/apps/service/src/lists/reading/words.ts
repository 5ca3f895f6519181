/**
 * The words for currencies, units, totals and dates that occur in the titles, headers and footers of payment lists.
 * @module
 */

/** Texts are cut to this many characters. No header or title needs more, and the limit bounds the time of each regular expression. */
const WORDS_MAX = 1000

/** Joins several patterns into one alternation, which keeps the source lines short. */
export const anyOf = (...patterns: readonly RegExp[]): string =>
  `(?:${patterns.map(({ source }) => source).join('|')})`

/** Returns a text in lower case, and without accents and full-width forms. */
export const plain = (text: string): string =>
  text.slice(0, WORDS_MAX).normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase()

const UNITS = new RegExp(
  anyOf(
    /[十百千万萬亿億]+[美港欧日]?[元圆币]|(?<!\p{L})(?:[十百千万萬亿億]+|[分角])(?!\p{L})|以[百千万亿分角]+[为计]/u,
    /\b(?:thousands?|millions?|billions?|hundreds|lakhs?|crores?|cents|cent(?!-)|pence|fen|minor units?|in k)\b/,
    /\b(?:tausend|tsd|mio|mn|mln|millionen|milliers|centimes|en miles|millones|migliaia|duizenden)\b/,
    /\b[tkm](?:eur|usd|cny|rmb|chf|gbp)\b|\b[tkm] ?[€$£¥]|(?:[€$£¥]|\b(?:eur|usd|cny|rmb|chf|gbp)) ?(?:[km]|000s?)\b/,
    /(?<![\d.,])['’(]000s?\b|\b000s\b|(?:\bin|\bx|×) ?10?[,.' ]?000?\b|\(k\)/,
    /人民币|[美港欧日澳加韩]元|美金|新?[港台]币|泰铢|卢比|克朗|澳门元|英镑|法郎|卢布|新加坡元|(?<!\p{L})元(?!\p{L})|(?:us|hk)\$|\p{Sc}/u,
    /\b(?:rmb|cn[yh]|usd|eur|gbp|hkd|jpy|chf|yuan|renminbi|euros?|(?:us )?dollars?|pounds|sterling|yen|francs)\b/,
    /\b(?:kron[eo][rn]|franken|zlotys?|rupees|rupiah|pesos|ro?ubles|baht|ringgit|dirhams|riyals|forints?)\b/,
  ),
  'gu',
)
/** Currency codes that are also ordinary words, and so are not read as currencies. */
const WORDS = /^(?:ALL|TOP|TRY|CUP|PEN|BOB|MAD|SOS|GEL|MOP|RON|AMD|PHP|STD|BAD|BAN|ESP|DEM|SIT)$/
const CODES = new Set(Intl.supportedValuesOf('currency').filter((code) => !WORDS.test(code)))

/** The currencies and the multiples, such as thousands, that a text names. */
export function unitsIn(text: string): readonly string[] {
  const codes = text.normalize('NFKC').match(/\b[A-Z]{3}\b/g) ?? []
  // Remove amounts that are spelled out in Chinese financial numerals. There, a character such as 万 is part of the number,
  // and does not mean "in units of ten thousand".
  const words = plain(text)
    .replaceAll('_', ' ')
    .replaceAll(/[壹贰叁肆伍陆柒捌玖拾][零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分]+/g, ' ')
  return [...(words.match(UNITS) ?? []), ...codes.filter((code) => CODES.has(code))]
}

export const withoutUnits = (text: string): string =>
  plain(text.replaceAll(/\b[A-Z]{3}\b/g, (code) => (CODES.has(code) ? ' ' : code)))
    .replaceAll('_', ' ')
    .replaceAll(UNITS, ' ')

export const isDate = (text: string): boolean =>
  /^(?:20\d\d(?:0[1-9]|1[0-2])[0-3]\d|\d{4}([-/.])\d\d?\1\d\d?|\d\d?([-/.])\d\d?\2\d{2,4})(?:[ T][\d:]+)?$/.test(
    text,
  )

export const isAmount = (text: string): boolean =>
  text.length < WORDS_MAX &&
  !isDate(text) &&
  /^[-+(]?\d[\d.,'’\s]*[%)元-]?$/.test(withoutUnits(text).trim())

export const COUNT: string = anyOf(
  /(?:合计|付款|交易)?总?[笔条人]数/,
  /\b(?:total )?(?:(?:number|no\.?) of (?:payments|transactions|records|rows|items)|(?:(?:record|payment|row|item|transaction) )?count)\b/,
  /\btotal (?:payments|transactions|records|rows|items)(?=[: ]*\d{1,5}(?![\d.,]))|\b(?:payments|transactions|records|rows|items):/,
  /\banzahl(?: (?:der )?(?:zahlungen|posten|uberweisungen))?|\bnombre de (?:paiements|virements)|\baantal\b/,
)

export const TOTAL: string = anyOf(
  /(?:金额|本页)?(?:合 *计|总 *计|小 *计|共计|汇总)(?:金额)?|(?:付款)?总金?额/,
  /\b(?:(?:grand|sub|sous|batch|control|montant|importe)[ -]?)?(?:totals?|sum|totale|totaal)(?: (?:amount|value|general|due|to pay))?\b/,
  /\b(?:(?:gesamt|zwischen|kontroll|end)?summe|(?:ins)?gesamt(?:betrag)?|(?:gesamt)?ergebnis|somme)\b/,
)
