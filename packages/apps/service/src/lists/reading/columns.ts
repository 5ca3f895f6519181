/**
 * Finds the header line of a payment list, and what each column means.
 * @module
 */
import { refuse } from '../../errors.ts'
import { LEGACY_REFERENCE_HEADERS, type LegacyColumns, legacyColumnsOf } from '../legacy/reading.ts'
import { deniesDebt, isDecisive } from './unread-columns.ts'
import { anyOf, isDate, plain, unitsIn, withoutUnits } from './words.ts'

/** The header must be among this many lines at the top of the file. */
export const TITLES_MAX = 30
/** The columns that make up a payment. A file without a header has the first four, in this order. */
export const COLUMNS = ['receiver', 'amount', 'asset', 'reference', 'serial'] as const
export type Column = (typeof COLUMNS)[number]
/**
 * What a column of a payment list means. A `detail` or `unknown` column is not part of the payment, but its cells are
 * checked: they must not name another receiver or currency.
 */
type Role = Column | 'date' | 'ignore' | 'detail' | 'unknown'
type NamedRole = Column | 'invoice' | 'ignore'
export type NamedColumns = readonly (readonly [role: NamedRole, column: string])[]

const whole = (...patterns: readonly RegExp[]): RegExp => new RegExp(`^${anyOf(...patterns)}$`)

/**
 * Patterns for column headers, each with the column's role. Headers are matched without spaces and punctuation. If
 * several columns fit one role, the one with the earliest pattern is read.
 */
const HEADERS: readonly (readonly [Role, RegExp])[] = [
  [
    'receiver',
    whole(
      /(?:receiver|recipient|payee|beneficiary|member)s?(?:name)?|(?:pay)?to/,
      /(?:收款|接收)(?:人|方|单位|机构|成员)(?:名称)?|成员/,
    ),
  ],
  [
    'receiver',
    whole(
      /(?:收款|对方)(?:人|方|单位)?(?:户名|姓名|全称|[账帐][户号]名称?|名称)|nameof(?:beneficiary|payee|recipient)/,
      /(?:beneficiary|payee|recipient)(?:account|full)name|creditor(?:name)?/,
      /(?:name(?:des)?)?(?:(?:zahlungs)?empfae?ngers?|begue?nstigte[rn])(?:name)?/,
      /(?:nom(?:du)?)?beneficiaire|beneficiario|(?:naam)?begunstigde/,
    ),
  ],
  [
    'receiver',
    /^(?:(?:full|account|employee)?name|(?:vendor|supplier|accountholder)(?:name)?|户名|姓名|账户名称|供应商(?:名称)?|nom|naam)$/,
  ],
  ['receiver', /^(?:收款|接收)行(?:名称)?$/],
  [
    'amount',
    whole(
      /(?:payment|transfer|transaction|instructed)?(?:amount|amt)(?:topay)?|sum/,
      /(?:本次)?(?:付款|支付|转账|交易|汇款|收款|实付|实发|代发)?金额|数额|(?:zahl|uberweisungs)?betrag|montant|import[eo]|bedrag/,
    ),
  ],
  ['amount', /^value$/],
  ['asset', /^(?:asset|currency|ccy|token|资产(?:名称)?|币种|币别|货币)$/],
  [
    'asset',
    /^(?:(?:payment|transfer)?(?:currency|ccy|curr?)(?:code|type)?|(?:付款|交易)币种|(?:币种|货币)代码|wae?hrung|devise|moneda|divisa)$/,
  ],
  ['reference', LEGACY_REFERENCE_HEADERS[0]],
  ['reference', /^(?:purpose|附言|用途)$/],
  ['reference', LEGACY_REFERENCE_HEADERS[1]],
  [
    'reference',
    whole(
      /(?:转账|付款|汇款|交易|资金)(?:备注|附言|用途|摘要|说明)|remittanceinfo(?:rmation)?|(?:payment)?details|narrative/,
      /(?:beneficiary|payee|their)ref(?:erence)?|verwendungszweck|referenz|libelle|motif|communication|concepto|causale|omschrijving/,
    ),
  ],
  [
    'serial',
    whole(
      /(?:业务|企业|客户|交易|商户|付款)(?:参考号|流水号)|流水号|业务编号|付款单号/,
      /(?:payment|transaction|instruction)(?:id|no|number)|endtoend(?:id|ref|reference|referenz)/,
    ),
  ],
  [
    'serial',
    /^(?:serial(?:no|number)?|seq(?:uence)?(?:no|number)?|s[lr]?no?|no?|(?:lfd)?nr|pos|(?:line|row|item)(?:no|number)|(?:明细|顺)?序号|#)$/,
  ],
  [
    'date',
    /date$|^date|datum$|termin$|^fecha|^data|^(?:month|period|week|year|monat)$|日期$|时间$|(?:期望|付款|到期|起息)日$|月份|期间/,
  ],
  [
    'ignore',
    whole(
      /(?:payer|debit|debtor|sender|ordering|from|source)(?:account)?(?:name|no|number|iban)?|auftraggeber(?:konto|iban)?/,
      /付[款方][人方]?(?:[账帐][号户])?(?:名称|户名)?|.*(?:开户[行地]|银行|[分支]行|行[号名别]|收款行)(?:名称|代码|地址)?/,
      /.*(?:bank|branch|bic|swift)(?:name|code|address)?/,
    ),
  ],
  [
    'detail',
    whole(
      /.*(?:iban|account|acct|konto|compte|routing|sortcode|blz|bsb|aba|phone|mobile|zip|postcode|postalcode|plz)(?:no|nr|number|nummer|code)?/,
      /.*(?:address(?:line)?\d?|email|country(?:code)?|city|type|method|department|costcent(?:er|re)|kostenstelle|nummer)|iban.*|chargebearer/,
      /(?:invoice|order|po|contract|customer|vendor|supplier|employee|payee|beneficiary|recipient|tax|batch|document|your|our|rechnungs)(?:id|no|nr|number|code|ref|reference)|id|invoice|order/,
      /.*(?:号|码|种类|[账帐]户|地址|手机|电话|邮箱|邮件|[省市]|省份|类型|方式|部门|标志|标识)/,
    ),
  ],
]

/**
 * The header of the column with invoice numbers. If a file also has one of the longer headers in `INVOICE_NUMBER`, this
 * one wins, because accounting exports also use those for invoices that are not on the chain.
 */
const INVOICE = /^(?:invoice|发票)$/
const INVOICE_NUMBER =
  /^(?:(?:vendor|supplier)?inv(?:oice)?(?:no|nr|num|number|id|ref|reference)|发票(?:编?号|号码)|rechnungs?(?:nr|nummer)|(?:numero|no?)(?:de)?facture)$/

/** Words in a header that only tell how to fill in the column, such as "required". */
const INSTRUCTIONS =
  /必[填输]项?|选填|小写|单位|(?:保留|精确到)?(?:小数点后[两二2]位|[两二2]位小数)|\b(?:required|mandatory|optional|pflichtfeld|units?|in|en)\b|[,;:*()[\]【】]/g

const lettersOf = (text: string): string => plain(text).replaceAll(/[^\p{L}\p{N}]/gu, '') || text

/** Splits a header such as `Amount (CNY)`, `金额（万元）` or `金额/元` into its name and the remark after it. */
function splitHeader(header: string): readonly [name: string, remark: string] {
  const text = plain(header).replace(/^[([【](?:必填|选填)[)\]】]/, '')
  const at = text.search(/(?<!^s)\/|(?<=.)[([【]/s)
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)]
}

/**
 * Returns the index of the first pattern in {@link HEADERS} that fits a header, or -1. A header in two languages counts by its
 * Chinese half.
 */
function rankOf(header: string): number {
  const [name] = splitHeader(header)
  const rank = (text: string): number => HEADERS.findIndex(([, form]) => form.test(lettersOf(text)))
  const asAmount = rank(withoutUnits(name).replaceAll(INSTRUCTIONS, ''))
  if (HEADERS[asAmount]?.[0] === 'amount') return asAmount
  const [chinese, latin] = [
    rank(name.replaceAll(/[a-z]/g, '')),
    rank(name.replaceAll(/[^a-z]/g, '')),
  ]
  return chinese >= 0 && HEADERS[chinese]?.[0] === HEADERS[latin]?.[0] ? chinese : rank(name)
}

export const roleOf = (header: string): Role => HEADERS[rankOf(header)]?.[0] ?? 'unknown'

/** Parses the value of `--columns`, such as `receiver=B,amount=D`. Refuses a part without a known role. */
export function namedColumns(option: string | undefined): NamedColumns {
  const roles = [...COLUMNS, 'invoice', 'ignore'] as const
  return (option?.split(/[,，](?=\s*\w+\s*=)/) ?? []).map((part) => {
    const [, name, column = ''] = /^\s*(\w+)\s*=(.+)$/s.exec(part) ?? []
    const role = roles.find((one) => one === name?.toLowerCase())
    if (role === undefined) refuse('malformedColumns', { part, roles: roles.join(', ') })
    return [role, column.trim()]
  })
}

/** Converts the letters of a spreadsheet column to its index: 0 for `A`, and 26 for `AA`. */
const indexOfLetters = (letters: string): number =>
  letters.split('').reduce((sum, one) => 26 * sum + one.charCodeAt(0) - 64, 0) - 1

/** Returns the indexes of the columns that the user means by a header text, a column letter or a column number. */
export function indexesOf(column: string, header: readonly string[]): readonly number[] {
  const found = header.flatMap((one, at) => (lettersOf(one) === lettersOf(column) ? [at] : []))
  if (found.length > 0) return found
  if (/^[A-Z]{1,2}$/.test(column)) return [indexOfLetters(column)]
  return /^[1-9]\d?$/.test(column) ? [Number(column) - 1] : []
}

export function isHeader(cells: readonly string[], named: NamedColumns): boolean {
  const texts = [...new Set(cells)]
  const roles = new Set<string>(texts.map(roleOf))
  for (const [role, column] of named)
    if (!/^\d+$/.test(column) && texts.some((one) => lettersOf(one) === lettersOf(column)))
      roles.add(role)
  return roles.has('receiver') && roles.has('amount')
}

export interface Layout {
  readonly roles: readonly Role[]
  /** The columns that the legacy headers find in this file. */
  readonly legacy: LegacyColumns
  /** The indexes of the columns that are not part of a payment, except for those that only number the rows. */
  readonly unread: readonly number[]
  /** What the header says about the unit of the amounts. */
  readonly units: readonly string[]
  /** Whether the user has named the columns of receiver and amount with `--columns`. */
  readonly isNamed: boolean
  /**
   * The index of the column with invoice numbers, or -1. That column also keeps its entry in `roles`, for example as
   * the reference, because changing that would change the rows' idempotency keys.
   */
  readonly invoice: number
}

function indexOf(column: string, header: readonly string[]): number {
  const [at, second] = indexesOf(column, header)
  if (at === undefined || at >= header.length) return refuse('missingColumn', { column })
  if (second !== undefined) refuse('twinColumns', { column })
  return at
}

function invoiceColumnOf(header: readonly string[], named: NamedColumns): Pick<Layout, 'invoice'> {
  const [, column] = named.find(([role]) => role === 'invoice') ?? []
  if (column !== undefined) return { invoice: indexOf(column, header) }
  const chosen = chosenRoles(header, named)
  const find = (form: RegExp): number =>
    header.findIndex((name, at) => !chosen.has(at) && form.test(lettersOf(splitHeader(name)[0])))
  const invoice = find(INVOICE)
  return { invoice: invoice < 0 ? find(INVOICE_NUMBER) : invoice }
}

function chosenRoles(header: readonly string[], named: NamedColumns): Map<number, Role> {
  const chosen = new Map<number, Role>()
  for (const [role, column] of named) {
    if (role === 'invoice') continue
    const at = indexOf(column, header)
    if (chosen.has(at) || (role !== 'ignore' && [...chosen.values()].includes(role)))
      refuse('columnNamedTwice', { column, role })
    chosen.set(at, role)
  }
  return chosen
}

function rolesOf(header: readonly string[], named: NamedColumns): Role[] {
  const chosen = chosenRoles(header, named)
  const known = new Map(Array.from(new Set(header), (name) => [name, rankOf(name)]))
  const ranks = header.map((name) => known.get(name) ?? -1)
  for (const [rank, [role]] of HEADERS.entries()) {
    const found = ranks.flatMap((one, at) => (one === rank && !chosen.has(at) ? [at] : []))
    const isSingle = COLUMNS.some((one) => one === role)
    const isFree = isSingle && ![...chosen.values()].includes(role)
    if (isFree && found.length > 1 && (role === 'receiver' || role === 'amount'))
      refuse('synonymousColumns', { columns: found.map((at) => header[at]).join(' and ') })
    for (const at of found) chosen.set(at, isSingle ? spareRole(role, header[at]) : role)
    if (isFree && found[0] !== undefined) chosen.set(found[0], role)
  }
  return header.map((_, at) => chosen.get(at) ?? 'unknown')
}

/**
 * Returns the role for a column whose header suggests a role that another column already has. A column for the payee's
 * bank is ignored, and is not taken for a second receiver.
 */
const spareRole = (role: Role, header = ''): Role =>
  role === 'serial' || /[款收]行/.test(header)
    ? 'ignore'
    : role === 'reference'
      ? 'detail'
      : 'unknown'

/**
 * Assigns a role to each column of a payment list. Refuses the file if a column that is not understood could change
 * what is owed, such as "Discount". `rows` are the cells below the header.
 */
export function layoutOf(
  header: readonly string[] | undefined,
  rows: readonly (readonly string[])[],
  named: NamedColumns,
): Layout {
  const hasName = (role: Role): boolean => named.some(([one]) => one === role)
  const isNamed = hasName('receiver') && hasName('amount')
  const names = header ?? (isNamed ? (rows[0] ?? []).map(() => '') : COLUMNS.slice(0, 4))
  const roles = rolesOf(names, named)
  if (!roles.includes('receiver') || !roles.includes('amount')) refuse('incompleteHeader')
  const amountAt = roles.indexOf('amount')
  const amount = names[amountAt] ?? ''
  if (!hasName('amount') && rows.some((row) => mayBeValueDate(amount, row[amountAt])))
    refuse('dateColumn', { column: amount })
  const chosen = chosenRoles(names, named)
  const invoices = invoiceColumnOf(names, named)
  if (roles[invoices.invoice] === 'unknown') roles[invoices.invoice] = 'detail'
  const suspect = names.filter(
    (name, at) =>
      header !== undefined && !chosen.has(at) && mayChangeDebt(name, rows, at, { roles, isNamed }),
  )
  if (suspect.length > 0)
    refuse('suspectColumns', {
      columns: suspect.map((one) => JSON.stringify(one)).join(' or '),
      receiver: names[roles.indexOf('receiver')],
    })
  // The header of a column without any cells can be a note on the unit of the amounts, such as "in thousands".
  const notes = names.filter((_, at) => roles[at] === 'unknown' && rows.every((row) => !row[at]))
  const headers = (header ?? COLUMNS).map((name) => lettersOf(splitHeader(name)[0]))
  const read = COLUMNS.map((one) => roles.indexOf(one))
  const isCounter = (name: string, at: number): boolean =>
    name === '' ? at === 0 : roles[at] === 'ignore' && roleOf(name) === 'serial'
  return {
    roles,
    isNamed,
    ...invoices,
    legacy: legacyColumnsOf(headers, read),
    unread: names.flatMap((name, at) => (read.includes(at) || isCounter(name, at) ? [] : at)),
    units: [...unitsOfHeader(amount, hasName('amount')), ...notes.flatMap(unitsIn)],
  }
}

/**
 * Whether a cell under the header "Value" may be a date instead of an amount, because banks use that header for the
 * value date. Five or more bare digits can be a date, or a spreadsheet's count of days.
 */
const mayBeValueDate = (header: string, cell = ''): boolean =>
  /^\W*value/i.test(header) &&
  (isDate(cell) ||
    (/^(?:\d{5,}|4[5-9][,. ]?\d{3}(?:[.,]0+)?)$/.test(cell) && unitsIn(header).length === 0))

function mayChangeDebt(
  name: string,
  rows: readonly (readonly string[])[],
  at: number,
  { roles, isNamed }: Pick<Layout, 'roles' | 'isNamed'>,
): boolean {
  const role = roles[at] ?? 'unknown'
  if (role === 'reference') return !isNamed && rows.some((row) => deniesDebt(row[at] ?? ''))
  if (COLUMNS.some((one) => one === role)) return false
  // Ignore cells that only repeat the row's receiver or amount. A repeated amount does count under a header such as "Paid",
  // where it says that the debt is already settled.
  const isSettled = /paid|settled|cleared|credit|zahlt|已|扣/i.test(name)
  const copied = [roles.indexOf('receiver'), isSettled ? -1 : roles.indexOf('amount')]
  const filled = rows.flatMap((row) => {
    const cell = row[at] ?? ''
    return /^[0.,/—-]*$/.test(cell) || copied.some((one) => row[one] === cell) ? [] : cell
  })
  const cells = [...new Set(filled)]
  return (
    cells.some(deniesDebt) || (!isNamed && name !== '' && isDecisive(lettersOf(name), role, cells))
  )
}

/**
 * Returns the units that the header of the amounts states. Unknown words in brackets count as a unit, unless the user has named the
 * column.
 */
function unitsOfHeader(header: string, isNamed: boolean): readonly string[] {
  const rest = withoutUnits(splitHeader(header)[1]).replaceAll(INSTRUCTIONS, '').trim()
  return [
    ...unitsIn(header),
    ...(isNamed || rest === '' || roleOf(rest) === 'amount' ? [] : [rest]),
  ]
}
