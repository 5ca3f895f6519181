/**
 * A statement as ISO 20022 camt.053.001.02, the version that most accounting programs import.
 * @module
 */
import { hash } from 'node:crypto'
import { parseAmount } from '@bcos-ts/sdk/internal/text'
import type { Movement, Statement } from '../api/types.ts'
import { amountText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { fail, refuse } from '../errors.ts'
import { labelsOf, noteOf, otherPartyOf, inFlightText } from './notes.ts'

const NAMESPACE = 'urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'
const NO_CURRENCY = 'XXX'
const [DIGITS_MAX, DECIMALS_MAX] = [18, 5]
/** The characters that XML forbids or changes. */
const FORBIDDEN = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu

/** Wraps content in nested elements, given as a path such as `Tp/Cd`. */
const element = (path: string, ...content: readonly string[]): string =>
  path.split('/').reduceRight((inner, name) => `<${name}>${inner}</${name}>`, content.join(''))

const escaped = (text: string): string =>
  text.replaceAll(FORBIDDEN, ' ').replaceAll(/[&<>]/g, (one) => `&#${one.charCodeAt(0)};`)

const piecesOf = (text: string, length: number): readonly string[] =>
  (text.match(new RegExp(`.{1,${length}}`, 'gsu')) ?? []).map(escaped)

/**
 * Builds an element with the first `length` characters of a text. An empty text gives no element, because the schema allows no
 * empty one.
 */
function textElement(path: string, text: string, length: number): string {
  const [first] = piecesOf(text, length)
  return first === undefined ? '' : element(path, first)
}

function money(signed: string, currency: string): string {
  const amount = signed.replace('-', '')
  const [whole = '', fraction = ''] = amount.split('.')
  const decimals = fraction.replace(/0+$/, '').length
  if (decimals > DECIMALS_MAX || whole.length + decimals > DIGITS_MAX)
    refuse('tooManyDigits', { digits: DIGITS_MAX, decimals: DECIMALS_MAX, amount })
  return `<Amt Ccy="${currency}">${amount}</Amt>${element('CdtDbtInd', amount === signed ? 'CRDT' : 'DBIT')}`
}

/**
 * Builds the remittance information of a statement entry. Importers show `Ustrd` as the line's text, but some prefer
 * `AddtlTxInf` if both exist. So `AddtlTxInf` is written only for an entry without a reference or an invoice.
 */
function remittanceOf(movement: Movement): string {
  const lines = labelsOf(movement).flatMap((label) => piecesOf(label, 140))
  if (lines.length === 0) return element('AddtlTxInf', movement.kind)
  return element('RmtInf', ...lines.map((one) => element('Ustrd', one)), invoiceOf(movement))
}

/**
 * Builds the structured reference to an invoice, whose type `CINV` means a commercial invoice. An invoice number that
 * is too long for the schema is left out, because cutting it short could give the number of another invoice.
 */
function invoiceOf({ invoice }: Movement): string {
  const [number, excess] = piecesOf(invoice?.invoiceNumber ?? '', 35)
  if (invoice === undefined || number === undefined || excess !== undefined) return ''
  return element(
    'Strd',
    element('RfrdDocInf', element('Tp/CdOrPrtry/Cd', 'CINV'), element('Nb', number)),
    textElement('Invcr/Nm', partyText(invoice.creditor), 140),
  )
}

function entryOf(movement: Movement, { account }: Statement, currency: string): string {
  const { id, kind, time, change, transaction } = movement
  const details = [
    ...labelsOf(movement),
    noteOf(movement),
    transaction && `transaction ${transaction}`,
  ]
  const isDebit = change.startsWith('-')
  const other = otherPartyOf(movement)
  const family = element(
    'Fmly',
    element('Cd', isDebit ? 'ICDT' : 'RCDT'),
    element('SubFmlyCd', 'BOOK'),
  )
  return element(
    'Ntry',
    element('NtryRef', id),
    money(change, currency),
    element('Sts', 'BOOK'),
    element('BookgDt/Dt', time.slice(0, 10)),
    element('ValDt/Dt', time.slice(0, 10)),
    element('AcctSvcrRef', id),
    element('BkTxCd', element('Domn', element('Cd', 'PMNT'), family), element('Prtry/Cd', kind)),
    element(
      'NtryDtls/TxDtls',
      element('Refs/AcctSvcrRef', id),
      element(
        'RltdPties',
        textElement('Dbtr/Nm', isDebit ? account : other, 140),
        textElement('Cdtr/Nm', isDebit ? other : account, 140),
      ),
      remittanceOf(movement),
    ),
    textElement('AddtlNtryInf', details.filter(Boolean).join('; '), 500),
  )
}

/**
 * Formats an account statement as camt.053. Only movements that change the balance become entries. Throws
 * `SERVICE_REFUSED` if an amount has too many digits for the format, and `SERVICE_UNAVAILABLE` if the statement may be
 * incomplete.
 */
export function camtOf(statement: Statement, givenCurrency: string | undefined): string {
  const {
    account,
    accountId,
    asset,
    start,
    end,
    opening,
    closing,
    createdAt,
    underWay = [],
    gaps = [],
  } = statement
  // Refuse an incomplete statement, because an importing program would show no warning.
  if (gaps.length > 0 && !statement.isFinal)
    fail('SERVICE_UNAVAILABLE', `a camt.053 file must be complete, and ${gaps.join('; ')}`)
  const code = asset.name.toUpperCase()
  const currency =
    givenCurrency ?? (Intl.supportedValuesOf('currency').includes(code) ? code : NO_CURRENCY)
  const booked = statement.movements.filter(({ change }) => /[1-9]/.test(change))
  const id = hash('sha256', `${accountId} ${start} ${end} ${booked.length}`).slice(0, 32)
  const balance = (type: string, amount: string, time: string): string =>
    element(
      'Bal',
      element('Tp/CdOrPrtry/Cd', type),
      money(amount, currency),
      element('Dt/Dt', time.slice(0, 10)),
    )
  const unitsOf = (amount: string): bigint => parseAmount(amount, asset.decimals) ?? 0n
  const issuer = asset.issuer === undefined ? '' : partyText(asset.issuer)
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<Document xmlns="${NAMESPACE}"><BkToCstmrStmt>`,
    element('GrpHdr', element('MsgId', id), element('CreDtTm', createdAt)),
    '<Stmt>',
    element('Id', id),
    element('CreDtTm', createdAt),
    element('FrToDt', element('FrDtTm', start), element('ToDtTm', end)),
    element(
      'Acct',
      element('Id/Othr/Id', accountId),
      element('Ccy', currency),
      textElement('Nm', `${account} ${asset.name}`, 70),
      textElement('Ownr/Nm', account, 140),
      textElement('Svcr/FinInstnId/Nm', issuer, 140),
    ),
    balance('OPBD', opening.balance, start),
    balance('CLBD', closing.balance, end),
    balance('CLAV', amountText(unitsOf(closing.balance) - unitsOf(closing.locked), asset), end),
    ...booked.map((one) => entryOf(one, statement, currency)),
    `${textElement('AddtlStmtInf', [...gaps, ...underWay.map(inFlightText)].join('; '), 500)}</Stmt>`,
    '</BkToCstmrStmt></Document>\n',
  ].join('\n')
}
